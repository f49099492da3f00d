import { afterEach, expect, it, vi } from 'vitest';
import type { StreamHandlers } from '../../sim/net/http.ts';
import type { SessionStatus } from '../../sim/session.ts';
import { answeredInPause, MAX_MOVE } from './paused-client.ts';

afterEach(() => void vi.useRealTimers());

/** The virtual time after one request, whose answer takes so long. The run counts as running for the first `runningChecks` checks. */
async function timeAfter(path: string, takes: number, runningChecks = 0): Promise<number> {
  vi.useFakeTimers();
  let now = 0;
  let open: StreamHandlers | undefined;
  const stream = { send() {}, end() {}, cancel() {} };
  const session = {
    status: async () => ({ now, running: runningChecks-- > 0 }) as SessionStatus,
    async runUntil(at: number) {
      now = at;
      if (now >= takes) open?.end?.();
    },
  };
  const client = {
    raw: () => expect.fail('not used'),
    rawStream: (_: unknown, handlers: StreamHandlers) => ((open = handlers), stream),
  };
  answeredInPause(client, () => session, expect.fail as never).rawStream({ method: 'GET', path }, {});
  await vi.advanceTimersByTimeAsync(60_000);
  return now;
}

it('moves a paused run until the answer, and no further than its limit', async () => {
  expect(await timeAfter('/api/v1/pods', 25_000)).toBe(30_000);
  expect(await timeAfter('/api/v1/pods', Infinity)).toBe(MAX_MOVE);
});

it('still gets the answer if the run was moving when the request was sent', async () => {
  expect(await timeAfter('/api/v1/pods', 25_000, 3)).toBe(30_000);
});

it('leaves a running run, watches and metrics alone', async () => {
  expect(await timeAfter('/api/v1/pods', 25_000, Infinity)).toBe(0);
  expect(await timeAfter('/api/v1/pods?watch=1', Infinity)).toBe(0);
  expect(await timeAfter('/apis/metrics.k8s.io/v1beta1/namespaces/default/pods', Infinity)).toBe(0);
});
