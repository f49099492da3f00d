import type { Pod } from '../../api/types.gen.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import { notReadyAt } from '../faults/node-loss.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { endpointsOf, silenceOf, whyStillListed } from '../answers/endpoint.ts';
import { connectionTexts, whyLedThere } from '../request-reasons.ts';
import type { Subject } from '../subject.ts';
import { enderOf } from '../../observe/diagnosis/blame.ts';
import { visits } from './candidates.ts';
import { Likely, type Facts, type Finding, type Question } from './question.ts';
import { silenceAt } from './silence.ts';
import { stepsFor, told } from './steps.ts';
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
    const why = silenceOf(world, uid, node);
    const stored = world.pods.get(`${PREFIX.pods}${namespace}/${name}`);
    if (why !== undefined)
      return { service, name, uid, node, why, ip: addresses[0] ?? '', pod: stored && readAs('pods', stored) };
  }
  return undefined;
}

/** A request that a Service's rule led to a dead machine or a deleted pod. */
function misledOf(facts: Facts, subject: Subject) {
  const path = pathFor(facts, subject);
  const { trip, failure } =
    path?.hops.findLast((hop) => hop.failure?.kind === 'dead-machine' || hop.failure?.kind === 'stale-rules') ?? {};
  if (failure?.kind === 'stale-rules')
    return path && trip && failure.pod && { path, says: connectionTexts(facts.world, trip, failure)[0] };
  return path && trip && failure?.kind === 'dead-machine' && failure.service
    ? { path, says: whyLedThere(trip, failure.service)[0] }
    : undefined;
}

export const deadEndpoint: Question = {
  name: 'dead-endpoint',
  text: "Why does a dead pod's address still get traffic?",
  label: 'Why still traffic?',
  rank: (facts, subject) => (deadEndpointOf(facts, subject) ?? misledOf(facts, subject)) && Likely.next + 0.6,
  offer: {
    needs: 'Power off a worker that has a pod of a Service.',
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
    const { path, says } = misledOf(facts, subject) ?? {};
    if (path === undefined || says === undefined) return { bad: false, says: 'No dead pod gets traffic.', steps: [] };
    return { ...aboutRequest(facts, path), says };
  },
};

function stillListed(facts: Facts, { service, name, uid, ip, node, why, pod }: DeadEndpoint): Finding {
  const { world, history } = facts;
  const { now } = world;
  const silence = silenceAt(facts, node, now);
  const [container] = world.sandboxes.get(uid)?.containers.values() ?? [];
  const cause = silence?.cause ?? enderOf(facts, world.processes.get(`${node}/${container?.id ?? ''}`));
  const isReady = pod?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
  const place = { actors: [{ host: node }], lines: [] };
  const lacks = (who: string, does: string) => told('missing', now, who, does, { isUntimed: true, place });
  const marks = silence === undefined || silence.noticed !== undefined ? undefined : notReadyAt(facts, node);
  const ends =
    marks === undefined ? [] : [told('future', marks, 'node-lifecycle-controller', 'marks the pod not Ready')];
  return {
    bad: true,
    says: whyStillListed(world, pod, service),
    details: [`${name} cannot answer, because ${why}.`],
    steps: [
      ...stepsFor(history, cause),
      ...(isReady ? [lacks('kubelet', 'reports that the pod is not Ready')] : []),
      lacks('endpointslice-controller', `takes ${ip} out of the Service ${service}`),
      lacks('kube-proxy', `removes the rule for ${ip} on each node`),
      ...ends,
    ],
  };
}
