import { Glob } from '../../lib/glob.ts';
import type { Task } from '../../unix/task.ts';

/** The files whose paths match a pattern. `*` stands for any part of the file's name. */
export function filesLike({ fs }: Task, pattern: string): readonly string[] {
  const slash = pattern.lastIndexOf('/');
  const folder = pattern.slice(0, slash) || '/';
  const name = pattern.slice(slash + 1);
  if (!name.includes('*')) return fs.kind(pattern) === 'file' ? [pattern] : [];
  if (fs.kind(folder) !== 'directory') return [];
  const matches = new Glob(name, 'paths');
  return fs
    .list(folder)
    .filter((each) => matches.test(each))
    .map((each) => `${folder === '/' ? '' : folder}/${each}`)
    .filter((path) => fs.kind(path) === 'file');
}

export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
