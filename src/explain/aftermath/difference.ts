// How the verdicts of two runs differ, in a What if on a snapshot.
import { VERDICTS, type Aftermath, type WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { listed } from '../../observe/selectors/words.ts';
import { SECOND } from '../../sim/env.ts';

/** Smaller differences in downtime depend on the phase of the controllers' timers. */
const MIN_DOWNTIME_GAIN = 30 * SECOND;

export const workloadId = ({ kind, namespace, name }: WorkloadOutcome): string => `${kind} ${namespace}/${name}`;

/** Higher is better. A change can take a workload down before the fault does, which is the worst outcome. */
function rankOf({ verdict, reasons }: WorkloadOutcome): number | undefined {
  if (verdict !== 'not-judged') return VERDICTS.indexOf(verdict);
  return reasons[0]?.kind === 'already-down' ? -1 : undefined;
}

/** Positive: the workload has fared better in `b`. */
function gainOf(a: WorkloadOutcome, b: WorkloadOutcome | undefined): number {
  const [rankInA, rankInB] = [rankOf(a), b && rankOf(b)];
  if (b === undefined || rankInA === undefined || rankInB === undefined) return 0;
  if (rankInA !== rankInB) return rankInB - rankInA;
  if (a.verdict === 'not-judged') return 0;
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
  if (a.withheld ?? b.withheld) return "Without verdicts, the runs can't be compared.";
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
  return text || 'Every workload that is judged in both has the same verdict.';
}
