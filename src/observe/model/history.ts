import { Dashboard } from '../../api/protocols/gateway.ts';
import { resultOf } from '../../api/visitors.ts';
import type { Notice } from '../notices/notice.ts';
import { isClusterDeletion, newWrites, NO_DATA, revisionOf, type StoreNote } from '../store/store.ts';
import { dropOldest } from '../../lib/recent-map.ts';
import type { Micros, ProcessId } from '../../sim/env.ts';
import type { AdmissionNote } from '../../contracts/notes/api-server.ts';
import type { LookupNote } from '../../sim/notes.ts';
import type { PacketRecord, TraceEvent, TraceHead, TraceNote, TrackingLimit } from '../../sim/trace.ts';
import type { RouteNote } from '../../contracts/notes/addons.ts';
import { isCommand, noteWrite, type Command } from './commands.ts';
import { createChains, foldChains, foldWrite, type CommandChains } from './command-chains.ts';
import { createFailureHistory, keepFailures, type FailureHistory } from './failure-history.ts';
import { MAX_FAULT_HITS, type FaultHit } from './fault-hits.ts';
import { overwriteBy, type Overwrite } from './fold-raft.ts';
import { keepCause, MAX_VISITS } from './kept-causes.ts';
import { createKeptRecords, keepNote, keepPacket, type KeptRecords } from './kept-records.ts';
import { createLoadHistory, keepLoad, type LoadHistory } from './load-history.ts';
import { createBrowserHistory, foldBrowser, resetBrowser, type BrowserHistory, type PageLoad } from './page-loads.ts';
import { between, createRing, push, type Ring } from './ring.ts';
import { endElection, faultAt, foldElection, foldFault, type ElectionSpan, type FaultSpan } from './spans.ts';
import { foldTrips, type Trip } from './trips.ts';
import { hostOf, type Cause, type Revision, type Schedule, type World } from './world.ts';

/** The recorded past, one list for each kind of record. Old records are dropped. */
export interface History extends BrowserHistory, FailureHistory, KeptRecords, LoadHistory {
  readonly revisions: Ring<Revision>;
  /** Several objects can have a key, one after another. `writesOf` tells them apart. */
  readonly byKey: Map<string, Revision[]>;
  /** `byKey` may have dropped deleted Pods whose last write was at or before this time. */
  podsForgottenUntil: Micros;
  readonly byRevision: Map<number, Revision[]>;
  readonly causes: Map<string, Cause>;
  /** Causes that were answered by the same piece of work, by the id that stands for all of them. */
  readonly joins: Map<string, readonly string[]>;
  /** By the pod's uid. */
  readonly schedules: Map<string, Schedule[]>;
  /** By the autoscaler's uid. */
  readonly autoscalings: Map<string, Autoscaling[]>;
  readonly chains: CommandChains;
  readonly outputs: Map<ProcessId, Ring<OutputLine>>;
  readonly messages: Ring<Message>;
  /** The starts of the visitors' requests, which `answers` ends. */
  readonly sentVisits: Ring<Cause>;
  readonly answers: Ring<VisitRecord>;
  /** The answers of Gateways. */
  readonly routings: Ring<Routing>;
  /** Connections between pods and people, also failed ones. */
  readonly trips: Ring<Trip>;
  readonly losses: Ring<Loss>;
  readonly lookups: Ring<Lookup>;
  readonly faults: Ring<FaultSpan>;
  readonly faultHits: Ring<FaultHit>;
  readonly elections: Ring<ElectionSpan>;
  readonly overwrites: Ring<Overwrite>;
  /** The deletions of local clusters. */
  readonly deletions: Ring<{ readonly at: Micros }>;
  readonly notices: Ring<Notice>;
  readonly requests: Ring<ApiRequest>;
  /** Writes that an API server has refused, and those of kubectl that reached none. */
  readonly refusals: Ring<{ readonly at: Micros; readonly isUser?: boolean }>;
  /** The verdicts of webhooks and policies. A plain consent is kept only after a failure. */
  readonly admissions: Ring<Admission>;
  readonly commands: Ring<Command>;
  /** Writes per bucket of virtual time. */
  readonly writes: Map<number, number>;
  /** Visits from the internet per bucket. */
  readonly visits: Map<number, VisitCount>;
}

export type Autoscaling = Extract<TraceNote, { type: 'autoscale' }> & { readonly at: Micros };

export type Admission = AdmissionNote & Pick<TraceHead, 'at' | 'source' | 'cause'>;

export type Routing = RouteNote & Pick<TraceHead, 'at' | 'source' | 'cause'>;

export type Lookup = LookupNote & Pick<TraceHead, 'at' | 'source' | 'cause'>;

export interface OutputLine {
  readonly at: Micros;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
  readonly cause?: string | undefined;
}

export type Message = TraceHead &
  PacketRecord & {
    dropped?: Pick<Loss, 'where' | 'why' | 'fault'>;
  };

/** The result of a visit from the internet. */
export interface VisitRecord {
  readonly at: Micros;
  readonly url: string;
  readonly regular?: true;
  readonly status?: number;
  readonly connected?: true;
  readonly body?: string;
  readonly error?: string;
  readonly took: Micros;
  readonly retries?: { readonly count: number; readonly took: Micros };
  readonly certificate?: string;
  /** The visit's action: all packets that it led to have this cause. */
  readonly cause?: string;
  /** It is a load of the laptop's browser. See `visits.ts`. */
  readonly load?: PageLoad;
}

/** A packet that did not get through. */
export interface Loss {
  readonly at: Micros;
  readonly connection: string;
  readonly where: readonly [string, string];
  readonly why: string;
  readonly table?: TrackingLimit | undefined;
  /** A fault on Pods dropped it, so the link between the machines isn't to blame. */
  readonly fault?: FaultSpan | undefined;
}

export interface VisitCount {
  readonly answered: number;
  /** This and `rejected` are parts of `answered`. */
  readonly slow: number;
  readonly rejected: number;
  readonly failed: number;
}

export interface ApiRequest {
  readonly at: Micros;
  readonly source: string;
  readonly verb: string;
  readonly path: string;
  readonly user: string;
  readonly code: number;
  readonly error?: string;
  readonly took: Micros;
  readonly cause?: string;
}

export const WRITE_BUCKET: Micros = 500_000;
export const MAX_MESSAGES = 30_000;
const KEPT_CAUSES = 40_000;
const KEPT_SCHEDULES = 5_000;
const KEPT_PER_KEY = 60;
/** One hour of one autoscaler. */
const KEPT_AUTOSCALINGS = 240;
const KEPT_OUTPUTS = 2_000;
/** Almost three hours. Then old buckets merge. */
export const MAX_BUCKETS = 20_000;

export function createHistory(): History {
  return {
    ...createBrowserHistory(),
    ...createFailureHistory(),
    ...createKeptRecords(),
    ...createLoadHistory(),
    revisions: createRing(12_000),
    byKey: new Map(),
    podsForgottenUntil: -Infinity,
    byRevision: new Map(),
    causes: new Map(),
    joins: new Map(),
    schedules: new Map(),
    autoscalings: new Map(),
    chains: createChains(),
    outputs: new Map(),
    messages: createRing(MAX_MESSAGES),
    sentVisits: createRing(MAX_VISITS),
    answers: createRing(MAX_VISITS),
    routings: createRing(2_000),
    trips: createRing(16_000),
    losses: createRing(6_000),
    lookups: createRing(2_000),
    faults: createRing(500),
    faultHits: createRing(MAX_FAULT_HITS),
    elections: createRing(500),
    overwrites: createRing(500),
    deletions: createRing(500),
    notices: createRing(1_000),
    requests: createRing(2_000),
    refusals: createRing(20_000),
    admissions: createRing(2_000),
    commands: createRing(1_000),
    writes: new Map(),
    visits: new Map(),
  };
}

/** Adds a record to the history. `world`: the world before it. */
export function foldHistory(history: History, world: World, event: TraceEvent): void {
  foldChains(history.chains, world, event);
  keepFailures(history, history.chains, world, event);
  keepLoad(history, event);
  switch (event.kind) {
    case 'cause': {
      const cause = causeOf(event);
      keepCause(history.causes, cause);
      if (isCommand(event.action)) push(history.commands, { ...cause, writes: [] });
      if (event.action.by === 'visitor' && !event.action.browser) push(history.sentVisits, cause);
      return;
    }
    case 'output':
      // Its answers are long, and nobody reads them here.
      if (event.process === Dashboard.process) return;
      foldOutput(history, event.process, { at: event.at, stream: event.stream, text: event.text, cause: event.cause });
      return;
    case 'packet':
      push(history.messages, event);
      keepPacket(history, event);
      return;
    case 'drop':
      foldDrop(history, event);
      return;
    case 'fault-hit':
      push(history.faultHits, event);
      return;
    case 'connection':
      foldTrips(history.trips, event);
      return;
    case 'fault':
      foldFault(history, event);
      return;
    case 'join':
      remember(history.joins, event.id, event.causes, KEPT_CAUSES);
      return;
    case 'process':
      if (event.state === 'exited' && event.program === 'etcd') endElection(history, hostOf(event.process), event.at);
      if (event.state === 'exited' && event.program === 'terminal') resetBrowser(history, event.at);
      return;
    case 'host':
      if (event.state === 'off') endElection(history, event.host, event.at);
      return;
    case 'note':
      keepNote(history, event, event.note);
      foldNote(history, world, event, event.note);
      return;
    default:
      return;
  }
}

function causeOf({ at, id, source, action, parent }: Extract<TraceEvent, { kind: 'cause' }>): Cause {
  return parent === undefined ? { at, id, source, action } : { at, id, source, action, parent };
}

function foldNote(history: History, world: World, event: TraceEvent, note: TraceNote): void {
  const cause = event.cause === undefined ? {} : { cause: event.cause };
  switch (note.type) {
    case 'etcd.apply':
    case 'etcd.start':
    case 'etcd.restored':
      return foldApply(history, world, event, note);
    case 'local-cluster':
      if (!isClusterDeletion(note)) return;
      push(history.deletions, { at: event.at });
      return foldApply(history, world, event, NO_DATA);
    case 'browser.state':
    case 'browser.loading':
    case 'browser.loaded':
      return foldBrowser(history, world, event.at, note);
    case 'schedule': {
      const { type: _, ...decision } = note;
      const before = history.schedules.get(note.uid) ?? [];
      const all = [...before.slice(-19), { at: event.at, source: event.source, ...decision, ...cause }];
      remember(history.schedules, note.uid, all, KEPT_SCHEDULES);
      return;
    }
    case 'autoscale': {
      const before = history.autoscalings.get(note.uid)?.slice(-KEPT_AUTOSCALINGS) ?? [];
      remember(history.autoscalings, note.uid, [...before, { ...note, at: event.at }], KEPT_SCHEDULES);
      return;
    }
    case 'admission':
      foldAdmission(history.admissions, { ...note, at: event.at, source: event.source, ...cause });
      return;
    case 'raft.append': {
      const overwrite = overwriteBy(note.entries, world.members.get(hostOf(event.source)), event.at);
      if (overwrite !== undefined) push(history.overwrites, overwrite);
      return;
    }
    case 'raft.role':
      foldElection(history, event.at, hostOf(event.source), note);
      return;
    case 'internet': {
      const { type: _, ...rest } = note;
      push(history.answers, { at: event.at, ...rest, ...cause });
      addToBucket(history.visits, event.at, countOfVisit(note), addVisits);
      return;
    }
    case 'route':
      push(history.routings, { at: event.at, source: event.source, ...note, ...cause });
      return;
    case 'lookup.failed':
      push(history.lookups, { at: event.at, source: event.source, ...note, ...cause });
      return;
    case 'api.request': {
      const { type: _, object: _object, ...rest } = note;
      push(history.requests, { at: event.at, source: event.source, ...rest, ...cause });
      // Controllers meet conflicts and missing objects in their usual work, and they repeat their heartbeats and reports.
      if (note.code >= 400 && note.code !== 404 && note.code !== 409 && !/\/(leases|events|status)\b/.test(note.path))
        push(history.refusals, { at: event.at, isUser: !note.user.startsWith('system:') });
      return;
    }
    case 'client.end':
      if (!note.isWrite || note.status === 0) return;
      if (!between(history.refusals, event.at - note.took, event.at).some(({ isUser }) => isUser))
        push(history.refusals, { at: event.at });
      return;
    default:
      return;
  }
}

function foldAdmission(admissions: Ring<Admission>, admission: Admission): void {
  const before = (): string => admissions.items.findLast(({ name }) => name === admission.name)?.verdict ?? '';
  if (admission.verdict !== 'allowed' || ['failed', 'ignored'].includes(before())) push(admissions, admission);
}

export function countOfVisit(visit: Pick<VisitRecord, 'status' | 'took'>): VisitCount {
  const result = resultOf(visit);
  const failed = Number(result === 'failed');
  return { answered: 1 - failed, slow: Number(result === 'slow'), rejected: Number(result === 'rejected'), failed };
}

export function addVisits(a: VisitCount, b: VisitCount): VisitCount {
  return {
    answered: a.answered + b.answered,
    slow: a.slow + b.slow,
    rejected: a.rejected + b.rejected,
    failed: a.failed + b.failed,
  };
}

function addToBucket<T>(buckets: Map<number, T>, at: Micros, count: T, add: (a: T, b: T) => T): void {
  const put = (bucket: number, more: T): void => {
    const before = buckets.get(bucket);
    buckets.set(bucket, before === undefined ? more : add(before, more));
  };
  const newest = Math.floor(at / WRITE_BUCKET);
  put(newest, count);
  if (buckets.size <= MAX_BUCKETS) return;
  const all = [...buckets];
  const width = Math.ceil(newest / (MAX_BUCKETS / 4));
  buckets.clear();
  for (const [bucket, more] of all) put(bucket > newest - MAX_BUCKETS / 2 ? bucket : bucket - (bucket % width), more);
}

function foldApply(history: History, world: World, { at, source, cause: fallback }: TraceHead, note: StoreNote): void {
  const changes = newWrites(world, at, note);
  if (changes === undefined) return;
  const index = note.type === 'etcd.apply' ? note.index : 0;
  const entry = world.entries.get(index);
  const why = entry?.cause ?? fallback;
  addToBucket(history.writes, at, changes.length, (a, b) => a + b);
  const together: Revision[] = [];
  for (const change of changes) {
    const before = world.objects.get(change.key)?.value;
    const revision: Revision = {
      at,
      revision: revisionOf(note),
      index,
      key: change.key,
      created: change.version === 1,
      ...(change.value === undefined ? {} : { value: change.value }),
      ...(before === undefined ? {} : { before }),
      ...(why === undefined ? {} : { cause: why }),
      ...(entry?.by === undefined ? {} : { by: entry.by }),
    };
    together.push(revision);
    push(history.revisions, revision);
    if (note !== NO_DATA) noteWrite(history, revision);
    if (note !== NO_DATA) foldWrite(history.chains, world, revision, source);
    const ofKey = history.byKey.get(change.key);
    if (ofKey === undefined) history.byKey.set(change.key, [revision]);
    else if (ofKey.push(revision) > KEPT_PER_KEY) forgetVersions(ofKey, KEPT_PER_KEY / 4);
  }
  remember(history.byRevision, revisionOf(note), together, history.revisions.limit);
}

/** Drops a key's oldest writes. The first write of its newest object stays, because it shows the object's origin. */
export function forgetVersions(writes: Revision[], count: number): void {
  const origin = writes.findLast(({ created }) => created);
  if (writes.splice(0, count).some((one) => one === origin) && origin !== undefined) writes.unshift(origin);
}

function foldOutput(history: History, process: ProcessId, line: OutputLine): void {
  let ring = history.outputs.get(process);
  if (ring === undefined) {
    ring = createRing(KEPT_OUTPUTS);
    remember(history.outputs, process, ring, 3_000);
  }
  push(ring, line);
}

function foldDrop(history: History, event: Extract<TraceEvent, { kind: 'drop' }>): void {
  const { at, connection, packet, where, why, table } = event;
  const dropped = { where, why, ...(event.fault !== undefined && { fault: faultAt(history, event.fault, at) }) };
  push(history.losses, { at, connection, table, ...dropped });
  foldTrips(history.trips, event);
  const { items } = history.messages;
  for (let i = items.length - 1, tried = 0; i >= 0 && tried < 200; i--, tried++) {
    const message = items[i];
    if (message?.connection !== connection || message.packet !== packet) continue;
    items[i] = { ...message, dropped };
    return;
  }
}

/** Sets a key in a map with a limited size and drops the oldest keys. */
function remember<K, V>(map: Map<K, V>, key: K, value: V, limit: number): void {
  map.set(key, value);
  dropOldest(map, limit);
}

/** Revisions and log indexes start again in each cluster, so earlier ones can't be compared with those of the present one. */
export const clusterDeletedAt = ({ deletions }: History): Micros => deletions.items.at(-1)?.at ?? -Infinity;

/** Causes from the nearest to the first one. */
export function chainOf(history: Pick<History, 'causes' | 'joins'>, cause: string | undefined): Cause[] {
  const chain: Cause[] = [];
  const seen = new Set<string>();
  for (let id = cause; id !== undefined && !seen.has(id) && chain.length < 40;) {
    seen.add(id);
    const found = history.causes.get(history.joins.get(id)?.[0] ?? id);
    if (found === undefined) break;
    chain.push(found);
    id = found.parent;
  }
  return chain;
}
