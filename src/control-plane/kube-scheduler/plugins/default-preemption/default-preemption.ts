import type { Pod } from '../../../../api/types.gen.ts';
import { PodDisruptionBudgets, Pods } from '../../../../client/resources.ts';
import { formatTime } from '../../../../lib/time.ts';
import type { Handle, PluginArgs, SchedulerPlugin } from '../../framework.ts';
import { ignoreFailure } from '../../ignore-failure.ts';
import { uidOf } from '../../pods.ts';
import { minimumOf, notEligible, preempt } from './preemption.ts';

const PATCH = 'application/strategic-merge-patch+json';

/** Models pkg/scheduler/framework/plugins/defaultpreemption. */
export function defaultPreemption(handle: Handle, args?: PluginArgs): SchedulerPlugin {
  const minimum = minimumOf(args);
  const budgets = handle.informers.for(PodDisruptionBudgets);
  return {
    name: 'DefaultPreemption',
    wakesOn: [],
    postFilter(pod, failed) {
      const refused = notEligible(pod, failed);
      if (refused !== undefined) return { kind: 'unschedulable', message: `preemption: ${refused}` };
      const random = handle.env.choices.random(`preemption ${pod.metadata.uid}`);
      const found = preempt(pod, failed, budgets.list(), random, minimum);
      if (typeof found === 'string') return { kind: 'unschedulable', message: `preemption: ${found}`, clears: true };
      const { node, victims } = found;
      for (const other of handle.nominator.lessImportant(pod, node)) {
        handle.nominator.delete(other);
        handle.env.spawn(() => forgetNomination(handle, other));
      }
      // The scheduling cycle ends first and writes the nominated node.
      handle.env.after(0, () =>
        handle.env.spawn(async () => {
          for (const victim of victims) await ignoreFailure(evict(handle, victim, pod, node));
        }),
      );
      return { kind: 'nominated', node, victims };
    },
  };
}

/** A less important pod no longer waits for a node that the preemptor takes. */
async function forgetNomination({ client }: Handle, { metadata: { name, namespace } }: Pod): Promise<void> {
  const status = { nominatedNodeName: null };
  await ignoreFailure(client.patch(Pods, name, namespace, PATCH, { status }, { subresource: 'status' }));
}

async function evict({ client, env, recorder }: Handle, victim: Pod, preemptor: Pod, node: string): Promise<void> {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'PreemptionByScheduler',
    message: `${preemptor.spec.schedulerName ?? 'default-scheduler'}: preempting to accommodate a higher priority pod`,
    lastTransitionTime: formatTime(env.now()),
    observedGeneration: victim.metadata.generation,
  };
  const { name, namespace, uid } = victim.metadata;
  const status = { conditions: [condition] };
  await client.patch(Pods, name, namespace, PATCH, { status }, { subresource: 'status' });
  await client.delete(Pods, name, namespace, uid === undefined ? {} : { uid });
  recorder.event(victim, 'Normal', 'Preempted', `Preempted by pod ${uidOf(preemptor)} on node ${node}`);
}
