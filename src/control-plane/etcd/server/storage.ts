// The write-ahead log and the snapshots on disk. Models server/storage (wal, snap)
import type { Disk } from '../../../sim/env.ts';
import type { Entry, HardState, Restored, Snapshot } from '../raft/types.ts';
import { NONE } from '../raft/types.ts';
import { decodeEntry, entryText } from './entry-text.ts';
import { decodeWal, encodeRecord, WalError, type WalRecord } from './wal.ts';

/** The member and the cluster that own the directory: the first record of each log, as in upstream's. */
export interface Metadata {
  readonly memberId: string;
  readonly clusterId: string;
}

/** The state machine, which a snapshot saves. */
export interface State {
  readonly revision: number;
  readonly compactRevision: number;
  /** The state without the keys: one line. */
  head(): string;
  /** The changes of keys after a revision, each as a new line. */
  rowsAfter(revision: number): string;
}

/** The file with the keys up to a revision. Snapshots add to it until a compaction. Models member/snap/db. */
interface Backend extends Pick<State, 'revision' | 'compactRevision'> {
  readonly path: string;
  readonly length: number;
}

/** `rows`: the part of the backend that completes `data`. */
interface SnapshotFile extends Snapshot {
  readonly rows?: Pick<Backend, 'path' | 'length'>;
}

export type Files = Pick<Disk, 'append' | 'list' | 'read' | 'remove' | 'write'>;

export class Storage {
  private readonly disk: Files;
  private readonly directory: string;
  private segment = '';
  /** Checksum of all records in the segment. */
  private sum = 0;
  private hardState: HardState = { term: 0, vote: NONE, commit: 0 };
  private metadata: Metadata | undefined;
  /** undefined: the next snapshot writes all keys. */
  private backend: Backend | undefined;

  constructor(disk: Files, dataDir: string) {
    this.disk = disk;
    this.directory = `${dataDir}/member`;
  }

  /** Reads the newest snapshot and the entries after it. Throws WalError if the log is damaged. */
  load(report: Report = () => undefined): Restored {
    const snapshot = this.newestSnapshot();
    this.segment = this.segmentOf(snapshot?.index ?? 0);
    const entries: Entry[] = [];
    const first = (snapshot?.index ?? 0) + 1;
    for (const line of this.readSegment(report)) {
      const record = parseRecord(line);
      if (record === undefined) throw new WalError(`unexpected block type ${line.kind}`);
      if ('metadata' in record) this.metadata = record.metadata;
      else if ('hardState' in record) this.hardState = record.hardState;
      else {
        entries.length = Math.min(entries.length, Math.max(0, record.entry.index - first));
        entries.push(record.entry);
      }
    }
    const last = first - 1 + entries.length;
    const hardState = { ...this.hardState, commit: Math.min(this.hardState.commit, last) };
    return { hardState, snapshot, entries, applied: snapshot?.index ?? 0 };
  }

  /** Known after `load`. undefined: there is no log yet. */
  get owner(): Metadata | undefined {
    return this.metadata;
  }

  /** Creates the log of a new member. */
  create(metadata: Metadata): boolean {
    this.metadata = metadata;
    return this.disk.append(this.segment, this.encode([metadataRecord(metadata)]));
  }

  /** Cuts off an incomplete last record. It was never acknowledged. */
  private readSegment(report: Report): readonly WalRecord[] {
    const path = this.segment;
    const text = this.disk.read(path) ?? '';
    const { records, sum, valid } = decodeWal(path, text);
    this.sum = sum;
    if (valid === text.length) return records;
    report('repairing', { path });
    this.disk.write(`${path}.broken`, text);
    this.disk.write(path, text.slice(0, valid));
    report('repaired', { path, error: 'unexpected EOF' });
    return records;
  }

  /** Writes entries, which are durable after the next fsync. Returns false if the disk is full and nothing was written. */
  save(hardState: HardState | undefined, entries: readonly Entry[]): boolean {
    const records = entries.map(entryRecord);
    if (hardState !== undefined) {
      this.hardState = hardState;
      records.push(hardStateRecord(hardState));
    }
    return records.length === 0 || this.disk.append(this.segment, this.encode(records));
  }

  /** Saves a snapshot that contains the whole state. Call `forgetOld` after it is durable. */
  saveSnapshot(snapshot: Snapshot, tail: readonly Entry[]): boolean {
    this.backend = undefined;
    return this.startAfter(snapshot, tail);
  }

  /** Saves the state at a position of the log. Writes only the keys that the backend lacks. Call `forgetOld` after it is durable. */
  saveState(position: Omit<Snapshot, 'data'>, state: State, tail: readonly Entry[]): boolean {
    const { revision, compactRevision } = state;
    const known = this.backend?.compactRevision === compactRevision ? this.backend : undefined;
    const rows = state.rowsAfter(known?.revision ?? 0);
    const path = known?.path ?? `${this.snapshotPath(position)}.db`;
    const saved = known === undefined ? this.disk.write(path, rows) : this.disk.append(path, rows);
    if (!saved) return false;
    const length = (known?.length ?? 0) + rows.length;
    this.backend = { path, length, revision, compactRevision };
    return this.startAfter({ ...position, data: state.head(), rows: { path, length } }, tail);
  }

  /** Starts a new log after the snapshot with the entries in `tail`. */
  private startAfter(snapshot: SnapshotFile, tail: readonly Entry[]): boolean {
    if (!this.disk.write(this.snapshotPath(snapshot), JSON.stringify(snapshot))) return false;
    this.segment = this.segmentOf(snapshot.index);
    this.sum = 0;
    const head = this.metadata === undefined ? [] : [metadataRecord(this.metadata)];
    const records = [...head, hardStateRecord(this.hardState), ...tail.map(entryRecord)];
    return this.disk.write(this.segment, this.encode(records));
  }

  get walPath(): string {
    return this.segment;
  }

  private encode(records: readonly WalRecord[]): string {
    let text = '';
    for (const record of records) {
      const { line, sum } = encodeRecord(record, this.sum);
      this.sum = sum;
      text += line;
    }
    return text;
  }

  forgetOld(snapshot: Position): void {
    const keep = this.snapshotPath(snapshot);
    for (const path of this.disk.list(`${this.directory}/snap/`))
      if (path < keep && path !== this.backend?.path) this.disk.remove(path);
    const segment = this.segmentOf(snapshot.index);
    for (const path of this.disk.list(`${this.directory}/wal/`)) if (path < segment) this.disk.remove(path);
  }

  private newestSnapshot(): Snapshot | undefined {
    for (const path of [...this.disk.list(`${this.directory}/snap/`)].reverse()) {
      const file = path.endsWith('.snap') ? parseSnapshot(this.disk.read(path) ?? '') : undefined;
      const snapshot = file === undefined ? undefined : this.completed(file);
      if (snapshot !== undefined) return snapshot;
    }
    return undefined;
  }

  /** Later rows belong to a snapshot that did not become durable. */
  private completed({ rows, data, ...position }: SnapshotFile): Snapshot | undefined {
    if (rows === undefined) return { ...position, data };
    const text = this.disk.read(rows.path) ?? '';
    return text.length < rows.length ? undefined : { ...position, data: data + text.slice(0, rows.length) };
  }

  private snapshotPath({ term, index }: Position): string {
    return `${this.directory}/snap/${padded(term)}-${padded(index)}.snap`;
  }

  private segmentOf(index: number): string {
    return `${this.directory}/wal/${padded(index)}.wal`;
  }
}

type Position = Pick<Snapshot, 'index' | 'term'>;

export type Report = (message: string, fields: Readonly<Record<string, string>>) => void;

function entryRecord(entry: Entry): WalRecord {
  return { kind: 'E', text: entryText(entry) };
}

function hardStateRecord(hardState: HardState): WalRecord {
  return { kind: 'H', text: JSON.stringify(hardState) };
}

function metadataRecord(metadata: Metadata): WalRecord {
  return { kind: 'M', text: JSON.stringify(metadata) };
}

function padded(value: number): string {
  return value.toString(16).padStart(16, '0');
}

type Parsed =
  { readonly entry: Entry } | { readonly hardState: HardState } | { readonly metadata: Metadata } | undefined;

function parseRecord({ kind, text }: WalRecord): Parsed {
  if (kind === 'M') return { metadata: JSON.parse(text) as Metadata };
  if (kind === 'E') return { entry: decodeEntry(text) };
  if (kind === 'H') return { hardState: JSON.parse(text) as HardState };
  return undefined;
}

function parseSnapshot(text: string): SnapshotFile | undefined {
  try {
    return JSON.parse(text) as SnapshotFile;
  } catch {
    return undefined;
  }
}
