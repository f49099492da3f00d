import { describe, expect, test } from 'vitest';
import { EventQueue } from './kernel/event-queue.ts';
import { createRandom, hash32 } from './random.ts';
import { TraceHash } from './trace-hash.ts';

describe('random', () => {
  test('is equal exactly for the same seed and name', () => {
    const draw = (seed: number, name: string): string => createRandom(seed, name).hex(32);
    expect(draw(1, 'a')).toBe(draw(1, 'a'));
    expect(new Set([draw(1, 'a'), draw(2, 'a'), draw(1, 'b')]).size).toBe(3);
    expect(draw(1, 'a')).toMatch(/^[0-9a-f]{32}$/);
  });

  test.each([1, 2, 7, 1_000, 0x100000000, 0x10000000000])('below(%i) covers its whole range', (limit) => {
    const random = createRandom(5, 'x');
    const buckets = [0, 0, 0, 0];
    for (let i = 0; i < 4_000; i++) {
      const value = random.below(limit);
      expect(value >= 0 && value < limit && Number.isInteger(value)).toBe(true);
      const bucket = Math.floor((value * 4) / limit);
      buckets[bucket] = (buckets[bucket] ?? 0) + 1;
    }
    if (limit > 4) for (const count of buckets) expect(count).toBeGreaterThan(500);
  });

  test('the hash of neighbouring numbers differs widely', () => {
    let low = 0;
    for (let i = 0; i < 10_000; i++) if (hash32(1, 'c1', i) % 10 === 0) low++;
    expect(low).toBeGreaterThan(900);
    expect(low).toBeLessThan(1_100);
  });
});

describe('trace hash', () => {
  const of = (...parts: readonly (string | number)[]): string => {
    const hash = new TraceHash();
    for (const part of parts) {
      if (typeof part === 'string') hash.text(part);
      else hash.number(part);
    }
    return hash.hex();
  };

  test('has sixteen digits and depends on order, boundaries and every bit', () => {
    const all = [
      of('ab'),
      of('ba'),
      of('a', 'b'),
      of(''),
      of('', ''),
      of(1),
      of(2),
      of(0x100000001),
      of(-1),
      of('ab', 1),
    ];
    for (const hash of all) expect(hash).toMatch(/^[0-9a-f]{16}$/);
    expect(new Set(all).size).toBe(all.length);
  });

  // Recordings contain these hashes, so every way to read a text must find the same ones.
  test.each([
    ['ASCII', '{"a":1}'.repeat(99), '0362faee47f80f88'],
    ['other characters', `ä${'x'.repeat(300)}`, '2992674a001ee06f'],
    ['a very long text', 'x'.repeat((1 << 20) + 3), '424dcf34d4a7edee'],
  ])('of %s', (_, text, hash) => {
    expect(of(text)).toBe(hash);
  });
});

test('orders events by time, source and sequence, and skips cancelled ones', () => {
  const queue = new EventQueue();
  const order: string[] = [];
  const push = (at: number, source: number, seq: number) =>
    queue.push(at, source, seq, () => order.push(`${at}.${source}.${seq}`));
  push(2, 1, 0);
  push(1, 2, 1);
  const cancelled = push(1, 2, 0);
  push(1, 1, 9);
  push(1, 2, 2);
  queue.cancel(cancelled);
  queue.cancel(cancelled);
  expect(queue.size).toBe(4);
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) next.run();
  expect(order).toEqual(['1.1.9', '1.2.1', '1.2.2', '2.1.0']);
  expect(queue.peekTime()).toBeUndefined();
});

test('keeps that order for events that were scheduled long and shortly before', () => {
  const queue = new EventQueue();
  const order: string[] = [];
  const push = (at: number, source: number) => queue.push(at, source, 0, () => order.push(`${at}.${source}`));
  for (const source of [1, 3]) push(1_000_000, source);
  push(999_000, 1);
  for (let i = 0; i < 600; i++) queue.cancel(push(i * 5_000, 9));
  queue.pop()?.run();
  push(1_000_001, 1);
  push(1_000_000, 2);
  expect(queue.size).toBe(4);
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) next.run();
  expect(order).toEqual(['999000.1', '1000000.1', '1000000.2', '1000000.3', '1000001.1']);
});
