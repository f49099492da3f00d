import type { NetworkPolicy } from '../../api/types.gen.ts';
import { SECOND } from '../../sim/env.ts';
import type { Visit, Routing } from '../../observe/model/history.ts';
import { PREFIX } from '../../observe/model/parse.ts';
import { hostOf, type Cause } from '../../observe/model/world.ts';
import { objectsAt } from '../../observe/model/writes.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { isolates } from '../answers/policy.ts';
import { addressOf, pathOf, type RequestPath } from '../request-path.ts';
import { routeOf } from '../request-reasons.ts';
import { routingOf } from '../request-routing.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { blamed, enderOf } from './blame.ts';
import { visits } from './candidates.ts';
import { Likely, type Facts, type Finding, type Question } from './question.ts';
import { stepsFor, told, waited } from './steps.ts';
import { lastDecision, stepsToWrite, stepsToNoEndpoints } from './chain.ts';

type PathTrip = RequestPath['trips'][number];

export function pathFor({ world, history }: Facts, { target }: Subject): RequestPath | undefined {
  return target.kind === 'request' ? pathOf(world, history, target.id) : undefined;
}

function visitFor({ history }: Facts, { target }: Subject): Visit | undefined {
  return history.answers.items.findLast(({ cause }) => target.kind === 'request' && cause === target.id);
}

/** The parts that all answers about a request share. */
export function aboutRequest(facts: Facts, subject: Subject, path: RequestPath): Omit<Finding, 'says'> {
  const visit = visitFor(facts, subject);
  const before = path.bad ? causeOfFailure(facts, path, visit).map((step) => ({ ...step, isKey: false })) : [];
  return {
    bad: path.bad,
    steps: [...before, ...pathSteps(facts, path, visit)],
    list: 'path',
    diagram: visit?.cause === undefined ? undefined : { kind: 'visit', cause: visit.cause },
    effect: path.bad && visit !== undefined ? { kind: 'visits', url: visit.url, at: visit.at } : undefined,
  };
}

const GONE: Finding = { bad: false, says: 'At this moment, the page has no record of this request.', steps: [] };

export const failure: Question = {
  name: 'failure',
  text: 'Why 503, or a time-out?',
  label: 'Why did it fail?',
  rank: (facts, subject) => (pathFor(facts, subject)?.bad === true ? Likely.first : undefined),
  offer: { needs: 'No visit has failed yet.', candidates: (facts) => visits(facts, 'failed') },
  answer(facts, subject) {
    const path = pathFor(facts, subject);
    if (path === undefined) return GONE;
    return { ...aboutRequest(facts, subject, path), says: path.says, details: [...path.details, path.title] };
  },
};

export const rule: Question = {
  name: 'rule',
  text: 'Which rule routed my packet?',
  label: 'Which rule routed it?',
  rank: (_, { target }) => (target.kind === 'request' ? Likely.usual : undefined),
  offer: { needs: 'Open a Service in the tab Internet first.', candidates: visits },
  answer(facts, subject) {
    const path = pathFor(facts, subject);
    if (path === undefined) return GONE;
    return { ...aboutRequest(facts, subject, path), says: ruleText(path), details: [path.says, path.title] };
  },
};

function ruleText({ trips }: RequestPath): string {
  const hit = trips.flatMap(({ rules }) => rules)[0];
  if (hit === undefined)
    return trips[0] === undefined
      ? 'It opened no connection, so no rule saw it.'
      : `No packet rule changed its way to ${trips[0].dialled}.`;
  const { host, chains, does, comment } = hit;
  const name = `The rule ${chains.at(-1) ?? ''} on ${host}`;
  const about = comment === undefined ? '' : ` (${comment})`;
  return does.startsWith('DNAT to ')
    ? `${name} led it to ${does.replace('DNAT to ', '')}${about}.`
    : `${name} stopped it with ${does}${about}.`;
}

function pathSteps({ world }: Facts, { steps, lines }: RequestPath, visit: Visit | undefined): Step[] {
  const all = steps.map(({ at, who, does, detail, bad = false }, i) => {
    const isRule = world.machines.has(who);
    const place = { actors: isRule ? [{ host: who }] : [], lines: lines.map(({ hosts }) => hosts) };
    return told('program', at, who, does, { key: `hop ${i}`, detail, bad, isKey: isRule || bad, place });
  });
  const last = all.at(-1);
  if (visit === undefined || last === undefined || visit.status !== undefined || visit.took < SECOND) return all;
  return [...all.slice(0, -1), waited(visit.at - visit.took, visit.at, 'the visitor waits for an answer'), last];
}

/** The steps before the request that made it fail. */
function causeOfFailure(facts: Facts, { trips, says }: RequestPath, visit: Visit | undefined): Step[] {
  const trip = trips.findLast(({ failed }) => failed !== undefined);
  if (trip === undefined) {
    const isSilent = visit !== undefined && visit.status === undefined;
    if (isSilent)
      return stepsFor(
        facts.history,
        trips.map((one) => faultOnTrip(facts, one, visit.at)).find((one) => one),
      );
    const routing = routingOf(facts.history, visit?.cause);
    if (routing !== undefined) return stepsToRouting(facts, routing);
    if (visit === undefined || !says.startsWith('The ingress controller')) return [];
    const { metadata, backend } = routeOf(facts.history, visit.url, visit.at);
    const { namespace = '', name = '' } = metadata ?? {};
    return says.includes('no ready endpoint')
      ? stepsToNoEndpoints(facts, namespace, backend?.service?.name ?? '', visit.at)
      : stepsToWrite(facts, lastDecision(facts, `${PREFIX.ingresses}${namespace}/${name}`, undefined, visit.at));
  }
  const comment = trip.rules.at(-1)?.comment ?? '';
  const [, namespace, service = ''] = /^([^/]+)\/([^:\s]+)\S* has no endpoints$/.exec(comment) ?? [];
  if (namespace !== undefined) return stepsToNoEndpoints(facts, namespace, service, trip.at);
  const { namespace: within = '', name } = policyBehind(facts, comment, trip)?.metadata ?? {};
  if (name !== undefined)
    return stepsToWrite(facts, lastDecision(facts, `${PREFIX.networkpolicies}${within}/${name}`, undefined, trip.at));
  return stepsFor(facts.history, faultOnTrip(facts, trip, trip.failedAt));
}

/** The steps that made a Gateway answer by itself: the last change of the Service, or else of the route. */
function stepsToRouting(facts: Facts, { result, rule, backend, at }: Routing): Step[] {
  const [namespace = '', name = ''] = backend?.service.split('/') ?? [];
  if (result === 'no-endpoints') return stepsToNoEndpoints(facts, namespace, name, at);
  if (result !== 'invalid-backend') return [];
  const route = lastDecision(facts, ROUTES + (rule?.route ?? ''), rule?.uid, at);
  const service = lastDecision(facts, `${PREFIX.services}${namespace}/${name}`, undefined, at);
  return stepsToWrite(facts, service !== undefined && service.at > (route?.at ?? 0) ? service : route);
}

function policyBehind({ history }: Facts, comment: string, { at }: PathTrip): Partial<NetworkPolicy> | undefined {
  const [, way, namespace = '', name] = /^no policy allows this (\w+) of pod (.+)\/(.+)$/.exec(comment) ?? [];
  if (way === undefined) return undefined;
  const pod = objectsAt(history, 'pods', `${namespace}/`, at).find(({ metadata }) => metadata?.name === name);
  return objectsAt(history, 'networkpolicies', `${namespace}/`, at).find(
    (policy) => pod !== undefined && isolates(policy, pod, way === 'ingress' ? 'Ingress' : 'Egress'),
  );
}

/** The fault at the place where a connection's packets were lost, or the action that ended or paused its server. */
function faultOnTrip(facts: Facts, trip: PathTrip, end = trip.at): Cause | undefined {
  const { world, history } = facts;
  const loss = history.losses.items.findLast(
    ({ connection, why }) => connection === trip.connection && why !== 'duplicate',
  );
  if (trip.dead !== undefined) return blamed(facts, { hosts: [trip.dead], programs: [], peers: [] }, trip.at, end);
  if (loss !== undefined)
    return blamed(facts, { hosts: loss.where, programs: [], peers: loss.where }, loss.at, loss.at);
  const ip = addressOf(trip).replace(/:\d+$/, '');
  const server = world.processes.get(trip.to);
  if (server !== undefined)
    return blamed(facts, { hosts: [hostOf(server.id)], programs: [server.program], peers: [] }, trip.at, end);
  // The address had no listener, because its last process had ended.
  const ended = [...world.processes.values()].findLast(
    (one) => one.ip === ip && one.state === 'exited' && one.since <= end,
  );
  return trip.failed === 'refused' && addressOf(trip) !== trip.dialled ? enderOf(facts, ended) : undefined;
}
