import type { Pod } from '../../api/types.gen.ts';
import { isAnswered, type Visit as RequestSpec } from '../../api/visitors.ts';
import { requestTexts } from '../../explain/request-reasons.ts';
import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import { addressOf, partsOfAddress } from '../../observe/model/trips.ts';
import { SECOND } from '../../sim/env.ts';
import type { DrillRun } from '../drill-run.ts';
import type { EntryPlan } from './entry.ts';
import { lineOfVisit } from './lines.ts';
import { policyTexts } from './policies.ts';

/** Seconds before each round. Controllers need a moment, and a Ready pod without a probe may still be starting. */
const PAUSES = [1.5, 1, 1, 1, 2, 4, 8, 16];

/** Gives each plan the visit that one of its pods has answered, or the reason why none has. */
export async function tryFirstVisits(
  run: DrillRun,
  plans: readonly EntryPlan[],
  podsOf: (plan: EntryPlan) => readonly Pod[],
  isStandIn: (pod: Pod) => boolean,
): Promise<Map<EntryPlan, RequestSpec | string>> {
  const results = new Map<EntryPlan, RequestSpec | string>();
  const turns = new Map(plans.map((plan) => [plan, 0]));
  for (const pause of PAUSES) {
    const round = [...turns].flatMap(([plan, turn]) => {
      const visit = plan.visits[turn % plan.visits.length];
      return visit === undefined ? [] : { plan, turn, visit };
    });
    if (round.length === 0) break;
    await run.runFor(pause * SECOND);
    const lines = round.map(({ visit }) => lineOfVisit(visit));
    await run.type(lines.length === 1 ? lines.join('') : `${lines.join(' & ')} & wait`);
    for (const { plan, turn, visit } of round) {
      const failure = failureOf(run, visit, podsOf(plan), podsOf(plan).every(isStandIn));
      results.set(plan, failure?.reason ?? visit);
      if (failure === undefined) turns.delete(plan);
      else if (failure.tryNextUrl) turns.set(plan, turn + 1);
    }
  }
  return results;
}

/** `tryNextUrl`: a proxy answered by itself, or the pod does not speak HTTP. */
function failureOf({ visits, model }: DrillRun, { url }: RequestSpec, pods: readonly Pod[], areStandIns: boolean) {
  const visit = visits.findLast((visit) => visit.url === url);
  const diagnosis = visit?.cause === undefined ? undefined : diagnoseRequest(model, visit.cause);
  if (visit === undefined || diagnosis === undefined)
    return { reason: `A request to ${url} never completed.`, tryNextUrl: false };
  const servers = diagnosis.hops.map(({ trip }) => podOfProcess(model.world, trip.to)?.uid);
  const isOwn = (uid: string | undefined) => pods.some(({ metadata }) => metadata.uid === uid);
  if (isAnswered(visit))
    return servers.some(isOwn)
      ? undefined
      : { reason: `A request to ${url} returned ${visit.status} without reaching any of its Pods.`, tryNextUrl: true };
  const { reason } = diagnosis;
  if (
    areStandIns &&
    reason.kind === 'connection' &&
    reason.failure.kind === 'refused' &&
    isOwn(reason.failure.pod?.uid)
  ) {
    const { port } = partsOfAddress(addressOf(reason.trip));
    const text = `It forwards to port ${port}, which no container declares. Correct targetPort, add a containerPort, or list ${port} under the image's "ports" in a drill file.`;
    const isDeclared = pods.some(({ spec }) =>
      spec.containers.some(({ ports }) => ports?.some((one) => one.containerPort === port)),
    );
    if (!isDeclared) return { reason: text, tryNextUrl: false };
  }
  return {
    reason: [
      `A request to ${url} failed.`,
      ...(policyTexts(model, diagnosis) ?? requestTexts(model.world, diagnosis)),
    ].join(' '),
    tryNextUrl: visit.status === undefined && isOwn(servers.at(-1)),
  };
}
