// Small traces for the tests of queries and lessons. Times are in seconds.
import { SECOND } from '../../sim/env.ts';
import type { KernelRecord, TraceEvent, TraceNote } from '../../sim/trace.ts';

export const record = (seconds: number, body: KernelRecord): TraceEvent => ({
  ...{ at: Math.round(seconds * SECOND), source: 'kernel', seq: 0 },
  ...body,
});

export function note(seconds: number, body: TraceNote, source = 'cp-1/etcd'): TraceEvent {
  return { at: Math.round(seconds * SECOND), source, seq: 0, kind: 'note', note: body };
}

/** The revision follows from the time. Without a value, the key is deleted. */
export function write(seconds: number, path: string, value?: object): TraceEvent {
  const revision = Math.round(seconds * 1000);
  const change = { key: `/registry/${path}`, createRevision: 1, version: 1 };
  const changes = [value === undefined ? change : { ...change, value: JSON.stringify(value) }];
  return note(seconds, { type: 'etcd.apply', member: 'cp-1', index: revision, revision, changes });
}

export const power = (seconds: number, host: string, state: 'on' | 'off'): TraceEvent =>
  record(seconds, { kind: 'host', host, state });

export const started = (seconds: number, process: string, ip: string): TraceEvent =>
  record(seconds, {
    ...{ kind: 'process', state: 'started', process, program: process.split('/')[1] ?? '' },
    ...{ pid: 1, ip, ownWorker: false },
  });

export const visit = (seconds: number, url: string, status?: number): TraceEvent =>
  note(seconds, { type: 'internet', url, took: 2_000, ...(status === undefined ? {} : { status }) });
