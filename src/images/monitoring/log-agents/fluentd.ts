// The log collector Fluentd: it reads its configuration, follows files and sends their lines on.
import { formatMicroTime, formatNanoTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { filesLike, folderOf } from '../../common/files-like.ts';
import { flag, untilSignalled } from '../../common/server.ts';
import { dayOf, elasticsearch, kubernetesOf, ship, type Entry, type Pipeline, type Sink } from './shipper.ts';
import { Tail } from './tail.ts';

/** `<match kubernetes.**> … </match>` */
interface Section {
  readonly name: string;
  readonly argument: string;
  readonly settings: ReadonlyMap<string, string>;
}

/** Sections within others set details that the simulation does not need. `above`: files that include this one. */
function sectionsIn(task: Task, file: string, above: readonly string[] = []): readonly Section[] {
  if (above.includes(file)) return [];
  const found: Section[] = [];
  let settings = new Map<string, string>();
  let depth = 0;
  for (const raw of task.fs.read(file).split('\n')) {
    const line = raw.trim();
    const [, end, name = '', argument = ''] = /^<(\/?)(\w+)\s*([^>]*)>$/.exec(line) ?? [];
    if (end === '/') depth--;
    else if (name !== '') {
      if (depth === 0) {
        settings = new Map();
        found.push({ name, argument: argument.trim(), settings });
      }
      depth++;
    } else if (line.startsWith('@include ')) {
      for (const other of filesLike(task, resolvePath(folderOf(file), line.slice('@include '.length).trim())))
        found.push(...sectionsIn(task, other, [...above, file]));
    } else if (depth === 1 && line !== '' && !line.startsWith('#')) {
      const [key = '', ...words] = line.split(/\s+/);
      settings.set(key, valueOf(task, words.join(' ')));
    }
  }
  return found;
}

/** `"#{ENV['HOST'] || 'elasticsearch'}"` */
function valueOf({ vars }: Task, text: string): string {
  return text
    .replace(/^"(.*)"$|^'(.*)'$/, (_, double?: string, single?: string) => double ?? single ?? '')
    .replace(
      /#\{ENV\[['"](\w+)['"]\](?:\s*\|\|\s*(?:['"]([^'"]*)['"]|\w+))?\}/g,
      (_, name: string, other = '') => vars.get(name) ?? other,
    );
}

const documentOf = (entry: Entry): object => ({
  ...(entry.stream === '' ? { message: entry.message } : { stream: entry.stream, log: entry.message }),
  ...kubernetesOf(entry),
  '@timestamp': formatNanoTime(entry.at),
  tag: entry.tag,
});

function sinkOf(task: Task, { argument, settings }: Section): Sink {
  const get = (name: string, fallback: string): string => settings.get(name) ?? fallback;
  const pattern = argument === '' ? '**' : argument;
  switch (get('@type', get('type', ''))) {
    case 'elasticsearch': {
      const address = settings.get('hosts')?.split(',')[0] ?? `${get('host', 'localhost')}:${get('port', '9200')}`;
      const prefix = get('logstash_prefix', 'logstash');
      const byDay = get('logstash_format', 'false') === 'true';
      const index = (entry: Entry): string => (byDay ? `${prefix}-${dayOf(entry.at)}` : get('index_name', 'fluentd'));
      return { pattern, send: elasticsearch(task, address, index, documentOf) };
    }
    case 'stdout':
      return {
        pattern,
        async send(entries) {
          for (const entry of entries) {
            const time = `${formatMicroTime(entry.at).slice(0, 19).replace('T', ' ')}.000000000 +0000`;
            await task.print(`${time} ${entry.tag}: ${JSON.stringify({ message: entry.message })}\n`);
          }
          return undefined;
        },
      };
    default:
      // It goes to a service outside the simulation.
      return { pattern, send: async () => undefined };
  }
}

function pipelineOf(task: Task, sections: readonly Section[]): Pipeline {
  const tails = sections.filter(
    ({ name, settings }) => name === 'source' && (settings.get('@type') ?? settings.get('type')) === 'tail',
  );
  const list = (text = ''): readonly string[] => text.split(/[\s,"'[\]]+/).filter((path) => path !== '');
  return {
    sources: tails.map(({ settings }) => ({
      tag: settings.get('tag') ?? '*',
      tail: new Tail(
        task,
        list(settings.get('path')),
        list(settings.get('exclude_path')),
        settings.get('read_from_head') === 'true',
      ),
    })),
    sinks: sections.filter(({ name }) => name === 'match').map((section) => sinkOf(task, section)),
    asksApi: sections.some(
      ({ name, settings }) => name === 'filter' && settings.get('@type') === 'kubernetes_metadata',
    ),
    interval: 5 * SECOND,
    failed: (reason) =>
      `${timeOf(task)} +0000 [warn]: #0 failed to flush the buffer. retry_times=0 error_class=Fluent::Plugin::ElasticsearchOutput::RecoverableRequestFailure error="could not push logs to Elasticsearch cluster: ${reason}"\n`,
  };
}

const timeOf = ({ env }: Task): string => formatMicroTime(env.now()).slice(0, 19).replace('T', ' ');

const fluentd: Command = async (task) => {
  const log = (text: string): Promise<void> => task.print(`${timeOf(task)} +0000 [info]: ${text}\n`);
  const usual = ['/fluentd/etc/fluent.conf', '/etc/fluent/fluent.conf'].find((path) => task.fs.kind(path) === 'file');
  const named = flag(task, 'c', task.vars.get('FLUENTD_CONF') ?? usual ?? '/fluentd/etc/fluent.conf');
  const file = named.startsWith('/') || flag(task, 'c', '') !== '' ? task.path(named) : `/fluentd/etc/${named}`;
  if (task.fs.kind(file) !== 'file') {
    await task.printError(`${timeOf(task)} +0000 [error]: config file not found: ${file}\n`);
    return 1;
  }
  await log(`parsing config file is succeeded path="${file}"`);
  await log(
    `starting fluentd-${/\d+\.[\d.]+/.exec(task.context.version ?? '')?.[0] ?? '1.19.0'} pid=${task.pid} ruby="3.4.7"`,
  );
  const sections = sectionsIn(task, file);
  task.env.spawn(() => ship(task, pipelineOf(task, sections)));
  await log('#0 fluentd worker is now running worker=0');
  return untilSignalled(task);
};

const STARTS = ['fluentd', '/fluentd/entrypoint.sh', '/run.sh', '/entrypoint.sh'];

export const content: ImageContent = {
  commands: { ...DEBIAN_COMMANDS, ...Object.fromEntries(STARTS.map((name) => [name, fluentd])) },
};
