// Elastic's log collector Filebeat.
import { formatNanoTime } from '../../../lib/time.ts';
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { record, type Config } from '../../common/config-values.ts';
import { flag, untilSignalled } from '../../common/server.ts';
import { dayOf, elasticsearch, ship, type Entry } from './shipper.ts';
import { Tail } from './tail.ts';

/** A single value counts as a list. */
const list = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? value : value === undefined ? [] : [value];

/** A setting may stand in nested maps or have dots in its name. */
function setting(config: Config, name: string): unknown {
  if (name in config) return config[name];
  const dots = [...name.matchAll(/\./g)].map(({ index }) => index);
  return dots
    .map((dot) => setting(record(config[name.slice(0, dot)]), name.slice(dot + 1)))
    .find((found) => found !== undefined);
}

/** `${ELASTICSEARCH_HOST:elasticsearch}` */
const expand = ({ vars }: Task, text: string): string =>
  text.replace(/\$\{(\w+)(?::([^}]*))?\}/g, (_, name: string, other = '') => vars.get(name) ?? other);

const CONTAINERS = '/var/log/containers/*.log';

const filebeat: Command = async (task) => {
  const version = /\d+\.[\d.]+/.exec(task.context.version ?? '')?.[0] ?? '9.2.0';
  const given = flag(task, 'c', 'filebeat.yml');
  const file = given.startsWith('/') ? given : task.path(`/usr/share/filebeat/${given}`);
  const log = (level: string, message: string): string =>
    `${JSON.stringify({ 'log.level': level, '@timestamp': formatNanoTime(task.env.now()), message, 'service.name': 'filebeat' })}\n`;
  let config: Config;
  try {
    config = record(parseYaml(expand(task, task.fs.kind(file) === 'file' ? task.fs.read(file) : '')));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    await task.printError(`Exiting: error loading config file: yaml: ${error.message}\n`);
    return 1;
  }
  const inputs = list(setting(config, 'filebeat.inputs')).map(record);
  const paths = inputs.flatMap((input) => list(input['paths']).map(String));
  const finds = setting(config, 'filebeat.autodiscover') !== undefined;
  const hosts = list(setting(config, 'output.elasticsearch.hosts')).map(String);
  await task.printError(log('info', `filebeat start running. version ${version}`));
  const documentOf = (entry: Entry): object => ({
    '@timestamp': formatNanoTime(entry.at),
    message: entry.message,
    log: { file: { path: entry.path } },
    ...(entry.stream === '' ? {} : { stream: entry.stream }),
    ...(entry.origin === undefined
      ? {}
      : {
          kubernetes: {
            namespace: entry.origin.namespace,
            pod: { name: entry.origin.pod, uid: entry.origin.object?.metadata.uid },
            container: { name: entry.origin.container },
            node: { name: entry.origin.object?.spec.nodeName },
            labels: entry.origin.object?.metadata.labels ?? {},
          },
        }),
    agent: { type: 'filebeat', version },
  });
  const index = (entry: Entry): string => `.ds-filebeat-${version}-${dayOf(entry.at)}-000001`;
  task.env.spawn(() =>
    ship(task, {
      sources: [{ tag: '*', tail: new Tail(task, finds ? [...paths, CONTAINERS] : paths, [], true) }],
      sinks: hosts.slice(0, 1).map((host) => ({ pattern: '**', send: elasticsearch(task, host, index, documentOf) })),
      asksApi: /add_kubernetes_metadata|kubernetes/.test(JSON.stringify(config)),
      interval: 10 * SECOND,
      failed: (reason) =>
        log('error', `Failed to connect to backoff(elasticsearch(http://${hosts[0] ?? ''})): ${reason}`),
    }),
  );
  return untilSignalled(task);
};

const STARTS = ['filebeat', '/usr/local/bin/docker-entrypoint'];

export const content: ImageContent = {
  commands: { ...DEBIAN_COMMANDS, ...Object.fromEntries(STARTS.map((name) => [name, filebeat])) },
};
