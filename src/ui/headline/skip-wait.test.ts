import { expect, it } from 'vitest';
import { createStore } from 'zustand';
import type { Headline } from '../../explain/headline/headline.ts';
import { SECOND } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';
import { createSkip } from '../session/skip.ts';
import { skipWait } from './skip-wait.ts';

/** `headlines` maps a second to the headline that starts then. Returns the second at which the skip ends. */
async function skip(headlines: Record<number, Partial<Headline>>, noticeSeconds: number[] = []): Promise<number> {
  const status = { now: 0, running: true, speed: 1, waits: [] };
  const items: object[] = [];
  const nothing = async () => undefined;
  const session = {
    ...{ status: async () => ({ ...status }), setSpeed: nothing, resume: nothing },
    async runUntil(at: number) {
      status.now = at;
      if (noticeSeconds.includes(at / SECOND)) items.push({ at, severity: 'warning' });
    },
  };
  const live = { status, model: { world: status, history: { notices: { items } } } };
  const run = {
    state: createStore(() => ({ session })),
    trace: createStore(() => ({ live, status })),
  } as unknown as Run;
  const read = () =>
    Object.entries(headlines).findLast(([second]) => Number(second) * SECOND <= status.now)?.[1] as Headline;
  await skipWait({ ...run, playhead: { ...run.playhead, skip: createSkip(run).start } }, read(), read);
  return status.now / SECOND;
}

const waiting = (topic: string) => ({ topic, says: topic, waits: true });
const CALM = { topic: 'calm', says: 'All is well.' };

it('stops when the wait ends without a notice', async () => {
  expect(await skip({ 0: waiting('starting'), 20: CALM })).toBe(20);
});

it('goes past a notice while the status line waits for the same thing', async () => {
  expect(await skip({ 0: waiting('starting'), 20: CALM }, [5])).toBe(20);
  expect(await skip({ 0: waiting('sandbox-stopping'), 5: waiting('sandbox-back-off'), 45: CALM }, [6])).toBe(45);
});

it('stops at a notice that brings a different wait', async () => {
  expect(await skip({ 0: waiting('starting'), 5: waiting('crash') }, [6])).toBe(6);
});

it('ends an endless wait after ten minutes, however many notices come', async () => {
  expect(await skip({ 0: waiting('crash') }, [100, 500, 900])).toBe(600);
});
