import { DIRECTORY_MARK, HOME } from '../../cli/terminal/home.ts';

export interface Laptop {
  /** By path, relative to the home directory. */
  readonly files: ReadonlyMap<string, string>;
  /** It shows the machine and the working directory, as in `laptop:~/shop$ ` or `cp-1:/etc# `. */
  readonly prompt: string;
  /** The absolute paths on that machine's disk. */
  readonly disk?: readonly string[];
  /** The namespace of the current context. */
  readonly namespace?: string | undefined;
}

export const hostOf = (prompt: string): string => /^([^:]+):/.exec(prompt)?.[1] ?? 'laptop';

/** The entries of the directory that the word points into. Directories end with a slash. */
export function paths({ files, prompt, disk = [] }: Laptop, word: string): string[] {
  const isLaptop = hostOf(prompt) === 'laptop';
  const typed = word.slice(0, word.lastIndexOf('/') + 1);
  const start = /^[~/]/.test(typed) ? '' : `${/:(.*)[$#] $/.exec(prompt)?.[1] ?? '~'}/`;
  const parts: string[] = [];
  for (const part of (start + typed.replaceAll('\\', '')).replace(/^~/, isLaptop ? HOME : '/root').split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(`${part}/`);
  }
  const folder = `/${parts.join('')}`;
  return [...disk, ...(isLaptop ? [...files.keys()].map((path) => `${HOME}/${path}`) : [])]
    .filter((path) => path.startsWith(folder))
    .map((path) => path.slice(folder.length).replace(/\/.*/, '/'))
    .filter((name) => !name.startsWith('.') || (word[typed.length] === '.' && !isBookkeeping(name)))
    .filter((name) => !/[\x00-\x1f]/.test(name))
    .map((name) => typed + name.replaceAll(/[ "#$&'()*;<>?[\\`{|]/g, '\\$&'));
}

const isBookkeeping = (name: string): boolean => name === DIRECTORY_MARK || name.startsWith('.wh.');
