// The log collector Fluent Bit.
import { formatNanoTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { json, webService, type ServiceSpec } from '../../apps/service.ts';
import { filesLike, folderOf } from '../../common/files-like.ts';
import { flag } from '../../common/server.ts';
import { dayOf, elasticsearch, kubernetesOf, ship, type Entry, type Sink } from './shipper.ts';
import { Tail } from './tail.ts';

type Section = ReadonlyMap<string, string>;

/** `[OUTPUT]` with lines of a name and a value. Names are case-insensitive. `above`: files that include this one. */
function sectionsIn(task: Task, file: string, above: readonly string[] = []): readonly (readonly [string, Section])[] {
  if (above.includes(file) || task.fs.kind(file) !== 'file') return [];
  const found: (readonly [string, Map<string, string>])[] = [];
  for (const raw of task.fs.read(file).split('\n')) {
    const line = raw.trim();
    const title = /^\[(\w+)\]$/.exec(line)?.[1];
    const [key = '', ...words] = line.split(/\s+/);
    if (title !== undefined) found.push([title.toLowerCase(), new Map()]);
    else if (key.toLowerCase() === '@include') {
      for (const other of filesLike(task, resolvePath(folderOf(file), words.join(' '))))
        found.push(...(sectionsIn(task, other, [...above, file]) as typeof found));
    } else if (line !== '' && !line.startsWith('#')) {
      const value = words.join(' ').replace(/\$\{(\w+)\}/g, (_, name: string) => task.vars.get(name) ?? '');
      found.at(-1)?.[1].set(key.toLowerCase(), value);
    }
  }
  return found;
}

const documentOf = (entry: Entry): object => ({
  '@timestamp': formatNanoTime(entry.at),
  ...(entry.stream === '' ? {} : { stream: entry.stream, _p: 'F' }),
  log: entry.message,
  ...kubernetesOf(entry),
});

function sinkOf(task: Task, output: Section): Sink {
  const pattern = (output.get('match') ?? '*').replaceAll('*', '**');
  const byDay = /^on$/i.test(output.get('logstash_format') ?? '');
  switch (output.get('name')?.toLowerCase()) {
    case 'es': {
      const index = (entry: Entry): string =>
        byDay
          ? `${output.get('logstash_prefix') ?? 'logstash'}-${dayOf(entry.at)}`
          : (output.get('index') ?? 'fluent-bit');
      const address = `${output.get('host') ?? '127.0.0.1'}:${output.get('port') ?? '9200'}`;
      return { pattern, send: elasticsearch(task, address, index, documentOf) };
    }
    case 'stdout':
      return {
        pattern,
        async send(entries) {
          for (const [i, entry] of entries.entries())
            await task.print(
              `[${i}] ${entry.tag}: [[${(entry.at / SECOND).toFixed(9)}, {}], {"log"=>${JSON.stringify(entry.message)}}]\n`,
            );
          return undefined;
        },
      };
    default:
      // It goes to a service outside the simulation.
      return { pattern, send: async () => undefined };
  }
}

const fluentBit: Command = async (task) => {
  const version = /\d+\.[\d.]+/.exec(task.context.version ?? '')?.[0] ?? '4.2.0';
  const file = task.path(flag(task, 'c', flag(task, 'config', '/fluent-bit/etc/fluent-bit.conf')));
  const sections = sectionsIn(task, file);
  const all = (kind: string): readonly Section[] =>
    sections.flatMap(([name, section]) => (name === kind ? [section] : []));
  const list = (paths = ''): readonly string[] => paths.split(/[\s,]+/).filter((path) => path !== '');
  const seconds = Number(all('service')[0]?.get('flush')) || 5;
  await task.printError(`Fluent Bit v${version}\n* Copyright (C) 2015-2025 The Fluent Bit Authors\n\n`);
  const log = (level: string, what: string): string =>
    `[${formatNanoTime(task.env.now()).slice(0, 19).replaceAll('-', '/').replace('T', ' ')}] [${level.padStart(5)}] ${what}\n`;
  await task.printError(log('info', `[fluent bit] version=${version}, pid=${task.pid}`));
  task.env.spawn(() =>
    ship(task, {
      sources: all('input')
        .filter((input) => input.get('name')?.toLowerCase() === 'tail')
        .map((input) => ({
          tag: input.get('tag') ?? 'tail.0',
          tail: new Tail(
            task,
            list(input.get('path')),
            list(input.get('exclude_path')),
            /^(?:on|true)$/i.test(input.get('read_from_head') ?? ''),
          ),
        })),
      sinks: all('output').map((output) => sinkOf(task, output)),
      asksApi: all('filter').some((filter) => filter.get('name')?.toLowerCase() === 'kubernetes'),
      interval: Math.max(1, seconds) * SECOND,
      failed: (reason) => log('warn', `[engine] failed to flush chunk, retry in 10 seconds: ${reason}`),
    }),
  );
  const spec: ServiceSpec = {
    port: Number(all('service')[0]?.get('http_port') ?? 2020),
    routes: { '/': () => json({ 'fluent-bit': { version, edition: 'Community' } }), '/api/v1/health': 'ok\n' },
  };
  return webService(spec)(task);
};

export const content: ImageContent = { commands: { '/fluent-bit/bin/fluent-bit': fluentBit, 'fluent-bit': fluentBit } };
