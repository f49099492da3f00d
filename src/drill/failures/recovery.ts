import { isPodReady } from '../../api/pods.ts';
import { outcomeOf } from '../../api/visitors.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { visitSpanOf, type SurvivalRule } from '../rules.ts';
import type { DrillStage } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';

/** The visits of this time show whether all are served again. */
export const STABILITY_WINDOW = 10 * SECOND;
/** A lost run lasts long enough to show that the cluster notices a silent machine. */
const SHOWN_OUTAGE = 60 * SECOND;

/**
 * Polls once a second until the application is in one of three final states:
 *
 * - Recovered: for STABILITY_WINDOW, every request was served in time and exactly the Pods on powered machines were Ready.
 * - Failed: every entry had already broken the rule at SHOWN_OUTAGE.
 * - Past the deadline: `within` plus STABILITY_WINDOW has elapsed, so the rule has all the requests it needs.
 */
export async function awaitRecovery(
  { run, entries, workloads }: DrillStage,
  rule: SurvivalRule,
  within: Micros,
): Promise<void> {
  const from = run.now;
  const hasFailed = (url: string) => rule(visitSpanOf(run.visits, url, from, run.visitsKnownUntil)) !== undefined;
  let healthySince = run.now;
  while (run.now < from + within + STABILITY_WINDOW && run.visitsKnownUntil < healthySince + STABILITY_WINDOW) {
    if (run.now === from + SHOWN_OUTAGE && entries.every(({ url }) => hasFailed(url))) return;
    const seen = run.visits.length;
    await run.runFor(SECOND);
    const hasBadVisit = run.visits
      .slice(seen)
      .some((visit) => outcomeOf(visit) !== 'served' && entries.some(({ url }) => url === visit.url));
    // The cluster has not yet noticed a loss, or a pod is not back.
    const isChanging = workloadPods(run, workloads).some((pod) => {
      const isPoweredOff = run.view.hostsOff.has(pod.spec.nodeName ?? '');
      return isPoweredOff ? isPodReady(pod) : !isPodReady(pod);
    });
    if (hasBadVisit || isChanging) healthySince = run.now;
  }
}
