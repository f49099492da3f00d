// A machine's disk: writes, fsync, what survives a power cut, and disk faults.
import { assert } from '../../lib/assert.ts';
import { SECOND, type Folder, type Micros } from '../env.ts';
import { hash32 } from '../random.ts';
import type { DiskOp } from '../wire.ts';
import { deliver, tellProcesses } from './delivery.ts';
import type { Host, HostDisk, Process } from './state.ts';
import type { World } from './world.ts';

const DEFAULT_FSYNC: Micros = 2_000;
/** Linux writes unsynced data back after vm.dirty_expire_centisecs. */
const WRITEBACK_AFTER: Micros = 30 * SECOND;

export function createDisk(files: Readonly<Record<string, string>> | undefined, fsyncLatency?: Micros): HostDisk {
  const entries = Object.entries(files ?? {});
  return {
    current: new Map(entries),
    durable: new Map(entries),
    owners: new Map(),
    dirty: new Map(),
    busyUntil: 0,
    watches: [],
    fsyncLatency: fsyncLatency ?? DEFAULT_FSYNC,
    slowness: 0,
    full: 0,
    tear: undefined,
  };
}

export function applyDiskOp(world: World, process: Process, op: DiskOp, at: Micros): void {
  const disk = process.host.disk;
  const touch = (path: string): void => {
    const since = disk.dirty.get(path)?.at ?? at;
    assert(at >= since, 'writes to a file are applied out of order');
    const isWrittenBack = at - since >= WRITEBACK_AFTER;
    if (isWrittenBack) settle(disk, path, disk.current.get(path));
    disk.dirty.set(path, { by: process.uid, at: isWrittenBack ? at : since });
    disk.owners.set(path, process.group);
    tellWatchers(world, disk, path);
  };
  touch(op.path);
  switch (op.op) {
    case 'write':
      disk.current.set(op.path, op.text);
      return;
    case 'append':
      disk.current.set(op.path, (disk.current.get(op.path) ?? '') + op.text);
      return;
    case 'remove':
      disk.current.delete(op.path);
      return;
    case 'rename': {
      const text = disk.current.get(op.path);
      disk.current.delete(op.path);
      if (text !== undefined) disk.current.set(op.to, text);
      touch(op.to);
      return;
    }
  }
}

/** For each of these paths that the system traces, records whether the file exists now. */
export function recordFiles(world: World, { name, disk }: Host, paths: Iterable<string>, cause?: string): void {
  for (const path of paths)
    if (world.system.tracedFiles?.test(path))
      world.trace.record(name, { kind: 'file', host: name, path, exists: disk.current.has(path) }, cause);
}

function tellWatchers(world: World, disk: HostDisk, path: string): void {
  for (const watch of [...disk.watches]) {
    if (!path.startsWith(watch.folder)) continue;
    disk.watches.splice(disk.watches.indexOf(watch), 1);
    deliver(world, watch.process, { kind: 'folder-changed', id: watch.id });
  }
}

/** The owner of files that came from outside the machine, until the first worker group reads them. */
const NOBODY = '';

/** Moves a folder's durable files from one machine to another. */
export function moveFiles(world: World, from: Folder, to: Folder): void {
  const [source, target] = [world.hosts.get(from.host)?.disk, world.hosts.get(to.host)?.disk];
  if (source === undefined || target === undefined) return;
  const moved = [...source.durable].filter(([path]) => path.startsWith(from.path));
  clear(source, from.path);
  clear(target, to.path);
  for (const [path, text] of moved) {
    const place = to.path + path.slice(from.path.length);
    target.durable.set(place, text);
    target.current.set(place, text);
    target.owners.set(place, NOBODY);
  }
}

/** Writes a file from outside the machine, or removes it if `text` is undefined. Programs see the change after `refresh`. */
export function putFile(disk: HostDisk, path: string, text: string | undefined): void {
  for (const files of [disk.current, disk.durable]) {
    if (text === undefined) files.delete(path);
    else files.set(path, text);
  }
  disk.owners.set(path, NOBODY);
}

function clear(disk: HostDisk, folder: string): void {
  for (const path of new Set([...disk.durable.keys(), ...disk.current.keys()])) {
    if (!path.startsWith(folder)) continue;
    disk.durable.delete(path);
    disk.current.delete(path);
    disk.dirty.delete(path);
    disk.owners.set(path, NOBODY);
  }
}

/** Makes writes durable and tells the process when the disk has finished. */
export function fsync(world: World, process: Process, id: number, askedAt: Micros, folder?: string): void {
  assert(process.host.on, 'an fsync begins on a host that is off');
  const disk = process.host.disk;
  const boot = process.host.boots;
  const snapshot: [string, string | undefined][] = [];
  for (const [path, dirty] of disk.dirty) {
    if (folder === undefined ? dirty.by !== process.uid : !path.startsWith(folder)) continue;
    snapshot.push([path, disk.current.get(path)]);
    disk.dirty.delete(path);
  }
  const { tear } = disk;
  if (tear !== undefined && tearLast(disk, snapshot, tear)) return;
  const done = Math.max(askedAt, disk.busyUntil) + disk.fsyncLatency + disk.slowness;
  disk.busyUntil = Math.max(done, world.now);
  world.queue.schedule(disk.busyUntil, () => {
    // The machine lost power before the write finished.
    if (!process.host.on || process.host.boots !== boot) return;
    for (const [path, text] of snapshot) settle(disk, path, text);
    world.trace.record(process.id, { kind: 'fsync', process: process.id, took: world.now - askedAt });
    deliver(world, process, { kind: 'fsynced', id });
  });
}

/** A torn write: saves all but the second half of the last append, then cuts the power. Returns false if nothing was appended. */
function tearLast(disk: HostDisk, snapshot: readonly [string, string | undefined][], tear: () => void): boolean {
  const [path, text] = snapshot.at(-1) ?? [];
  const before = path === undefined ? undefined : disk.durable.get(path);
  if (path === undefined || text === undefined || before === undefined) return false;
  const added = text.length - before.length;
  if (added < 2 || !text.startsWith(before)) return false;
  for (const [other, whole] of snapshot) settle(disk, other, whole);
  settle(disk, path, text.slice(0, before.length + Math.floor(added / 2)));
  disk.tear = undefined;
  tear();
  return true;
}

/** Flips a bit in the last line, in both the current and the durable copy. Running processes keep reading their cached copy. */
export function corruptFile(world: World, host: Host, path: string): void {
  const { current, durable } = host.disk;
  for (const files of [current, durable]) {
    const text = files.get(path);
    if (text !== undefined) files.set(path, flipBit(world, text));
  }
}

function flipBit(world: World, text: string): string {
  const end = text.endsWith('\n') ? text.length - 1 : text.length;
  const start = text.lastIndexOf('\n', end - 1) + 1;
  if (start >= end) return text;
  const at = start + (hash32(world.seed, text.slice(start, end), text.length) % (end - start));
  return text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ 1) + text.slice(at + 1);
}

export function setDiskFull(world: World, host: Host, by: 1 | -1): void {
  const { disk } = host;
  const before = disk.full > 0;
  disk.full += by;
  assert(disk.full >= 0, 'a disk is freed more often than it was filled');
  const full = disk.full > 0;
  if (full !== before) tellProcesses(world, host, { kind: 'disk-full', full });
}

function settle(disk: HostDisk, path: string, text: string | undefined): void {
  if (text === undefined) disk.durable.delete(path);
  else disk.durable.set(path, text);
}

/** Flushes all writes, as a clean shutdown does. */
export function syncAll(disk: HostDisk): void {
  for (const path of disk.dirty.keys()) settle(disk, path, disk.current.get(path));
  disk.dirty.clear();
}

/** Drops the writes that hadn't reached the disk when the power went off. */
export function loseUnsynced(world: World, disk: HostDisk): void {
  for (const [path, dirty] of disk.dirty) {
    if (world.now - dirty.at >= WRITEBACK_AFTER) settle(disk, path, disk.current.get(path));
  }
  disk.dirty.clear();
  disk.owners.clear();
  disk.watches.length = 0;
  // The kernel's parameters and modules look like files, but live in its memory.
  for (const path of disk.durable.keys())
    if (path.startsWith('/proc/sys/') || path.startsWith('/sys/module/')) disk.durable.delete(path);
  disk.current = new Map(disk.durable);
  disk.busyUntil = 0;
}

/** The files that a new worker group sees: all but those owned by other running groups that have their own worker. */
export function filesFor(world: World, disk: HostDisk, group: string, hostGroup: string): Record<string, string> {
  const files: Record<string, string> = {};
  for (const [path, text] of disk.current) {
    const owner = disk.owners.get(path);
    const foreign = owner !== undefined && owner !== group && owner !== hostGroup && (world.groups.get(owner) ?? 0) > 0;
    if (!foreign) files[path] = text;
  }
  return files;
}

/** The files that other worker groups have written or removed since boot. */
export function filesOfOthers({ host, group }: Process): { files: Record<string, string>; gone: string[] } {
  const { disk } = host;
  const files: Record<string, string> = {};
  const gone: string[] = [];
  for (const [path, owner] of disk.owners) {
    if (owner === group) continue;
    if (owner === NOBODY) disk.owners.set(path, group);
    const text = disk.current.get(path);
    if (text === undefined) gone.push(path);
    else files[path] = text;
  }
  return { files, gone };
}
