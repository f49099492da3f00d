import { describe, expect, it } from 'vitest';
import { conditionOf } from '../../api/conditions.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import { holderOf, isReady, podsOf } from '../../cluster/cluster.ts';
import { diagnoseMachine } from '../../observe/diagnosis/machine.ts';
import type { GodView } from '../../observe/god-view.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { must } from '../../lib/assert.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { aimWith } from './aim.ts';
import type { PodGroup } from '../../observe/diagnosis/node-loss.ts';
import { reactionsTo, restartOf, textOf, type Reaction } from './reactions.ts';

/** Predictions of the cards and of the headline, held against what the cluster then does. */

function predicted({ model: { world } }: Watched, command: string): Reaction[] {
  const aim = aimWith(world, () => command);
  if (aim.command === undefined) throw new Error(aim.reason);
  const { fault, args } = aim.meaning;
  const outage = fault.outage?.(args, aim.scene);
  return outage === undefined ? [] : reactionsTo(world, outage);
}

const nodeOf = (view: GodView, name: string): Node => must(view.get<Node>(`/registry/minions/${name}`));
const isSilent = (view: GodView, name: string): boolean =>
  conditionOf(nodeOf(view, name).status?.conditions, 'Ready')?.status === 'Unknown';
const isEvicted = (view: GodView, { metadata }: Partial<Pod>): boolean =>
  podsOf(view, 'default').every((pod) => pod.metadata.uid !== metadata?.uid || pod.metadata.deletionTimestamp);

/** How a reaction shows in the cluster; `before`: the revision when the fault began. */
function hasHappened(view: GodView, reaction: Reaction, before: number): boolean {
  const nodes = view.list<Node>('/registry/minions/');
  switch (reaction.kind) {
    case 'quorum':
      return view.revision > before === reaction.holds;
    case 'etcd-election':
      return view.leader !== undefined && view.leader !== reaction.from;
    case 'lease-passes':
      return holderOf(view, reaction.component) !== reaction.from;
    case 'node-silent':
      return reaction.nodes.every((node) => isSilent(view, node));
    case 'member-lost':
    case 'own-server-lost':
      return (view.objects.get(`/registry/leases/kube-node-lease/${reaction.host}`)?.revision ?? Infinity) <= before;
    case 'balancer-lost':
      return (
        hasHappened(view, { kind: 'api-lost' }, before) &&
        !hasHappened(view, { kind: 'no-leader', component: 'kube-controller-manager' }, before)
      );
    case 'api-lost':
      // API servers still write their own leases.
      return (view.objects.get('/registry/leases/kube-node-lease/worker-1')?.revision ?? Infinity) <= before;
    case 'no-leader':
      return (view.objects.get(`/registry/leases/kube-system/${reaction.component}`)?.revision ?? Infinity) <= before;
    case 'unnoticed':
      return nodes.every(({ metadata }) => !isSilent(view, metadata.name));
    case 'no-eviction':
      return nodes.every(({ spec }) => (spec.taints ?? []).every(({ effect }) => effect !== 'NoExecute'));
    case 'pods':
      return hasFate(view, reaction);
    case 'no-room':
      return podsOf(view, 'default').some(({ spec }) => spec.nodeName === undefined);
  }
}

function hasFate(view: GodView, { fate, pods }: PodGroup): boolean {
  return pods.every((pod) => {
    const isReplaced = podsOf(view, 'default').some(
      (other) =>
        applicationOf(other) === applicationOf(pod) &&
        (other.metadata.creationTimestamp ?? '') > (pod.metadata?.creationTimestamp ?? ''),
    );
    return isEvicted(view, pod) === (fate !== 'stays') && isReplaced === (fate === 'replaced' || fate === 'retried');
  });
}

/** The card says "about": the last renewal of a lease is up to 10 s old, and the controller looks every 5 s. */
const ABOUT = 12 * SECOND;

/** Injects a fault and checks each prediction. `meanwhile` looks at the headline. */
async function follow(
  run: Watched,
  command: string,
  kinds: readonly string[],
  wait: Micros,
  meanwhile?: () => Promise<unknown>,
): Promise<void> {
  const { cluster } = run;
  const reactions = predicted(run, command);
  expect([...new Set(reactions.map(({ kind }) => kind))], command).toEqual(kinds);
  const start = cluster.now;
  cluster.fault(command);
  // Writes that were on their way still arrive.
  await cluster.runFor(SECOND / 2);
  const before = cluster.view.revision;
  await meanwhile?.();
  await cluster.runUntilTime(Math.max(cluster.now, start + wait));
  for (const reaction of reactions) {
    expect(hasHappened(cluster.view, reaction, before), textOf(reaction)).toBe(true);
    if (reaction.kind !== 'node-silent') continue;
    const notice = run.model.history.notices.items.findLast(({ kind }) => kind === 'node-not-ready');
    expect(Math.abs(must(notice).at - start - reaction.after), textOf(reaction)).toBeLessThanOrEqual(ABOUT);
  }
}

async function heal(run: Watched): Promise<void> {
  run.cluster.fault('heal all');
  await run.until(/^All is well/, 120);
}

async function becomesNotReady(run: Watched, node: string): Promise<void> {
  const { next } = await run.until(
    node.startsWith('cp-')
      ? /, but the cluster still lists the node as Ready\. It will mark .* NotReady in about \d:\d\d\./
      : /, but the cluster hasn't noticed yet\. It will mark .* NotReady in about \d:\d\d\./,
  );
  await run.comes(must(next), () => isSilent(run.cluster.view, node));
}

describe('the cluster reacts as predicted', () => {
  it('to a lost leader, a lost balancer, a cut between members and a lost quorum @sweep', async () => {
    const run = await Watched.boot({ workers: 1 });
    const { view } = run.cluster;
    const manager = must(holderOf(view, 'kube-controller-manager'));
    const id = must(run.model.world.members.get(manager)?.id);
    if (view.leader !== manager) await run.type(`etcdctl move-leader ${id}`, 'sleep 1');
    await follow(
      run,
      `power-off ${manager}`,
      ['quorum', 'etcd-election', 'lease-passes', 'node-silent'],
      0,
      async () => {
        await run.until(/^etcd has no leader\. 2 of 3 members are holding an election,/);
        await run.until(/^etcd has elected a new leader: cp-\d takes over from cp-\d.* 2 of 3 members form a quorum/);
        await becomesNotReady(run, manager);
      },
    );
    await follow(run, `power-off ${must(view.leader)}`, ['quorum'], 10 * SECOND);
    await run.until(/^etcd has no quorum, so all writes fail\. It needs 2 of 3 members but has 1\./, 1);
    await heal(run);
    await follow(run, 'power-off balancer', ['balancer-lost', 'node-silent'], 62 * SECOND);
    await run.until(/^The API server is unreachable, so kubectl fails and workers can't report/, 1);
    await heal(run);
    const host = must(holderOf(view, 'kube-controller-manager'));
    const others = ['cp-1', 'cp-2', 'cp-3'].filter((name) => name !== host).join(' ');
    const election = view.leader === host ? ['etcd-election'] : [];
    const kinds = ['quorum', ...election, 'member-lost', 'lease-passes', 'node-silent'];
    await follow(run, `partition ${host} | ${others}`, kinds, 82 * SECOND);
    expect(diagnoseMachine(run.model, host)).toMatchObject({
      state: 'no-member',
      causes: [{ action: { fault: 'partition' } }],
    });
  });

  it('to a removed member and a lost API server @sweep', async () => {
    const run = await Watched.boot({ workers: 1 });
    await run.type('ssh cp-2 mv /etc/kubernetes/manifests/etcd.yaml /root/');
    await run.until(/^The API server on cp-2 has no working etcd member/);
    await run.until(/^etcd is running with 2 of 3 members\. If one more fails, it loses quorum and writes stop\./, 90);
    await run.type('ssh cp-2 mv /root/etcd.yaml /etc/kubernetes/manifests/');
    await run.until(/^All is well/, 90);
    const host = must(holderOf(run.cluster.view, 'kube-controller-manager'));
    await follow(
      run,
      `pause ${host}/kube-apiserver`,
      ['own-server-lost', 'lease-passes', 'node-silent'],
      82 * SECOND,
      () =>
        run.until(/^cp-\d depends on its own API server, which is down, but the cluster still lists the node as Ready/),
    );
    expect(diagnoseMachine(run.model, host)).toMatchObject({ state: 'down', causes: [{ action: { fault: 'pause' } }] });
  });

  it('to a lost worker with pods of every kind', async () => {
    const run = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
    const { view } = run.cluster;
    const sleeper = podSpec({ image: 'busybox', command: ['sleep', '3600'] }, { restartPolicy: 'Never' }, 20);
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await run.type('kubectl cordon worker-1');
    await run.apply(
      workload('Deployment', 'shop', podSpec({}, {}, 20), { replicas: 2 }),
      workload('StatefulSet', 'db', podSpec({ volumeMounts: [{ name: 'data', mountPath: '/data' }] }, {}, 20), {
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      }),
      workload('DaemonSet', 'agent', podSpec({})),
      workload('Job', 'eager', sleeper),
      workload('Job', 'patient', sleeper, { podReplacementPolicy: 'Failed' }),
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bare' }, spec: podSpec({}, {}, 10) },
    );
    expect(await run.cluster.runUntil(() => podsOf(view, 'default').filter(isReady).length === 8, 60 * SECOND)).toBe(
      true,
    );
    expect(predicted(run, 'power-off worker-2').at(-1)).toEqual({ kind: 'no-room' });
    await run.type('kubectl uncordon worker-1', 'sleep 1');
    expect(predicted(run, 'power-off worker-2').map(textOf).sort()).toEqual([
      '1 Pod of agent is neither evicted nor replaced.',
      '10 s later, the cluster evicts bare. No controller will replace it.',
      '20 s later, the cluster evicts 1 Pod of eager. A Job counts that as a failure and retries up to its backoffLimit.',
      '20 s later, the cluster evicts 1 Pod of patient and db-0, but does not replace them while the node is unreachable, to avoid running duplicates.',
      '20 s later, the cluster evicts 2 Pods of shop and replaces them.',
      'Node worker-2 becomes NotReady after about 50 s. Services then stop routing to the Pods there.',
    ]);
    await follow(run, 'power-off worker-2', ['node-silent', 'pods'], 90 * SECOND, async () => {
      await becomesNotReady(run, 'worker-2');
      const isGone = (name: string): boolean =>
        view.get<Pod>(`/registry/pods/default/${name}`)?.metadata.deletionTimestamp !== undefined;
      const first = await run.until(/^worker-2 is off and NotReady\. bare will be evicted in 0:\d\d\./);
      expect(podsOf(view, 'default').filter((pod) => pod.spec.nodeName === 'worker-2' && isReady(pod))).toEqual([]);
      await run.comes(must(first.next), () => isGone('bare'));
      await run.comes(must((await run.until(/ 5 Pods will be evicted in 0:\d\d\./)).next), () => isGone('db-0'));
    });
    await run.type('kubectl delete job --all --wait=false');
    await run.until(/^db-0 can't be replaced until worker-2 confirms .* Its StatefulSet won't risk a duplicate Pod\./);
    await run.type('kubectl delete pod db-0 --force');
    await run.until(/^Pod db-0 is waiting for its disk on worker-1\./);
    await run.cluster.runFor(350 * SECOND);
    await run.until(/^Pod db-0 is waiting for its disk on worker-1\./, 1);
    await run.until(/^A disk was detached from worker-2 and attached to worker-1\. db-0 keeps/, 30);
    await run.until(
      /cluster evicted 2 Pods of shop and replaced them on other nodes\. No controller will replace bare\./,
    );
  });

  it('without room, without a controller manager, and with too many silent nodes @sweep', async () => {
    const run = await Watched.boot({ controlPlanes: 1, workers: 3 });
    const cpu = must(nodeOf(run.cluster.view, 'worker-1').status?.allocatable?.['cpu']);
    const requests = { cpu: `${(cpu.endsWith('m') ? parseInt(cpu) : Number(cpu) * 1_000) * 0.6}m` };
    await run.apply(workload('Deployment', 'big', podSpec({ resources: { requests } }, {}, 0), { replicas: 3 }));
    await run.until(/^All is well.* 3 Ready Pods/);
    await follow(run, 'pause worker-2', ['node-silent', 'pods', 'no-room'], 65 * SECOND);
    await run.until(/^Pod big-\S+ is Pending\. No node fits\./);
    await heal(run);
    // The nodes must fall silent between the same two looks of the controller, or it taints the first one.
    for (const worker of [1, 2, 3]) run.cluster.fault(`kill worker-${worker}/kubelet`);
    await run.cluster.runFor(13 * SECOND);
    await follow(run, 'partition worker-1 worker-2 worker-3', ['node-silent', 'no-eviction'], 70 * SECOND);
    await run.until(/Too many nodes are unreachable/, 1);
    await heal(run);
    await follow(run, 'pause cp-1/kube-controller-manager', ['no-leader'], 5 * SECOND);
    await run.until(/^No controller-manager is available/, 1);
    await follow(run, 'power-off worker-1', ['unnoticed'], 65 * SECOND);
    expect(predicted(run, 'pause cp-1/kube-apiserver')).toEqual([{ kind: 'api-lost' }]);
  });

  it('to killed containers of pods with the restart policies Always and Never', async () => {
    const run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false });
    const { view } = run.cluster;
    await run.type('kubectl run always --image=nginx', 'kubectl run never --image=nginx --restart=Never');
    await run.until(/2 Ready Pods/);
    const running = (name: string): string[] =>
      [...view.containers.values()].flatMap(({ pod, state, id }) =>
        pod === `default/${name}` && state === 'running' ? [id] : [],
      );
    const processes = ['always', 'never'].map((name) => `worker-1/${must(running(name)[0])}`);
    const restarts = processes.map((id) => restartOf(run.model.world, id).startsWith('The kubelet restarts it'));
    expect(restarts).toEqual([true, false]);
    for (const id of processes) run.cluster.fault(`kill ${id}`);
    await run.cluster.runFor(15 * SECOND);
    expect([running('always').length, running('never').length]).toEqual([1, 0]);
  });
});
