import { expect, it } from 'vitest';
import { createStore } from 'zustand';
import { parseLesson } from '../../course/parse.ts';
import { SECOND } from '../../sim/env.ts';
import { createSkip } from '../session/skip.ts';
import { skipLimitOf, skipWait } from './pace.ts';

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

it.each([
  ['ls', 'wait typed ls within 5s', 60],
  ['run 1m', 'wait typed ls for 10s within 5m', 370],
  ['ls', 'run 20m', 600],
])('skips no further than "%s" and "%s" can take', (solution, goal, seconds) => {
  const block = (name, text) => `\`\`\`${name}\n${text}\n\`\`\`\n`;
  const { lesson } = parseLesson(`---\ntitle: T\n---\n## Step\nText\n${block('do', solution)}${block('until', goal)}`);
  expect(skipLimitOf(lesson.steps[0])).toBe(seconds * SECOND);
});
