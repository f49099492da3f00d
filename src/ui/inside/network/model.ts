import { pathOf, type RequestPath } from '../../../explain/request-path.ts';
import { outcomeOf } from '../../../api/visitors.ts';
import type { Hop } from '../../../observe/diagnosis/request.ts';
import { podOfProcess } from '../../../observe/model/fold-traffic.ts';
import { addressOf, routerOf } from '../../../observe/model/trips.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';
import { instant } from '../../../observe/selectors/time-text.ts';
import { nameIn } from '../../../observe/store/stored.ts';
import { isPerson } from '../../../sim/action.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import { oldest } from '../../stores/journal.ts';
import { MAX_SUBJECTS, type Records, type Step, type Story, type Subject } from '../parts/story.ts';

/** Under steady traffic, the view moves on to another request this often. */
const HOLD_TIME = 15 * SECOND;
/** Enough for HOLD_TIME at the highest rate of visitors. */
const MAX_SCANNED = 4_000;

export const HOP_STAGES = ['dns', 'connect', 'rules', 'arrive'] as const;

export interface NetworkStep extends Step {
  readonly stage: (typeof HOP_STAGES)[number];
  readonly hop?: Hop | undefined;
}

export interface NetworkStory extends Story<NetworkStep> {
  readonly path?: RequestPath;
}

interface Candidate {
  readonly id: string;
  readonly at: Micros;
  readonly text: string;
  readonly failed: boolean;
  /** The user sent it by hand. */
  readonly isOwn: boolean;
}

export function networkStory(records: Records, chosen: string | undefined): NetworkStory {
  const candidates = candidatesOf(records);
  const subjects = [...new Set([...candidates.filter(({ isOwn }) => isOwn), ...candidates])]
    .slice(0, MAX_SUBJECTS)
    .map(({ id, text, at, failed }): Subject => ({ id, label: `${text}${failed ? ', failed' : ''} (${instant(at)})` }));
  const id = chosen ?? latest(candidates)?.id;
  const path = id === undefined ? undefined : pathOf(records.world, records.history, id);
  if (id === undefined || path === undefined || path.at < oldest(records.journal)) {
    const why =
      id === undefined
        ? {
            title: 'No request to an application is on record.',
            text: 'Try kubectl run client --image=busybox --restart=Never -- wget -O- kube-dns.kube-system:9153/metrics',
          }
        : {
            title: 'This request is not on record.',
            text: 'It comes after this moment, or its history has been dropped.',
          };
    return { subjects, subject: undefined, steps: [{ stage: 'dns', ...why }] };
  }
  return { subjects, subject: { id, label: path.title }, path, steps: stepsOf(path) };
}

/** Visits, and the connections that users' Pods open by themselves. Newest first. */
function candidatesOf({ world, history }: Records): Candidate[] {
  const visits = history.answers.items.slice(-MAX_SCANNED).map((visit) => ({
    id: visit.cause ?? '',
    at: visit.at,
    text: visit.url,
    failed: !visit.connected && outcomeOf(visit) === 'failed',
    isOwn: !visit.regular,
  }));
  const calls = history.trips.items
    .slice(-MAX_SCANNED)
    .flatMap(({ connection, at, from, dialled, failed, cause = '' }) => {
      const action = history.causes.get(cause)?.action;
      const pod = action?.by === 'visitor' || from.endsWith('/kubelet') ? undefined : podOfProcess(world, from)?.pod;
      if (pod === undefined || isSystem(pod.slice(0, pod.indexOf('/')))) return [];
      return {
        id: connection,
        at,
        text: `${nameIn(pod)} → ${dialled}`,
        failed: failed !== undefined,
        isOwn: action !== undefined && isPerson(action),
      };
    });
  return [...visits, ...calls].sort((a, b) => b.at - a.at);
}

/** The user's own request stays until something fails. Otherwise, each period shows its first failure or its first request. */
function latest(candidates: readonly Candidate[]): Candidate | undefined {
  const newest = candidates[0]?.at ?? 0;
  const period = candidates.filter(({ at }) => at >= newest - (newest % HOLD_TIME));
  const own = candidates.find(({ isOwn }) => isOwn);
  const failure = period.findLast(({ failed }) => failed);
  return own && (failure?.at ?? 0) < own.at + HOLD_TIME ? own : (failure ?? period.at(-1));
}

export const lookupsOf = ({ steps }: RequestPath): RequestPath['steps'] => steps.filter(({ who }) => who === 'name');

function stepsOf(path: RequestPath): NetworkStep[] {
  const { hops, bad, says, details } = path;
  const last = hops.findLast(({ failure }) => bad && failure) ?? hops.at(-1);
  const steps = hops.flatMap((hop, index) => {
    const { trip } = hop;
    const router = routerOf(trip);
    const own: Omit<NetworkStep, 'hop'>[] = [];
    if (index === 0 && lookupsOf(path).length > 0)
      own.push({
        stage: 'dns',
        title: 'The client looks up the name in DNS.',
        text: 'A short name is tried with each of its search domains.',
      });
    own.push({
      stage: 'connect',
      title: `${index === 0 ? 'The client connects' : 'That server uses a connection of its own'} to ${trip.dialled}.`,
      text: '',
    });
    if (router)
      own.push({
        stage: 'rules',
        title: `The iptables rules on ${router.host} rewrite the destination to ${addressOf(trip)}.`,
        text: 'They pick an endpoint for the first packet, and conntrack keeps that choice for the connection.',
      });
    if (hop !== last)
      own.push({
        stage: 'arrive',
        title: hop.failure ? 'This connection fails.' : `${addressOf(trip)} accepts the connection.`,
        text: '',
      });
    return own.map((step) => ({ ...step, hop, at: trip.at }));
  });
  return [
    ...steps,
    {
      stage: 'arrive',
      hop: last,
      at: last?.trip.at ?? path.at,
      failed: bad,
      title: says.replace(/^It /, 'The request '),
      text: details[0] ?? '',
    },
  ];
}
