import { expect, test } from 'vitest';
import type { KubeObject, Pod, PodDisruptionBudget } from '../../../api/types.gen.ts';
import { fakeCache } from '../../../client/controller/fake-cache.ts';
import { parseFlags } from '../../../lib/flags.ts';
import { reconcileBudget } from './disruption-controller.ts';

/** The status for two ready pods of an owner that wants four. */
function statusFor(
  kind: string,
  spec: PodDisruptionBudget['spec'],
  apiVersion = 'apps/v1',
): PodDisruptionBudget['status'] {
  const metadata = (name: string) => ({ name, namespace: 'default', uid: name });
  const owner = { apiVersion: 'apps/v1', kind, metadata: metadata('db'), spec: { replicas: 4 } } as KubeObject;
  const pods = ['db-0', 'db-1'].map((name): Pod => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata(name),
      labels: { app: 'db' },
      ownerReferences: [{ apiVersion, kind, name: 'db', uid: 'db', controller: true }],
    },
    spec: { containers: [] },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  const object: PodDisruptionBudget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metadata('db'),
    spec: { selector: { matchLabels: { app: 'db' } }, ...spec },
  };
  const request = { key: 'default/db', object, memory: undefined, now: 0, uptime: 0, flags: parseFlags([]) };
  const { writes } = reconcileBudget(
    { ...request, cache: fakeCache(owner, ...pods), fileOf: () => undefined },
    { raw: () => Promise.reject(new Error('no server')) },
  );
  return writes.flatMap((write) => (write.do === 'update' ? [(write.object as PodDisruptionBudget).status] : []))[0];
}

test.each(['ReplicaSet', 'ReplicationController', 'StatefulSet'])('counts the replicas that a %s wants', (kind) => {
  expect(statusFor(kind, { maxUnavailable: 1 })).toMatchObject({ expectedPods: 4, desiredHealthy: 3 });
  expect(statusFor(kind, { minAvailable: '50%' })).toMatchObject({ desiredHealthy: 2, disruptionsAllowed: 0 });
  expect(statusFor(kind, { minAvailable: 1 })).toMatchObject({ expectedPods: 2, disruptionsAllowed: 1 });
});

test('needs no scale of a custom kind for a number in minAvailable', () => {
  expect(statusFor('Tree', { minAvailable: 1 }, 'garden.example.org/v1')).toMatchObject({ disruptionsAllowed: 1 });
});

test('allows no disruptions if it has only a selector', () => {
  expect(statusFor('ReplicaSet', {})).toMatchObject({ expectedPods: 0, currentHealthy: 2, disruptionsAllowed: 0 });
  expect(statusFor('ReplicaSet', { minAvailable: 0 })).toMatchObject({ expectedPods: 2, disruptionsAllowed: 2 });
});
