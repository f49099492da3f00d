// Groups alerts and tells receivers about them. Models prometheus/alertmanager.
import { readJson } from '../../../lib/json.ts';
import { escapeHtml } from '../../../lib/html-text.ts';
import { formatMicroTime, formatNanoTime, parseTime } from '../../../lib/time.ts';
import { parseUrl } from '../../../lib/url.ts';
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { MINUTE, SECOND, type Micros } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { html, json, webService, type ServiceSpec } from '../../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { askUrl } from '../../common/client.ts';
import { list, record, texts, type Config } from '../../common/config-values.ts';
import { flag } from '../../common/server.ts';
import { labelsText, matcher, PatternError, pickLabels, type Labels, type Matcher } from './labels.ts';
import { promDuration } from './promql/duration.ts';

interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorURL: string;
}

interface Route {
  readonly receiver: string;
  readonly groupBy: readonly string[];
  readonly wait: Micros;
  readonly interval: Micros;
  readonly repeat: Micros;
}

interface Group {
  readonly route: Route;
  readonly labels: Labels;
  readonly alerts: Map<string, Alert>;
}

/** A route with those below it. */
interface Branch {
  readonly route: Route;
  readonly matchers: readonly Matcher[];
  readonly branches: readonly Branch[];
}

/** Routes inherit settings from the one above. Throws PatternError, or YamlError for an interval of zero. */
function branchOf(config: Config, above?: Route): Branch {
  const time = (name: string, inherited: Micros): Micros => promDuration(String(config[name] ?? '')) ?? inherited;
  for (const name of ['group_interval', 'repeat_interval'])
    if (time(name, 1) === 0) throw new YamlError(`${name} cannot be zero`);
  const route: Route = {
    receiver: String(config['receiver'] ?? above?.receiver ?? ''),
    groupBy: config['group_by'] === undefined ? (above?.groupBy ?? []) : list(config['group_by']).map(String),
    wait: time('group_wait', above?.wait ?? 30 * SECOND),
    interval: time('group_interval', above?.interval ?? 5 * MINUTE),
    repeat: time('repeat_interval', above?.repeat ?? 240 * MINUTE),
  };
  const equal = Object.entries(record(config['match'])).map(([name, value]) => matcher(name, '=', String(value)));
  const like = Object.entries(record(config['match_re'])).map(([name, value]) => matcher(name, '=~', String(value)));
  const written = list(config['matchers']).flatMap((each) => {
    const [, name, type, value = ''] = /^\s*(\w+)\s*(=~|!~|!=|=)\s*"?(.*?)"?\s*$/.exec(String(each)) ?? [];
    return name === undefined ? [] : [matcher(name, type as Matcher['type'], value)];
  });
  const branches = list(config['routes']).map((below) => branchOf(record(below), route));
  return { route, matchers: [...equal, ...like, ...written], branches };
}

/** The first branch that fits decides. */
function routeFor({ route, branches }: Branch, labels: Labels): Route {
  const next = branches.find(({ matchers }) => matchers.every((each) => each.matches(labels[each.label] ?? '')));
  return next === undefined ? route : routeFor(next, labels);
}

class Alertmanager {
  readonly #task: Task;
  readonly #config: Config;
  readonly #routes: Branch;
  readonly #groups = new Map<string, Group>();
  #stopped = false;

  constructor(task: Task, config: Config) {
    this.#task = task;
    this.#config = config;
    this.#routes = branchOf(record(config['route']));
  }

  get alerts(): readonly (Alert & { readonly receiver: string })[] {
    return [...this.#groups.values()].flatMap(({ route, alerts }) =>
      [...alerts.values()]
        .filter((alert) => this.#isActive(alert))
        .map((alert) => ({ ...alert, receiver: route.receiver })),
    );
  }

  #isActive({ endsAt }: Alert): boolean {
    return (parseTime(endsAt) ?? Infinity) > this.#task.env.now();
  }

  /** Another configuration has replaced this one. */
  stop(): void {
    this.#stopped = true;
  }

  /** A client may leave out the times. Without an end, an alert counts for a while after each request. */
  #complete(given: Config): Alert {
    const now = this.#task.env.now();
    const timeout = promDuration(String(record(this.#config['global'])['resolve_timeout'] ?? '')) ?? 5 * MINUTE;
    const time = (name: string, other: Micros): string => {
      const stated = parseTime(String(given[name] ?? '')) ?? 0;
      return formatNanoTime(stated > 0 ? stated : other);
    };
    return {
      labels: texts(given['labels']),
      annotations: texts(given['annotations']),
      startsAt: time('startsAt', now),
      endsAt: time('endsAt', now + timeout),
      generatorURL: String(given['generatorURL'] ?? ''),
    };
  }

  take(alerts: readonly unknown[]): void {
    for (const given of alerts) {
      const alert = this.#complete(record(given));
      const route = routeFor(this.#routes, alert.labels);
      const labels = route.groupBy.includes('...') ? alert.labels : pickLabels(alert.labels, route.groupBy);
      const key = `${route.receiver} ${labelsText(labels)}`;
      const known = this.#groups.get(key);
      const group = known ?? { route, labels, alerts: new Map<string, Alert>() };
      if (known === undefined && !this.#isActive(alert)) continue;
      group.alerts.set(labelsText(alert.labels), alert);
      if (known !== undefined) continue;
      this.#groups.set(key, group);
      this.#task.env.spawn(() => this.#run(key, group));
    }
  }

  /** Tells the receivers about a group until all its alerts have ended. */
  async #run(key: string, group: Group): Promise<void> {
    const { env } = this.#task;
    let told = '';
    let toldAt = -Infinity;
    await env.sleep(group.route.wait);
    while (!this.#stopped) {
      const states = [...group.alerts].map(([name, alert]) => `${name} ${this.#isActive(alert)}`).join();
      if (states !== told || env.uptime() - toldAt >= group.route.repeat) {
        await this.#tell(group);
        [told, toldAt] = [states, env.uptime()];
      }
      for (const [name, alert] of group.alerts) if (!this.#isActive(alert)) group.alerts.delete(name);
      if (group.alerts.size === 0) break;
      await env.sleep(group.route.interval);
    }
    this.#groups.delete(key);
  }

  async #tell({ route, labels, alerts }: Group): Promise<void> {
    const all = [...alerts.values()].map((alert) => ({
      status: this.#isActive(alert) ? 'firing' : 'resolved',
      ...alert,
    }));
    const status = all.some((alert) => alert.status === 'firing') ? 'firing' : 'resolved';
    const message = { version: '4', status, receiver: route.receiver, groupLabels: labels, alerts: all };
    const receiver = list(this.#config['receivers'])
      .map(record)
      .find(({ name }) => name === route.receiver);
    for (const hook of list(receiver?.['webhook_configs']).map(record)) {
      const url = parseUrl(String(hook['url'] ?? ''));
      if (url === undefined) continue;
      const headers = { 'content-type': 'application/json', 'user-agent': 'Alertmanager' };
      const answer = await askUrl(this.#task, url, { method: 'POST', headers, body: JSON.stringify(message) });
      const problem =
        'failure' in answer ? answer.text : answer.status >= 300 ? `unexpected status code ${answer.status}` : '';
      if (problem !== '')
        await this.#task.printError(
          `time=${formatMicroTime(this.#task.env.now())} level=ERROR source=dispatch.go:360 msg="Notify for alerts failed" component=dispatcher num_alerts=${all.length} err=${JSON.stringify(`${route.receiver}/webhook[0]: notify retry canceled due to unrecoverable error: ${problem}`)}\n`,
        );
    }
  }
}

const alertmanager: Command = async (task) => {
  const file = flag(task, 'config.file', 'alertmanager.yml');
  const log = (level: string, text: string): Promise<void> =>
    task.printError(`time=${formatMicroTime(task.env.now())} level=${level} source=main.go ${text}\n`);
  let manager: Alertmanager | undefined;
  /** Returns the reason if the file is not valid. The old configuration stays in force. */
  const load = async (): Promise<string> => {
    try {
      const path = task.path(file);
      if (task.fs.kind(path) !== 'file') throw new YamlError(`open ${file}: no such file or directory`);
      const config = record(parseYaml(task.fs.read(path)));
      if (!list(config['receivers']).some((each) => record(each)['name'] === record(config['route'])['receiver']))
        throw new YamlError('undefined receiver used in route');
      const next = new Alertmanager(task, config);
      manager?.stop();
      manager = next;
      await log('INFO', `msg="Completed loading of configuration file" component=configuration file=${file}`);
      return '';
    } catch (error) {
      if (!(error instanceof YamlError) && !(error instanceof PatternError)) throw error;
      const problem = JSON.stringify(error.message);
      await log('ERROR', `msg="Loading configuration file failed" component=configuration file=${file} err=${problem}`);
      return error.message;
    }
  };
  if ((await load()) !== '') return 1;
  const shown = (): readonly object[] =>
    (manager?.alerts ?? []).map(({ receiver, ...alert }) => ({
      ...alert,
      fingerprint: '',
      receivers: [{ name: receiver }],
      status: { state: 'active', silencedBy: [], inhibitedBy: [] },
      updatedAt: formatNanoTime(task.env.now()),
    }));
  const spec: ServiceSpec = {
    port: Number(flag(task, 'web.listen-address', ':9093').split(':').at(-1)),
    routes: {
      '/': () =>
        html(
          'Alertmanager',
          `<h1>Alertmanager</h1>\n<ul>\n${(manager?.alerts ?? []).map(({ labels, startsAt }) => `<li>${escapeHtml(labelsText(labels))} since ${startsAt}</li>\n`).join('')}</ul>`,
        ),
      '/-/healthy': 'OK',
      '/-/ready': 'OK',
      '/-/reload': async () => {
        const problem = await load();
        return problem === '' ? '' : { status: 500, text: `failed to reload config: ${problem}\n` };
      },
      '/api/v2/alerts': ({ method, body }) => {
        if (method !== 'POST') return json(shown());
        const alerts = readJson(body);
        if (!Array.isArray(alerts)) return json('parsing alerts body failed', 400);
        manager?.take(alerts);
        return '';
      },
      '/api/v2/status': () =>
        json({ cluster: { status: 'ready' }, config: { original: task.fs.read(task.path(file)) } }),
    },
  };
  return webService(spec)(task);
};

export const content: ImageContent = {
  commands: { ...BUSYBOX_COMMANDS, alertmanager, '/bin/alertmanager': alertmanager },
};
