// Built-in programs have no files. These functions let cp, mv, rm, chmod and which treat them as if they had.
import { removedProgramMark } from '../sim/services.ts';
import { reportMissing } from './not-found.ts';
import { compiledProgram, programIn } from './program-file.ts';
import { builtInName, lookUp, type Task } from './task.ts';
import { hasGnuTools } from './userland.ts';

/** The built-in program at a path. On the laptop and the machines, /usr/local belongs to the user. */
function nameAt({ context }: Task, path: string): string | undefined {
  const isUsers = context.program === undefined && path.startsWith('/usr/local/');
  return isUsers ? undefined : builtInName(context.commands, path);
}

/** The content of a copy of the program at `path`. Undefined: a real file is there, or no program. */
export function programText(task: Task, path: string): string | undefined {
  const { context, fs } = task;
  if (fs.kind(path) !== undefined) return undefined;
  // An image may keep its programs in any folder named bin.
  const name = context.program === undefined ? undefined : /\/s?bin\/([^/]+)$/.exec(path)?.[1];
  if (name === undefined && nameAt(task, path) === undefined) return undefined;
  const original = [path, name ?? path].find((word) => 'command' in lookUp(context.commands, fs, word, '/'));
  return original === undefined ? undefined : compiledProgram(context.program ?? 'machine', original);
}

/** Removes a file, a directory or a built-in program. Returns false if there is none. Throws FileError. */
export function removeEntry(task: Task, path: string): boolean {
  const { fs } = task;
  const name = nameAt(task, path);
  const exists = fs.kind(path) !== undefined || fs.linkTarget(path) !== undefined;
  const head = exists ? fs.head(path) : '';
  // A modelled script has a file too. Any other file only hides the program.
  const isProgram =
    name !== undefined &&
    (exists
      ? name === path || (head.startsWith('#!') && programIn(head) !== undefined)
      : !fs.isFile(removedProgramMark(name)));
  if (exists) fs.remove(path);
  if (isProgram) fs.write(removedProgramMark(name), '');
  return exists || isProgram;
}

/** Replaces the built-in program at a path by a file, which can have a mode. */
export function giveFile(task: Task, path: string): void {
  const text = nameAt(task, path) === undefined ? undefined : programText(task, path);
  if (text !== undefined && removeEntry(task, path)) task.fs.write(path, text);
}

/** The path that `which` prints. Undefined: there is no such program. */
export function programPath(
  task: Task,
  word: string,
  searchPath: string | undefined,
  commands = task.context.commands,
): string | undefined {
  const found = lookUp(commands, task.fs, word, task.cwd, { path: searchPath });
  if ('error' in found) return void reportMissing(task, word);
  return found.file ?? (word.includes('/') ? word : `${hasGnuTools(task) ? '/usr' : ''}/bin/${word}`);
}
