// Tells one Pod's way through the scheduler, from the scheduler's own notes of each cycle.
import type { Pod } from '../../../api/types.gen.ts';
import type { Schedule } from '../../../observe/model/world.ts';
import type { Observed } from '../../../observe/model/writes.ts';
import { counted, listed } from '../../../observe/selectors/words.ts';
import { nameIn } from '../../../observe/store/stored.ts';
import type { Step } from '../parts/story.ts';
import { decidingPlugins, nodeRows, ranked, type NodeRow } from './nodes.ts';

export interface SchedulerStep extends Step {
  readonly stage: 'queue' | 'filter' | 'preempt' | 'score' | 'bind';
  readonly cycle?: Schedule;
  readonly rows?: readonly NodeRow[];
  /** From the step in which it happens on. */
  readonly preemption?: Schedule['preemption'];
}

/** What each score plugin looks at. */
export const SCORE_CRITERIA: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'free CPU and memory',
  NodeResourcesBalancedAllocation: 'even use of CPU and memory',
  PodTopologySpread: 'fewer matching Pods nearby',
  ImageLocality: 'image already pulled',
  TaintToleration: 'fewer PreferNoSchedule taints',
  NodeAffinity: 'preferred node labels',
  InterPodAffinity: 'preferred Pod affinity',
};

/** The last cycle, after the one that preempted if there was one. Retries in between add nothing. */
export function cycleSteps(records: Observed, pod: Partial<Pod>, cycles: readonly Schedule[]): SchedulerStep[] {
  const last = cycles.at(-1);
  if (last === undefined) return [];
  const preempting = cycles.findLast((cycle) => cycle.preemption !== undefined);
  const preemption = preempting?.preemption;
  const first = preempting ?? last;
  const name = nameIn(last.pod);
  const steps: SchedulerStep[] = [
    {
      stage: 'queue',
      at: first.at,
      cycle: first,
      title: `${name} needs a node.`,
      text: 'The scheduler watches the API server for Pods without a nodeName, and takes them from its queue in order of priority.',
    },
  ];
  if (preempting && preemption) {
    const filter = filterStep(records, pod, preempting);
    steps.push(filter, {
      ...filter,
      stage: 'preempt',
      preemption,
      failed: false,
      title: `${name} preempts ${counted(preemption.victims.length, 'Pod')} of lower priority on ${preemption.node}.`,
      text: 'It stays Pending until the room is free, and is then filtered again.',
    });
    if (last === preempting || (last.node === undefined && pod.status?.nominatedNodeName)) return steps;
  }
  const filter = { ...filterStep(records, pod, last), preemption };
  steps.push(filter);
  if (last.node === undefined) return steps;
  const reason = whyItWon(last);
  if (reason !== undefined)
    steps.push({
      ...filter,
      stage: 'score',
      title: `The scheduler scores the nodes that fit, and picks ${last.node}.`,
      text: reason,
    });
  const withoutScores =
    preemption?.node === last.node
      ? 'Preemption had made room there, so that node was checked first.'
      : 'It was the only candidate, so nothing was scored.';
  const outcome =
    pod.spec?.nodeName === last.node
      ? { title: `${name} was bound to ${last.node}.`, text: reason ?? withoutScores }
      : {
          title: `The scheduler picked ${last.node} for ${name}.`,
          text: 'The API server has not stored this binding.',
        };
  return [...steps, { ...filter, stage: 'bind', ...outcome }];
}

function filterStep(records: Observed, pod: Partial<Pod>, cycle: Schedule): SchedulerStep {
  const rows = nodeRows(records, pod, cycle);
  const step = { stage: 'filter', at: cycle.at, cycle, rows } as const;
  if (cycle.node === undefined) {
    const reasons = [...new Set(rows.flatMap(({ verdict }) => verdict.rejectedBy?.plugin ?? []))];
    const text =
      reasons.length === 0 ? 'The scheduler knows of no nodes.' : `The nodes were filtered out by ${listed(reasons)}.`;
    return { ...step, failed: true, title: `No node fits ${nameIn(cycle.pod)}, so it stays Pending.`, text };
  }
  const fitting = cycle.verdicts.filter(({ rejectedBy }) => rejectedBy === undefined).length;
  return {
    ...step,
    title: `${fitting} of ${counted(cycle.verdicts.length, 'checked node')} can run the Pod.`,
    text: 'Free resources are what the other Pods haven’t requested, however little they actually use.',
  };
}

/** Undefined: there was no other candidate. */
function whyItWon(cycle: Schedule): string | undefined {
  const [winner, ...others] = ranked(cycle);
  const [second] = others;
  if (winner?.total === undefined || second?.total === undefined) return undefined;
  const lead = winner.total - second.total;
  if (lead < 0)
    return `${second.node} scores slightly higher in this version, but a replay keeps the node of the saved run.`;
  const tied = others.filter(({ total }) => total === winner.total).map(({ node }) => node);
  if (lead === 0) return `It tied with ${listed(tied)}, and a tie is broken at random.`;
  const leadIn = (plugin: string): number => (winner.scores?.[plugin] ?? 0) - (second.scores?.[plugin] ?? 0);
  const [plugin = ''] = decidingPlugins(cycle).sort((a, b) => leadIn(b) - leadIn(a));
  const criterion = SCORE_CRITERIA[plugin];
  return `It beat ${second.node} by ${counted(lead, 'point')}, mainly on ${plugin}${criterion ? ` (${criterion})` : ''}.`;
}
