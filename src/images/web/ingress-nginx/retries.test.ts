import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/env.ts';
import { MAX_TRIES, shouldRetry, type Attempt } from './retries.ts';
import type { Settings } from './settings.ts';

const POST = { method: 'POST', wasSent: true };

it.each<[Settings, Partial<Attempt>, number]>([
  [{}, {}, 3],
  [{}, { outcome: 'timeout' }, 3],
  [{}, { outcome: 'http_503' }, 1],
  [{}, { method: 'POST' }, 3],
  [{}, POST, 1],
  [{ 'retry-non-idempotent': 'true' }, POST, 3],
  [{ 'proxy-next-upstream': 'error non_idempotent' }, POST, 3],
  [{ 'proxy-next-upstream': 'off' }, {}, 1],
  [{ 'proxy-next-upstream': 'error off' }, {}, 1],
  [{ 'proxy-next-upstream': 'timeout' }, {}, 1],
  [{ 'proxy-next-upstream': 'error http_503' }, { outcome: 'http_503' }, 3],
  [{ 'proxy-next-upstream-tries': '1' }, {}, 1],
  [{ 'proxy-next-upstream-tries': '0' }, {}, MAX_TRIES],
  [{ 'proxy-next-upstream-tries': '0', 'proxy-next-upstream-timeout': '7' }, {}, 7],
])('with %j, a request that keeps failing as %j gets %i tries of a second each', (settings, change, expected) => {
  const failure = { outcome: 'error', method: 'GET', wasSent: false, ...change } as const;
  let tries = 1;
  while (shouldRetry(settings, { ...failure, tries, elapsed: tries * SECOND })) tries++;
  expect(tries).toBe(expected);
});
