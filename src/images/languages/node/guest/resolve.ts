// Finds the module that a name means: a built-in one, or a file of the container.
import { PACKAGES } from '../protocol.ts';
import { host, nodeError, parse } from './host.ts';
import { api as path } from './modules/path.ts';
import { isObject, type Fields } from './values.ts';

/** The names of the built-in modules. The start of the process fills it. */
export const builtIns: string[] = [];

const EXTENSIONS = ['.js', '.json', '.cjs'];

function builtIn(name: string): string | undefined {
  const bare = name.replace(/^node:/, '');
  const isOfNode = !PACKAGES.includes(bare) && !bare.includes(':');
  return builtIns.includes(bare) && (bare === name || isOfNode) ? bare : undefined;
}

export function readJsonFile(file: string): unknown {
  const text = host.readFile(file);
  try {
    return parse(text.replace(/^\ufeff/, ''));
  } catch (error) {
    throw new SyntaxError(`${file}: ${error instanceof Error ? error.message : ''}`);
  }
}

function packageIn(folder: string): Fields | undefined {
  const file = path.join(folder, 'package.json');
  const found = host.fileKind(file) === 'file' ? readJsonFile(file) : undefined;
  return isObject(found) ? found : undefined;
}

function foldersAbove(folder: string): string[] {
  return folder === '/' ? [folder] : [folder, ...foldersAbove(path.dirname(folder))];
}

/** Undefined: the file's syntax decides. */
export function formatOf(file: string): 'module' | 'commonjs' | 'json' | undefined {
  if (file.endsWith('.json')) return 'json';
  if (/\.[mc]js$/.test(file)) return file.endsWith('.mjs') ? 'module' : 'commonjs';
  for (const folder of foldersAbove(path.dirname(file))) {
    const found = packageIn(folder);
    if (found !== undefined) return (['module', 'commonjs'] as const).find((type) => type === found['type']);
  }
  return undefined;
}

const firstFile = (start: string): string | undefined =>
  ['', ...EXTENSIONS].map((extension) => start + extension).find((file) => host.fileKind(file) === 'file');

function fileOrFolder(start: string): string | undefined {
  const file = firstFile(start);
  if (file !== undefined || host.fileKind(start) !== 'directory') return file;
  const main = packageIn(start)?.['main'];
  const starts = typeof main === 'string' ? [main, `${main}/index`, 'index'] : ['index'];
  return starts.map((name) => firstFile(path.resolve(start, name))).find((found) => found !== undefined);
}

/**
 * Returns the name of a built-in module or the absolute path of a file. `from`: the file that asks. Links stay in the path, so that a
 * program in a ConfigMap's volume finds the present version of its other files.
 */
export function resolveModule(name: string, from: string, by: 'require' | 'import'): string {
  const known = builtIn(name);
  if (known !== undefined) return known;
  const code = by === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND';
  const folder = path.dirname(path.resolve(from));
  const written = name.startsWith('file://') ? decodeURIComponent(name.slice('file://'.length)) : name;
  if (/^(?:\/|\.\.?(?:\/|$))/.test(written)) {
    const start = path.resolve(folder, written);
    const file = by === 'require' ? fileOrFolder(start) : host.fileKind(start) === 'file' ? start : undefined;
    if (file !== undefined) return file;
    throw nodeError(
      Error,
      code,
      `Cannot find module '${by === 'require' ? name : `${start}' imported from '${from}`}'`,
    );
  }
  for (const above of foldersAbove(folder)) {
    const file = fileOrFolder(path.join(above, 'node_modules', name));
    if (file !== undefined) return file;
  }
  const list = `Kubarium's node has these modules: ${builtIns.join(', ')}. It also loads your own files.`;
  throw nodeError(Error, code, `Cannot find module '${name}'. ${list}`);
}
