import { describe, expect, it } from 'vitest';
import type { SessionStatus } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import { createModel, foldEvent, NO_STATUS } from '../stores/trace-store.ts';
import { BREAK, createPump, REDRAW } from './pump.ts';

/** A browser with its own clock. `cost`: the clock advances by this time whenever it is read. */
function page(cost = 0, fold = foldEvent) {
  let wall = 0;
  let timers: { readonly id: number; readonly at: number; readonly run: () => void }[] = [];
  let ids = 0;
  const told: { readonly wall: number; readonly touched: readonly Slice[]; readonly folded: number }[] = [];
  const times: number[] = [];
  const tasks: number[] = [];
  const model = createModel();
  const surroundings = {
    hidden: false,
    /** The browser takes so long for a frame. */
    frame: 0,
    wall: () => (wall += cost),
    after(ms: number, run: () => void) {
      timers.push({ id: ++ids, at: wall + ms, run });
      return ids;
    },
    cancel: (id: number) => void (timers = timers.filter((timer) => timer.id !== id)),
  };
  const pump = createPump(
    model,
    (event) => fold(model, event),
    (touched, { now }) => {
      times.push(now);
      told.push({ wall, touched: [...(touched ?? [])], folded: model.world.machines.size });
    },
    { ...surroundings, hidden: () => surroundings.hidden, drawn: (tell) => tell(surroundings.frame) },
  );
  /** Runs the timers until then. */
  const pass = (ms: number): void => {
    const until = wall + ms;
    for (;;) {
      const [next] = timers.toSorted((a, b) => a.at - b.at);
      if (next === undefined || next.at > until) break;
      surroundings.cancel(next.id);
      wall = Math.max(wall, next.at);
      next.run();
      tasks.push(wall);
    }
    wall = Math.max(wall, until);
  };
  return { pump, told, times, tasks, pass, surroundings };
}

const machine = (host: string): TraceEvent => ({ kind: 'host', host, state: 'on', at: 0, source: host, seq: 0 });
const many = (count: number) => Array.from({ length: count }, (_, i) => machine(`m${i % 7}`));
const status: SessionStatus = { ...NO_STATUS, running: true };

describe('the pump', () => {
  it('processes and draws a small batch at once', () => {
    const { pump, told } = page();
    pump.take([machine('a'), machine('b')], status);
    expect(told).toMatchObject([{ touched: ['machines'], folded: 2 }]);
  });

  it('limits how often the panels are drawn, and draws the last change without another batch', () => {
    const { pump, told, pass } = page();
    for (let i = 0; i < 60; i++) {
      pump.take([machine(`m${i}`)], status);
      pass(20);
    }
    pass(1_000);
    const redrawn = told.filter(({ touched }) => touched.length > 0).map(({ wall }) => wall);
    expect(redrawn.length).toBeGreaterThan(10);
    for (const [i, wall] of redrawn.entries())
      if (i > 0) expect(wall - (redrawn[i - 1] ?? 0)).toBeGreaterThanOrEqual(REDRAW);
    expect(told.findLast(({ touched }) => touched.length > 0)?.folded).toBe(60);
  });

  it('draws less often if a frame takes long', () => {
    const { pump, told, pass, surroundings } = page();
    surroundings.frame = 40;
    for (let i = 0; i < 60; i++) {
      pump.take([machine(`m${i}`)], status);
      pass(20);
    }
    expect(told.filter(({ touched }) => touched.length > 0).length).toBe(5);
  });

  it('divides a large batch, and draws between its parts', () => {
    const { pump, told, tasks, pass } = page(1);
    pump.take(many(20_000), status);
    pass(10_000);
    for (const [i, wall] of tasks.entries()) if (i > 0) expect(wall - (tasks[i - 1] ?? 0)).toBeLessThan(25 + BREAK);
    expect(told.filter(({ touched }) => touched.length > 0).length).toBeGreaterThan(2);
    expect(told.at(-1)).toMatchObject({ folded: 7 });
  });

  it('reports the end of a replay, also if its last records change no panel', () => {
    for (let count = 100; count <= 2_000; count += 100) {
      const { pump, times, pass } = page(1, () => undefined);
      pump.take(many(count), { ...status, running: false, speed: Infinity, now: 5 });
      pass(10_000);
      expect(times.at(-1), `${count} records`).toBe(5);
    }
  });

  it('does not draw each step of a script at full speed, but draws its last one', () => {
    const { pump, times, pass } = page();
    for (let now = 1; now <= 10; now++) {
      pump.take([], { ...status, running: false, speed: Infinity, now });
      pass(10);
    }
    pass(10_000);
    expect(times).toEqual([1, 10]);
  });

  it('does not draw each part of a large batch from a paused run, but draws its end at once', () => {
    const { pump, told, times, tasks, pass } = page(1);
    pump.take(many(20_000), { ...status, running: false, now: 5 });
    pass(10_000);
    expect(told.length).toBeLessThan(tasks.length / 5);
    expect(times.at(-1)).toBe(5);
    expect(Math.max(...tasks.slice(1).map((wall, i) => wall - (tasks[i] ?? 0)))).toBeLessThan(25 + BREAK);
  });

  it('moves no packets between two drawings while the hub is behind', () => {
    const { pump, times, pass } = page();
    for (const now of [1, 2, 3]) pump.take([], { ...status, behind: true, now });
    pass(10_000);
    expect(times).toEqual([1, 3]);
  });

  it('processes everything at once while nobody sees the page', () => {
    const { pump, told, surroundings } = page(1);
    surroundings.hidden = true;
    pump.take(many(20_000), status);
    expect(told.length).toBe(1);
    pump.take([machine('last')], status);
    expect(told.at(-1)?.folded).toBe(8);
  });
});
