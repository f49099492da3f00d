import { readJson } from '../../lib/json.ts';
import { FileError } from '../../unix/file-system.ts';
import type { Task } from '../../unix/task.ts';

/** Reads a file in which a model keeps its data as JSON. Throws FileError if something else has written it. */
export const readSaved = <T>({ fs }: Task, path: string): T => parse(path, fs.read(path));

/** Reads a journal with one entry on each line. A missing one is empty. Throws FileError. */
export function readJournal<T>({ fs }: Task, path: string): readonly T[] {
  const lines = fs.kind(path) === 'file' ? fs.read(path).split('\n').filter(Boolean) : [];
  return lines.map((line) => parse(path, line));
}

function parse<T>(path: string, text: string): T {
  const value = readJson(text);
  if (typeof value !== 'object' || value === null) throw new FileError('the file is corrupt', path);
  return value as T;
}
