import { expect, test } from 'vitest';
import type { TraceEvent } from '../../../sim/trace.ts';
import { createModel, foldEvent } from '../../stores/trace-store.ts';
import { passTime } from './flights.ts';

test('flights move by the wall clock, but not during a pause', () => {
  const { flights } = createModel();
  passTime(flights, 1_000, true);
  expect(passTime(flights, 1_050, false)).toBe(50);
  expect(passTime(flights, 9_000, true)).toBe(50);
  expect(passTime(flights, 9_010, true)).toBe(60);
});

test('only packets that a person caused are vivid', () => {
  const model = createModel();
  const head = { at: 0, source: 'laptop', seq: 0 };
  const packet = (number: number, cause: string): TraceEvent => ({
    ...head,
    kind: 'packet',
    connection: 'c',
    packet: number,
    from: 'laptop/terminal',
    to: 'balancer',
    path: ['laptop', 'balancer'],
    protocol: 'api',
    bytes: 1,
    arrives: 500,
    cause,
  });
  const renews = { by: 'component', component: 'kubelet', host: 'cp-1', verb: 'update', kind: 'Lease' } as const;
  foldEvent(model, { ...head, kind: 'cause', id: 'renewal', action: renews });
  foldEvent(model, packet(1, 'renewal'));
  expect(model.flights).toMatchObject({ live: { length: 1 }, vivid: 0 });
  foldEvent(model, { ...head, kind: 'cause', id: 'typed', action: { by: 'terminal', line: 'kubectl get pods' } });
  foldEvent(model, { ...head, kind: 'cause', id: 'answer', parent: 'typed', action: renews });
  model.flights.clock = { ...model.flights.clock, shown: 100 };
  foldEvent(model, packet(2, 'answer'));
  expect(model.flights.vivid).toBeGreaterThan(100);
});
