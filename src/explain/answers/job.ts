import { conditionOf } from '../../api/conditions.ts';
import type { Micros } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { counted } from '../../observe/selectors/words.ts';
import { nextRunOf } from '../../observe/selectors/next-run.ts';
import type { Answer } from './answer.ts';
import { missingWork } from './duties.ts';
import { reasonsOfPods } from './workload.ts';

/** Whether a Job has ended, and what keeps it from its end. */
export function answerOfJob(world: World, history: History, stored: StoredObject, epoch: number): Answer {
  const { spec, status } = readAs('jobs', stored);
  const failed = conditionOf(status?.conditions, 'Failed') ?? conditionOf(status?.conditions, 'FailureTarget');
  const details = reasonsOfPods(world, history, stored.key, epoch);
  if (failed?.status === 'True')
    return { bad: true, says: `It has failed: ${failed.message ?? failed.reason ?? ''}`, details };
  const succeeded = status?.succeeded ?? 0;
  if (conditionOf(status?.conditions, 'Complete')?.status === 'True')
    return { bad: false, says: `It is complete: ${counted(succeeded, 'Pod')} succeeded.` };
  if (spec?.suspend === true) return { bad: false, says: 'It is suspended, so it has no Pods.' };
  const completions = spec?.completions ?? 1;
  const late = missingWork(world, '', 'reconcile');
  return {
    bad: details.length > 0 || late.length > 0,
    says: `${succeeded} of ${completions} Pods have succeeded so far, with ${status?.active ?? 0} active.`,
    details,
    missing: late,
  };
}

/** When a CronJob creates Jobs. */
export function answerOfCronJob(world: World, stored: StoredObject, epoch: Micros): Answer {
  const { spec, status } = readAs('cronjobs', stored);
  if (spec?.suspend === true) return { bad: false, says: 'It is suspended, so it creates no Jobs.' };
  const zone = spec?.timeZone === undefined ? '' : ` (${spec.timeZone})`;
  const active = status?.active?.length ?? 0;
  const late = missingWork(world, '', 'reconcile');
  const next = nextRunOf(stored, epoch, world.now);
  const forbids = spec?.concurrencyPolicy === 'Forbid' && active > 0;
  return {
    bad: late.length > 0,
    details: forbids ? ['Its concurrencyPolicy is Forbid, so the next Job waits until the active one finishes.'] : [],
    ...(next === undefined || late.length > 0 ? {} : { next: { text: 'Next Job', at: next, since: stored.at } }),
    missing: late,
    says: `It creates Jobs on the schedule ${spec?.schedule ?? ''}${zone}. ${active === 0 ? 'None is' : `${active} ${active === 1 ? 'is' : 'are'}`} active now.`,
  };
}
