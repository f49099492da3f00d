import type { Pod } from '../../api/types.gen.ts';
import { faultOnProcess } from '../../observe/diagnosis/fault-victims.ts';
import type { MachineKill } from '../../observe/diagnosis/machine-memory.ts';
import type { Overload, QueuedProbe } from '../../observe/diagnosis/overload.ts';
import { WRITE_BUCKET } from '../../observe/model/history.ts';
import type { RateChange } from '../../observe/model/load-history.ts';
import { between } from '../../observe/model/ring.ts';
import type { Revision } from '../../observe/model/world.ts';
import { versionsOf } from '../../observe/model/writes.ts';
import { applicationOf, controllerOf } from '../../observe/notices/pods.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import { totalRateOf } from '../../observe/selectors/visit-figures.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { stepsToCause, stepsToWrite } from '../questions/chain.ts';
import type { Facts } from '../questions/question.ts';
import { makeStep, stepsToFault } from '../questions/steps.ts';
import type { Step } from '../why.ts';
import { creationOf, sourceOf } from './changes.ts';
import { ofContainers } from './inputs.ts';

/** An overload needs demand and a shortage. The last change before the trouble is decisive, because later ones may be attempts to cure it. */
export function causesOfOverload(facts: Facts, overload: Overload): Step[] {
  const { pod, shortage, at, waiting, client } = overload;
  const onset = onsetOf(facts, at);
  const limit = ofContainers(undefined, ({ resources }) => resources?.limits?.['cpu']);
  const chains = [
    stepsToFault(facts.history, faultOnProcess(facts, 'slow', overload.server, at)),
    shortage.kind === 'cpu-limit' ? stepsToWrite(facts, sourceOf(facts, pod, at, limit)) : [],
    shortage.kind === 'neighbour' ? stepsToWrite(facts, creationOf(facts, shortage.pod)) : [],
    waiting > 1 && client ? stepsToWrite(facts, creationOf(facts, client)) : [],
    waiting > 1 ? stepsToWrite(facts, scaleDownOf(facts, pod, onset)) : [],
  ];
  const startOf = ([first]: readonly Step[]): Micros => (first === undefined || first.at > onset ? -1 : first.at);
  const spike = waiting > 1 ? trafficSpikeOf(facts, overload, onset) : [];
  // Traffic that rose before the shortage began was being served, so it doesn't count as a spike.
  const isSpike = chains.every((chain) => startOf(chain) <= startOf(spike));
  return [...(isSpike ? spike : []), ...chains.sort((a, b) => startOf(b) - startOf(a)).flat()];
}

export function causesOfQueuedProbe(facts: Facts, { probe, overload }: QueuedProbe): Step[] {
  const { pod, at } = overload;
  const setting = sourceOf(
    facts,
    pod,
    at,
    ofContainers(undefined, (container) => container[`${probe}Probe`]),
  );
  const timeout = makeStep('program', at, 'kubelet', `timed out waiting for the ${probe} probe`, {
    isKey: true,
    bad: true,
  });
  return [...causesOfOverload(facts, overload), ...stepsToWrite(facts, setting), timeout];
}

/** The newest of the large pods has filled the machine. */
export function causesOfMachineKill(facts: Facts, { users }: MachineKill): Step[] {
  const creations = users.flatMap(({ pod }) => creationOf(facts, pod) ?? []).sort((a, b) => b.at - a.at);
  return creations.flatMap((write) => stepsToWrite(facts, write));
}

/** The start of the present series of slow or failed visits. */
function onsetOf({ history }: Facts, at: Micros): Micros {
  let onset = at;
  for (let time = at; onset - time < RECOVERY; time -= WRITE_BUCKET) {
    const { slow = 0, failed = 0 } = history.visits.get(Math.floor(time / WRITE_BUCKET)) ?? {};
    if (slow + failed > 0) onset = time;
  }
  // The first bad visit may have come at the very end of its bucket.
  return Math.min(at, (Math.floor(onset / WRITE_BUCKET) + 1) * WRITE_BUCKET);
}

/** Requests per second. The first traffic to a URL counts as a spike only above this rate. */
const USUAL_RATE = 2;

function trafficSpikeOf(facts: Facts, { urls, at }: Overload, onset: Micros): Step[] {
  const changes = between(facts.history.rates, 0, at);
  const rateAt = (change: RateChange | undefined): number =>
    totalRateOf(change?.visitors.filter(({ url }) => urls.includes(url)) ?? []);
  const rises = changes.filter((change, i) => rateAt(change) > (rateAt(changes[i - 1]) || USUAL_RATE));
  const rise = rises.findLast((change) => change.at <= onset) ?? rises.at(-1);
  if (rise === undefined) return [];
  const does = `rose from ${rateAt(changes[changes.indexOf(rise) - 1])} to ${rateAt(rise)} per second`;
  return [...stepsToCause(facts, rise.cause), makeStep('program', rise.at, 'requests', does, { isKey: true })];
}

const REPLACEMENT_TIME = 30 * SECOND;

/** The last scale-down. It still counts if it was undone at once, as by an autoscaler, because new Pods need time to start. */
function scaleDownOf(facts: Facts, pod: Partial<Pod>, at: Micros): Revision | undefined {
  const kind = controllerOf(pod)?.kind === 'StatefulSet' ? 'statefulsets' : 'deployments';
  const versions = versionsOf(facts, kind, `${PREFIX[kind]}${pod.metadata?.namespace ?? ''}/${applicationOf(pod)}`, at);
  const changes = versions.filter(({ before, after }) => before?.spec?.replicas !== after?.spec?.replicas);
  const down = changes.findLast(({ before, after }) => (after?.spec?.replicas ?? 0) < (before?.spec?.replicas ?? 0));
  return down && (down === changes.at(-1) || at - down.write.at < REPLACEMENT_TIME) ? down.write : undefined;
}
