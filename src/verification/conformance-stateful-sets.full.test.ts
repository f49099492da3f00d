// The steps of upstream's conformance specs "Basic StatefulSet functionality" (test/e2e/apps/statefulset.go).
import { beforeAll, describe, expect, it } from 'vitest';
import type { Pod, StatefulSet } from '../api/types.gen.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Cluster, isReady, podsOf } from '../cluster/cluster.ts';

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost';
const PATH = '/apis/apps/v1/namespaces/default/statefulsets';
const cluster = new Cluster({ seed: 6, topology: { controlPlanes: 1, workers: 1 } });
const set = (): StatefulSet | undefined => cluster.view.get<StatefulSet>('/registry/statefulsets/default/ss');
const pods = (): Pod[] => podsOf(cluster.view, 'default').sort((a, b) => (name(a) < name(b) ? -1 : 1));
const name = (pod: Pod): string => pod.metadata.name ?? '';

/** The tag of each pod's first image, with `!` if the pod is not ready. */
const state = (): string =>
  pods()
    .map((pod) => `${pod.spec.containers[0]?.image?.split(':')[1]}${isReady(pod) ? '' : '!'}`)
    .join(' ');

async function reaches(wanted: string): Promise<void> {
  await cluster.runUntil(() => state() === wanted, 3 * MINUTE);
  await cluster.runFor(10 * SECOND);
  expect(state()).toBe(wanted);
  expect(set()?.status?.readyReplicas ?? 0).toBe(pods().filter(isReady).length);
}

async function create(replicas: number, more: object = {}): Promise<void> {
  await cluster.type('kubectl delete statefulset --all --cascade=foreground');
  const readinessProbe = { httpGet: { path: '/localhost.crt', port: 80 }, periodSeconds: 1, failureThreshold: 1 };
  const containers = [{ name: 'webserver', image: `${AGNHOST}:2.55`, args: ['test-webserver'], readinessProbe }];
  const template = { metadata: { labels: { foo: 'bar' } }, spec: { containers } };
  const spec = { replicas, serviceName: 'test', selector: { matchLabels: { foo: 'bar' } }, template, ...more };
  await cluster.save(
    'ss.json',
    JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'ss' }, spec }),
  );
  await cluster.type('kubectl create -f ss.json');
  await reaches(Array(replicas).fill('2.55').join(' '));
}

async function inPods(line: string, names = pods().map(name)): Promise<void> {
  for (const pod of names) await cluster.type(`kubectl exec ${pod} -- /bin/sh -x -c '${line} || true'`);
}
const breakProbe = (names?: string[]): Promise<void> => inPods('mv -v /localhost.crt /tmp/', names);
const restoreProbe = (names?: string[]): Promise<void> => inPods('mv -v /tmp/localhost.crt /', names);
const patch = (body: object, flags = ''): Promise<string> =>
  cluster.type(`kubectl patch statefulset ss -p '${JSON.stringify(body)}' ${flags}`);
const scale = (replicas: number): Promise<string> => patch({ spec: { replicas } }, '--subresource scale');
const setTag = (tag: string): Promise<string> =>
  cluster.type(`kubectl set image statefulset/ss webserver=${AGNHOST}:${tag}`);
const partition = (at: number): object => ({ updateStrategy: { rollingUpdate: { partition: at } } });

describe('a StatefulSet whose probe asks agnhost for /localhost.crt', () => {
  beforeAll(async () => {
    await cluster.boot();
    await cluster.runFor(6 * SECOND);
  }, 60_000);

  it('scales in order, and halts while a pod is not ready', async () => {
    await create(1);
    await breakProbe();
    await reaches('2.55!');
    await scale(3);
    await reaches('2.55!');
    await restoreProbe();
    await reaches('2.55 2.55 2.55');
    await breakProbe();
    await reaches('2.55! 2.55! 2.55!');
    await scale(0);
    await reaches('2.55! 2.55! 2.55!');
    await restoreProbe(['ss-2', 'ss-1', 'ss-0']);
    for (const left of ['ss-0,ss-1', 'ss-0', ''])
      expect(await cluster.runUntil(() => pods().map(name).join() === left, MINUTE)).toBe(true);
  });

  it('scales in parallel although pods are not ready', async () => {
    await create(1, { podManagementPolicy: 'Parallel' });
    await breakProbe();
    await scale(3);
    await reaches('2.55! 2.55 2.55');
    await breakProbe();
    await scale(0);
    await reaches('');
  });

  it('rolls forward and back, and waits for a broken pod', async () => {
    await create(3);
    const first = set()?.status?.currentRevision;
    for (const [from, to] of [
      ['2.55', '2.59'],
      ['2.59', '2.55'],
    ] as const) {
      await breakProbe(['ss-1']);
      await reaches(`${from} ${from}! ${from}`);
      await setTag(to);
      await reaches(`${from} ${from}! ${from}`);
      expect(set()?.status?.updateRevision).not.toBe(set()?.status?.currentRevision);
      await restoreProbe(['ss-1']);
      await reaches(`${to} ${to} ${to}`);
    }
    expect(set()?.status).toMatchObject({ currentRevision: first, updateRevision: first });
  });

  it('updates a canary, restores deleted pods at their revision, and goes on in phases', async () => {
    await patch({ spec: partition(3) });
    await setTag('2.59');
    await reaches('2.55 2.55 2.55');
    await patch({ spec: partition(2) });
    await reaches('2.55 2.55 2.59');
    await cluster.type('kubectl delete pod ss-0 ss-2 --force --grace-period=0');
    await reaches('2.55 2.55 2.59');
    await patch({ spec: partition(1) });
    await reaches('2.55 2.59 2.59');
    await patch({ spec: partition(0) });
    await reaches('2.59 2.59 2.59');
    expect(set()?.status?.currentRevision).toBe(set()?.status?.updateRevision);
  });

  it('keeps a condition that a client writes, takes a new container, and goes with its collection', async () => {
    await create(1);
    const conditions = [{ type: 'StatusPatched', status: 'True' }];
    await patch({ status: { conditions } }, '--subresource status --type merge');
    expect(set()?.status?.conditions).toMatchObject(conditions);
    const containers = [{ name: 'ss', image: 'registry.k8s.io/pause:3.10.1' }];
    const template = { spec: { terminationGracePeriodSeconds: 1, containers } };
    await patch({ metadata: { labels: { ss: 'patched' } }, spec: { replicas: 2, template } });
    await reaches('3.10.1 3.10.1');
    await cluster.type(`kubectl delete --raw '${PATH}?labelSelector=ss%3Dpatched'`);
    expect(set()).toBeUndefined();
  });
});
