import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { Cluster, isReady, podsOf, readyNodes } from '../cluster.ts';
import type { Topology } from '../topology.ts';

const DNSUTILS = 'registry.k8s.io/e2e-test-images/jessie-dnsutils:1.3';

/** The nodes of an addon's Ready pods. */
function nodesOf({ view }: Cluster, app: string): string[] {
  return podsOf(view, 'kube-system')
    .filter((pod) => pod.metadata.labels?.['k8s-app'] === app && isReady(pod))
    .map((pod) => pod.spec.nodeName ?? '')
    .sort();
}

async function booted(topology: Partial<Topology>, seed = 1): Promise<Cluster> {
  const cluster = new Cluster({ topology, seed });
  await cluster.boot();
  await cluster.runUntil(() => nodesOf(cluster, 'kube-dns').length === 2, MINUTE);
  return cluster;
}

/** Each question gets one attempt, so a dead endpoint shows. */
async function expectNames(cluster: Cluster, machine: string): Promise<void> {
  const container = [...cluster.view.containers.values()].findLast(
    ({ pod, state }) => pod.endsWith(`ask-${machine}`) && state === 'running',
  );
  const question = `crictl exec ${container?.id} dig +short +tries=1 kubernetes.default.svc.cluster.local`;
  const answers = await cluster.type(`ssh root@${machine} 'for i in 1 2 3 4 5 6 7 8; do ${question}; done'`);
  expect(answers.trim().split(/\s+/)).toEqual(Array(8).fill('10.96.0.1'));
}

describe('the addons of a new cluster', () => {
  it.each<[Partial<Topology>, string[]]>([
    [{ controlPlanes: 1, workers: 0 }, ['cp-1', 'cp-1']],
    [{ controlPlanes: 1, workers: 1, cloud: true }, ['cp-1', 'worker-1']],
    [{ controlPlanes: 1, workers: 1, controlPlaneNodes: false }, ['worker-1', 'worker-1']],
    [{ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true }, ['worker-1', 'worker-2']],
  ])('run CoreDNS in %j on %j', async (topology, nodes) => {
    expect(nodesOf(await booted(topology), 'kube-dns')).toEqual(nodes);
  });

  it.each<Partial<Topology>>([
    { controlPlanes: 1, workers: 2 },
    { controlPlanes: 3, workers: 1 },
  ])('resolve names in %j without any one node @sweep', async (topology) => {
    const cluster = await booted(topology);
    const nodes = readyNodes(cluster.view).sort();
    for (const node of nodes.slice(-2)) {
      const overrides = JSON.stringify({ spec: { nodeName: node } });
      await cluster.type(`kubectl run ask-${node} --image=${DNSUTILS} --overrides='${overrides}' -- sleep 3600`);
    }
    await cluster.runUntil((view) => podsOf(view, 'default').every(isReady), MINUTE);
    for (const lost of nodes) {
      cluster.fault(`power-off ${lost}`);
      await cluster.runUntil((view) => !readyNodes(view).includes(lost), 80 * SECOND);
      await cluster.runFor(5 * SECOND);
      await expectNames(cluster, nodes.findLast((name) => name !== lost) ?? '');
      if (lost === 'cp-1' && topology.controlPlanes === 3) {
        await cluster.runUntil(() => nodesOf(cluster, 'metrics-server').length > 0, MINUTE);
        expect(nodesOf(cluster, 'metrics-server')).toEqual([expect.stringMatching(/^cp-[23]$/)]);
      }
      cluster.fault('heal all');
      await cluster.runFor(20 * SECOND);
    }
  });

  it('start CoreDNS although a node never comes', async () => {
    const inputs = [{ at: 1000, kind: 'fault', command: 'power-off worker-2' } as const];
    const cluster = new Cluster({ topology: { controlPlanes: 1, workers: 2 }, inputs });
    await cluster.runUntil(() => nodesOf(cluster, 'kube-dns').length === 2, MINUTE);
    expect(nodesOf(cluster, 'kube-dns')).toEqual(['cp-1', 'worker-1']);
  });
});
