import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createFlights, foldFlights } from './flights.ts';
import { foldWorld, type Slice } from '../../observe/model/fold-world.ts';
import { clusterDeletedAt, WRITE_BUCKET, type History } from '../../observe/model/history.ts';
import { worldAt } from './journal.ts';
import { countUntil, type Ring } from '../../observe/model/ring.ts';
import type { Model, Picture } from './trace-store.ts';
import type { World } from '../../observe/model/world.ts';

/** For how long before the moment packets are folded: followers have heard their leader, and dots are on their way. */
const LEAD_IN: Micros = 2_000_000;

/** The picture of an earlier moment, from the nearest checkpoint on. `speed`: at which packets are drawn. */
export function pictureAt(live: Model, at: Micros, speed: number): Picture {
  const world = worldAt(live.journal, at);
  if (isOlderThanPackets(live, at)) forgetTimers(world);
  const flights = createFlights();
  for (const event of recordsBetween(live, at - LEAD_IN, at)) {
    flights.clock = { shown: (event.at - at) / 1_000 / speed, virtual: event.at, speed };
    foldFlights(flights, world, event, live.history);
  }
  return withRecordOf({ world, flights }, live, at);
}

/** The page keeps only the newest packets. */
export function isOlderThanPackets({ history }: Model, at: Micros): boolean {
  return (history.messages.items[0]?.at ?? 0) > at;
}

/** Without packets, followers would seem to have heard nothing from their leader for a long time. */
function forgetTimers({ members }: World): void {
  for (const [host, member] of members) members.set(host, { ...member, electionTimeout: 0 });
}

/** Folds one more record into the picture of an earlier moment. */
export function foldPicture({ world, flights, history }: Picture, event: TraceEvent): Slice | undefined {
  foldFlights(flights, world, event, history);
  return foldWorld(world, event);
}

/** The same world with the history and the broken invariants that were known at the moment. */
export function withRecordOf(shown: Pick<Picture, 'world' | 'flights'>, live: Model, at: Micros): Picture {
  const broken = new Map([...live.checks.broken].filter(([, violation]) => violation.at <= at));
  return { world: shown.world, flights: shown.flights, history: historyAt(live.history, at), checks: { broken } };
}

function logsOf({ journal, history }: Model): (readonly TraceEvent[])[] {
  return [...journal.segments.map((segment) => segment.events), history.messages.items];
}

/** The records after one moment, up to and with another: the journal and the packets, in the order of their time. */
export function recordsBetween(live: Model, after: Micros, until: Micros): TraceEvent[] {
  // The journal has the packets of calls, too.
  const seen = new Set<string>();
  const isNew = ({ source, seq }: TraceEvent): boolean => {
    const key = `${source} ${seq}`;
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  };
  return logsOf(live)
    .flatMap<TraceEvent>((log) => log.slice(countUntil(log, after), countUntil(log, until)))
    .filter((event) => event.kind !== 'packet' || isNew(event))
    .sort((a, b) => a.at - b.at);
}

/** When something was recorded next, or last before. */
export function neighbour(live: Model, at: Micros, step: 1 | -1): Micros | undefined {
  const found = logsOf(live).flatMap(
    (log) => log[step === 1 ? countUntil(log, at) : countUntil(log, at - 1) - 1]?.at ?? [],
  );
  return found.length === 0 ? undefined : step === 1 ? Math.min(...found) : Math.max(...found);
}

/**
 * The history as it was at a moment. Causes and revisions are found by their id: the past names none that came later, so
 * these maps are shared.
 */
export function historyAt(history: History, at: Micros): History {
  const { causes, joins, chains, commandFailures, pages, podsForgottenUntil } = history;
  const byRevision = clusterDeletedAt(history) > at ? revisionsUntil(history, at) : history.byRevision;
  const byKey = once(() => cutLists(history.byKey, at));
  const schedules = once(() => cutLists(history.schedules, at));
  const lifecycles = once(() => cutLists(history.lifecycles, at));
  const outputs = once(() => new Map([...history.outputs].map(([process, lines]) => [process, cut(lines, at)])));
  return {
    causes,
    joins,
    byRevision,
    chains,
    commandFailures,
    pages,
    podsForgottenUntil,
    browserStates: cut(history.browserStates, at),
    pageLoads: cut(history.pageLoads, at),
    autoscalings: cutLists(history.autoscalings, at),
    revisions: cut(history.revisions, at),
    messages: cut(history.messages, at),
    commandPackets: cut(history.commandPackets, at),
    writePackets: cut(history.writePackets, at),
    visitPackets: cut(history.visitPackets, at),
    electionPackets: cut(history.electionPackets, at),
    roles: cut(history.roles, at),
    proposals: cut(history.proposals, at),
    reconciles: cutLists(history.reconciles, at),
    userRequests: cut(history.userRequests, at),
    componentRequests: cut(history.componentRequests, at),
    sentVisits: cut(history.sentVisits, at),
    answers: cut(history.answers, at),
    loads: cut(history.loads, at),
    works: cut(history.works, at),
    rates: cut(history.rates, at),
    failedProbes: cut(history.failedProbes, at),
    routings: cut(history.routings, at),
    trips: cut(history.trips, at),
    losses: cut(history.losses, at),
    faultHits: cut(history.faultHits, at),
    lookups: cut(history.lookups, at),
    fileFailures: cut(history.fileFailures, at),
    takenPorts: cut(history.takenPorts, at),
    firewallEdits: cut(history.firewallEdits, at),
    networkEdits: cut(history.networkEdits, at),
    requests: cut(history.requests, at),
    refusals: cut(history.refusals, at),
    admissions: cut(history.admissions, at),
    commands: {
      ...history.commands,
      items: cut(history.commands, at).items.map((command) => ({
        ...command,
        writes: command.writes.filter((write) => write.at <= at),
      })),
    },
    faults: cutSpans(history.faults, at),
    elections: cutSpans(history.elections, at),
    overwrites: cut(history.overwrites, at),
    deletions: cut(history.deletions, at),
    notices: cut(history.notices, at),
    writes: new Map([...history.writes].filter(([bucket]) => bucket * WRITE_BUCKET <= at)),
    visits: new Map([...history.visits].filter(([bucket]) => bucket * WRITE_BUCKET <= at)),
    // Few panels ask for these, and they can be long.
    get byKey() {
      return byKey();
    },
    get schedules() {
      return schedules();
    },
    get lifecycles() {
      return lifecycles();
    },
    get outputs() {
      return outputs();
    },
  };
}

/** A later cluster uses the same revision numbers, so its writes have replaced these in the shared map. */
function revisionsUntil({ revisions }: History, at: Micros): History['byRevision'] {
  const found: History['byRevision'] = new Map();
  for (const write of cut(revisions, at).items) {
    const together = found.get(write.revision)?.filter((other) => other.at === write.at) ?? [];
    found.set(write.revision, [...together, write]);
  }
  return found;
}

interface Timed {
  readonly at: Micros;
}

function cut<T extends Timed>(ring: Ring<T>, at: Micros): Ring<T> {
  return { ...ring, items: ring.items.slice(0, countUntil(ring.items, at)) };
}

/** A span that ended after the moment is still open. */
function cutSpans<T extends Timed & { until?: Micros }>(ring: Ring<T>, at: Micros): Ring<T> {
  const begun = cut(ring, at);
  for (const [i, span] of begun.items.entries()) {
    if (span.until === undefined || span.until <= at) continue;
    const open = { ...span };
    delete open.until;
    begun.items[i] = open;
  }
  return begun;
}

function cutLists<T extends Timed>(lists: ReadonlyMap<string, readonly T[]>, at: Micros): Map<string, T[]> {
  const found = new Map<string, T[]>();
  for (const [key, list] of lists) {
    const count = countUntil(list, at);
    if (count > 0) found.set(key, list.slice(0, count));
  }
  return found;
}

function once<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}
