// Decides whether a fault fails the drill, from what became of the workloads.
import { budgetText, figuresText, reasonsText } from '../../explain/aftermath/reasons.ts';
import { aftermathHeadline, doubtText, isInDoubt, verdictTitle } from '../../explain/aftermath/summary.ts';
import { sentences } from '../../explain/headline/headline.ts';
import { groupBy } from '../../lib/group-by.ts';
import type { Aftermath, Verdict, WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { listed, sentence } from '../../observe/selectors/words.ts';
import type { Micros } from '../../sim/env.ts';
import type { Item, Section } from '../report/sections.ts';
import { TRIAL_STATUSES, type TrialStatus, type TrialVerdict } from './result.ts';

const EFFECTS: Readonly<Record<Verdict, { readonly status: TrialStatus; readonly severity: number }>> = {
  down: { status: 'failed', severity: 100 },
  'no-room': { status: 'failed', severity: 10 },
  recovered: { status: 'warning', severity: 2 },
  short: { status: 'warning', severity: 1 },
  'not-judged': { status: 'not-judged', severity: 1 },
  kept: { status: 'passed', severity: 0 },
};
const UNFINISHED_DRAIN = { status: 'failed', severity: 5 } as const;

const idOf = ({ namespace, name }: { readonly namespace: string; readonly name: string }) => `${namespace}/${name}`;

export function verdictOf(aftermath: Aftermath, now: Micros): Omit<TrialVerdict, 'seconds'> {
  const affected = aftermath.workloads.filter((one) => isInDoubt(one) || !['kept', 'not-judged'].includes(one.verdict));
  const drains = aftermath.drains.filter(({ state }) => state !== 'drained');
  const effects = [...affected.map(({ verdict }) => EFFECTS[verdict]), ...drains.map(() => UNFINISHED_DRAIN)];
  const status = TRIAL_STATUSES.find((worst) => effects.some((effect) => effect.status === worst)) ?? 'passed';
  const pending = listed(affected.filter(({ verdict }) => verdict === 'no-room').map(idOf), 3);
  const doubt = status === 'not-judged' && doubtText(affected);
  const headline = doubt || aftermathHeadline(aftermath, now).says;
  const budgets = drains.flatMap((drain) => drain.budgets);
  const details: Section[] = [
    { title: 'Blocking the drain', items: budgets.map((one) => ({ subject: idOf(one), text: budgetText(one) })) },
    ...[...groupBy(affected, ({ verdict }) => verdict).values()].map((workloads) => ({
      title: verdictTitle(aftermath, workloads[0].verdict),
      items: workloads.map(itemOf),
    })),
  ];
  return {
    status,
    outcome: sentences(headline, pending && `Pending: ${pending}.`),
    headline,
    details: details.filter(({ items }) => items.length > 0),
    severity: effects.reduce((sum, { severity }) => sum + severity, 0),
  };
}

function itemOf(workload: WorkloadOutcome): Item {
  const figures = figuresText(workload);
  return { subject: idOf(workload), text: sentences(figures && `${sentence(figures)}.`, reasonsText(workload)) };
}
