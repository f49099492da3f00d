// The monitoring server Prometheus.
import { formatMicroTime, formatNanoTime } from '../../../lib/time.ts';
import { parseUrl } from '../../../lib/url.ts';
import { metricsText } from '../../../lib/metrics-text.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { webService, type ServiceSpec } from '../../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { askUrl } from '../../common/client.ts';
import { componentEnv, flag } from '../../common/server.ts';
import { apiRoutes, type Monitor } from './api.ts';
import { ConfigurationError, readConfiguration, type Configuration, type Job } from './configuration.ts';
import { ADDRESS, discoverTargets, type Discovery } from './discovery.ts';
import { labelsText, type Labels } from './labels.ts';
import { pageRoutes } from './pages.ts';
import { promtool } from './promtool.ts';
import { runRules, stateOf, type Alert, type GroupState } from './rules.ts';
import { scrape, targetOf, type Target } from './scraper.ts';
import { SeriesStore } from './series.ts';

/** The discovery manager passes on changes at most this often. */
const UPDATE_INTERVAL = 5 * SECOND;

/** The targets and rules of one configuration. */
class Run {
  readonly configuration: Configuration;
  readonly groups: readonly GroupState[];
  readonly #task: Task;
  readonly #store: SeriesStore;
  readonly #discovery: Discovery | undefined;
  readonly #scrapes = new Map<string, { readonly target: Target; readonly stop: () => void }>();
  readonly #stopRules: readonly (() => void)[];
  #waits = false;
  #stopped = false;

  constructor(task: Task, store: SeriesStore, configuration: Configuration) {
    this.#task = task;
    this.#store = store;
    this.configuration = configuration;
    this.groups = configuration.groups.map(stateOf);
    const needsCluster = [...configuration.jobs, ...configuration.alertmanagers].some(
      ({ kubernetes }) => kubernetes.length > 0,
    );
    this.#discovery = needsCluster ? discoverTargets(componentEnv(task), () => this.#later()) : undefined;
    this.#update();
    this.#stopRules = this.groups.map((group) => runRules(task, store, group, (state) => this.#notify(state)));
  }

  get targets(): readonly Target[] {
    return [...this.#scrapes.values()].map(({ target }) => target);
  }

  stop(): void {
    this.#stopped = true;
    for (const { stop } of this.#scrapes.values()) stop();
    for (const stop of this.#stopRules) stop();
    this.#discovery?.stop();
  }

  #later(): void {
    if (this.#waits) return;
    this.#waits = true;
    this.#task.env.after(UPDATE_INTERVAL, () => {
      this.#waits = false;
      if (!this.#stopped) this.#update();
    });
  }

  #update(): void {
    const wanted = new Map<string, Target>();
    for (const job of this.configuration.jobs)
      for (const discovered of this.#discovered(job)) {
        const target = targetOf(job, discovered);
        if (target !== undefined) wanted.set(`${job.name} ${target.url} ${labelsText(target.labels)}`, target);
      }
    for (const [key, { stop }] of this.#scrapes)
      if (!wanted.has(key)) {
        stop();
        this.#scrapes.delete(key);
      }
    for (const [key, target] of wanted)
      if (!this.#scrapes.has(key)) this.#scrapes.set(key, { target, stop: scrape(this.#task, this.#store, target) });
  }

  #notify({ group, rules }: GroupState): void {
    const { env } = this.#task;
    const now = env.now();
    const describe = ({ labels, annotations, activeAt }: Alert, endsAt: number): object => ({
      labels,
      annotations,
      startsAt: formatNanoTime(activeAt),
      endsAt: formatNanoTime(endsAt),
      generatorURL: `http://${this.#task.context.hostname}:9090/alerts`,
    });
    const alerts = rules.flatMap(({ alerts, ended }) => [
      // An alert ends by itself if this server does not repeat it.
      ...[...alerts.values()].flatMap((alert) =>
        alert.state === 'firing' ? [describe(alert, now + 4 * group.interval)] : [],
      ),
      ...ended.map((alert) => describe(alert, now)),
    ]);
    if (alerts.length === 0) return;
    for (const job of this.configuration.alertmanagers)
      for (const discovered of this.#discovered(job)) {
        const url = parseUrl(targetOf(job, discovered)?.url ?? '');
        if (url === undefined) continue;
        const headers = { 'content-type': 'application/json' };
        const request = { method: 'POST', headers, body: JSON.stringify(alerts) };
        env.spawn(async () => void (await askUrl(this.#task, { ...url, path: '/api/v2/alerts' }, request)));
      }
  }

  #discovered(job: Job): readonly Labels[] {
    return [
      ...job.static.flatMap(({ targets, labels }) => targets.map((target) => ({ ...labels, [ADDRESS]: target }))),
      ...job.kubernetes.flatMap(({ role, namespaces }) => this.#discovery?.targets(role, namespaces) ?? []),
    ];
  }
}

/** Without the letter `v`. */
const versionOf = ({ context }: Task): string => /\d.*/.exec(context.version ?? '')?.[0] ?? '3.8.0';

const prometheus: Command = async (task) => {
  const log = (level: 'INFO' | 'ERROR', text: string): Promise<void> =>
    task.printError(`time=${formatMicroTime(task.env.now())} level=${level} source=main.go ${text}\n`);
  const file = flag(task, 'config.file', 'prometheus.yml');
  const path = task.path(file);
  const store = new SeriesStore();
  let run: Run | undefined;
  const load = async (): Promise<string> => {
    try {
      const configuration = readConfiguration(task, path);
      run?.stop();
      run = new Run(task, store, configuration);
      await log('INFO', `msg="Completed loading of configuration file" filename=${file}`);
      return '';
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error;
      await log(
        'ERROR',
        `msg="Error loading config (--config.file=${file})" file=${path} err=${JSON.stringify(error.message)}`,
      );
      return error.message;
    }
  };
  await log('INFO', `msg="Starting Prometheus Server" mode=server version="(version=${versionOf(task)})"`);
  if ((await load()) !== '') return 2;
  task.handlers.set('HUP', () => task.env.spawn(async () => void (await load())));
  const monitor = (): Monitor => ({
    store,
    configuration: run?.configuration.text ?? '',
    targets: run?.targets ?? [],
    groups: run?.groups ?? [],
  });
  const mayReload = task.argv.includes('--web.enable-lifecycle');
  const spec: ServiceSpec = {
    port: Number(flag(task, 'web.listen-address', ':9090').split(':').at(-1)),
    routes: {
      ...pageRoutes(monitor),
      ...apiRoutes(monitor),
      '/-/healthy': 'Prometheus Server is Healthy.\n',
      '/-/ready': 'Prometheus Server is Ready.\n',
      '/-/reload': async ({ method }) => {
        if (!mayReload) return { status: 403, text: 'Lifecycle API is not enabled.' };
        if (method !== 'POST' && method !== 'PUT') return { status: 405, text: 'Only POST or PUT requests allowed' };
        const problem = await load();
        return problem === '' ? '' : { status: 500, text: `failed to reload config: ${problem}\n` };
      },
      '/metrics': () => ownMetrics(task, monitor()),
    },
  };
  await log('INFO', 'msg="Server is ready to receive web requests."');
  return webService(spec)(task);
};

function ownMetrics(task: Task, { targets, store }: Monitor): string {
  return metricsText([
    {
      name: 'prometheus_build_info',
      help: "A metric with a constant '1' value labeled by version, revision, branch, goversion from which prometheus was built, and the goos and goarch for the build.",
      type: 'gauge',
      samples: [{ labels: { branch: 'HEAD', goarch: 'amd64', goos: 'linux', version: versionOf(task) }, value: 1 }],
    },
    {
      name: 'prometheus_sd_discovered_targets',
      help: 'Current number of discovered targets.',
      type: 'gauge',
      samples: [...new Set(targets.map(({ job }) => job.name))].map((config) => ({
        labels: { config, name: 'scrape' },
        value: targets.filter(({ job }) => job.name === config).length,
      })),
    },
    {
      name: 'prometheus_tsdb_head_series',
      help: 'Total number of series in the head block.',
      type: 'gauge',
      samples: [{ value: store.select([]).length }],
    },
    {
      name: 'process_start_time_seconds',
      help: 'Start time of the process since unix epoch in seconds.',
      type: 'gauge',
      samples: [{ value: Math.floor((task.env.now() - task.env.uptime()) / SECOND) }],
    },
  ]);
}

export const content: ImageContent = {
  commands: { ...BUSYBOX_COMMANDS, prometheus, '/bin/prometheus': prometheus, promtool, '/bin/promtool': promtool },
};
