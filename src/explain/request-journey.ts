// A request's journey to a Pod in steps, which the network's cutaway and "Follow a request" both show.
import type { Hop } from '../observe/diagnosis/request.ts';
import { nameOfProcess } from '../observe/model/leaders.ts';
import { addressOf, routerOf } from '../observe/model/trips.ts';
import type { World } from '../observe/model/world.ts';
import type { Micros } from '../sim/env.ts';
import { FORWARDS, type RequestPath } from './request-path.ts';

export const HOP_STAGES = ['dns', 'connect', 'rules', 'arrive'] as const;

export interface JourneyStep {
  readonly stage: (typeof HOP_STAGES)[number];
  readonly title: string;
  readonly text: string;
  readonly hop?: Hop | undefined;
  readonly at?: Micros;
  /** Only the last step has it. */
  readonly failed?: boolean;
}

export function peerName(world: World, process: string): string {
  if (process.startsWith('internet/')) return 'a visitor on the internet';
  return world.processes.get(process)?.program === 'cloud-load-balancer'
    ? 'the cloud load balancer'
    : nameOfProcess(world, process);
}

export const clientName = (world: World, { trip, fromBrowser }: Hop): string =>
  fromBrowser ? 'your browser' : peerName(world, trip.from);

export const lookupOf = ({ steps }: RequestPath): RequestPath['steps'][number] | undefined =>
  steps.findLast(({ nameServer }) => nameServer);

export function journeyOf(world: World, path: RequestPath): JourneyStep[] {
  const { hops, bad, says, details } = path;
  const last = hops.findLast(({ failure }) => bad && failure) ?? hops.at(-1);
  const steps = hops.flatMap((hop, index) => {
    const { trip } = hop;
    const router = routerOf(trip);
    const own: JourneyStep[] = [];
    if (index === 0 && lookupOf(path) && !hop.fromBrowser)
      own.push({
        stage: 'dns',
        title: 'The client looks up the name in DNS.',
        text: 'A short name is tried with each of its search domains.',
      });
    own.push({
      stage: 'connect',
      title: `${index === 0 && own.length === 0 ? 'First' : 'Next'}, ${clientName(world, hop)} connects to ${trip.dialled}.`,
      text: hop.toForwarder ? `kubectl port-forward ${FORWARDS}.` : '',
    });
    if (router)
      own.push({
        stage: 'rules',
        title: `The iptables rules on ${router.host} rewrite the destination to ${addressOf(trip)}.`,
        text: 'They pick an endpoint for the first packet, and conntrack keeps that choice for the connection.',
      });
    if (hop !== last && hop.failure) own.push({ stage: 'arrive', title: 'This connection fails.', text: '' });
    return own.map((step) => ({ ...step, hop, at: trip.at }));
  });
  const title = says.replace(/^It /, 'The request ');
  return [
    ...steps,
    { stage: 'arrive', hop: last, at: last?.trip.at ?? path.at, failed: bad, title, text: details[0] ?? '' },
  ];
}
