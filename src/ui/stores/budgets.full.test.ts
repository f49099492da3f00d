import { expect, test } from 'vitest';
import { countHeld } from '../../lib/collector.testing.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import { Work } from '../session/work.ts';
import { BUDGETS, SWEEP_BYTES } from './budgets.ts';
import { MAX_BUCKETS, WRITE_BUCKET } from '../../observe/model/history.ts';
import { MAX_ALL_CAUSES, MAX_VISITS } from '../../observe/model/kept-causes.ts';
import { oldest, worldAt } from './journal.ts';
import { createModel, foldEvent, NO_STATUS, type Model } from './trace-store.ts';

const LARGE = 'x'.repeat(200_000);
const VALUE = JSON.stringify({ metadata: { name: 'a' }, data: { text: LARGE } });
const keyOf = (name: string): string => `/registry/configmaps/default/${name}`;

function feeder(model: Model) {
  let [at, revision] = [0, 0];
  const versions = new Map<string, { version: number; createRevision: number }>();
  const see = (record: object, step = SECOND): void =>
    void foldEvent(model, { at: (at += step), seq: 0, source: 'cp-1/etcd', ...record } as TraceEvent);
  const note = (content: TraceNote, step?: number): void => see({ kind: 'note', note: content }, step);
  /** Three members apply the write. Each has a copy of its own. */
  const write = (key: string, value?: string) => {
    revision++;
    const { version = 0, createRevision = revision } = versions.get(key) ?? {};
    versions.set(key, { version: version + 1, createRevision });
    return ['a', 'b', 'c'].map((member) => {
      const change = { key, version: version + 1, createRevision, ...(value && { value }) };
      // Entries that change no key leave gaps between the indexes.
      const applied = { type: 'etcd.apply', member, index: revision * 3, revision, changes: [change] };
      see({ kind: 'note', source: `${member}/etcd`, note: applied }, 1);
      return new WeakRef(change);
    });
  };
  return { see, note, write };
}

/** The characters of all values in a store. */
const sizeOf = (records: Iterable<{ readonly value?: string }>): number =>
  [...records].reduce((sum, { value = '' }) => sum + value.length, 0);

test('a long rush displaces only older visits', () => {
  const model = createModel();
  const { see, note } = feeder(model);
  const url = 'http://shop/';
  see({ kind: 'cause', id: 'typed', action: { by: 'terminal', line: 'fault power-off worker-1' } });
  see({ kind: 'cause', id: 'write', action: { by: 'component', component: 'kubelet', verb: 'update', kind: 'Pod' } });
  for (let i = 0; i <= MAX_ALL_CAUSES; i++) {
    see({ kind: 'cause', id: `v${i}`, action: { by: 'visitor', url } }, 5_000);
    if (i < 2 * MAX_VISITS) note({ type: 'internet', url, regular: true, status: 200, took: 1 }, 0);
  }
  const { causes, answers } = model.history;
  expect(['typed', 'write', 'v0', `v${MAX_ALL_CAUSES}`].map((id) => causes.has(id))).toEqual([true, true, false, true]);
  expect(Math.max(causes.size, answers.items.length)).toBeLessThanOrEqual(MAX_VISITS * 1.25);
});

test('large objects fill no store beyond its budget, and their origin and present state stay', async () => {
  const model = createModel();
  const { write } = feeder(model);
  const changes = [];
  for (let i = 0; i < 400; i++) {
    changes.push(...write(keyOf('kept'), VALUE), ...write(keyOf(`gone-${i}`), VALUE));
    write(keyOf(`gone-${i}`));
  }
  const { revisions, byRevision, byKey } = model.history;
  const kept = byKey.get(keyOf('kept')) ?? [];
  expect(sizeOf(revisions.items)).toBeLessThan(BUDGETS.revisions + SWEEP_BYTES);
  expect(sizeOf([...byRevision.values()].flat())).toBeLessThan(BUDGETS.revisions + SWEEP_BYTES);
  expect(sizeOf(kept)).toBeLessThan(BUDGETS.oneObject + SWEEP_BYTES);
  expect(sizeOf([...byKey.values()].flat()) - sizeOf(kept)).toBeLessThan(BUDGETS.deletedObjects + SWEEP_BYTES);
  expect([kept[0]?.revision, kept.at(-1)?.revision, byKey.has(keyOf('gone-399'))]).toEqual([1, 1_198, true]);
  // The journal and the checks hold the records themselves, and only those of the first member.
  const held = (await countHeld(changes)) * VALUE.length;
  expect(held).toBeLessThan(BUDGETS.journal * 1.2);
  expect(held).toBeGreaterThan(BUDGETS.journal * 0.8);
  expect(oldest(model.journal)).toBeGreaterThan(0);
  expect(worldAt(model.journal, model.world.now).objects).toEqual(model.world.objects);
  expect(model.checks.violations).toEqual([]);
});

test('a large cluster remembers the replacement of all its Pods, and then knows what it has forgotten', () => {
  const model = createModel();
  const { write } = feeder(model);
  const pod = JSON.stringify({ metadata: { name: 'a' }, spec: { containers: [] }, status: { message: LARGE } });
  const podKey = (name: string): string => `/registry/pods/default/${name}`;
  const replace = (from: number, to: number): void => {
    for (let i = from; i < to; i++) for (const value of [pod, pod, pod, undefined]) write(podKey(`old-${i}`), value);
  };
  for (let i = 0; i < 50; i++) write(podKey(`new-${i}`), pod);
  replace(0, 50);
  expect([model.history.byKey.has(podKey('old-0')), model.history.podsForgottenUntil]).toEqual([true, -Infinity]);
  const replacedAt = model.world.now;
  replace(50, 200);
  expect(model.history.byKey.has(podKey('old-49'))).toBe(false);
  expect(model.history.podsForgottenUntil).toBeGreaterThan(replacedAt);
});

test('a process that prints much loses its old lines, and a quiet one keeps them', () => {
  const model = createModel();
  const { see } = feeder(model);
  const print = (process: string, text: string): void => see({ kind: 'output', process, stream: 'stdout', text });
  print('a/quiet', 'first');
  for (let i = 0; i < 500; i++) print(`a/loud-${i % 5}`, LARGE);
  const lines = [...model.history.outputs.values()].flatMap(({ items }) => items);
  expect(sizeOf(lines.map(({ text }) => ({ value: text })))).toBeLessThan(BUDGETS.outputs + SWEEP_BYTES);
  expect([lines[0]?.text, lines.at(-1)?.at]).toEqual(['first', model.world.now]);
});

test('the counts of a long run merge, and their sums and their newest moments stay exact', () => {
  const model = createModel();
  const { note } = feeder(model);
  const visits = 3 * MAX_BUCKETS;
  for (let i = 0; i < visits; i++)
    note({ type: 'internet', url: 'http://a/', took: 1, status: i % 3 === 0 ? 503 : 200 }, WRITE_BUCKET);
  const counts = [...model.history.visits];
  expect(counts.length).toBeLessThanOrEqual(MAX_BUCKETS);
  expect(counts.reduce((sum, [, { failed }]) => sum + failed, 0)).toBe(visits / 3);
  expect(counts.reduce((sum, [, { answered }]) => sum + answered, 0)).toBe((2 * visits) / 3);
  expect(counts.slice(-2).map(([bucket]) => bucket)).toEqual([visits - 1, visits]);
});

test('a long run keeps marks of all its hours, but not of each second', () => {
  const work = new Work(undefined);
  const end = 24 * 60 * MINUTE;
  for (let now = 0; now <= end; now += SECOND) work.reached({ ...NO_STATUS, now, hash: String(now) });
  expect(work.marks.length).toBeLessThanOrEqual(10_000);
  expect([work.marks[0]?.at, work.marks.at(-1)?.at]).toEqual([SECOND, end]);
});
