// Commands that count or select the lines and bytes of their input.
import { byteLength, sliceBytes } from '../../lib/byte-text.ts';
import type { Command, Task } from '../task.ts';
import { eachInput, readFile, readOperands } from './files.ts';
import { bytesOf, chunksOf, linesIn, linesOf, parseSize, piecesOf } from './input.ts';
import { parseOptions } from './options.ts';

/** `-5` means `-n 5`, unless it is the value of an option. */
const withCount = (arg: string, index: number, all: readonly string[]): string =>
  /^-[nc]$/.test(all[index - 1] ?? '') ? arg : arg.replace(/^-(\d+)$/, '-n$1');

export const head: Command = async (task) => {
  const args = task.argv.slice(1).map(withCount);
  const { values, operands } = parseOptions(args, 'q', 'nc');
  const given = values.get('c') ?? values.get('n') ?? '10';
  const count = parseSize(given.replace(/^[-+]/, ''));
  if (Number.isNaN(count)) {
    await task.printError(`head: invalid number '${given}'\n`);
    return 1;
  }
  if (given.startsWith('-')) {
    const end = count === 0 ? undefined : -count;
    const lines = (text: string): string =>
      linesOf(text)
        .slice(0, end)
        .map((line) => `${line}\n`)
        .join('');
    return readOperands(task, operands, (text) => task.print(values.has('c') ? sliceBytes(text, 0, end) : lines(text)));
  }
  return eachInput(task, operands, async (name) => {
    if (values.has('c')) for await (const part of bytesOf(task, name, count)) await task.print(part);
    else await printLines(task, name, count);
  });
};

async function printLines(task: Task, name: string, count: number): Promise<void> {
  let left = count;
  // A few lines of standard input leave the rest to the next command.
  const lines = name === '-' && count <= FEW_LINES ? singleLines(task) : linesIn(task, name);
  if (left === 0) return;
  for await (const line of lines) {
    await task.print(line);
    if (line.endsWith('\n') && --left === 0) return;
  }
}

const FEW_LINES = 1_000;

async function* singleLines(task: Task): AsyncGenerator<string, void, undefined> {
  const next = (): Promise<string | undefined> => task.wait(task.stdin.readLine());
  for (let line = await next(); line !== undefined; line = await next()) yield line;
}

function afterLines(text: string, count: number): number {
  let at = 0;
  for (let left = count; left > 0 && at < text.length; left--) at = text.indexOf('\n', at) + 1;
  return at;
}

function lastLines(text: string, count: number): number {
  let at = text.length;
  for (let left = count; left > 0 && at > 0; left--) at = at === 1 ? 0 : text.lastIndexOf('\n', at - 2) + 1;
  return at;
}

export const tail: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1).map(withCount), 'fFq', 'ncs');
  const count = values.get('n') ?? '10';
  const bytes = values.get('c');
  const size = parseSize((bytes ?? count).replace(/^[-+]/, ''));
  if (Number.isNaN(size)) {
    await task.printError(`tail: invalid number '${bytes ?? count}'\n`);
    return 1;
  }
  const skips = (bytes ?? count).startsWith('+');
  const pick = (text: string): string => {
    if (!skips && size === 0) return '';
    if (bytes !== undefined) return sliceBytes(text, skips ? Math.max(0, size - 1) : -size);
    const whole = text === '' || text.endsWith('\n') ? text : `${text}\n`;
    return whole.slice(skips ? afterLines(whole, size - 1) : lastLines(whole, size));
  };
  const code = await readOperands(task, operands, (text) => task.print(pick(text)));
  const [file] = operands;
  // Only -F waits for a file that doesn't exist yet.
  const follows = flags.has('F') || (flags.has('f') && code === 0);
  if (!follows || file === undefined) return code;
  if (task.path(file) === '/dev/null') return task.forever();
  const contents = (): string => (task.fs.kind(task.path(file)) === 'file' ? readFile(task, file) : '');
  let seen = contents().length;
  for (;;) {
    await task.sleep(1_000_000);
    const text = contents();
    if (text.length < seen) seen = 0;
    await task.print(text.slice(seen));
    seen = text.length;
  }
};

export const wc: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'lwcm');
  const keys = (['l', 'w', 'm', 'c'] as const).filter((key) => (flags.size === 0 ? key !== 'm' : flags.has(key)));
  return eachInput(task, operands, async (name) => {
    const counts =
      keys.join('') === 'c' ? { l: 0, w: 0, m: 0, c: await sizeOf(task, name) } : await countAll(task, name);
    const shown = keys.map((key) => String(counts[key]));
    const columns = shown.length === 1 ? shown[0] : shown.map((text) => text.padStart(9)).join('');
    await task.print(`${columns}${name === '-' ? '' : ` ${name}`}\n`);
  });
};

async function sizeOf(task: Task, name: string): Promise<number> {
  const zeros = name === '-' ? undefined : task.fs.sparseSize(task.path(name));
  if (zeros !== undefined) return zeros;
  let size = 0;
  for await (const chunk of chunksOf(task, name)) size += byteLength(chunk);
  return size;
}

async function countAll(task: Task, name: string): Promise<Readonly<Record<'l' | 'w' | 'm' | 'c', number>>> {
  const counts = { l: 0, w: 0, m: 0, c: 0 };
  let isInWord = false;
  for await (const piece of piecesOf(task, name)) {
    counts.c += byteLength(piece);
    for (const character of piece) {
      const isBlank = character === ' ' || (character >= '\t' && character <= '\r');
      if (!isBlank && !isInWord) counts.w++;
      if (character === '\n') counts.l++;
      counts.m++;
      isInWord = !isBlank;
    }
  }
  return counts;
}
