import { SECOND, type Micros } from '../../sim/env.ts';
import { partyBehind } from '../model/call-ends.ts';
import { INTERNET, VISITORS, type Call, type CallGraph, type Party } from '../model/call-graph.ts';
import { requestId, wayOfRequest } from '../model/fold-calls.ts';
import { callId, type Tally } from '../model/traffic.ts';
import type { World } from '../model/world.ts';
import { nameIn, partsOfKey, PREFIX } from '../store/stored.ts';
import { figuresOf, type Waiting } from './call-figures.ts';
import { GATEWAYS } from './gateways.ts';

/** Most clients give up after 30 s, and some leave no record of it. */
const MAX_WAIT: Micros = 35 * SECOND;

export function callGraphOf(world: World): CallGraph {
  const tallies = new Map(world.traffic.tallies);
  const waiting = waitingRequests(world, tallies);
  const all = [...tallies].flatMap(([id, tally]) => {
    const { from, to, service } = tally;
    const figures = figuresOf(tally, waiting.get(id) ?? [], world.now);
    const call: Call = { id, from, to, ...(service !== undefined && { service }), ...figures };
    return isCurrent(world, tally, from, call) && isCurrent(world, tally, to, call) ? call : [];
  });
  const calls = all.filter((call) => call.to !== call.service || !isReplaced(world, call, all));
  return { parties: [...new Set(calls.flatMap(({ from, to }) => [from, to]))].map((id) => partyOf(world, id)), calls };
}

/** A Service stands in for its workload until that has been called. A missing one may be just one of the names that a client tries. */
function isReplaced({ objects }: World, { from, to, rate }: Call, calls: readonly Call[]): boolean {
  const others = calls.filter((other) => other.from === from && other.to !== other.service);
  if (objects.has(to)) return rate === 0 && others.some(({ service }) => service === to);
  return others.some((other) => other.rate > 0 && nameIn(other.service ?? '') === nameIn(to));
}

/** Also adds an empty tally for each call whose first request is still waiting. */
function waitingRequests(world: World, tallies: Map<string, Tally>): Map<string, Waiting[]> {
  const { traffic, now } = world;
  const waiting = new Map<string, Waiting[]>();
  const behind = new Map<string, string>();
  for (const [connection, link] of traffic.links) {
    const { from, pending, client } = link;
    if (from === undefined || pending.length === 0 || world.processes.get(client)?.state !== 'running') continue;
    for (const request of pending) {
      const { began, isRaw, response } = request;
      const { to: reached, service, failure } = wayOfRequest(traffic, link, request);
      if (isRaw || now - began > MAX_WAIT || (response?.arrives ?? Infinity) <= now) continue;
      const key = callId(from, service ?? '');
      if (reached === undefined && service && !behind.has(key)) behind.set(key, partyBehind(world, from, service));
      const to = reached ?? behind.get(key);
      if (to === undefined) continue;
      const id = callId(from, to);
      if (!tallies.has(id)) tallies.set(id, { from, to, service, hasResponded: false, starts: [], results: [] });
      const list = waiting.get(id) ?? [];
      list.push({ began, failure, request: requestId(traffic, connection, request) });
      waiting.set(id, list);
    }
  }
  return waiting;
}

/** A name that never led anywhere is only shown while somebody calls it. */
function isCurrent({ objects, now }: World, tally: Tally, party: string, { rate, trouble }: Call): boolean {
  if (party === VISITORS) return true;
  const isActive = rate > 0 || trouble !== undefined;
  if (party.startsWith(INTERNET)) return isActive || tally.hasResponded;
  const stored = objects.get(party);
  if (stored === undefined) return isActive && party === tally.service;
  // An object of the same name may have replaced the one that had the traffic.
  return stored.createdAt <= (tally.results.at(-1)?.at ?? now);
}

function partyOf({ objects }: World, id: string): Party {
  if (id === VISITORS) return { id, kind: 'visitors', name: 'Visitors' };
  if (id.startsWith(INTERNET)) return { id, kind: 'internet', name: id.slice(INTERNET.length) };
  const { name, namespace = '' } = partsOfKey(id);
  return { id, kind: kindOf(id), name, namespace, ...(!objects.has(id) && { isMissing: true }) };
}

function kindOf(key: string): Party['kind'] {
  if (key.startsWith(PREFIX.ingresses)) return 'ingress';
  if (key.startsWith(GATEWAYS)) return 'gateway';
  return key.startsWith(PREFIX.services) ? 'service' : 'workload';
}
