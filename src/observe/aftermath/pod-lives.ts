// When each Pod was really able to serve, from the writes to it and the faults on its node.
import { isPodReady } from '../../api/pods.ts';
import type { Pod } from '../../api/types.gen.ts';
import { groupBy } from '../../lib/group-by.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Revision } from '../model/world.ts';
import type { Observed } from '../model/writes.ts';
import { parseObject, PREFIX, readAs } from '../store/stored.ts';
import type { Disruption } from './types.ts';

export interface PodLife {
  readonly key: string;
  /** Its last version. */
  readonly pod: Pod;
  readonly node: string;
  readonly exists: boolean;
  /** Its node has no power or is cut off at this moment. */
  readonly isLost: boolean;
  /** That is so now, or was before a heal. */
  readonly wasLost: boolean;
  readonly wasUp: boolean;
  readonly isUp: boolean;
  /** The times since the first disruption at which it came up (+1) or went down (-1). */
  readonly steps: readonly { readonly at: Micros; readonly by: number }[];
  /** When it was last created, bound, marked for deletion or removed. */
  readonly movedAt: Micros;
}

/** A node that has its power back reports its Pods within this time. Until it does, their Ready condition is left over from before. */
const REBOOT = 30 * SECOND;

/** The Pods that have existed at any time since the first disruption. */
export function podLivesOf({ world, history }: Observed, disruptions: readonly Disruption[]): PodLife[] {
  const start = disruptions[0]?.at ?? 0;
  const outages = groupBy(
    disruptions.flatMap((outage) => (outage.kind === 'drain' ? [] : outage.nodes.map((node) => ({ node, outage })))),
    ({ node }) => node,
  );
  const lives: PodLife[] = [];
  const add = (key: string, states: readonly State[]): void => {
    const pod = states.at(-1)?.pod;
    if (pod?.spec === undefined) return;
    const own = outages.get(pod.spec.nodeName ?? '')?.map(({ outage }) => outage) ?? [];
    lives.push(lifeOf(key, pod, states, own, start, world.now));
  };
  for (const [key, stored] of world.pods)
    if (stored.at < start) add(key, [{ at: stored.at, pod: readAs('pods', stored) as Pod, exists: true }]);
  for (const [key, writes] of history.byKey) {
    if (!key.startsWith(PREFIX.pods) || (writes.at(-1)?.at ?? 0) < start) continue;
    const states = writes
      .slice(
        Math.max(
          0,
          writes.findLastIndex(({ at }) => at < start),
        ),
      )
      .map(stateOf);
    for (const own of groupBy(states, ({ pod }) => pod.metadata?.uid ?? '').values()) if (own[0].exists) add(key, own);
  }
  return lives;
}

interface State {
  readonly at: Micros;
  readonly pod: Pod;
  readonly exists: boolean;
}

const parsed = new WeakMap<Revision, State>();

function stateOf(write: Revision): State {
  const { at, key, value, before } = write;
  const state = parsed.get(write) ?? { at, pod: parseObject(value ?? before, key) as Pod, exists: value !== undefined };
  parsed.set(write, state);
  return state;
}

const stageOf = ({ pod, exists }: State): string =>
  `${exists} ${pod.spec.nodeName} ${pod.metadata.deletionTimestamp === undefined}`;

function lifeOf(
  key: string,
  pod: Pod,
  states: readonly State[],
  outages: readonly Disruption[],
  start: Micros,
  now: Micros,
): PodLife {
  const isUpAt = (time: Micros): boolean => {
    const state = states.findLast(({ at }) => at <= time);
    if (state === undefined) return false;
    // A Job's Pod that has finished its work is no loss.
    if (state.pod.status?.phase === 'Succeeded' && state.pod.metadata.deletionTimestamp === undefined)
      return state.at >= start;
    if (!state.exists || state.pod.metadata.deletionTimestamp !== undefined || !isPodReady(state.pod)) return false;
    return !outages.some(({ kind, at, until = Infinity, keepsServing }) => {
      const isRebooting = (kind === 'power-off' || kind === 'zone-outage') && state.at < until;
      return !keepsServing && at <= time && time < until + (isRebooting ? REBOOT : 0);
    });
  };
  const edges = outages.flatMap(({ at, until = Infinity }) => [at, until, until + REBOOT]);
  const times = [...states.map(({ at }) => at), ...edges].filter((at) => at >= start && at <= now);
  const wasUp = isUpAt(start - 1);
  const steps: { at: Micros; by: number }[] = [];
  let isUp = wasUp;
  for (const at of times.sort((a, b) => a - b)) {
    if (isUpAt(at) === isUp) continue;
    isUp = !isUp;
    steps.push({ at, by: isUp ? 1 : -1 });
  }
  const last = states.at(-1);
  return {
    key,
    pod,
    node: pod.spec.nodeName ?? '',
    exists: last?.exists === true,
    isLost: outages.some(({ until }) => until === undefined),
    wasLost: outages.length > 0,
    wasUp,
    isUp,
    steps,
    movedAt: states.find((state) => state === last || (last && stageOf(state) === stageOf(last)))?.at ?? 0,
  };
}
