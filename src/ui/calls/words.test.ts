import { expect, it } from 'vitest';
import type { Trouble } from '../../observe/model/call-graph.ts';
import type { Arrow } from './picture.ts';
import { arrowText, labelOf, lookOf } from './words.ts';

const ARROW: Arrow = {
  ...{ id: 'call', from: 'shop', to: 'payments', caller: 'shop', callee: 'payments' },
  ...{ rate: 6.2, latency: 9_000, split: undefined, target: undefined, faults: [] },
};
const LATE: Trouble = { kind: 'status', status: 503, after: 2_000_000, share: 0.3 };

it.each<[Partial<Arrow>, string, string]>([
  [{}, 'served', '6/s · 9 ms'],
  [{ rate: 0 }, 'idle', 'idle'],
  [{ rate: 0.46, split: 0.1 }, 'served', '0.5/s · 9 ms | 10% of traffic'],
  [{ trouble: LATE }, 'failed', '503 after 2 s | 30% of 6/s'],
  [{ trouble: LATE, faults: ['f1'] }, 'failed', '30%: 503 after 2 s'],
  [{ trouble: LATE, from: 'visitors' }, 'failed', '503 after 2 s | some of 6/s'],
  [{ trouble: LATE, from: 'visitors', urls: '/checkout' }, 'failed', '503 after 2 s | /checkout'],
  [{ trouble: { kind: 'timeout', share: 1 } }, 'silent', 'times out | 6/s'],
  [{ trouble: { kind: 'slow', share: 1, after: 1_500_000 } }, 'slow', 'takes 1.5 s | 6/s'],
])('labels an arrow with %j', (change, look, text) => {
  const arrow = { ...ARROW, ...change };
  expect(lookOf(arrow)).toBe(look);
  expect(Object.values(labelOf(arrow, false)).filter(Boolean).join(' | ')).toBe(text);
});

it('keeps the cause of a symptom from an exercise', () => {
  const blocked: Arrow = { ...ARROW, trouble: { kind: 'blocked', share: 1 } };
  expect(arrowText(blocked, false)).toContain('policy blocks');
  expect(arrowText(blocked, true)).toBe('shop calls payments: 6 per second, 9 ms, times out');
});
