import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import type { TraceNote } from '../../sim/trace.ts';
import { NoticeFinder } from './finder.ts';
import type { Notice } from './notice.ts';

/** Each note has a time in seconds. Transcripts and the tests of the story check notices on whole clusters. */
function noticesOf(...notes: readonly (readonly [number, TraceNote])[]): Notice[] {
  const found: Notice[] = [];
  const finder = new NoticeFinder((notice) => found.push(notice));
  for (const [at, note] of notes) finder.see({ at: at * SECOND, source: 'cp-1/a', seq: 0, kind: 'note', note });
  return found;
}

const write = (revision: number, key: string, value: object): TraceNote => ({
  type: 'etcd.apply',
  member: 'cp-1',
  index: revision,
  revision,
  changes: [{ key, value: JSON.stringify(value), createRevision: 1, version: revision }],
});
const visit = (status: number): TraceNote => ({ type: 'internet', url: 'http://a/', regular: true, status, took: 1 });
const summary = (notices: readonly Notice[]): string[] => notices.map(({ at, kind }) => `${at / SECOND} ${kind}`);

describe('notices', () => {
  it('warn of a setting without effect', () => {
    const text = 'Kubarium does not simulate --x.';
    expect(noticesOf([1, { type: 'setting.ignored', component: 'kubelet', setting: '--x', text }])).toEqual([
      {
        at: SECOND,
        kind: 'setting-ignored',
        severity: 'warning',
        subject: { kind: 'component', host: 'cp-1', program: 'kubelet' },
        text,
      },
    ]);
  });

  it('tell once of each outage of visitors, and of its end', () => {
    const notices = noticesOf(
      [1, visit(503)],
      [2, visit(200)],
      [9, visit(503)],
      [20, visit(200)],
      [25, visit(200)],
      [26, visit(200)],
      [27, visit(503)],
    );
    expect(summary(notices)).toEqual(['1 visits-fail', '25 visits-served', '27 visits-fail']);
  });

  it('tell once of a program that misses changes of pods', () => {
    const belief = (revision: number): TraceNote => ({
      type: 'belief',
      component: 'cp-1/a',
      resource: 'pods',
      resourceVersion: String(revision),
      by: 'event',
    });
    const time = [3, 12, 13, 14, 30].map((at) => [at, visit(200)] as const);
    const start = [
      [1, belief(1)],
      [2, write(2, '/registry/pods/default/a', {})],
    ] as const;
    expect(summary(noticesOf(...start, ...time))).toEqual(['13 stale-belief']);
    expect(noticesOf(...start, [2, belief(2)], ...time)).toEqual([]);
  });

  it('survive objects of a wrong shape', () => {
    const node = (conditions: unknown): object => ({ status: { conditions } });
    const key = '/registry/minions/a';
    const ready = (status: string): object => node([{ type: 'Ready', status }]);
    const notices = noticesOf(
      [1, write(1, key, node(5))],
      [2, write(2, key, ready('True'))],
      [3, write(3, key, ready('Unknown'))],
    );
    expect(summary(notices)).toEqual(['3 node-not-ready']);
  });
});
