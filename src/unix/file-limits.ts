// The simulation keeps files in memory, so their size has limits. Of a large file with nothing but zeros, it keeps only the size.
import { Budget, limitText, MAX_TEXT_LENGTH, MEBIBYTE, Quota } from '../lib/limits.ts';
import { fileSize, isSparse, sparseFile } from '../sim/disk-space.ts';
import type { Disk } from '../sim/env.ts';

/** Files of zeros with more bytes are sparse. */
export const MAX_STORED_ZEROS = 64 * 1_024;
export const MAX_STORED = 256 * MEBIBYTE;
export const MAX_FILES = 20_000;
/** Each look at a path visits all its directories. */
export const MAX_PATH_DEPTH = 64;
export const TOO_DEEP = `File name too long: ${limitText(`${MAX_PATH_DEPTH} directories in a path`)}`;
export const TOO_LARGE = `File too large: ${limitText(`${MAX_TEXT_LENGTH / MEBIBYTE} MiB for the contents of a file`)}`;

const quotas = new WeakMap<Disk, { readonly bytes: Quota; readonly files: Quota }>();

/** The reason why a machine cannot store more characters and files. Undefined: it can. */
export function quotaProblem(disk: Disk, characters: number, files: number): string | undefined {
  const quota = quotas.get(disk) ?? {
    bytes: new Quota(MAX_STORED, () => disk.list('/').reduce((sum, path) => sum + (disk.read(path)?.length ?? 0), 0)),
    files: new Quota(MAX_FILES, () => disk.list('/').length),
  };
  quotas.set(disk, quota);
  const exceeded = (limit: string): string => `Disk quota exceeded: ${limitText(`${limit} on one machine`)}`;
  if (characters > 0 && !quota.bytes.admits(characters)) return exceeded(`${MAX_STORED / MEBIBYTE} MiB of files`);
  return files > 0 && !quota.files.admits(files) ? exceeded(`${MAX_FILES} files`) : undefined;
}

const isZeros = (text: string): boolean => !/[^\0]/.test(text);

/** The sparse form of a file after an append. Undefined: the file needs its contents. */
export function sparseAfter(old: string, added: string): string | undefined {
  const size = fileSize(old) + added.length;
  if (size <= MAX_STORED_ZEROS || old.length > MAX_STORED_ZEROS) return undefined;
  return isZeros(added) && (isSparse(old) || isZeros(old)) ? sparseFile(size) : undefined;
}

/** Counts the files of a walk that follows links. A few links can give one directory very many paths. */
export const walkBudget = (): Budget => new Budget(MAX_FILES, 'files in one tree');
