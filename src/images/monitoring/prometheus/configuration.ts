// Reads prometheus.yml. Models config/config.go.
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { MINUTE, SECOND, type Micros } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { list, record, texts, type Config } from '../../common/config-values.ts';
import { filesLike } from '../../common/files-like.ts';
import { PatternError, type Labels } from './labels.ts';
import { promDuration } from './promql/duration.ts';
import type { Expression } from './promql/expression.ts';
import { parsePromql } from './promql/parse.ts';
import { ParseError } from './promql/syntax-error.ts';
import { relabelRule, type RelabelRule } from './relabel.ts';

export interface Job {
  readonly name: string;
  readonly interval: Micros;
  readonly timeout: Micros;
  readonly path: string;
  readonly scheme: string;
  readonly params: readonly (readonly [string, string])[];
  readonly honorLabels: boolean;
  readonly honorTimestamps: boolean;
  readonly access: Access;
  readonly static: readonly { readonly targets: readonly string[]; readonly labels: Labels }[];
  readonly kubernetes: readonly { readonly role: string; readonly namespaces: readonly string[] }[];
  readonly relabel: readonly RelabelRule[];
  readonly metricRelabel: readonly RelabelRule[];
}

/** How to prove the client's identity and to check the server's. Files are read for each request. */
export interface Access {
  readonly type: string;
  readonly credentials: string;
  readonly credentialsFile: string;
  readonly user: string;
  readonly password: string;
  readonly authorities: string;
  readonly certificate: string;
  readonly key: string;
  readonly insecure: boolean;
}

export interface Rule {
  /** The name of the new series or of the alert. */
  readonly name: string;
  readonly isAlert: boolean;
  readonly query: string;
  readonly expression: Expression;
  readonly wait: Micros;
  readonly labels: Labels;
  readonly annotations: Labels;
}

export interface RuleGroup {
  readonly name: string;
  readonly file: string;
  readonly interval: Micros;
  readonly rules: readonly Rule[];
}

export interface Configuration {
  readonly text: string;
  readonly jobs: readonly Job[];
  readonly groups: readonly RuleGroup[];
  /** Servers that get the alerts. They are found as targets are. */
  readonly alertmanagers: readonly Job[];
}

export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
}

/** Zero means the fallback, too. */
function duration(value: unknown, fallback: Micros): Micros {
  if (value === undefined) return fallback;
  const found = promDuration(String(value));
  if (found === undefined)
    throw new ConfigurationError(`not a valid duration string: ${JSON.stringify(String(value))}`);
  return found === 0 ? fallback : found;
}

function readFile({ fs }: Task, path: string): string {
  if (fs.kind(path) !== 'file') throw new ConfigurationError(`open ${path}: no such file or directory`);
  return fs.read(path);
}

function parse(text: string, file: string): Config {
  try {
    return record(parseYaml(text));
  } catch (error) {
    if (error instanceof YamlError) throw new ConfigurationError(`parsing YAML file ${file}: ${error.message}`);
    throw error;
  }
}

/** Throws ConfigurationError. */
export function readConfiguration(task: Task, path: string): Configuration {
  const text = readFile(task, path);
  const config = parse(text, path);
  const global = record(config['global']);
  const interval = duration(global['scrape_interval'], MINUTE);
  const timeout = duration(global['scrape_timeout'], Math.min(10 * SECOND, interval));
  const jobs = list(config['scrape_configs']).map((each) => jobOf(record(each), interval, timeout));
  const twice = jobs.find(({ name }, index) => jobs.findIndex((other) => other.name === name) !== index);
  if (twice !== undefined)
    throw new ConfigurationError(
      `parsing YAML file ${path}: found multiple scrape configs with job name ${JSON.stringify(twice.name)}`,
    );
  const every = duration(global['evaluation_interval'], MINUTE);
  const folder = path.slice(0, path.lastIndexOf('/'));
  const files = list(config['rule_files']).flatMap((pattern) => filesLike(task, absolute(folder, String(pattern))));
  const alertmanagers = list(record(config['alerting'])['alertmanagers']).map((each) =>
    jobOf({ job_name: 'alertmanager', ...record(each) }, interval, timeout),
  );
  const groups = files.flatMap((file) => groupsIn(parse(readFile(task, file), file), file, every));
  return { text, jobs, groups, alertmanagers };
}

const absolute = (folder: string, path: string): string => (path.startsWith('/') ? path : `${folder}/${path}`);

function jobOf(config: Config, interval: Micros, timeout: Micros): Job {
  const text = (name: string, fallback: string): string => String(config[name] ?? fallback);
  const name = text('job_name', '');
  if (name === '') throw new ConfigurationError('job_name is empty');
  const every = duration(config['scrape_interval'], interval);
  const known = duration(config['scrape_timeout'], Math.min(timeout, every));
  if (known > every)
    throw new ConfigurationError(
      `scrape timeout greater than scrape interval for scrape config with job name ${JSON.stringify(name)}`,
    );
  const rules = (field: string): readonly RelabelRule[] => list(config[field]).map((rule) => checkedRule(record(rule)));
  return {
    name,
    interval: every,
    timeout: known,
    path: text('metrics_path', '/metrics'),
    scheme: text('scheme', 'http'),
    params: Object.entries(record(config['params'])).flatMap(([key, values]) =>
      list(values).map((value) => [key, String(value)] as const),
    ),
    honorLabels: config['honor_labels'] === true,
    honorTimestamps: config['honor_timestamps'] !== false,
    access: accessOf(config),
    static: list(config['static_configs']).map((each) => ({
      targets: list(record(each)['targets']).map(String),
      labels: texts(record(each)['labels']),
    })),
    kubernetes: list(config['kubernetes_sd_configs']).map((each) => ({
      role: String(record(each)['role']),
      namespaces: list(record(record(each)['namespaces'])['names']).map(String),
    })),
    relabel: rules('relabel_configs'),
    metricRelabel: rules('metric_relabel_configs'),
  };
}

function checkedRule(config: Config): RelabelRule {
  const sources = config['source_labels'] ?? [];
  if (!Array.isArray(sources)) {
    const found = typeof sources === 'object' ? '!!map' : `!!str \`${String(sources)}\``;
    throw new ConfigurationError(`yaml: unmarshal errors: cannot unmarshal ${found} into model.LabelNames`);
  }
  try {
    return relabelRule(config);
  } catch (error) {
    if (error instanceof PatternError) throw new ConfigurationError(error.message);
    throw error;
  }
}

function accessOf(config: Config): Access {
  const [authorization, basic, tls] = ['authorization', 'basic_auth', 'tls_config'].map((name) => record(config[name]));
  const text = (from: Config | undefined, name: string): string => String(from?.[name] ?? '');
  return {
    type: text(authorization, 'type') || 'Bearer',
    credentials: text(authorization, 'credentials') || text(config, 'bearer_token'),
    credentialsFile: text(authorization, 'credentials_file') || text(config, 'bearer_token_file'),
    user: text(basic, 'username'),
    password: text(basic, 'password'),
    authorities: text(tls, 'ca_file'),
    certificate: text(tls, 'cert_file'),
    key: text(tls, 'key_file'),
    insecure: tls?.['insecure_skip_verify'] === true,
  };
}

function groupsIn(config: Config, file: string, interval: Micros): readonly RuleGroup[] {
  return list(config['groups']).map((each) => {
    const group = record(each);
    return {
      name: String(group['name']),
      file,
      interval: duration(group['interval'], interval),
      rules: list(group['rules']).map((rule) => ruleOf(record(rule), file)),
    };
  });
}

function ruleOf(config: Config, file: string): Rule {
  const isAlert = config['alert'] !== undefined;
  const query = String(config['expr'] ?? '').trim();
  try {
    return {
      name: String(config['alert'] ?? config['record']),
      isAlert,
      query,
      expression: parsePromql(query),
      wait: duration(config['for'], 0),
      labels: texts(config['labels']),
      annotations: texts(config['annotations']),
    };
  } catch (error) {
    if (error instanceof ParseError)
      throw new ConfigurationError(`${file}: could not parse expression: ${error.message}`);
    throw error;
  }
}
