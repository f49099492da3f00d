import { includesLabels } from '../../api/selector.ts';
import type { Pod } from '../../api/types.gen.ts';
import { isAnswered } from '../../api/visitors.ts';
import { diagnoseConnection, endpointAt, isolates, type Direction } from '../../observe/diagnosis/connection.ts';
import type { Delay } from '../../observe/diagnosis/delay.ts';
import { delayOfHandshake } from '../../observe/diagnosis/fault-impact.ts';
import { routeOf } from '../../observe/diagnosis/ingress-route.ts';
import type { DnsOutage, FailedLookup } from '../../observe/diagnosis/name-servers.ts';
import type { RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import { diagnoseService, leadsNowhere, readyIn, type ServiceReason } from '../../observe/diagnosis/service.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { Loss, Routing } from '../../observe/model/history.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { addressOf, isLoopbackOnly, partsOfAddress, type Trip } from '../../observe/model/trips.ts';
import { allVisits } from '../../observe/model/visits.ts';
import { hostOf, type Revision, type SandboxState } from '../../observe/model/world.ts';
import { objectAt, versionsOf } from '../../observe/model/writes.ts';
import { editBehind } from '../../observe/model/firewall.ts';
import { forwardingEditOn, natEditBehind, routeEditBehind } from '../../observe/model/network-edits.ts';
import { applicationOf, controllerOf } from '../../observe/notices/pods.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { blamed, blamedForWrite } from '../../observe/diagnosis/blame.ts';
import { isBy, lastDecision, podIn, stepsToCause, stepsToWrite } from '../questions/chain.ts';
import type { Facts } from '../questions/question.ts';
import { causesOf, originOf, stepsFor, stepsToFault } from '../questions/steps.ts';
import type { Step } from '../why.ts';
import { lastChange, lastBreakingWrite, newest, sourceOf, versionsUnder, type PodField } from './changes.ts';
import { changedInputs, changedWord, podHistoriesUpTo, ofContainers, STABLE_AFTER } from './inputs.ts';
import { strongestFault } from './links.ts';
import { causesOfMachineKill, causesOfOverload, causesOfQueuedProbe } from './overload.ts';
import { causesOfPod, stoppedBy } from './pod.ts';
import { causesOfService, targetsOf, versionsOfService } from './service.ts';
import { missingPart } from '../../observe/diagnosis/missing-part.ts';

export function causesOfRequest(facts: Facts, diagnosis: RequestDiagnosis): Step[] {
  const { reason, server = '', at, visit, impact } = diagnosis;
  if (impact !== undefined) return stepsToFault(facts.history, impact.fault);
  const pod = podAt(facts, podOfProcess(facts.world, server), at);
  switch (reason.kind) {
    case 'connection':
      return causesOfConnection(facts, reason.trip, reason.failure);
    case 'lost':
      return causesOfLoss(facts, reason.loss);
    case 'no-name':
      return causesOfLookup(facts, reason, at);
    case 'slow':
    case 'too-slow':
      return causesOfDelay(facts, reason.delay);
    case 'queued-probe':
      return causesOfQueuedProbe(facts, reason);
    case 'machine-kill':
      return causesOfMachineKill(facts, reason);
    case 'late':
      return stepsFor(
        facts.history,
        strongestFault(facts, 'latency', reason.packet.path, reason.packet.at, reason.delay / MAX_CROSSINGS),
      );
    case 'gateway':
      return causesOfRouting(facts, reason.routing, reason.service);
    case 'ingress-backend':
      return causesOfBackend(facts, PREFIX.ingresses + reason.ingress, reason.service);
    case 'no-ingress-rule': {
      const all = versionsUnder(facts, 'ingresses', '', at);
      return stepsToWrite(
        facts,
        newest(all.map((versions) => lastBreakingWrite(versions, (ingress) => routeOf([ingress], reason.url).backend))),
      );
    }
    case 'no-answer': {
      const faults = orElse(pod && stoppedBy(facts, pod, at), () =>
        faultOn(facts, hostOf(server), at - (visit?.took ?? 0), at),
      );
      // A Pod that shuts down drops the requests that it is working on.
      return orElse(faults, () => (pod?.metadata?.deletionTimestamp ? causesOfPod(facts, pod, at) : []));
    }
    case 'error':
      return newInputs(facts, pod, at);
    default:
      return [];
  }
}

export function causesOfDnsOutage(facts: Facts, outage: DnsOutage, at: Micros): Step[] {
  if (outage.kind === 'no-endpoints') return causesOfService(facts, outage.service);
  return outage.pods.flatMap((dnsPod) => orElse(stoppedBy(facts, dnsPod, at), () => causesOfPod(facts, dnsPod, at)));
}

function causesOfLookup(facts: Facts, { asker, name, packet, outage }: FailedLookup, at = packet.at): Step[] {
  if (outage !== undefined) return causesOfDnsOutage(facts, outage, packet.at);
  const pod = podAt(facts, podOfProcess(facts.world, asker), at);
  const loss = facts.history.losses.items.findLast(({ connection }) => connection === packet.connection);
  if (packet.to !== asker || pod === undefined) return loss ? causesOfLoss(facts, loss) : [];
  const [first = '', namespace = pod.metadata?.namespace ?? ''] = name.split('.');
  const service = diagnoseService(facts, { namespace, name: first }, at);
  // If the Service exists, the name is right and the name server is wrong.
  if (!leadsNowhere(service)) return [];
  return orElse(causesOfService(facts, service), () => changedWord(facts, pod, at, name, 'added'));
}

/** A call crosses one link about this often at most, with its handshakes and a proxy on the way. */
const MAX_CROSSINGS = 16;

function causesOfDelay(facts: Facts, delay: Delay): Step[] {
  if (delay.kind === 'overload') return causesOfOverload(facts, delay.overload);
  if (delay.kind === 'no-name') return causesOfLookup(facts, delay);
  if (delay.kind === 'failed-attempt') return causesOfConnection(facts, delay.trip, delay.failure);
  const { server, path, from, to, parts } = delay.split;
  if (delay.kind === 'network') {
    const latency = (at: Micros) =>
      strongestFault(facts, 'latency', [...path, ...path.toReversed().slice(1)], at, parts.network / MAX_CROSSINGS);
    return delay.loss ? causesOfLoss(facts, delay.loss) : stepsFor(facts.history, latency(from) ?? latency(to));
  }
  const pod = podAt(facts, podOfProcess(facts.world, server), from);
  const needs = { hosts: [hostOf(server)], programs: [facts.world.processes.get(server)?.program ?? ''], peers: [] };
  return orElse(pod && stoppedBy(facts, pod, from), () => stepsFor(facts.history, blamed(facts, needs, from, to)));
}

const orElse = (steps: Step[] | undefined, other: () => Step[]): Step[] => (steps?.length ? steps : other());

function podAt(facts: Facts, sandbox: SandboxState | undefined, at: Micros): Partial<Pod> | undefined {
  return sandbox && objectAt(facts, 'pods', sandbox.pod, at);
}

function faultOn(facts: Facts, host: string, from: Micros, to: Micros): Step[] {
  return stepsFor(facts.history, blamed(facts, { hosts: [host], programs: [], peers: [] }, from, to));
}

export function causesOfConnection(facts: Facts, trip: Trip, reason = diagnoseConnection(facts, trip)): Step[] {
  const { at, failedAt = at } = trip;
  const { ip, port } = partsOfAddress(addressOf(trip));
  const caller = podAt(facts, podOfProcess(facts.world, trip.from), at);
  const causesOfWrongAddress = (word: string): Step[] => (caller ? changedWord(facts, caller, at, word, 'added') : []);
  switch (reason.kind) {
    case 'dead-machine': {
      const isStale = reason.service && !endpointAt(reason.service, ip);
      return [
        ...faultOn(facts, reason.host, at, failedAt),
        ...(isStale ? proxyFault(facts, trip.rules[0]?.host ?? '', at) : []),
      ];
    }
    case 'lost':
      return orElse(causesOfLoss(facts, reason.loss), () => causesOfWrongAddress(ip));
    case 'no-endpoints':
      return causesOfService(facts, reason.service);
    case 'no-local-endpoints':
      return stepsToWrite(
        facts,
        lastChange(versionsOfService(facts, reason.service), ({ spec }) => [
          spec?.externalTrafficPolicy,
          spec?.internalTrafficPolicy,
        ]),
      );
    case 'rule':
      return orElse(stepsToCause(facts, editBehind(facts.history.firewallEdits, reason.hit, failedAt)?.cause), () =>
        stepsToWrite(
          facts,
          reason.service &&
            lastChange(versionsOfService(facts, reason.service), ({ spec }) => spec?.loadBalancerSourceRanges),
        ),
      );
    case 'no-port':
      return causesOfWrongAddress(String(port));
    case 'deleted-pod':
      return causesOfDeletion(facts, reason.write);
    case 'withdrawn':
      return stepsToWrite(facts, reason.write);
    case 'stale-rules':
      return [
        ...stepsToCause(facts, reason.pod ? undefined : natEditBehind(facts, trip, reason.host)?.cause),
        ...proxyFault(facts, reason.host, at),
        ...causesOfRemoval(facts, reason.pod, reason.service, ip),
      ];
    case 'policy':
      return causesOfPolicy(facts, reason, at);
    default: {
      const delayed = reason.kind === 'timeout' ? stepsToFault(facts.history, delayOfHandshake(facts, trip)) : [];
      if (delayed.length > 0) return delayed;
      const pod = podAt(facts, reason.pod, failedAt);
      if (pod === undefined)
        return orElse(faultOn(facts, trip.path.at(-1) ?? '', at, failedAt), () => causesOfWrongAddress(String(port)));
      if (reason.kind !== 'refused')
        return orElse(causesOfPod(facts, pod, failedAt), () => faultOn(facts, reason.pod?.node ?? '', at, failedAt));
      return orElse(causesOfPod(facts, pod, at), () =>
        orElse(reason.service ? [] : causesOfWrongAddress(String(port)), () =>
          causesOfClosedPort(facts, pod, trip, reason.service),
        ),
      );
    }
  }
}

/** The kubelet finds a killed container by itself, so the recorded chain lacks the kill. */
function causesOfRemoval(facts: Facts, sandbox: SandboxState | undefined, service: ServiceReason, ip: string): Step[] {
  const write = sandbox && removalOf(facts, service, ip);
  const pod = write && podAt(facts, sandbox, write.at);
  if (write === undefined || pod === undefined) return stepsToWrite(facts, write);
  const steps = causesOfDeletion(facts, write, pod);
  if (originOf(facts.history, steps)) return steps;
  const ownFailure = (): Step[] => (pod.metadata?.deletionTimestamp ? [] : causesOfPod(facts, pod, write.at));
  return [...orElse(stoppedBy(facts, pod, write.at), ownFailure), ...steps];
}

/** A rollout deletes an old pod when a new one gets Ready. The recorded chain then starts at a probe. */
function causesOfDeletion(facts: Facts, write: Revision, pod = podIn(write)): Step[] {
  const recorded = stepsToWrite(facts, write);
  const isRollout = causesOf(facts.history, write.cause).some((cause) => isBy(cause, 'deployment-controller'));
  if (!isRollout || originOf(facts.history, recorded)) return recorded;
  const key = `${PREFIX.deployments}${pod.metadata?.namespace ?? ''}/${applicationOf(pod)}`;
  const change = lastChange(versionsOf(facts, 'deployments', key, write.at), ({ spec }) => spec?.template);
  return [...stepsToWrite(facts, change), ...recorded];
}

/** Either the Service has left the port of its pods, or the pods have left the port of their Service. */
function causesOfClosedPort(facts: Facts, pod: Partial<Pod>, trip: Trip, service: ServiceReason | undefined): Step[] {
  // The port is right, so only the server's own settings can be to blame.
  if (isLoopbackOnly(trip))
    return orElse(changedWord(facts, pod, trip.at, 'localhost', 'added'), () =>
      changedWord(facts, pod, trip.at, '127.0.0.1', 'added'),
    );
  const target = service && lastChange(versionsOfService(facts, service), targetsOf);
  const moved = changedWord(facts, pod, trip.at, String(partsOfAddress(addressOf(trip)).port), 'removed');
  if ((moved[0]?.at ?? 0) > (target?.at ?? 0)) return moved;
  // The rules need a moment to follow the Service.
  const since = (target?.at ?? 0) + 2 * SECOND;
  const earlier = facts.history.trips.items.filter(
    ({ at, rules }) => at > since && at < trip.at && rules.at(-1)?.comment === trip.rules.at(-1)?.comment,
  );
  const served = earlier.filter(({ failed }) => !failed);
  // A change to the Pod is suspect if it came after the Service's, and before the refusals began.
  const onset = earlier.find(({ failed, at }) => failed === 'refused' && at > (served.at(-1)?.at ?? 0))?.at ?? trip.at;
  const changeOf = (field: PodField): Revision | undefined => {
    const write = sourceOf(facts, pod, trip.at, field);
    return write && write.at > since && write.at < onset ? write : undefined;
  };
  const hasServed = served.some(({ to }) => podOfProcess(facts.world, to)?.uid === pod.metadata?.uid);
  if (hasServed) return newInputs(facts, pod, trip.at);
  const command = changeOf(ofContainers(undefined, (container) => [container.command, container.args]));
  if (served.length === 0) return stepsToWrite(facts, command?.created === false ? command : target);
  // The port is right for other Pods. This one is either a new version or a stranger with the same labels.
  const selected = changeOf(({ metadata }) => includesLabels(service?.service.spec?.selector ?? {}, metadata?.labels));
  return orElse(newInputs(facts, pod, trip.at), () => stepsToWrite(facts, newest([command, selected])));
}

/** A pod that has served so many visits was not broken from its start. */
const MIN_SERVED = 3;

/** The visits began to fail soon after a new version of this pod had started. */
function newInputs(facts: Facts, pod: Partial<Pod> | undefined, end: Micros): Step[] {
  if (pod === undefined) return [];
  const visits = allVisits(facts.history);
  const failures = visits.filter((visit) => visit.at <= end && !isAnswered(visit));
  // Walk back to the start of the current run of failures.
  let at = end;
  for (const failure of failures.toReversed()) {
    if (at - failure.at < RECOVERY) at = failure.at;
  }
  const histories = podHistoriesUpTo(facts, pod, end).filter(({ created }) => created.at <= at);
  const first = histories.at(-1);
  const older = histories.findLast(
    (podHistory) => controllerOf(podHistory.pod)?.uid !== controllerOf(first?.pod ?? {})?.uid,
  );
  if (first === undefined || older === undefined || at - first.created.at > STABLE_AFTER) return [];
  const served = visits.filter((visit) => visit.at > first.created.at && visit.at < at && isAnswered(visit));
  const causes = new Set(served.map(({ cause }) => cause));
  const own = facts.history.trips.items.filter(
    ({ cause, to }) => causes.has(cause) && podOfProcess(facts.world, to)?.uid === first.pod.metadata?.uid,
  );
  return own.length >= MIN_SERVED ? [] : changedInputs(facts, { pod: first.pod, at, since: older.created.at });
}

function proxyFault(facts: Facts, host: string, at: Micros): Step[] {
  const { removedAt = Infinity, cause } = missingPart(facts, 'kube-proxy') ?? {};
  return stepsFor(facts.history, removedAt <= at ? cause : blamedForWrite(facts, host, 'kube-proxy', at, at));
}

/** The write that took an address out of a Service. */
function removalOf(facts: Facts, { namespace, name, at }: ServiceReason, ip: string): Revision | undefined {
  const slices = versionsUnder(facts, 'endpointslices', `${namespace}/${name}-`, at);
  return newest(
    slices.map((versions) =>
      lastBreakingWrite(versions, (slice) => readyIn([slice]).some(({ addresses }) => addresses.includes(ip))),
    ),
  );
}

function causesOfLoss(facts: Facts, { why, where, at, table, fault, connection }: Loss): Step[] {
  if (fault !== undefined) return stepsToFault(facts.history, fault);
  const [from, to] = where;
  if (table !== undefined) return stepsFor(facts.history, facts.history.causes.get(table.cause ?? ''));
  if (why === 'forwarding') return stepsToCause(facts, forwardingEditOn(facts, from, at)?.cause);
  if (why === 'route') {
    const trip = facts.history.trips.items.findLast((one) => one.connection === connection);
    return stepsToCause(facts, trip && routeEditBehind(facts, trip, at)?.cause);
  }
  if (why === 'down') return faultOn(facts, to, at, at);
  if (why === 'loss') return stepsFor(facts.history, strongestFault(facts, 'loss', where, at));
  return why === 'cut'
    ? stepsFor(facts.history, blamed(facts, { hosts: [from], programs: [], peers: [to] }, at, at))
    : [];
}

/** Policies are additive, so only creating the first one, or editing or deleting one, can block a connection. */
export function causesOfPolicy(
  facts: Facts,
  { pod: name, direction }: { readonly pod: string; readonly direction: Direction },
  at: Micros,
): Step[] {
  const pod = objectAt(facts, 'pods', name, at) ?? {};
  const changes = versionsUnder(facts, 'networkpolicies', `${pod.metadata?.namespace ?? ''}/`, at)
    .filter((versions) => versions.some(({ after }) => after && isolates(after, pod, direction)))
    .flatMap((versions) => lastChange(versions, ({ spec }) => spec) ?? [])
    .sort((a, b) => a.at - b.at);
  return stepsToWrite(
    facts,
    newest([changes.find(({ created }) => created), changes.findLast(({ created }) => !created)]),
  );
}

/** Either the Service broke, or the Ingress has begun to name a broken one. */
export function causesOfBackend(facts: Facts, ingress: string, service: ServiceReason): Step[] {
  return orElse(causesOfService(facts, service), () => {
    if (service.kind !== 'missing' && service.kind !== 'no-port') return [];
    const backend = JSON.stringify({ name: service.name, port: service.port });
    return stepsToWrite(
      facts,
      lastChange(versionsOf(facts, 'ingresses', ingress, service.at), ({ spec }) =>
        JSON.stringify([spec]).includes(backend),
      ),
    );
  });
}

function causesOfRouting(facts: Facts, { result, rule, at }: Routing, service: ServiceReason | undefined): Step[] {
  if (result === 'no-endpoints' && service !== undefined) return causesOfService(facts, service);
  if (result !== 'invalid-backend') return [];
  const ports = service && lastChange(versionsOfService(facts, service), ({ spec }) => spec?.ports);
  return stepsToWrite(facts, newest([lastDecision(facts, ROUTES + (rule?.route ?? ''), rule?.uid, at), ports]));
}
