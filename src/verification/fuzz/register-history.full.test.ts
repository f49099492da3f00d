import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import { Cluster } from '../../cluster/cluster.ts';
import { programs } from '../../cluster/programs.ts';
import { registerClients } from './random-run.ts';
import { registerClient } from './register-client.ts';
import { notLinearizable, RegisterHistory, type RegisterOperation } from './register-history.ts';
import { withStaleRead } from './register-history.testing.ts';

/** Runs five clients while members and API servers are killed, cut off and slowed down. */
async function faultyHistory(): Promise<RegisterOperation[]> {
  const history = new RegisterHistory();
  const until = 100 * SECOND;
  const faults = [
    [20, 'kill cp-1/etcd'],
    [28, 'partition cp-2'],
    [40, 'heal all'],
    [46, 'pause cp-3/kube-apiserver'],
    [56, 'heal all'],
    [60, 'latency 80ms+-60ms cp-1'],
    [72, 'power-off cp-1'],
    [84, 'power-on cp-1'],
  ] as const;
  const cluster = new Cluster({
    seed: 7,
    topology: { workers: 0, controlPlaneNodes: false },
    hosts: registerClients({ from: 15 * SECOND, until, pause: SECOND / 2 }),
    placement: createInThread({ ...programs, 'register-client': registerClient }),
    inputs: faults.map(([at, command]) => ({ at: at * SECOND, kind: 'fault', command })),
    onTrace: (events) => history.fold(events),
  });
  await cluster.runUntilTime(until + 10 * SECOND);
  return history.operations();
}

describe('concurrent clients of the API', () => {
  it('have a linearizable history, and the checker finds a planted stale read', { timeout: 300_000 }, async () => {
    const operations = await faultyHistory();
    expect(operations.length).toBeGreaterThanOrEqual(1000);
    expect(operations.some(({ output, returned }) => output === undefined && returned === Infinity)).toBe(true);
    expect(notLinearizable(operations)).toEqual([]);
    expect(notLinearizable(withStaleRead(operations))).toEqual([0]);
  });
});
