import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, vi } from 'vitest';
import { gradeFiles } from '../../bin/commands/grade.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { must } from '../../lib/assert.ts';
import type { Recording } from '../../sim/session.ts';

export function filesOf(version: string) {
  const pathOf = (file: string): string => join('src/verification/recordings', version, file);
  const textOf = (file: string): string => readFileSync(pathOf(file), 'utf8');
  return { pathOf, textOf, linkIn: (file: string) => new URLSearchParams(textOf(file).trim().slice(1)) };
}

export const exitCodesOf = ({ story }: Recording) => story?.commands.map(({ status }) => status);

/** The grader quotes every cell. File names lose their folder, which depends on where the command ran. */
function rowsOf(csv: string): string[][] {
  const rows = csv
    .trim()
    .split(/\r?\n/)
    .map((line) => line.slice(1, -1).split('","'));
  return rows.map((row) => row.map((cell) => (cell.endsWith('.json') ? basename(cell) : cell)));
}

export async function gradedRows(paths: readonly string[], ...flags: string[]): Promise<string[][]> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    log.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const csv = join(folder, 'grades.csv');
  expect(await gradeFiles([...paths, ...flags, '--csv', csv], { size: 1, grade: (task) => gradeWork(task) })).toBe(0);
  return rowsOf(readFileSync(csv, 'utf8'));
}

/** Later releases may append columns, as 0.4.0 did with the totals. */
export function expectSameGrades(rows: readonly string[][], releasedCsv: string): void {
  const released = rowsOf(releasedCsv);
  expect(rows.map((row) => row.slice(0, must(released[0]).length))).toEqual(released);
}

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
