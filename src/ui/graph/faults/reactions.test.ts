import { describe, expect, it } from 'vitest';
import type { Node } from '../../../api/types.gen.ts';
import { conditionOf } from '../../../api/conditions.ts';
import { Cluster, holderOf } from '../../../cluster/cluster.ts';
import type { GodView } from '../../../cluster/god-view.ts';
import { SECOND } from '../../../sim/env.ts';
import { createModel, foldEvent, type Model } from '../../stores/trace-store.ts';
import { aimWith } from './fault-kinds.ts';
import { reactionsTo, textOf, type Reaction } from './reactions.ts';

/** Predictions for a whole cluster, held against what it then does. */

function start(): { readonly cluster: Cluster; readonly model: Model } {
  const model = { ...createModel(), terminal: () => undefined, dashboard: () => undefined };
  const cluster = new Cluster({
    topology: { workers: 1 },
    onTrace: (events) => events.forEach((event) => foldEvent(model, event)),
  });
  return { cluster, model };
}

function predicted({ world }: Model, command: string): Reaction[] {
  const aim = aimWith(world, () => command);
  if (aim.command === undefined) throw new Error(aim.reason);
  const { fault, args } = aim.meaning;
  const outage = fault.outage?.(args, aim.scene);
  return outage === undefined ? [] : reactionsTo(world, outage);
}

/** How a reaction shows in the cluster; `before`: the revision when the fault began. */
function hasHappened(view: GodView, reaction: Reaction, before: number): boolean {
  switch (reaction.kind) {
    case 'quorum':
      return view.revision > before === reaction.holds;
    case 'etcd-election':
      return view.leader !== undefined && view.leader !== reaction.from;
    case 'lease-passes':
      return holderOf(view, reaction.component) !== reaction.from;
    case 'node-silent': {
      const node = view.get<Node>(`/registry/minions/${reaction.node}`);
      return conditionOf(node?.status?.conditions, 'Ready')?.status === 'Unknown';
    }
    case 'api-lost':
      // API servers still write their own leases.
      return (view.objects.get('/registry/leases/kube-node-lease/worker-1')?.revision ?? Infinity) <= before;
    case 'no-leader':
      return holderOf(view, reaction.component) === undefined;
  }
}

describe('the cluster reacts as predicted', () => {
  it('to a lost leader, a lost balancer and a cut between members', async () => {
    const { cluster, model } = start();
    expect(await cluster.boot()).toBe(true);
    const { view } = cluster;
    const follow = async (command: string, kinds: readonly Reaction['kind'][]): Promise<void> => {
      const reactions = predicted(model, command);
      expect([...new Set(reactions.map(({ kind }) => kind))], command).toEqual(kinds);
      cluster.fault(command);
      // Writes that were on their way still arrive.
      await cluster.runFor(SECOND);
      const before = view.revision;
      const limit = reactions.some(({ kind }) => kind === 'node-silent') ? 70 * SECOND : 10 * SECOND;
      await cluster.runFor(limit);
      for (const reaction of reactions) expect(hasHappened(view, reaction, before), textOf(reaction)).toBe(true);
      cluster.fault('heal all');
      expect(await cluster.boot()).toBe(true);
    };
    const leader = view.leader ?? '';
    const leases = ['kube-scheduler', 'kube-controller-manager'].filter((name) => holderOf(view, name) === leader);
    await follow(`power-off ${leader}`, [
      'quorum',
      'etcd-election',
      ...leases.slice(0, 1).map(() => 'lease-passes' as const),
      'node-silent',
    ]);
    await follow('power-off balancer', ['api-lost']);
    await follow('partition cp-1 | cp-2 cp-3', ['quorum']);
  });
});
