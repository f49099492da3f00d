import { expect, test } from 'vitest';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { fitOf, prefersLow } from './fit.ts';
import { layoutOf } from '../stores/map-layout.ts';

test('spare width changes only the width of the workers', () => {
  const { hosts } = machinesOf(parseTopology({ cloud: true }));
  const closed = fitOf(layoutOf(hosts), { width: 1120, height: 428 });
  const open = fitOf(layoutOf(hosts), { width: 830, height: 428 });
  expect({ ...open, stretch: 0 }).toEqual({ ...closed, stretch: 0 });
  expect(closed.zoom).toBeGreaterThan(1.05);
  expect(layoutOf(hosts, closed.stretch).width * closed.zoom).toBeGreaterThan(1116);
});

test('a low pane gets low cards, which keep their text readable', () => {
  const { hosts } = machinesOf(parseTopology({ cloud: true }));
  const work = { width: 928, height: 240 };
  expect([work, { width: 1280, height: 550 }].map((pane) => prefersLow(hosts, pane))).toEqual([true, false]);
  expect(fitOf(layoutOf(hosts, 0, true), work).zoom).toBeGreaterThan(0.89);
});

test('20 workers in three zones fit at nearly their full size', () => {
  const { hosts } = machinesOf(parseTopology({ workers: 20, zones: 3, cloud: true }));
  expect(fitOf(layoutOf(hosts), { width: 1120, height: 428 }).zoom).toBeGreaterThan(0.95);
});
