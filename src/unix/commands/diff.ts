import { walkBudget } from '../file-limits.ts';
import { compareStrings } from '../../lib/order.ts';
import { formatMicroTime } from '../../lib/time.ts';
import { normalDiff, unifiedDiff } from '../../lib/unified-diff.ts';
import { FileError } from '../file-system.ts';
import { readAll } from '../pipe.ts';
import type { Command, Task } from '../task.ts';
import { parseOptions } from './options.ts';
import { checked } from './usage/checked.ts';

/** Compares two files or directories. busybox always prints the unified form, and no times. */
const compare =
  (gnu: boolean): Command =>
  async (task) => {
    const { flags, values, operands } = parseOptions(task.argv.slice(1), 'uNrqwbBiya', 'U');
    const [from = '', to = ''] = operands;
    if (operands.length !== 2) {
      await task.printError(`${task.name}: missing operand after '${operands.at(-1) ?? task.name}'\n`);
      return 2;
    }
    const unified = !gnu || flags.has('u') || values.has('U');
    let code = 0;
    for (const [before, after] of pairs(task, from, to)) {
      try {
        const [a, b] = [await textOf(task, before, flags.has('N')), await textOf(task, after, flags.has('N'))];
        const isEqual = flags.has('w') || flags.has('b') ? squeeze(a) === squeeze(b) : a === b;
        if (isEqual) continue;
        code ||= 1;
        if (flags.has('q')) await task.print(`Files ${before} and ${after} differ\n`);
        else if (!unified) await task.print(normalDiff(a, b));
        else await task.print(unifiedDiff(label(task, before, gnu), label(task, after, gnu), a, b));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await task.printError(`${task.name}: ${error.message}\n`);
        code = 2;
      }
    }
    return code;
  };

export const gnuDiff = checked('diff', compare(true));
export const busyboxDiff = compare(false);

const squeeze = (text: string): string => text.replace(/[ \t]+/g, ' ').replace(/ $/gm, '');

function pairs(task: Task, from: string, to: string, budget = walkBudget()): readonly (readonly [string, string])[] {
  budget.spend();
  const isDirectory = (name: string): boolean => name !== '-' && task.fs.kind(task.path(name)) === 'directory';
  const inside = (directory: string, other: string): string =>
    `${directory.replace(/\/$/, '')}/${other.slice(other.lastIndexOf('/') + 1)}`;
  if (!isDirectory(from)) return [[from, isDirectory(to) ? inside(to, from) : to]];
  if (!isDirectory(to)) return [[inside(from, to), to]];
  const names = new Set([from, to].flatMap((directory) => task.fs.list(task.path(directory))));
  return [...names].sort(compareStrings).flatMap((name) => pairs(task, `${from}/${name}`, `${to}/${name}`, budget));
}

async function textOf(task: Task, name: string, mayMiss: boolean): Promise<string> {
  if (name === '-') return task.wait(readAll(task.stdin));
  const path = task.path(name);
  if (task.fs.kind(path) !== undefined) return task.fs.read(path);
  if (mayMiss) return '';
  throw new FileError(`${name}: No such file or directory`);
}

function label(task: Task, name: string, dated: boolean): string {
  if (!dated) return name;
  const { env, fs } = task;
  const time = (name === '-' ? undefined : fs.status(task.path(name)).modified) ?? env.now() - env.uptime();
  return `${name}\t${formatMicroTime(time).replace('T', ' ').replace('Z', '000')} +0000`;
}
