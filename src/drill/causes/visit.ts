// Leads from the diagnosis of one visit to the pod that failed it, in any tier, and to that pod's fate.
import { conditionOf } from '../../api/conditions.ts';
import { includesLabels } from '../../api/selector.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import type { ConnectionReason } from '../../observe/diagnosis/connection.ts';
import { lastEndOf, statusesOf } from '../../observe/diagnosis/pod-report.ts';
import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { addressOf, partsOfAddress, type Trip } from '../../observe/model/trips.ts';
import { list } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { ownPolicies } from '../entries/policies.ts';
import { containerAt, eviction, failingProbe, hookProblem, probeKill } from './culprits.ts';
import type { DrillFinding, WorkloadFact, WorkloadName } from './finding.ts';
import { findingOfOverload } from './load.ts';
import {
  findingAbout,
  isOff,
  lostPower,
  podHistoriesOf,
  podStateAt,
  readyBefore,
  type FailureTrace,
  type PodHistory,
} from './pod-history.ts';

/** The API and the proxies learn of a change within this time. */
const LAG = 5 * SECOND;

/** `workloads` are behind the visited address. Undefined: the records show no cause. */
export function findingOfVisit(run: FailureTrace, visit: VisitRecord, workloads: readonly WorkloadName[]) {
  const { reason, server = '' } = diagnoseRequest(run, visit.cause ?? '') ?? {};
  const began = visit.at - visit.took;
  switch (reason?.kind) {
    case 'connection':
      return ofConnection(run, reason);
    case 'slow':
    case 'too-slow':
      if (reason.delay.kind === 'failed-attempt') return ofConnection(run, reason.delay);
      return reason.delay.kind === 'overload' ? findingOfOverload(run, reason.delay.overload) : undefined;
    case 'queued-probe':
      return findingOfOverload(run, reason.overload, reason.probe);
    case 'gateway':
    case 'ingress-backend':
      return ofGap(run, selectedBy(run, reason.service?.service), began);
    case 'no-name': {
      // A headless Service without a Ready pod has no address.
      const named = list(run.world, 'services').filter(
        ({ metadata, spec }) => spec?.clusterIP === 'None' && reason.name.split('.', 2).includes(metadata?.name ?? ''),
      );
      return ofGap(
        run,
        named.flatMap((service) => selectedBy(run, service)),
        began,
      );
    }
    default: {
      const last = run.podHistories.find(({ uid }) => uid === podOfProcess(run.world, server)?.uid);
      if (last && lostPower(run, last)) return findingAbout(run, last.workload, powerLoss(run, last));
      return ofGap(run, podHistoriesOf(run, workloads), began);
    }
  }
}

function ofConnection(run: FailureTrace, { trip, failure }: { trip: Trip; failure: ConnectionReason }) {
  if (failure.kind === 'policy') return ofPolicy(run, failure);
  const { ip, port } = partsOfAddress(addressOf(trip));
  const at = trip.failedAt ?? trip.at;
  const service = 'service' in failure ? failure.service?.service : undefined;
  const selected = selectedBy(run, service);
  const sandbox = ip.startsWith('127.')
    ? podOfProcess(run.world, trip.from)
    : [...run.world.sandboxes.values()].findLast((one) => one.ip === ip && one.createdAt <= trip.at);
  const podHistory = run.podHistories.find(({ uid }) => uid === sandbox?.uid);
  if (podHistory === undefined) return ofGap(run, selected, trip.at);
  const about = (fact: WorkloadFact) => findingAbout(run, podHistory.workload, fact);
  const state = podStateAt(podHistory, at);
  if (state === 'unready' && service?.spec?.publishNotReadyAddresses) return about({ kind: 'published' });
  if (lostPower(run, podHistory)) return about(powerLoss(run, podHistory));
  const server = containerAt(run, podHistory, port);
  const { containers = [] } = podHistory.pod.spec ?? {};
  const container = containers.every((one) => one === server) ? undefined : server?.name;
  if (state === 'deleted')
    return (
      ofGap(run, peersOf(run, podHistory), at) ??
      about({ kind: 'early-stop', container, hook: hookProblem(run, podHistory, server, at) })
    );
  const end = containerEnd(run, podHistory, at - LAG, at + LAG);
  if (end !== undefined) return about(end);
  return state === 'ready' && trip.failed === 'refused' ? about({ kind: 'early-ready', port, container }) : undefined;
}

function ofPolicy(run: FailureTrace, block: Extract<ConnectionReason, { kind: 'policy' }>): DrillFinding | undefined {
  const isolated = run.podHistories.findLast(
    ({ pod }) => `${pod.metadata?.namespace}/${pod.metadata?.name}` === block.pod,
  );
  const policies = ownPolicies(block).map(({ metadata }) => metadata?.name ?? '');
  if (isolated === undefined || policies.length === 0) return undefined;
  return findingAbout(run, isolated.workload, { kind: 'policy', policies, direction: block.direction });
}

function selectedBy({ podHistories }: FailureTrace, { metadata, spec }: Partial<Service> = {}): PodHistory[] {
  return podHistories.filter(
    ({ pod, workload }) =>
      spec?.selector &&
      workload.namespace === metadata?.namespace &&
      includesLabels(spec.selector, pod.metadata?.labels),
  );
}

/** The Pods behind the narrowest Service that selects this one. They may belong to several workloads, as with a canary. */
function peersOf(run: FailureTrace, podHistory: PodHistory): PodHistory[] {
  const own = podHistoriesOf(run, [podHistory.workload]);
  const groups = list(run.world, 'services', podHistory.workload.namespace)
    .map((service) => selectedBy(run, service))
    .filter((pods) => own.every((pod) => pods.includes(pod)));
  return groups.sort((a, b) => a.length - b.length)[0] ?? own;
}

/** If none of these pods was Ready, the fate of the last Ready one is the cause. */
function ofGap(run: FailureTrace, podHistories: readonly PodHistory[], at: Micros): DrillFinding | undefined {
  const isEmpty = (time: Micros): boolean =>
    podHistories.every((podHistory) => podStateAt(podHistory, time) !== 'ready');
  const last = podHistories
    .flatMap((podHistory) =>
      podHistory.versions
        .filter((_, i) => podHistory.versions[i - 1]?.state === 'ready')
        .map((version) => ({ ...version, podHistory })),
    )
    .sort((a, b) => a.at - b.at)
    .findLast((one) => one.at <= at && isEmpty(one.at));
  if (last === undefined || !isEmpty(Math.max(last.at, at - LAG))) return undefined;
  const { podHistory, state } = last;
  const about = (fact: WorkloadFact) => findingAbout(run, podHistory.workload, fact);
  if (lostPower(run, podHistory)) return about(powerLoss(run, podHistory));
  if (state !== 'deleted')
    return about(
      containerEnd(run, podHistory, last.at - LAG, last.at) ?? {
        kind: 'unready',
        probe: failingProbe(run, podHistory.pod),
      },
    );
  const disruption = conditionOf(podHistory.pod.status?.conditions, 'DisruptionTarget');
  if (disruption === undefined) return about({ kind: 'replaced' });
  return disruption.reason === 'EvictionByEvictionAPI' ? about(eviction(run, podHistory)) : undefined;
}

function powerLoss(run: FailureTrace, { workload }: PodHistory): WorkloadFact {
  const lost = readyBefore(run, workload).filter((podHistory) => lostPower(run, podHistory));
  const pinned = lost.some(({ uid }) => {
    const verdicts = run.history.schedules.get(uid)?.at(-1)?.verdicts;
    // A pod with `nodeName` never meets the scheduler.
    if (verdicts === undefined) return true;
    const others = verdicts.filter(({ node }) => !isOff(run, node)).map(({ rejectedBy }) => rejectedBy?.plugin);
    return others.every(Boolean) && (others.includes('NodeAffinity') || others.includes('InterPodAffinity'));
  });
  const place = run.failure === 'zone' ? 'zone' : 'machine';
  return { kind: 'power', place, lost: lost.length, pinned: pinned && workload.kind !== 'DaemonSet' };
}

/** The end of a container that the kubelet reported between two moments. */
function containerEnd(
  run: FailureTrace,
  { versions, pod }: PodHistory,
  from: Micros,
  to: Micros,
): WorkloadFact | undefined {
  const endsOf = (one: Partial<Pod> = {}) =>
    statusesOf(one).flatMap((status) => (status.ready && status.state?.terminated ? [] : (lastEndOf(status) ?? [])));
  const known = endsOf(versions.findLast(({ at }) => at < from)?.pod).map(({ containerID }) => containerID);
  const end = versions
    .flatMap((version) => (version.at >= from && version.at <= to ? endsOf(version.pod) : []))
    .findLast(({ containerID }) => !known.includes(containerID));
  if (end === undefined) return undefined;
  if (end.reason === 'OOMKilled') return { kind: 'out-of-memory' };
  return probeKill(run, pod) ?? { kind: 'crashed' };
}
