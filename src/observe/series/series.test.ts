import { expect, test } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { createWorld } from '../model/world.ts';
import { checkedChoice, choiceOf, VISITORS } from './choice.ts';
import { addressTrack, MAX_POINTS, MAX_SUBJECTS, Series } from './series.ts';
import { addDuration, averageOf, percentile, sumUpSmallPods, type Values } from './track.ts';

const world = createWorld();

function visit(series: Series, second: number, status = 200, url = 'http://a/'): void {
  const note = { type: 'internet', url, status, took: 1_000 + (second % 7) * 500 } as const;
  series.see({ kind: 'note', at: second * SECOND, source: 'internet/internet', seq: 0, note }, world);
}

const total = ({ tracks, until }: Series, name: string): number =>
  ((averageOf(tracks.get(VISITORS) ?? [], 0, until)?.get(name) ?? 0) * until) / SECOND;

test('a long run keeps few points and all its visits, and a branch gets nothing of its future', () => {
  const series = new Series();
  for (let second = 0; second <= 10_000; second++) visit(series, second, second < 1_003 ? 200 : 503);
  expect(series.tracks.get(VISITORS)?.length).toBeLessThanOrEqual(MAX_POINTS);
  expect(total(series, 'served')).toBeCloseTo(1_003);
  expect(total(series.before(1_003 * SECOND), 'failed')).toBe(0);
  expect(total(series, 'failed')).toBeCloseTo(8_997);
});

test('a visit counts once, however long the silence after it is', () => {
  const series = new Series();
  for (const second of [5, 500]) visit(series, second);
  expect(total(series, 'served')).toBeCloseTo(1);
});

test('new subjects replace those that are gone', () => {
  const series = new Series();
  for (let i = 0; i <= 1_500; i++) visit(series, i / 100, 200, `http://a/${i}`);
  expect(series.tracks.size).toBe(MAX_SUBJECTS);
  expect([0, 1_499].map((i) => series.tracks.has(addressTrack(`http://a/${i}`)))).toEqual([false, true]);
});

test('percentiles are round numbers near the true ones', () => {
  const values: Values = new Map();
  for (let i = 1; i <= 100; i++) addDuration(values, 'time', i * 10_100);
  expect([50, 95].map((percent) => percentile(values, 'time', percent))).toEqual([500_000, 950_000]);
  expect(percentile(values, 'commit', 50)).toBeUndefined();
});

test('the small pods of a machine become one sum', () => {
  const values = sumUpSmallPods(new Map(Array.from({ length: 12 }, (_, i) => [`cpu:a/${i}`, i])));
  expect([values.size, values.get('cpu:other Pods')]).toEqual([9, 6]);
});

test('a choice names a subject, charts or both', () => {
  expect(choiceOf('Deployment/web cpu, pods')).toEqual({ subject: 'deployment/default/web', names: ['cpu', 'pods'] });
  expect(choiceOf('time')).toEqual({ subject: undefined, names: ['time'] });
  expect(() => checkedChoice('{{app}} pods')).not.toThrow();
  expect(() => checkedChoice('worker-1 pods')).toThrow('a metric must be one of cpu, memory: got pods');
});
