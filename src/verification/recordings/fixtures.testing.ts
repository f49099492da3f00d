import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Recording } from '../../sim/session.ts';

export function filesOf(version: string) {
  const pathOf = (file: string): string => join('src/verification/recordings', version, file);
  const textOf = (file: string): string => readFileSync(pathOf(file), 'utf8');
  return { pathOf, textOf, linkIn: (file: string) => new URLSearchParams(textOf(file).trim().slice(1)) };
}

export const exitCodesOf = ({ story }: Recording) => story?.commands.map(({ status }) => status);

/** Reads a record from IndexedDB. Its JSON marks the classes that only IndexedDB can store, with the bytes of a file as its text. */
export const parseStoredRecord = <T>(text: string): T =>
  JSON.parse(text, (_key, value) => {
    if (value?.$Map !== undefined) return new Map(value.$Map);
    if (value?.$Set !== undefined) return new Set(value.$Set);
    return value?.$Uint8Array === undefined ? value : new TextEncoder().encode(value.$Uint8Array);
  });

/** The record that 0.12.0 stored beside `picture-autosave.json`. */
export const releasedPicture = (): { readonly id: string; readonly picture: object } =>
  parseStoredRecord(gunzipSync(readFileSync(filesOf('0.12.0').pathOf('picture.json.gz'))).toString());
