import { host } from '../host.ts';
import { checkString } from '../values.ts';

function segmentsOf(path: string): string[] {
  const kept: string[] = [];
  for (const segment of path.split('/')) {
    if (segment === '..' && kept.length > 0 && kept.at(-1) !== '..') kept.pop();
    else if (segment !== '' && segment !== '.' && (segment !== '..' || !path.startsWith('/'))) kept.push(segment);
  }
  return kept;
}

function isAbsolute(path: string): boolean {
  checkString('path', path);
  return path.startsWith('/');
}

function normalize(path: string): string {
  const root = isAbsolute(path) ? '/' : '';
  const rest = segmentsOf(path).join('/') || (root === '' ? '.' : '');
  return `${root}${rest}${rest !== '' && path.endsWith('/') ? '/' : ''}`;
}

function join(...paths: readonly string[]): string {
  for (const path of paths) checkString('path', path);
  return normalize(paths.filter((path) => path !== '').join('/'));
}

function resolve(...paths: readonly string[]): string {
  const start = paths.findLastIndex(isAbsolute);
  return `/${segmentsOf((start < 0 ? [host.cwd(), ...paths] : paths.slice(start)).join('/')).join('/')}`;
}

function relative(from: string, to: string): string {
  const [source, target] = [segmentsOf(resolve(from)), segmentsOf(resolve(to))];
  let shared = 0;
  while (shared < source.length && source[shared] === target[shared]) shared++;
  return [...source.slice(shared).fill('..'), ...target.slice(shared)].join('/');
}

function parse(path: string) {
  const root = isAbsolute(path) ? '/' : '';
  const trimmed = path.replace(/\/+$/, '');
  const slash = trimmed.lastIndexOf('/');
  const base = trimmed.slice(slash + 1);
  const dot = base === '..' ? -1 : base.lastIndexOf('.');
  const ext = dot > 0 ? base.slice(dot) : '';
  return {
    root,
    dir: slash > 0 ? trimmed.slice(0, slash) : root,
    base,
    ext,
    name: base.slice(0, base.length - ext.length),
  };
}

function basename(path: string, suffix = ''): string {
  const { base } = parse(path);
  return base !== suffix && base.endsWith(suffix) ? base.slice(0, base.length - suffix.length) : base;
}

function format({ root = '', dir = '', base = '', name = '', ext = '' }): string {
  const file = base || `${name}${ext === '' || ext.startsWith('.') ? '' : '.'}${ext}`;
  return dir === '' || dir === root ? root + file : `${dir}/${file}`;
}

const posix = {
  sep: '/',
  delimiter: ':',
  basename,
  dirname: (path: string): string => parse(path).dir || '.',
  extname: (path: string): string => parse(path).ext,
  format,
  isAbsolute,
  join,
  normalize,
  parse,
  relative,
  resolve,
};

export const api = Object.assign(posix, { posix });
