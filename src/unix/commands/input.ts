// Reads the input of a command piece by piece. Pipes, devices and sparse files may be larger than any text in memory.
import { byteLength, pieceEnd, sliceBytes } from '../../lib/byte-text.ts';
import { checkItems, checkLength } from '../../lib/limits.ts';
import { deviceBytes, deviceSource, isEndless } from '../devices.ts';
import type { Task } from '../task.ts';
import { readAnyFile, virtualFile } from '../virtual-files.ts';

const CHUNK = 65_536;
/** The work of finding or creating a file, in the steps of `Task.pace`. */
export const FILE_STEPS = 200;

/** The contents of a file, a device or `-`. Throws FileError. */
export async function* chunksOf(task: Task, operand: string): AsyncGenerator<string, void, undefined> {
  const path = task.path(operand);
  const source = operand === '-' ? task.stdin : deviceSource(task, path);
  if (source !== undefined) {
    for (let part = await task.wait(source.read()); part !== undefined; part = await task.wait(source.read()))
      yield part;
    return;
  }
  const virtual = virtualFile(task, path);
  const zeros = virtual === undefined ? task.fs.sparseSize(path) : undefined;
  if (zeros === undefined) yield virtual ?? readAnyFile(task, path);
  else yield* generated(task, '/dev/zero', zeros);
}

/** The first `count` bytes of a file, a device or `-`. */
export async function* bytesOf(task: Task, operand: string, count: number): AsyncGenerator<string, void, undefined> {
  if (isEndless(task.path(operand))) return yield* generated(task, task.path(operand), count);
  let left = count;
  if (left === 0 && operand === '-') return;
  for await (const chunk of chunksOf(task, operand)) {
    const part = sliceBytes(chunk, 0, left);
    left -= byteLength(part);
    yield part;
    if (left <= 0) return;
  }
}

async function* generated(task: Task, device: string, count: number): AsyncGenerator<string, void, undefined> {
  for (let left = count; left > 0; left -= CHUNK) {
    const size = Math.min(left, CHUNK);
    await task.pace(device === '/dev/zero' ? size / 1_024 : size / 4);
    yield deviceBytes(task, device, size);
  }
}

/** The lines of a file, a device or `-`, with their newlines. */
export async function* linesIn(task: Task, operand: string): AsyncGenerator<string, void, undefined> {
  let rest = '';
  for await (const chunk of chunksOf(task, operand)) {
    let start = 0;
    for (let end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n', start)) {
      const line = rest + chunk.slice(start, end + 1);
      [rest, start] = ['', end + 1];
      await task.pace(2 + line.length / 32);
      yield line;
    }
    rest += chunk.slice(start);
    checkLength(rest.length);
  }
  if (rest !== '') yield rest;
}

/** Cuts chunks into short ones, for commands that work on each character. */
export async function* piecesOf(task: Task, operand: string): AsyncGenerator<string, void, undefined> {
  for await (let rest of chunksOf(task, operand))
    while (rest !== '') {
      const piece = rest.slice(0, pieceEnd(rest, CHUNK));
      rest = rest.slice(piece.length);
      await task.pace(piece.length / 16);
      yield piece;
    }
}

/** The lines of a text, without newlines. */
export function linesOf(text: string): string[] {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) checkItems(++count);
  return text === '' ? [] : (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
}

const FACTORS: Readonly<Record<string, number>> = { c: 1, w: 2, b: 512, k: 1_024, m: 1_048_576, g: 1_073_741_824 };

/** `5M` in bytes. `5MB` counts in thousands. NaN: the text is no size. */
export function parseSize(text: string): number {
  const [, digits, suffix = 'c'] = /^(\d+)(?:([a-zA-Z])(?:i?B)?)?$/.exec(text) ?? [];
  const decimal = { kb: 1e3, mb: 1e6, gb: 1e9 }[text.slice(-2).toLowerCase()];
  if (digits !== undefined && decimal !== undefined) return Number(digits) * decimal;
  return digits === undefined ? NaN : Number(digits) * (FACTORS[suffix.toLowerCase()] ?? NaN);
}
