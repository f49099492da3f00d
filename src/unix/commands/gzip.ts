import { checkLength, LimitError } from '../../lib/limits.ts';
import { Gunzip, gzipSync, type GzipOptions } from 'fflate';
import { ByteDecoder, bytesToText, textToBytes } from '../../lib/byte-text.ts';
import { ln } from '../../lib/ln.ts';
import { FileError } from '../file-system.ts';
import { readAll } from '../pipe.ts';
import type { Command, Task } from '../task.ts';
import { eachOperand } from './operands.ts';
import { parseOptions } from './options.ts';

const SUFFIX = '.gz';
/** A header and a trailer. */
const MIN_LENGTH = 18;

/** `gzip`, `gunzip` and `zcat`. */
export const gzip: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'cdfknqtv123456789', 'S');
  const unpacks = task.name !== 'gzip' || flags.has('d');
  const convert = unpacks ? gunzipText : gzipText;
  if (operands.length === 0) return eachOperand(task, ['stdin'], async () => task.print(convert(await input(task))));
  return eachOperand(task, operands, async (name) => {
    const source = task.path(name);
    const text = convert(task.fs.read(source));
    if (flags.has('c') || task.name === 'zcat') return task.print(text);
    if (unpacks && !name.endsWith(SUFFIX)) throw new FileError('unknown suffix -- ignored');
    task.fs.write(unpacks ? source.slice(0, -SUFFIX.length) : source + SUFFIX, text);
    if (!flags.has('k')) task.fs.remove(source);
  });
};

/** Without a time, so that equal texts give equal files. */
export function gzipText(text: string): string {
  const bytes = textToBytes(text);
  // This is fflate's default memory level, which it would compute with Math.log. Workers ban that function.
  const mem = Math.ceil(Math.max(8, Math.min(13, ln(bytes.length || 1))) * 1.5) - 12;
  return bytesToText(gzipSync(bytes, { mtime: 0, mem } as GzipOptions));
}

/** Deflate makes at most a thousand bytes of one, so a piece of this size gives a few megabytes. */
const PIECE = 4_096;

/** Throws FileError or LimitError. */
export function gunzipText(text: string): string {
  const bytes = textToBytes(text);
  const decoder = new ByteDecoder();
  let out = '';
  const stream = new Gunzip((part) => {
    checkLength(out.length + part.length);
    out += decoder.decode(part);
  });
  try {
    if (bytes.length < MIN_LENGTH) throw new FileError('too short');
    for (let at = 0; at < bytes.length; at += PIECE)
      stream.push(bytes.subarray(at, at + PIECE), at + PIECE >= bytes.length);
  } catch (error) {
    throw error instanceof LimitError ? error : new FileError('not in gzip format');
  }
  return out + decoder.end();
}

const input = (task: Task): Promise<string> => task.wait(readAll(task.stdin));
