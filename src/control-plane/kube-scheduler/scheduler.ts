import { imageRelease } from '../../api/releases.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder, Informers } from '../../client/contract.ts';
import { Pods, ReplicaSets, Services } from '../../client/resources.ts';
import { deepEqual } from '../../lib/json.ts';
import { MILLISECOND, SECOND, type Env } from '../../sim/env.ts';
import { SchedulerCache } from './cache.ts';
import { DEFAULT_PROFILE, pluginsOf, type Profile } from './configuration/profile.ts';
import { addEventHandlers } from './event-handlers.ts';
import type { Change, Handle, SchedulerPlugin } from './framework.ts';
import { Nominator } from './nominator.ts';
import type { Parts } from './parts.ts';
import { uidOf } from './pods.ts';
import { schedulingCycle } from './scheduling-cycle.ts';
import { SchedulingQueue } from './scheduling-queue.ts';

/** Approximate duration of a scheduling cycle. */
const CYCLE = MILLISECOND;

export interface Scheduler {
  start(): void;
}

/** Watches pods and nodes, and runs one scheduling cycle after the other. Only the binding cycles use the network. */
export function createScheduler(
  env: Env,
  client: Client,
  informers: Informers,
  recorderOf: (schedulerName: string) => EventRecorder,
  profiles: readonly Profile[],
): Scheduler {
  const pods = informers.for(Pods);
  const services = informers.for(Services);
  const replicaSets = informers.for(ReplicaSets);
  const cache = new SchedulerCache(
    () => services.list(),
    () => replicaSets.list(),
  );
  const queue = new SchedulingQueue();
  const nominator = new Nominator();
  const partsOf = new Map(
    profiles.map((profile): [string, Parts] => {
      const recorder = recorderOf(profile.schedulerName);
      const handle: Handle = { release: imageRelease(env), env, client, informers, recorder, nominator };
      return [profile.schedulerName, { ...handle, pods, cache, queue, plugins: pluginsOf(handle, profile) }];
    }),
  );
  const plugins = [...partsOf.values()].flatMap((parts) => parts.plugins);
  /** Pods that stay out of the queue, and the plugin that wants this. */
  const gated = new Map<string, { readonly pod: Pod; readonly gate: SchedulerPlugin }>();
  let leading = false;
  let looping = false;
  let start = 0;

  /** Undefined: another scheduler is responsible. */
  const partsFor = ({ spec }: Pod) => partsOf.get(spec.schedulerName ?? DEFAULT_PROFILE.schedulerName);

  const happened = (change: Change): void => {
    queue.wake(change);
    for (const { pod, gate } of [...gated.values()]) if (gate.wakesOn.includes(change.event)) pending(pod, undefined);
    pump();
  };

  const settled = (pod: Pod): void => {
    gated.delete(uidOf(pod));
    queue.remove(pod);
    nominator.delete(pod);
  };

  function pending(pod: Pod, old: Pod | undefined): void {
    const parts = partsFor(pod);
    if (parts === undefined) return;
    if (pod.metadata.deletionTimestamp !== undefined) return settled(pod);
    if (cache.isAssumed(pod)) return;
    nominator.update(pod, old);
    const gate = parts.plugins.find((plugin) => plugin.preEnqueue?.(pod) !== undefined);
    if (gate !== undefined) return void gated.set(uidOf(pod), { pod, gate });
    gated.delete(uidOf(pod));
    queue.update(pod, env.uptime(), env.cause());
    if (old !== undefined && (!deepEqual(old.spec, pod.spec) || !deepEqual(old.metadata.labels, pod.metadata.labels)))
      queue.wake({ event: 'Pod/Update', object: pod, old });
    pump();
  }

  addEventHandlers(informers, { cache, plugins, happened, pending, settled });

  /** Runs one cycle per millisecond while the queue has active pods. */
  function pump(): void {
    if (!leading || looping || !queue.hasNext) return;
    looping = true;
    env.after(CYCLE, () => {
      looping = false;
      const next = queue.pop();
      const parts = next === undefined ? undefined : partsFor(next.pod);
      if (next !== undefined && parts !== undefined)
        env.because(next.cause, () => {
          start += schedulingCycle(parts, next, start);
        });
      pump();
    });
  }

  function tick(): void {
    queue.flush(env.uptime());
    pump();
    env.after(SECOND, tick);
  }

  return {
    start() {
      if (leading) return;
      leading = true;
      tick();
    },
  };
}
