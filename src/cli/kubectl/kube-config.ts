import { deepEqual, isObject } from '../../lib/json.ts';
import { resolvePath, type FileSystem } from '../../unix/file-system.ts';
import { asError, CliError } from './errors.ts';
import type { KubeConfig, KubeConfigFile } from './io.ts';
import { str } from './object.ts';
import type { Obj } from './server.ts';
import { goQuote } from '../text/go-quote.ts';
import { emitYaml, parseYaml } from '../../lib/yaml/index.ts';

type Entries = Readonly<Record<string, Obj>>;
type Section = 'clusters' | 'contexts' | 'users';

interface Source {
  readonly path: string;
  readonly file: KubeConfigFile;
}

export const kubeConfigPaths = (cwd: string, given: readonly string[]): string[] =>
  given.map((path) => resolvePath(cwd, path));

/** The merged kubeconfig files, read anew for every use so that all sessions agree. Models clientcmd's loading rules and ModifyConfig. */
export function kubeConfig(fs: FileSystem, cwd: string, given: readonly string[]): KubeConfig {
  const paths = kubeConfigPaths(cwd, given);
  const exists = (path: string): boolean => fs.kind(path) === 'file';
  const main = paths.find(exists) ?? paths.at(-1) ?? '';
  const read = (): Source[] =>
    [...new Set(paths)].map((path) => ({ path, file: exists(path) ? parseKubeConfig(fs.read(path), path) : EMPTY }));
  return {
    path: given[paths.indexOf(main)] ?? main,
    load: (how) => merged(how === 'resolved' ? read().map(resolved) : read()),
    save(wanted) {
      const sources = read();
      for (const source of sources) {
        const file = shareOf(source, sources, wanted, source.path === main);
        if (!deepEqual(file, source.file)) fs.write(source.path, kubeConfigText(file));
      }
    },
  };
}

function bySection(currentContext: string, entries: (section: Section) => (readonly [string, Obj])[]): KubeConfigFile {
  const of = (section: Section): Entries => Object.fromEntries(entries(section));
  return { currentContext, clusters: of('clusters'), contexts: of('contexts'), users: of('users') };
}

/** The first file with a name wins. */
function merged(sources: readonly Source[]): KubeConfigFile {
  const current = sources.find(({ file }) => file.currentContext !== '')?.file.currentContext ?? '';
  return bySection(current, (section) => [...sources].reverse().flatMap(({ file }) => Object.entries(file[section])));
}

/** The merged kubeconfig of these paths and texts. */
export function mergedKubeConfig(files: readonly (readonly [path: string, text: string])[]): KubeConfigFile {
  return merged(files.map(([path, text]) => ({ path, file: parseKubeConfig(text, path) })));
}

function resolved({ path, file }: Source): Source {
  const absolute = (entry: Obj): Obj => withPaths(entry, (each) => resolvePath(folderOf(path), each));
  const entries = (section: Section) =>
    Object.entries(file[section]).map(([name, entry]) => [name, absolute(entry)] as const);
  return { path, file: bySection(file.currentContext, entries) };
}

/** One file after a change. An entry stays in its file. The main file gets new entries and a new current context. */
function shareOf(source: Source, sources: readonly Source[], wanted: KubeConfigFile, isMain: boolean): KubeConfigFile {
  const { file } = source;
  const folder = folderOf(source.path);
  const relative = (path: string): string => (path.startsWith(folder) ? path.slice(folder.length) : path);
  const before = merged(sources).currentContext;
  const switches =
    wanted.currentContext === '' ? file.currentContext === before : isMain && wanted.currentContext !== before;
  return bySection((switches ? wanted : file).currentContext, (section) =>
    Object.keys({ ...file[section], ...wanted[section] }).flatMap((name) => {
      const owner = sources.find((each) => Object.hasOwn(each.file[section], name));
      const entry = (owner === source || (owner === undefined && isMain) ? wanted : file)[section][name];
      if (entry === undefined) return [];
      return [[name, deepEqual(entry, file[section][name]) ? entry : withPaths(entry, relative)] as const];
    }),
  );
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

function withPaths(entry: Obj, change: (path: string) => string): Obj {
  const paths = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'].filter(
    (key) => str(entry, key) !== '',
  );
  return { ...entry, ...Object.fromEntries(paths.map((key) => [key, change(str(entry, key))])) };
}

const EMPTY: KubeConfigFile = { currentContext: '', clusters: {}, contexts: {}, users: {} };

export function parseKubeConfig(text: string, path: string): KubeConfigFile {
  const value = yamlOf(text, path);
  if (!isObject(value)) return EMPTY;
  const current = value['current-context'];
  return {
    currentContext: typeof current === 'string' ? current : '',
    clusters: named(value['clusters'], 'cluster'),
    contexts: named(value['contexts'], 'context'),
    users: named(value['users'], 'user'),
  };
}

function yamlOf(text: string, path: string): unknown {
  try {
    return parseYaml(text);
  } catch (error) {
    throw new CliError(`error loading config file ${goQuote(path)}: ${asError(error).message}`);
  }
}

/** `[{name: a, cluster: {…}}]` by name. */
function named(value: unknown, key: string): Readonly<Record<string, Obj>> {
  if (!Array.isArray(value)) return {};
  return Object.fromEntries(
    value.flatMap((each: unknown) => {
      if (!isObject(each) || typeof each['name'] !== 'string') return [];
      return [[each['name'], isObject(each[key]) ? (each[key] as Obj) : {}]];
    }),
  );
}

function kubeConfigText({ currentContext, clusters, contexts, users }: KubeConfigFile): string {
  const listed = (entries: Readonly<Record<string, Obj>>, key: string): Obj[] | null => {
    const names = Object.keys(entries).sort();
    return names.length === 0 ? null : names.map((name) => ({ [key]: entries[name] ?? {}, name }));
  };
  return emitYaml({
    apiVersion: 'v1',
    clusters: listed(clusters, 'cluster'),
    contexts: listed(contexts, 'context'),
    'current-context': currentContext,
    kind: 'Config',
    users: listed(users, 'user'),
  });
}
