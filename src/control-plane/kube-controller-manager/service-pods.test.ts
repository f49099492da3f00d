import { expect, it } from 'vitest';
import type { Node, Pod, Service } from '../../api/types.gen.ts';
import { fakeCache } from '../../client/controller/fake-cache.ts';
import { planSlices } from './endpoint-slices.ts';
import { triggerTime } from './service-pods.ts';
import { ZONE } from './topology-hints.ts';

const at = (second: number): string => `2026-01-01T00:00:0${second}Z`;

const service: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web', namespace: 'default', uid: 'u', creationTimestamp: at(0) },
  spec: { ports: [{ port: 80 }] },
};

const pod = (name: string, readyAt: number): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: { nodeName: 'worker-1', containers: [] },
  status: { podIP: '10.244.1.2', conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: at(readyAt) }] },
});

it('takes the trigger time only from Pods that are new or whose readiness changed', () => {
  const [a, c, d] = [pod('a', 1), pod('c', 2), pod('d', 3)] as const;
  const { times } = triggerTime(service, [a, c, d], undefined);
  const trigger = (...pods: Pod[]) => triggerTime(service, pods, times).trigger;
  expect(trigger(d)).toBeUndefined();
  expect(trigger(a, pod('d', 3))).toBeUndefined();
  expect(trigger(a, pod('b', 5), c, d)).toBe(at(5));
  expect(trigger(pod('c', 7), d, pod('e', 8))).toBe(at(7));
});

it("follows a Node's zone although the Pod hasn't changed", () => {
  const pods = [pod('a', 1)];
  for (const zone of ['east', 'west']) {
    const node: Node = {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: 'worker-1', labels: { [ZONE]: zone } },
      spec: {},
    };
    expect(planSlices(service, pods, [], fakeCache(node), undefined)).toMatchObject([
      { object: { endpoints: [{ zone }] } },
    ]);
  }
});
