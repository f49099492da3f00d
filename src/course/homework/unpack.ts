// Turns the files that a teacher gives into texts. Each of them may be a ZIP, and may be hostile.
import { concatBytes } from '@noble/hashes/utils.js';
import { Inflate } from 'fflate';
import { decodeText } from '../../lib/decode-text.ts';
import { dataOf } from '../../lib/carried-contents.ts';
import { HomeworkError } from './fields.ts';
import { MAX_HAND_IN } from './hand-in.ts';
import { zipEntries, type ZipEntry } from './zip-directory.ts';

/** Bytes of a ZIP, both packed and unpacked. */
export const MAX_ZIP = 200_000_000;
export const MAX_ZIP_FILES = 2_000;
/** DEFLATE makes at most 4 MB of this many bytes. */
const PIECE = 4_096;
const STORED = 0;
const DEFLATE = 8;
const TOO_LARGE = `The file is larger than ${MAX_HAND_IN / 1e6} MB.`;

/** A file on a disk or in the browser. */
export interface Source {
  readonly name: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
}

export type Unpacked = { readonly file: string } & ({ readonly text: string } | { readonly problem: string });

/** Folders, and the files that macOS and Windows add by themselves. */
export const isClutter = (path: string): boolean => /\/$|(?:^|\/)(?:\.[^./][^/]*|Thumbs\.db|desktop\.ini)$/.test(path);

const isZip = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] ?? 0) <= 5;

/** One entry for a plain file, and one for each file of a ZIP. */
export async function unpack(source: Source): Promise<Unpacked[]> {
  const { name: file, size } = source;
  if (size > MAX_ZIP) return [{ file, problem: `The file is larger than ${MAX_ZIP / 1e6} MB.` }];
  try {
    const bytes = await source.read();
    return isZip(bytes) ? unzip(file, bytes) : [textOf(file, bytes)];
  } catch (error) {
    return [{ file, problem: `The file cannot be read: ${messageOf(error)}` }];
  }
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function textOf(file: string, bytes: Uint8Array): Unpacked {
  if (bytes.length > MAX_HAND_IN) return { file, problem: TOO_LARGE };
  if (isZip(bytes)) return { file, problem: 'Nested ZIPs are not supported. Extract this one first.' };
  return { file, text: dataOf(decodeText(bytes)) };
}

function unzip(name: string, bytes: Uint8Array): Unpacked[] {
  const found: Unpacked[] = [];
  const budget = { bytes: MAX_ZIP, files: MAX_ZIP_FILES };
  try {
    for (const entry of zipEntries(bytes)) {
      if (budget.bytes < 0 || --budget.files < 0)
        throw new HomeworkError(`it has more than ${MAX_ZIP_FILES} files or ${MAX_ZIP / 1e6} MB`);
      if (!isClutter(entry.name)) found.push(extract(`${name}/${entry.name}`, entry, budget));
    }
  } catch (error) {
    const part = found.length > 0 ? 'The rest of this ZIP' : 'This ZIP';
    found.push({ file: name, problem: `${part} could not be read: ${messageOf(error)}.` });
  }
  return found.length > 0 ? found : [{ file: name, problem: 'The ZIP is empty.' }];
}

function extract(file: string, { method, isEncrypted, data }: ZipEntry, budget: { bytes: number }): Unpacked {
  if (isEncrypted) return { file, problem: 'The file is password-protected.' };
  if (data === undefined) return { file, problem: 'The file is damaged.' };
  budget.bytes -= data.length;
  if (method === STORED) return textOf(file, data);
  if (method === DEFLATE) return inflate(file, data, budget);
  return { file, problem: 'The file uses an unsupported compression method.' };
}

/** Counts the bytes, because a ZIP can lie about its sizes. */
function inflate(file: string, data: Uint8Array, budget: { bytes: number }): Unpacked {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate((piece) => {
    size += piece.length;
    if (piece.length > 0) pieces.push(piece);
  });
  try {
    for (let start = 0; start < data.length && size <= MAX_HAND_IN; start += PIECE)
      stream.push(data.subarray(start, start + PIECE), start + PIECE >= data.length);
    return size > MAX_HAND_IN ? { file, problem: TOO_LARGE } : textOf(file, concatBytes(...pieces));
  } catch (error) {
    return { file, problem: `The file is damaged: ${messageOf(error)}.` };
  } finally {
    budget.bytes -= size;
  }
}
