import { journeyOf, lookupOf, type JourneyStep } from '../../explain/request-journey.ts';
import { pathOf, type RequestPath } from '../../explain/request-path.ts';
import { podAt } from '../../observe/model/fold-traffic.ts';
import type { Actor, Arrow, FollowStep } from '../../observe/model/follow-step.ts';
import { addressOf, routerOf, stopperOf } from '../../observe/model/trips.ts';
import type { World } from '../../observe/model/world.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { actorOf } from './actors.ts';
import type { Chain } from './follow.ts';

const PARTS = { dns: 'DNS', connect: 'connection', rules: 'iptables', arrive: 'result' } as const;
const rulesOn = (host: string): Actor => ({ host, program: 'iptables' });

/** The steps of a request. Each one keeps the arrows of those before it, so the last one shows the whole path. */
export function chainOfRequest({ world, history }: Observed, id: string | undefined): Chain {
  if (id === undefined)
    return {
      steps: [],
      reason: 'No requests have been recorded yet. Send one with the visit command, then follow it.',
    };
  const path = pathOf(world, history, id);
  if (path === undefined)
    return { steps: [], reason: 'This request’s history is no longer stored. Choose a newer one.' };
  const began = path.at - (path.visit?.took ?? 0);
  const arrows: Arrow[] = [];
  const steps = journeyOf(world, path).map((step, index): FollowStep => {
    const arrow = arrowOf(world, path, step);
    if (arrow) arrows.push({ ...arrow, label: String(arrows.length + 1) });
    return {
      key: String(index),
      // A proxy may reuse a connection that is older than the request.
      at: Math.max(step.at ?? 0, step.failed === undefined ? began : path.at),
      part: PARTS[step.stage],
      says: `${step.title} ${step.text}`.trim(),
      actors: arrows.slice(-1).map(({ to }) => to),
      arrows: [...arrows],
      bad: step.failed === true,
      inside: { view: 'network', subject: id, step: index },
    };
  });
  return { steps };
}

function arrowOf(world: World, path: RequestPath, { stage, hop }: JourneyStep): Arrow | undefined {
  if (hop === undefined || stage === 'arrive') return undefined;
  const { trip, failure } = hop;
  const client = actorOf(world, trip.from);
  if (stage === 'dns') return { from: client, to: actorOf(world, lookupOf(path)?.nameServer ?? '') };
  const forwarded = hop.toForwarder ? path.hops[1] : undefined;
  if (forwarded) return { from: client, to: actorOf(world, forwarded.trip.from) };
  const router = routerOf(trip);
  if (stage === 'connect' && router) return { from: client, to: rulesOn(router.host) };
  const from = router ? rulesOn(router.host) : client;
  return { from, to: destinationOf(world, hop), failed: failure !== undefined };
}

/** Where a connection arrived, or else where it was stopped or was heading. */
function destinationOf(world: World, { trip, failure }: NonNullable<JourneyStep['hop']>): Actor {
  if (world.processes.has(trip.to)) return actorOf(world, trip.to);
  const stopper = stopperOf(trip);
  if (stopper) return rulesOn(stopper.host);
  const pod = podAt(world, addressOf(trip));
  if (pod) return { host: pod.node, pod: pod.uid };
  return { host: failure?.kind === 'dead-machine' ? failure.host : (trip.path.at(-1) ?? '') };
}
