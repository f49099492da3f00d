import { DIRECTORY_MARK, HOME, LAPTOP_HOME } from '../../cli/terminal/home.ts';
import type { ShellPlace } from '../../cli/terminal/messages.ts';

export interface Laptop {
  /** By path, relative to the home directory. */
  readonly files: ReadonlyMap<string, string>;
  readonly place: ShellPlace;
  /** The absolute paths on that machine's disk, or in that container. */
  readonly disk?: readonly string[];
  /** The namespace of the current context. */
  readonly namespace?: string | undefined;
}

/** The entries of the directory that the word points into. Directories end with a slash. */
export function paths({ files, place, disk = [] }: Laptop, word: string): string[] {
  const isLaptop = place.host === LAPTOP_HOME.host;
  const typed = word.slice(0, word.lastIndexOf('/') + 1);
  const start = /^[~/]/.test(typed) ? '' : `${place.cwd}/`;
  const parts: string[] = [];
  for (const part of (start + typed.replaceAll('\\', '')).replace(/^~/, place.home).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(`${part}/`);
  }
  const folder = `/${parts.join('')}`;
  return [...disk, ...(isLaptop ? [...files.keys()].map((path) => `${HOME}/${path}`) : [])]
    .filter((path) => path.startsWith(folder))
    .map((path) => path.slice(folder.length).replace(/\/.*/, '/'))
    .filter((name) => name !== '')
    .filter((name) => !name.startsWith('.') || (word[typed.length] === '.' && !isBookkeeping(name)))
    .filter((name) => !/[\x00-\x1f]/.test(name))
    .map((name) => typed + name.replaceAll(/[ "#$&'()*;<>?[\\`{|]/g, '\\$&'));
}

const isBookkeeping = (name: string): boolean => name === DIRECTORY_MARK || name.startsWith('.wh.');
