// Writes the files that a fix changed to this computer's disk.
import { accessSync, constants, existsSync, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { DrillFiles } from '../../drill/result.ts';
import { textToBytes } from '../../lib/byte-text.ts';
import { decodeText } from '../../lib/decode-text.ts';

/** Checks every file against `before` first, so that a conflict leaves all of them alone. Throws an error with a message for the user. */
export function writeFiles(root: string, before: DrillFiles, changed: DrillFiles): void {
  const writes = Object.entries(changed).map(([name, text]) => {
    const refusal = (reason: string) => new Error(`Nothing was written, because ${name} ${reason}.`);
    if (name.split(/[/\\]/).includes('..')) throw refusal(`is outside ${root}`);
    const path = join(root, name);
    const expected = before[name];
    if (expected === undefined) {
      if (lstatSync(path, { throwIfNoEntry: false })) throw refusal('already exists');
      accessSync(dirname(path), constants.W_OK);
      return { path, bytes: textToBytes(text) };
    }
    if (!existsSync(path)) throw refusal('is not a file on disk');
    const original = readFileSync(path);
    if (decodeText(original) !== withoutMark(expected)) throw refusal('has changed since the drill read it');
    accessSync(path, constants.W_OK);
    return { path, bytes: encodeLike(original, withoutMark(text)) };
  });
  // Writing in place keeps each file's mode, owner and links.
  for (const { path, bytes } of writes) writeFileSync(path, bytes);
}

const withoutMark = (text: string): string => text.replace(/^\uFEFF/, '');

/** Reverses `decodeText`. */
function encodeLike(original: Buffer, text: string): Uint8Array {
  const start = original.toString('hex', 0, 3);
  const marked = `\uFEFF${text}`;
  if (start.startsWith('fffe')) return Buffer.from(marked, 'utf16le');
  if (start.startsWith('feff')) return Buffer.from(marked, 'utf16le').swap16();
  return textToBytes(start === 'efbbbf' ? marked : text);
}
