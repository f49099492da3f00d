import type { Pod } from '../../api/types.gen.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { notReadyAt } from '../../observe/diagnosis/node-loss.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { endpointsOf, whyUnresponsive, whyStillListed } from '../answers/endpoint.ts';
import { connectionTexts, whyRoutedThere } from '../request-reasons.ts';
import type { Subject } from '../subject.ts';
import { enderOf } from '../../observe/diagnosis/blame.ts';
import { visits } from './candidates.ts';
import { Rank, type Facts, type Finding, type Question } from './question.ts';
import { heartbeatGapAt } from './heartbeat-gap.ts';
import { stepsFor, makeStep } from './steps.ts';
import { aboutRequest, pathFor } from './visit.ts';

interface DeadEndpoint {
  readonly service: string;
  readonly name: string;
  readonly uid: string;
  readonly ip: string;
  readonly node: string;
  readonly why: string;
  readonly pod: Partial<Pod> | undefined;
}

/** An endpoint of the selected Service, or the selected pod, that is listed as ready and cannot answer. */
function deadEndpointOf({ world }: Facts, subject: Subject): DeadEndpoint | undefined {
  const { resource, namespace = '', name: own } = partsOfKey(subject.key ?? '');
  if (resource !== 'pods' && resource !== 'services') return undefined;
  for (const { service, targetRef, nodeName: node, addresses } of endpointsOf(world, namespace)) {
    const { uid, name = '' } = targetRef ?? {};
    if (uid === undefined || node === undefined || (resource === 'pods' ? uid !== subject.uid : service !== own))
      continue;
    const why = whyUnresponsive(world, uid, machineOf(world, node));
    const stored = world.pods.get(`${PREFIX.pods}${namespace}/${name}`);
    if (why !== undefined)
      return { service, name, uid, node, why, ip: addresses[0] ?? '', pod: stored && readAs('pods', stored) };
  }
  return undefined;
}

/** A request that a Service's rule led to a dead machine or a deleted pod. */
function misroutedRequestOf(facts: Facts, subject: Subject) {
  const path = pathFor(facts, subject);
  const { trip, failure } =
    path?.hops.findLast((hop) => hop.failure?.kind === 'dead-machine' || hop.failure?.kind === 'stale-rules') ?? {};
  if (failure?.kind === 'stale-rules')
    return path && trip && failure.pod && { path, says: connectionTexts(facts.world, trip, failure)[0] };
  return path && trip && failure?.kind === 'dead-machine' && failure.service
    ? { path, says: whyRoutedThere(trip, failure.service)[0] }
    : undefined;
}

export const deadEndpoint: Question = {
  name: 'dead-endpoint',
  text: "Why does a dead Pod's IP still get traffic?",
  label: 'Why still routed?',
  rank: (facts, subject) => (deadEndpointOf(facts, subject) ?? misroutedRequestOf(facts, subject)) && Rank.next + 0.6,
  offer: {
    needs: "Power off a worker that runs one of a Service's Pods.",
    candidates: (facts) => [
      ...storedUnder(facts.world, PREFIX.services)
        .toSorted((a, b) => b.createdAt - a.createdAt)
        .map(({ key }): Target => ({ kind: 'object', key })),
      ...visits(facts, 'failed'),
    ],
  },
  answer(facts, subject) {
    const dead = deadEndpointOf(facts, subject);
    if (dead !== undefined) return stillListed(facts, dead);
    const { path, says } = misroutedRequestOf(facts, subject) ?? {};
    if (path === undefined || says === undefined)
      return { bad: false, says: 'No traffic is going to a dead Pod.', steps: [] };
    return { ...aboutRequest(facts, path), says, details: [] };
  },
};

function stillListed(facts: Facts, { service, name, uid, ip, node, why, pod }: DeadEndpoint): Finding {
  const { world, history } = facts;
  const { now } = world;
  const gap = heartbeatGapAt(facts, node, now);
  const host = machineOf(world, node);
  const [container] = world.sandboxes.get(uid)?.containers.values() ?? [];
  const cause = gap?.cause ?? enderOf(facts, world.processes.get(`${host}/${container?.id ?? ''}`));
  const isReady = pod?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
  const place = { actors: [{ host }], lines: [] };
  const missingStep = (who: string, does: string) => makeStep('missing', now, who, does, { isUntimed: true, place });
  const notReadyTime = gap === undefined || gap.noticed !== undefined ? undefined : notReadyAt(facts, node);
  const ends =
    notReadyTime === undefined
      ? []
      : [makeStep('future', notReadyTime, 'node-lifecycle-controller', 'marks the Pod not Ready')];
  return {
    bad: true,
    says: whyStillListed(world, pod, service),
    details: [`${name} can't respond because ${why}.`],
    steps: [
      ...stepsFor(history, cause),
      ...(isReady ? [missingStep('kubelet', 'reports that the Pod is not Ready')] : []),
      missingStep('endpointslice-controller', `removes ${ip} from Service ${service}`),
      missingStep('kube-proxy', `removes the rule for ${ip} on each node`),
      ...ends,
    ],
  };
}
