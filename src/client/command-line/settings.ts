// The settings of a component: its flags, and the fields of its configuration file. A table says which of them Kubarium simulates.
import { parseCidr, parseIpv4 } from '../../lib/ipv4.ts';
import { isObject } from '../../lib/json.ts';
import type { Env } from '../../sim/env.ts';
import { logError, logText } from '../klog.ts';

/**
 * A table has a word for each simulated setting. `name` takes any value, and `name:int` a value of this type. `name=a|b` means that the
 * component does not read the setting, but always behaves as these values say. Every other setting gives a warning.
 */
export interface Settings {
  readonly component: string;
  readonly flags: string;
  /** Of the file that `--config` names. A field's name covers all fields below it. */
  readonly fields?: string;
  /** Prints in the component's format. Default: klog. */
  readonly log?: (env: Env, level: 'warn' | 'fatal', text: string) => void;
}

export interface Setting {
  readonly origin: 'flag' | 'field';
  readonly name: string;
  readonly value: string;
  /** Undefined: the table does not have the setting. */
  readonly rule: Rule | undefined;
}

interface Rule {
  readonly type: string;
  readonly values: readonly string[] | undefined;
}

export type Table = ReadonlyMap<string, Rule>;

const FLOAT = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;
const DURATION = /^[-+]?(0|((\d{1,15}(\.\d*)?|\.\d+)(ns|[uµμm]?s|m|h))+)$/;

/** `count`, `rate` and `period` are the positive `int`, `float` and `duration`. A `file` must exist. */
const TYPES: Readonly<Record<string, (value: string) => boolean>> = {
  bool: (value) => value === 'true' || value === 'false',
  cidr: (value) => parseCidr(value) !== undefined,
  count: (value) => /^[1-9]\d{0,14}$/.test(value),
  duration: (value) => DURATION.test(value),
  float: (value) => FLOAT.test(value),
  int: (value) => /^[-+]?\d{1,15}$/.test(value),
  ip: (value) => parseIpv4(value) !== undefined,
  period: (value) => DURATION.test(value) && /^[^-]*[1-9]/.test(value) && !/[nuµμ]s/.test(value),
  ports: (value) => /^\d{1,5}-\d{1,5}$/.test(value),
  rate: (value) => FLOAT.test(value) && Number(value) > 0,
};

export function hasType(value: string, type: string): boolean {
  return TYPES[type]?.(value) ?? true;
}

export function parseTable(text: string): Table {
  const words = text.split(/\s+/).filter((word) => word !== '');
  return new Map(
    words.map((word) => {
      const [, name = '', type = '', values] = /^([^:=]+)(?::([a-z]+))?(?:=(.*))?$/.exec(word) ?? [];
      return [name, { type, values: values?.split('|') }];
    }),
  );
}

/** Reads a command line as pflag does: `--name value`, `--a_b` and `--name=T` are allowed. `strays`: the words that belong to no flag. */
export function flagsOf(argv: readonly string[], table: Table): { flags: Setting[]; strays: string[] } {
  const flags: Setting[] = [];
  const strays: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const [, written, given] = /^--?([^=]+)(?:=([\s\S]*))?$/.exec((argv[at] ?? '').replace(/^-v(?=\d)/, '-v=')) ?? [];
    if (written === undefined) {
      strays.push(argv[at] ?? '');
      continue;
    }
    const name = written.replaceAll('_', '-');
    const rule = table.get(name);
    const isBool = rule?.type === 'bool';
    const takesNext = given === undefined && !isBool && !/^(-\D|$)/.test(argv[at + 1] ?? '');
    const value = (takesNext ? argv[++at] : given) ?? 'true';
    flags.push({ origin: 'flag', name, value: isBool ? boolText(value) : value, rule });
  }
  return { flags, strays };
}

/** Models strconv.ParseBool. */
export function boolText(value: string): string {
  if (/^(1|t|T|TRUE|True)$/.test(value)) return 'true';
  return /^(0|f|F|FALSE|False)$/.test(value) ? 'false' : value;
}

/** The fields that a configuration file sets. An empty value or zero means the default, so it changes nothing. */
export function fieldsOf(config: unknown, table: Table, path = ''): Setting[] {
  const rule = table.get(path);
  if (rule === undefined && isObject(config))
    return Object.entries(config).flatMap(([key, value]) => fieldsOf(value, table, path ? `${path}.${key}` : key));
  if (rule === undefined && Array.isArray(config) && config.some(isObject))
    return config.flatMap((item) => fieldsOf(item, table, path));
  const value = textOf(config);
  if (['', 'apiVersion', 'kind'].includes(path) || ['', '0', '0s'].includes(value)) return [];
  return [{ origin: 'field', name: path, value, rule }];
}

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(textOf).join();
  if (!isObject(value)) return String(value ?? '');
  return Object.entries(value)
    .map(([key, each]) => `${key}=${textOf(each)}`)
    .join();
}

/** The setting has its effect. */
export function isSimulated({ disk }: Pick<Env, 'disk'>, { value, rule }: Setting): boolean {
  if (rule === undefined || rule.values?.includes(value) === false) return false;
  return rule.type === 'file' ? (disk.read(value) ?? '') !== '' : hasType(value, rule.type);
}

/** The longest text of a setting in a warning. */
const MAX_SHOWN = 100;

/** Warns in the log and on the page. `setting`: as the user wrote it, such as `--profiling=true`. */
export function reportIgnored(
  env: Env,
  { component, log = klog }: Pick<Settings, 'component' | 'log'>,
  setting: string,
  reason = 'Kubarium does not simulate it.',
): void {
  const shown = setting.length > MAX_SHOWN ? `${setting.slice(0, MAX_SHOWN)}…` : setting;
  const text = `${component} ignores ${shown}. ${reason}`;
  log(env, 'warn', text);
  env.trace({ type: 'setting.ignored', component, setting: shown, text });
}

export function klog(env: Env, level: 'warn' | 'fatal', text: string): void {
  if (level === 'warn') logText(env, 'W', 'kubarium:0', text);
  else logError(env, 'run.go:72', 'command failed', text);
}
