// Gathers the evidence that an engineer would look for next: the log, the calls that failed, and what the object depends on.
// Nothing here knows a particular outage.
import type { APIService, ContainerStatus, Pod } from '../../api/types.gen.ts';
import { diagnoseConnection, type ConnectionReason } from '../../observe/diagnosis/connection.ts';
import {
  failedCallsOf,
  failingCallerOf,
  failingContainerOf,
  type ContainerRun,
} from '../../observe/diagnosis/failing-container.ts';
import { logExcerptOf } from '../../observe/diagnosis/log-excerpt.ts';
import { containerProblemOf, lastEndOf } from '../../observe/diagnosis/pod-report.ts';
import { diagnosePod, processOfContainer, type PodReason } from '../../observe/diagnosis/pod.ts';
import type { RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import { diagnoseService, type ServiceReason } from '../../observe/diagnosis/service.ts';
import { lacksNetwork } from '../../observe/diagnosis/missing-part.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import { nameOfProcess, processOf } from '../../observe/model/leaders.ts';
import type { Trip } from '../../observe/model/trips.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { objectAt } from '../../observe/model/writes.ts';
import { machineOf, machineOfPod, nodeNameOf } from '../../observe/model/node-names.ts';
import { podsOn } from '../../observe/model/pods.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { nameIn, objectOf, partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { type Micros, type ProcessId } from '../../sim/env.ts';
import { answerOfPod, containerText, endText } from '../answers/pod.ts';
import { faultBehindPod } from '../answers/pod-faults.ts';
import type { Missing } from '../answers/duties.ts';
import { keyOfPod } from '../causes/changes.ts';
import { failingPodOf, rejectionOf, workloadBehind } from '../causes/object.ts';
import { causesOfPod, onsetOfPod } from '../causes/pod.ts';
import { causesOfConnection, causesOfRequest } from '../causes/request.ts';
import type { Facts } from '../questions/question.ts';
import { originOf, stepsToFault } from '../questions/steps.ts';
import { connectionTexts } from '../request-reasons.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { admissionClues, rejectionClues } from './admission.ts';
import { apiErrorClues } from './api-errors.ts';
import { quotedLog, type Clue } from './clue.ts';
import { deletionClues } from './deletion.ts';
import { hookClues } from './helm-hooks.ts';
import { aliasClues } from './host-names.ts';
import { hostPortClues, probeHostClues, takenPortClues } from './ports.ts';
import { LOOKUP_RESULTS, whyLookupFailed } from './lookups.ts';
import { referenceClues } from './references.ts';
import { sharedSelectorClues } from './selectors.ts';
import { serviceVariableClues } from './service-variables.ts';
import { claimClues, storageClues } from './storage.ts';
import { workloadClues } from './workload.ts';
import { componentClues, failingAgentOn, obstacleClues, podRangeClue } from './components.ts';
import { fileClues } from './files.ts';

/** How many names and addresses to follow for one container. */
const MAX_CALLS = 2;
/** How many failing Pods to follow, each called by the one before. */
const MAX_DEPTH = 3;
const API_SERVICES = '/registry/apiregistration.k8s.io/apiservices/';

/** A clue that leads to an action is closer to the root than the failing object's own history. */
export function causesWith(facts: Facts, clues: readonly Clue[]): readonly Step[] | undefined {
  return clues.findLast(({ causes = [] }) => originOf(facts.history, causes))?.causes;
}

export function cluesAbout(facts: Facts, { target, stored }: Subject, missing: readonly Missing[] = []): Clue[] {
  if (target.kind === 'component') return programClues(facts, target.host, target.program);
  if (target.kind === 'machine') {
    const { host } = target;
    const network = lacksNetwork(facts.world, nodeNameOf(facts.world, host)) ? networkClues(facts, host, []) : [];
    return [...componentClues(facts, host, 'kubelet'), ...network];
  }
  const blockers = missing.flatMap(({ blocker }) => obstacleClues(facts, blocker));
  return [...(stored === undefined ? [] : objectClues(facts, stored)), ...blockers];
}

/** For a component that has never run, its Pod's state says why. */
function programClues(facts: Facts, host: string, program: string): Clue[] {
  const pod = podsOn(facts.world, host).find(({ owner }) => owner === program);
  const hasRun = processOf(facts.world, host, program) !== undefined;
  return hasRun || pod === undefined
    ? componentClues(facts, host, program)
    : failingPodClues(facts, facts.world.pods.get(pod.key), []);
}

function networkClues(facts: Facts, host: string, callers: readonly Partial<Pod>[]): Clue[] {
  const agent = failingAgentOn(facts, host, 'network');
  const clues = failingPodClues(facts, agent, callers);
  if (clues.length === 0) return [];
  const says = `The Pod network's agent on ${host} isn't working.`;
  if (clues.some((clue) => /cidr/i.test(clue.says))) return [{ says }, ...clues, podRangeClue(facts, host)];
  return [{ says, causes: causesOfPod(facts, readAs('pods', agent), facts.world.now) }, ...clues];
}

function objectClues(facts: Facts, stored: StoredObject): Clue[] {
  const deletion = deletionClues(facts, stored);
  if (deletion.length > 0) return deletion;
  if (stored.key.startsWith(PREFIX.nodes) && lacksNetwork(facts.world, nameIn(stored.key)))
    return networkClues(facts, machineOf(facts.world, nameIn(stored.key)), []);
  if (stored.key.startsWith(API_SERVICES)) {
    const { namespace = '', name = '' } = (objectOf(stored) as Partial<APIService>).spec?.service ?? {};
    return backendClues(facts, diagnoseService(facts, { namespace, name }), []);
  }
  if (stored.key.startsWith(PREFIX.persistentvolumeclaims)) return claimClues(facts, stored, true);
  const workload = workloadBehind(facts, stored);
  if (workload !== undefined) return owedPodClues(facts, workload);
  const rejection = rejectionOf(facts, stored);
  if (rejection !== undefined) {
    const { namespace = '' } = partsOfKey(stored.key);
    return rejectionClues(facts, namespace, readAs('deployments', stored).spec?.template?.spec, rejection);
  }
  const pod = failingPodOf(facts, stored);
  if (pod === undefined) return [];
  const deleted = facts.world.pods.has(keyOfPod(pod)) ? undefined : containerProblemOf(pod);
  const end =
    deleted && lastEndOf(deleted.container)
      ? [{ says: `Its last Pod has been deleted. ${endText(pod, deleted.container)}.` }]
      : [];
  return [...end, ...podClues(facts, pod)];
}

function owedPodClues(facts: Facts, workload: StoredObject): Clue[] {
  const rejection = rejectionOf(facts, workload);
  return [...(rejection === undefined ? [] : [{ says: rejection }]), ...objectClues(facts, workload)];
}

/** `callers`: the failing Pods that led here. */
function podClues(facts: Facts, pod: Partial<Pod>, callers: readonly Partial<Pod>[] = []): Clue[] {
  const reason = diagnosePod(facts.world, pod, facts.epoch + facts.world.now);
  const run =
    failingContainerOf(facts, pod, reason, facts.epoch) ??
    (reason.kind === 'ready' ? failingCallerOf(facts, pod) : undefined);
  const waits = ['unscheduled', 'blocked', 'disk-held'].includes(reason.kind);
  const healthySince = onsetOfPod(facts, pod, facts.world.now)?.since;
  const clues = [
    ...(run ? containerClues(facts, pod, reason, run, healthySince, callers) : []),
    ...(waits ? storageClues(facts, pod, reason) : []),
    ...referenceClues(facts, pod, reason),
    ...agentClues(facts, pod, reason, [...callers, pod]),
    ...(reason.kind === 'cannot-start' ? startClues(facts, pod, reason.container) : []),
    ...admissionClues(facts, pod, reason, run?.name),
    ...(reason.kind === 'unscheduled' ? hostPortClues(facts, pod) : []),
    ...workloadClues(facts, pod),
    ...(reason.kind === 'ready' ? [] : hookClues(facts, pod)),
  ];
  // An action from before the last working Pod started didn't break that Pod, so it isn't enough to explain this one.
  const isStale = ({ causes = [] }: Clue): boolean => (originOf(facts.history, causes)?.at ?? 0) < (healthySince ?? 0);
  const behind = faultBehindPod(facts, pod, reason, facts.world.now);
  return [
    ...clues.map((clue) => (isStale(clue) ? { says: clue.says } : clue)),
    ...(behind ? [{ says: behind.says, causes: stepsToFault(facts.history, behind.fault) }] : []),
  ];
}

/** A Pod that can't get its network or its volumes depends on an agent on its node. */
function agentClues(facts: Facts, pod: Partial<Pod>, reason: PodReason, callers: readonly Partial<Pod>[]): Clue[] {
  const { world } = facts;
  const host = machineOfPod(world, pod);
  if (reason.kind === 'unscheduled') {
    const nodes = storedUnder(world, PREFIX.nodes).map(({ key }) => nameIn(key));
    const [first] = nodes.every((node) => lacksNetwork(world, node)) ? nodes : [];
    return first === undefined ? [] : networkClues(facts, machineOf(world, first), callers);
  }
  if (reason.kind !== 'blocked' && reason.kind !== 'starting') return [];
  const message = reason.kind === 'blocked' ? reason.message : '';
  if (!pod.spec?.hostNetwork && (message.includes('sandbox') || lacksNetwork(world, pod.spec?.nodeName ?? '')))
    return networkClues(facts, host, callers);
  return message.includes('csi') ? failingPodClues(facts, failingAgentOn(facts, host, 'storage'), callers) : [];
}

function startClues(facts: Facts, pod: Partial<Pod>, status: ContainerStatus): Clue[] {
  const { containerID, message = '' } = lastEndOf(status) ?? {};
  const process = processOfContainer(machineOfPod(facts.world, pod), containerID);
  return fileClues(facts, { pod, name: status.name, process, lines: [message] });
}

function containerClues(
  facts: Facts,
  pod: Partial<Pod>,
  reason: PodReason,
  run: ContainerRun,
  healthySince: Micros | undefined,
  callers: readonly Partial<Pod>[],
): Clue[] {
  const { lines } = logExcerptOf(facts.history, run.process, 0, run.to);
  const lifetime = reason.kind === 'probe-failed' ? ` ran for ${duration(run.to - run.from)} and` : '';
  const log = quotedLog(containerText(pod, run.name) + lifetime, lines);
  if (reason.kind === 'out-of-memory') return log;
  const calls = callClues(facts, pod, run, callers);
  const probeOutput = ('message' in reason && reason.message) || '';
  // A probe that gets a 4xx response asks for the wrong thing, whatever else is failing.
  const isWrongProbe = probeOutput.includes('statuscode: 4');
  return [
    ...log,
    ...fileClues(facts, { pod, ...run, lines: [...lines, probeOutput], exitedAt: run.hasEnded ? run.to : undefined }),
    ...(isWrongProbe ? calls.map(({ says }) => ({ says })) : calls),
    ...aliasClues(facts, pod, run, lines.join('\n')),
    ...takenPortClues(facts, pod, run),
    ...probeHostClues(pod, run.name, reason),
    ...apiErrorClues(facts, pod.metadata?.namespace ?? '', lines.join('\n')),
    ...serviceVariableClues(facts, pod, run, lines.join('\n'), healthySince),
  ];
}

function callClues(
  facts: Facts,
  pod: Partial<Pod>,
  run: Parameters<typeof failedCallsOf>[1],
  callers: readonly Partial<Pod>[],
): Clue[] {
  const { lookups, trips } = failedCallsOf(facts, run);
  return [
    ...lookups.slice(-MAX_CALLS).map((lookup) => {
      const why = whyLookupFailed(facts, pod, lookup);
      const says = `Its DNS lookup of ${lookup.name} ${LOOKUP_RESULTS[lookup.result]}.`;
      return { ...why, says: why === undefined ? says : `${says} ${why.says}` };
    }),
    ...(lookups.some(({ result }) => result !== 'unknown') ? dnsClues(facts, [...callers, pod]) : []),
    ...trips.slice(-MAX_CALLS).flatMap((trip) => connectionClues(facts, trip, [...callers, pod])),
  ];
}

function connectionClues(facts: Facts, trip: Trip, callers: readonly Partial<Pod>[]): Clue[] {
  const reason = diagnoseConnection(facts, trip);
  const says = [`Its connection to ${trip.dialled} failed.`, ...connectionTexts(facts.world, trip, reason)].join(' ');
  return [{ says, causes: causesOfConnection(facts, trip, reason) }, ...cluesBehind(facts, reason, callers)];
}

/** Continues from a failed connection to the Pod or the component that let it down. */
export function cluesBehind(facts: Facts, reason: ConnectionReason, callers: readonly Partial<Pod>[] = []): Clue[] {
  if (reason.kind === 'refused') return sharedSelectorClues(facts, reason.pod, reason.service);
  if (reason.kind === 'stale-rules') return programClues(facts, reason.host, 'kube-proxy');
  if (reason.kind === 'lost' && reason.loss.why === 'route')
    return [...new Set(reason.loss.where)].flatMap((host) => networkClues(facts, host, callers));
  return reason.kind === 'no-endpoints' ? backendClues(facts, reason.service, callers) : [];
}

export const dnsClues = (facts: Facts, callers: readonly Partial<Pod>[] = []): Clue[] =>
  backendClues(facts, diagnoseService(facts, { namespace: 'kube-system', name: 'kube-dns' }), callers);

/** Follows a Service without ready endpoints to one of its Pods. */
function backendClues(facts: Facts, service: ServiceReason | undefined, callers: readonly Partial<Pod>[]): Clue[] {
  const workload = service?.kind === 'no-match' ? facts.world.objects.get(service.owedBy?.key ?? '') : undefined;
  const pod = service?.kind === 'none-ready' ? service.pods.at(-1) : workload && failingPodOf(facts, workload);
  return failingPodClues(facts, pod && facts.world.pods.get(keyOfPod(pod)), callers);
}

function failingPodClues(facts: Facts, stored: StoredObject | undefined, callers: readonly Partial<Pod>[]): Clue[] {
  const { world, history, epoch } = facts;
  const pod = readAs('pods', stored);
  const isVisited = callers.some(({ metadata }) => metadata?.uid === pod.metadata?.uid);
  if (stored === undefined || isVisited || callers.length >= MAX_DEPTH) return [];
  const { bad, says, details: [detail = ''] = [] } = answerOfPod(world, history, stored, epoch);
  if (!bad) return [];
  return [{ says: `Pod ${pod.metadata?.name ?? ''}: ${says} ${detail}`.trim() }, ...podClues(facts, pod, callers)];
}

/** The clues about a failed request, and the steps that led to it. */
export function evidenceOfRequest(
  facts: Facts,
  diagnosis: RequestDiagnosis,
): { clues: Clue[]; causes: readonly Step[] } {
  const clues = requestClues(facts, diagnosis);
  // Clues describe the present, but only an earlier action can have harmed the request.
  const earlier = clues.filter(({ causes = [] }) => (originOf(facts.history, causes)?.at ?? 0) <= diagnosis.at);
  return { clues, causes: causesWith(facts, earlier) ?? causesOfRequest(facts, diagnosis) };
}

function requestClues(facts: Facts, { reason, server = '', at, visit, impact }: RequestDiagnosis): Clue[] {
  if (impact !== undefined) return [];
  const { world, history } = facts;
  if (reason.kind === 'gateway' || reason.kind === 'ingress-backend') return backendClues(facts, reason.service, []);
  if (reason.kind === 'connection') return cluesBehind(facts, reason.failure);
  if (reason.kind === 'error' || reason.kind === 'answered')
    return serverClues(facts, server, at - (visit?.took ?? 0), at);
  if (reason.kind !== 'no-name') return [];
  if (reason.outage !== undefined) return dnsClues(facts).map(({ says }) => ({ says }));
  const lookup = history.lookups.items.findLast(({ source, at: time }) => source === reason.asker && time <= at);
  const pod = objectAt(facts, 'pods', podOfProcess(world, reason.asker)?.pod ?? '', at);
  const clue = lookup && pod && reason.name.startsWith(lookup.name) ? whyLookupFailed(facts, pod, lookup) : undefined;
  return clue ? [clue] : [];
}

/** What a server logged while it returned an error. */
export function serverClues(facts: Facts, process: ProcessId, from: Micros, to: Micros): Clue[] {
  const { world, history } = facts;
  const { lines, hasError } = logExcerptOf(history, process, from, to);
  if (!hasError) return [];
  const sandbox = podOfProcess(world, process);
  const pod = objectAt(facts, 'pods', sandbox?.pod ?? '', to) ?? {};
  const [name = ''] = [...(sandbox?.containers ?? [])].find(([, { id }]) => process.endsWith(`/${id}`)) ?? [];
  return [...quotedLog(nameOfProcess(world, process), lines), ...fileClues(facts, { pod, name, process, lines })];
}
