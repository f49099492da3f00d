import { expect, it } from 'vitest';
import { createStore } from 'zustand';
import { createSkip } from '../session/skip.ts';
import { skipWait } from './pace.ts';

it('skips past notices, and obeys a stop that comes together with one', async () => {
  const status = { now: 0, running: true, speed: 1, waits: [] };
  const items = [];
  const nothing = async () => undefined;
  const session = {
    ...{ status: async () => ({ ...status }), setSpeed: nothing, resume: nothing },
    async runUntil(at) {
      status.now = at;
      if (items.push({ at, severity: 'bad' }) === 3) void skip.stop();
    },
  };
  const live = { status, model: { world: status, history: { notices: { items } } } };
  const run = { state: createStore(() => ({ session })), trace: createStore(() => ({ live })) };
  const skip = createSkip(run);
  await skipWait({ ...run, playhead: { backToNow: nothing, skip: skip.start } }, () => true);
  expect(items).toHaveLength(3);
});
