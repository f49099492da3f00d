// How the verdicts of two runs differ, in a What if on a snapshot.
import { VERDICTS, type Aftermath, type WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { listed } from '../../observe/selectors/words.ts';
import { SECOND } from '../../sim/env.ts';

/** Smaller differences in downtime depend on the phase of the controllers' timers. */
const MIN_DOWNTIME_GAIN = 30 * SECOND;

export const workloadId = ({ kind, namespace, name }: WorkloadOutcome): string => `${kind} ${namespace}/${name}`;

/** Positive: the workload has fared better in `b`. */
function gainOf(a: WorkloadOutcome, b: WorkloadOutcome | undefined): number {
  if (b === undefined || a.verdict === 'not-judged' || b.verdict === 'not-judged') return 0;
  if (a.verdict !== b.verdict) return VERDICTS.indexOf(b.verdict) - VERDICTS.indexOf(a.verdict);
  const shorter = a.downFor - b.downFor;
  return a.desired - a.ready - (b.desired - b.ready) || (Math.abs(shorter) < MIN_DOWNTIME_GAIN ? 0 : shorter);
}

/** The gain of each workload that has fared differently, by its ID. */
export function gainsOf(a: Aftermath, b: Aftermath): Map<string, number> {
  const others = new Map(b.workloads.map((workload) => [workloadId(workload), workload]));
  const all = a.workloads.map(
    (workload) => [workloadId(workload), gainOf(workload, others.get(workloadId(workload)))] as const,
  );
  return new Map(all.filter(([, gain]) => gain !== 0));
}

/** `B is better for indexer, and worse for cart.` */
export function differenceText(a: Aftermath, b: Aftermath): string {
  const gains = gainsOf(a, b);
  const names = (sign: number): string =>
    listed(
      a.workloads.flatMap((workload) =>
        Math.sign(gains.get(workloadId(workload)) ?? 0) === sign ? workload.name : [],
      ),
      3,
    );
  const clauses = [names(1) && `better for ${names(1)}`, names(-1) && `worse for ${names(-1)}`].filter(Boolean);
  const [inA, inB] = [a, b].map(({ drains }) => drains.every(({ state }) => state === 'drained'));
  const drain = inA === inB ? '' : `The drain only finishes in ${inA ? 'A' : 'B'}.`;
  const text = [drain, clauses.length > 0 && `B is ${clauses.join(', and ')}.`].filter(Boolean).join(' ');
  return text || 'Every workload has the same verdict in both.';
}
