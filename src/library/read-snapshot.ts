// Reads a snapshot from this computer's disk. The results are topologies as `parseTopology` takes them.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../lib/decode-text.ts';
import type { JsonObject } from '../lib/json.ts';
import { checkSize, SnapshotError, snapshotPaths } from '../snapshot/input.ts';
import { readSnapshot } from '../snapshot/read.ts';

/** Reads a file, a pipe or a folder. Throws SnapshotError. */
export async function readSnapshotAt(path: string): Promise<JsonObject> {
  if (!existsSync(path)) throw new SnapshotError(`${path}: there is no such file or folder`);
  const paths = statSync(path).isDirectory() ? snapshotPaths(filesBelow(path).sort()) : [path];
  checkSize(paths.reduce((bytes, file) => bytes + statSync(file).size, 0));
  return readSnapshot(Object.fromEntries(paths.map((file) => [file, decodeText(readFileSync(file))])));
}

/** The option of `createCluster`: a path, kubectl's output, or that output after parsing. */
export async function readSnapshotOption(snapshot: unknown): Promise<JsonObject> {
  if (typeof snapshot === 'string')
    return /^\s*[{[]|\n/.test(snapshot) ? readSnapshot({ snapshot }) : readSnapshotAt(snapshot);
  if (snapshot instanceof Uint8Array) return readSnapshot({ snapshot: decodeText(snapshot) });
  if (typeof snapshot === 'object' && snapshot !== null) return readSnapshot({ snapshot: JSON.stringify(snapshot) });
  throw new TypeError("snapshot must be a path, the text of kubectl's output, or a parsed List");
}

/** Follows no symbolic link to a folder, because it may lead in a circle. */
function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name.startsWith('.')) return [];
    if (entry.isDirectory()) return filesBelow(path);
    return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? path : [];
  });
}
