import { readAll } from '../../pipe.ts';
import type { Command, Task } from '../../task.ts';
import { readOperands } from '../files.ts';
import { linesIn, linesOf } from '../input.ts';
import { AwkError } from './lexer.ts';
import { Machine, splitText } from './machine.ts';
import { parseAwk, type Rule } from './parser.ts';
import { fromInput, toText } from './values.ts';

const USAGE = `BusyBox v1.37.0 (2024-09-26 21:31:42 UTC) multi-call binary.

Usage: awk [OPTIONS] [AWK_PROGRAM] [FILE]...
`;

/** The awk language without pipes to commands. */
export const awk: Command = async (task) => {
  const args = task.argv.slice(1);
  const machine = new Machine();
  const sources: string[] = [];
  while (/^-./.test(args[0] ?? '')) {
    const option = args.shift() ?? '';
    if (option === '--') break;
    const value = option.length > 2 ? option.slice(2) : (args.shift() ?? '');
    if (option.startsWith('-F')) machine.set('FS', value === 't' ? '\t' : value.replace(/\\t/g, '\t'));
    else if (option.startsWith('-v')) assign(machine, value);
    else if (option.startsWith('-f')) sources.push(task.fs.read(task.path(value)));
  }
  const source = sources.length > 0 ? sources.join('\n') : args.shift();
  if (source === undefined) {
    await task.printError(USAGE);
    return 1;
  }
  try {
    return await execute(task, machine, parseAwk(source), args, source.includes('getline'));
  } catch (error) {
    if (!(error instanceof AwkError)) throw error;
    await task.printError(`awk: cmd. line:1: ${error.message}\n`);
    return 1;
  }
};

function assign(machine: Machine, text: string): boolean {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(text) ?? [];
  if (name !== undefined) machine.set(name, fromInput(value.replace(/\\t/g, '\t').replace(/\\n/g, '\n')));
  return name !== undefined;
}

async function execute(
  task: Task,
  machine: Machine,
  rules: readonly Rule[],
  operands: readonly string[],
  readsAhead: boolean,
): Promise<number> {
  const written = new Set<string>();
  const flush = async (): Promise<void> => {
    const { steps, outputs } = machine.pause();
    for (const { to, append, text } of outputs) {
      if (to === '' || to === '/dev/stdout') await task.print(text);
      else if (to === '/dev/stderr') await task.printError(text);
      else if (append || written.has(to)) task.fs.append(task.path(to), text);
      else task.fs.write(task.path(to), text);
      written.add(to);
    }
    await task.pace(2 + steps);
  };
  const run = async (kind: Rule['kind']): Promise<boolean> => {
    for (const rule of rules) {
      if (rule.kind !== kind || !rule.matches(machine)) continue;
      const running = rule.run(machine);
      let next = running.next();
      for (; next.done !== true; next = running.next()) await flush();
      const jump = next.value;
      if (jump === 'exit') return false;
      if (jump === 'next') break;
    }
    await flush();
    return true;
  };
  const finish = async (): Promise<number> => {
    await flush();
    return machine.exitCode;
  };
  if (!(await run('begin'))) return finish();
  if (rules.every(({ kind }) => kind === 'begin')) return finish();
  let goesOn = true;
  const readFile = async (text: string, name: string): Promise<void> => {
    machine.globals.set('FILENAME', name === '-' ? '' : name);
    machine.globals.set('FNR', 0);
    const records = recordsOf(text, toText(machine.get('RS')));
    let at = 0;
    const take = (): string | undefined => {
      if (at >= records.length) return undefined;
      machine.count();
      return records[at++];
    };
    machine.nextRecord = take;
    for (let record = take(); record !== undefined && goesOn; record = take()) {
      machine.read(record);
      goesOn = await run('line');
    }
  };
  const files = operands.filter((operand) => !assign(machine, operand));
  const code = files.length === 0 ? 0 : await readOperands(task, files, readFile);
  if (files.length > 0 || toText(machine.get('RS')) !== '\n' || readsAhead) {
    if (files.length === 0) await readFile(await task.wait(readAll(task.stdin)), '-');
  } else {
    // The input may be another command that never ends.
    for await (const line of linesIn(task, '-')) {
      machine.count();
      machine.read(line.endsWith('\n') ? line.slice(0, -1) : line);
      if (!(await run('line'))) break;
    }
  }
  await run('end');
  return (await finish()) || code;
}

function recordsOf(text: string, separator: string): readonly string[] {
  if (text === '') return [];
  if (separator === '') return text.replace(/^\n+|\n+$/g, '').split(/\n\n+/);
  return separator === '\n' ? linesOf(text) : splitText(text.replace(/\n$/, ''), separator);
}
