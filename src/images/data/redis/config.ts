// Redis's settings, from its configuration file and its command line.
import type { Task } from '../../../unix/task.ts';
import { bindIp } from '../../common/listener.ts';
import { configValue } from './database.ts';

const DEFAULTS = {
  appendfilename: 'appendonly.aof',
  appendonly: 'no',
  bind: '* -::*',
  'cluster-config-file': 'nodes.conf',
  'cluster-enabled': 'no',
  masterauth: '',
  databases: '16',
  dbfilename: 'dump.rdb',
  dir: '/data',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  'protected-mode': 'no',
  replicaof: '',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  timeout: '0',
};

export type Setting = keyof typeof DEFAULTS;

/** Reads `redis-server [file] [--name value …]`. Throws FileError. */
export function configOf(task: Task): Map<string, string> {
  const [first = '', ...others] = task.argv.slice(1);
  const hasFile = first !== '' && !first.startsWith('-');
  const settings = [...(hasFile ? settingsIn(task, first) : []), ...flagsIn(hasFile ? others : task.argv.slice(1))];
  const config = new Map(Object.entries(DEFAULTS));
  const included = new Set<string>();
  for (const [i, [name, value]] of settings.entries()) {
    const known = name.toLowerCase().replace('slaveof', 'replicaof');
    if (known !== 'include') config.set(known, configValue(known, value));
    else if (!included.has(value)) settings.splice(i + 1, 0, ...settingsIn(task, value));
    if (known === 'include') included.add(value);
  }
  return config;
}

type Line = readonly [name: string, value: string];

function settingsIn(task: Task, file: string): Line[] {
  return task.fs.read(task.path(file)).split('\n').flatMap(parseLine);
}

function parseLine(line: string): Line[] {
  const [, name, value = ''] = /^\s*([^\s#]+)\s+(.*?)\s*$/.exec(line) ?? [];
  return name === undefined ? [] : [[name, unquoted(value)]];
}

const unquoted = (value: string): string => value.replace(/^(["'])(.*)\1$/, '$2');

/** An argument after an option keeps its spaces and newlines. The option's own argument is read like a line of the file. */
function flagsIn(words: readonly string[]): Line[] {
  const flags: string[][] = [];
  for (const word of words) {
    if (word.startsWith('--')) flags.push([word.slice(2)]);
    else flags.at(-1)?.push(word);
  }
  return flags.flatMap(([option = '', ...values]): Line[] =>
    /\s/.test(option) || values.length === 0
      ? [option, ...values].join(' ').split(' --').flatMap(parseLine)
      : [[option, values.join(' ')]],
  );
}

/** A dash marks an address as optional. */
export const boundIp = (task: Task, config: ReadonlyMap<string, string>): string =>
  bindIp(
    task,
    (config.get('bind') ?? '').split(/\s+/).map((address) => address.replace(/^-/, '')),
  );
