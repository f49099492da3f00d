// pstree as psmisc prints it. Kubarium's processes have no threads, so it always looks like `pstree -T`.
import { groupBy } from '../lib/group-by.ts';
import { sortBy } from '../lib/order.ts';
import { INIT_PID } from '../sim/isolation.ts';
import { parseOptions, withLetters } from '../unix/commands/options.ts';
import { refuse, warnOfMissing } from '../unix/commands/refuse.ts';
import { processTable, type Process } from '../unix/processes/table.ts';
import type { Command } from '../unix/task.ts';

const LETTERS = {
  arguments: 'a',
  ascii: 'A',
  'compact-not': 'c',
  'hide-threads': 'T',
  long: 'l',
  'numeric-sort': 'n',
  'show-parents': 's',
  'show-pids': 'p',
  unicode: 'U',
};
const ASCII = { only: '---', first: '-+-', middle: '|-', last: '`-', beside: '| ' };
const UNICODE = { only: '───', first: '─┬─', middle: '├─', last: '└─', beside: '│ ' };

export const pstree: Command = async (task) => {
  const { flags, operands, unknown } = parseOptions(withLetters(task.argv.slice(1), LETTERS), 'aAclnpsTU');
  if (unknown !== undefined) await warnOfMissing(task, `the option -${unknown}`);
  const [pid = String(INIT_PID)] = operands;
  if (!/^\s*\d+$/.test(pid)) return refuse(task, `"${pid}". Give it a PID, or nothing.`);
  const table = await processTable(task);
  const target = table.find(Number(pid));
  if (target === undefined) return 0;
  const ancestry = [target];
  for (let parent = table.find(target.ppid); flags.has('s') && parent; parent = table.find(parent.ppid))
    ancestry.unshift(parent);
  const lines = flags.has('U') || (task.tty && !flags.has('A')) ? UNICODE : ASCII;

  const labelOf = ({ comm, pid: own, argv }: Process): string => {
    const name = !flags.has('p') ? comm : flags.has('a') ? `${comm},${own}` : `${comm}(${own})`;
    return flags.has('a') ? [name, ...argv.slice(1)].join(' ').replaceAll('\n', '\\012') : name;
  };
  const childrenOf = (process: Process): readonly Process[] => {
    if (process !== target && ancestry.includes(process)) return ancestry.filter(({ ppid }) => ppid === process.pid);
    const children = table.visible.filter(({ ppid }) => ppid === process.pid);
    return flags.has('n') ? children : sortBy(children, ({ comm }) => comm);
  };
  const draw = (process: Process): string[] => {
    const label = labelOf(process);
    const drawn = childrenOf(process).map(draw);
    const subtrees = flags.has('c') || flags.has('a') ? drawn : compacted(drawn);
    const indent = flags.has('a') ? '  ' : ' '.repeat(label.length + 1);
    const below = subtrees.flatMap(([head, ...rest], index) => {
      const isLast = index === subtrees.length - 1;
      const sameLine = index === 0 && !flags.has('a') ? label + (isLast ? lines.only : lines.first) : undefined;
      const start = sameLine ?? indent + (isLast ? lines.last : lines.middle);
      const margin = indent + (isLast ? '  ' : lines.beside);
      return [start + head, ...rest.map((line) => margin + line)];
    });
    return flags.has('a') || below.length === 0 ? [label, ...below] : below;
  };
  for (const line of draw(ancestry[0] ?? target)) await task.print(`${line}\n`);
  return 0;
};

/** Identical subtrees appear once, as `3*[sleep]`. */
function compacted(subtrees: readonly string[][]): string[][] {
  return [...groupBy(subtrees, (lines) => lines.join('\n'))].map(([text, { length }]) => {
    const count = `${length}*[`;
    return (length === 1 ? text : `${count}${text.replaceAll('\n', `\n${' '.repeat(count.length)}`)}]`).split('\n');
  });
}
