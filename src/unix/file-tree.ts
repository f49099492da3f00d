import { walkBudget } from './file-limits.ts';
import { FileError, type FileSystem } from './file-system.ts';

/** Texts of files by their path below a directory. The path of a directory ends with a slash. */
export type FileTree = ReadonlyMap<string, string>;
/** `null`: the file is gone. */
export type TreeChanges = Readonly<Record<string, string | null>>;

export function readTree(fs: FileSystem, root: string): FileTree {
  const tree = new Map<string, string>();
  const budget = walkBudget();
  const visit = (prefix: string): void => {
    for (const name of fs.list(`${root}/${prefix}`.replace(/(.)\/$/, '$1'))) {
      budget.spend();
      const path = prefix + name;
      if (fs.kind(`${root}/${path}`) === 'file') tree.set(path, fs.read(`${root}/${path}`));
      else {
        tree.set(`${path}/`, '');
        visit(`${path}/`);
      }
    }
  };
  visit('');
  return tree;
}

export function changesOf(from: FileTree, to: FileTree): TreeChanges {
  const changes: Record<string, string | null> = {};
  for (const [path, text] of to) if (from.get(path) !== text) changes[path] = text;
  for (const path of from.keys()) if (!to.has(path)) changes[path] = null;
  return changes;
}

/** Directories come before their files, and a removed directory takes its files along. */
export function changeTree(fs: FileSystem, root: string, changes: TreeChanges): void {
  for (const [path, text] of Object.entries(changes).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const place = `${root}/${path.replace(/\/$/, '')}`;
    try {
      if (text === null) {
        if (fs.kind(place) !== undefined) fs.remove(place);
      } else if (!path.endsWith('/')) fs.write(place, text);
      else if (fs.kind(place) === undefined) fs.makeDirectory(place);
    } catch (error) {
      // The disk is full, or another program has changed the place.
      if (!(error instanceof FileError)) throw error;
    }
  }
}
