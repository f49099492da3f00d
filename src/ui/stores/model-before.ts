// The model of a new branch. Up to a moment it is its parent's, so the hub need not send that part of the trace again.
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { NoticeFinder } from '../../observe/notices/finder.ts';
import { NOTICE_RULES } from '../../observe/notices/index.ts';
import type { Series } from '../../observe/series/series.ts';
import { storyUntil, StoryWriter } from '../../observe/story/writer.ts';
import { LOOKAHEAD, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createFlights } from './flights.ts';
import type { CommandChain, CommandChains } from '../../observe/model/command-chains.ts';
import { addVisits, countOfVisit, WRITE_BUCKET, type History } from '../../observe/model/history.ts';
import { oldest, worldAt, type Journal } from './journal.ts';
import { historyAt } from './past.ts';
import { countUntil, push, type Ring } from '../../observe/model/ring.ts';
import type { Model } from './trace-store.ts';
import { foldTrips, type Trip } from '../../observe/model/trips.ts';
import type { World } from '../../observe/model/world.ts';
import { commandFailuresAt } from '../../observe/model/command-failures.ts';

/**
 * The last moment before `at` at which the model can be cut. 0: the journal is too short. A pause moves records by up to `LOOKAHEAD`, so no
 * record of the journal may be that near.
 */
export function cutBefore({ journal, world }: Model, at: Micros): Micros {
  let cut = Math.min(at, world.now) - 2 * LOOKAHEAD;
  for (const { events } of journal.segments.toReversed()) {
    for (let i = countUntil(events, cut + LOOKAHEAD) - 1; i >= 0; i--) {
      const time = events[i]?.at ?? 0;
      if (time < cut) return cut;
      cut = time - LOOKAHEAD - 1;
    }
  }
  return 0;
}

export interface ModelBefore {
  readonly model: Model;
  /** Shows the finder of notices what has happened so far. Run it to its end before the model gets new records. */
  readonly catchUp: Iterable<unknown>;
}

/** A model of its own with all records before `cut`. It checks no invariants, because their state cannot be cut. */
export function modelBefore(parent: Model, cut: Micros): ModelBefore {
  const last = cut - 1;
  const journal = journalAt(parent.journal, last);
  const history = ownHistory(parent, journal, last);
  const checks = new InvariantChecks();
  for (const [name, violation] of parent.checks.broken) if (violation.at < cut) checks.broken.set(name, violation);
  const story = new StoryWriter(storyUntil(parent.story.story(), last));
  const finder = new NoticeFinder(
    (notice) => {
      if (notice.at < cut) return;
      push(history.notices, notice);
      story.notice(notice);
    },
    NOTICE_RULES,
    parent.guard,
  );
  const samples = parent.phases.samples.filter(({ at }) => at < cut);
  const { every } = parent.phases;
  const world = worldAt(journal, last);
  const model: Model = {
    world,
    series: seriesBefore(parent.series, cut, { world, history, journal }),
    flights: createFlights(),
    phases: { samples, every, nextAt: (samples.at(-1)?.at ?? 0) + every },
    checkedUntil: Math.min(cut, parent.checkedUntil ?? cut),
    history,
    journal,
    checks,
    finder,
    story,
    unswept: 0,
    guard: parent.guard,
  };
  return { model, catchUp: show(finder, journal) };
}

/** The second of the cut is counted again from the records that the branch has. */
function seriesBefore(parent: Series, cut: Micros, own: Pick<Model, 'world' | 'history' | 'journal'>): Series {
  const series = parent.before(cut);
  const uncounted = (records: readonly TraceEvent[]): TraceEvent[] =>
    records.slice(countUntil(records, series.until - 1));
  const changes = own.journal.segments
    .flatMap(({ events }) => uncounted(events))
    .filter(({ kind }) => kind !== 'packet');
  for (const record of [...changes, ...uncounted(own.history.messages.items)]) series.see(record, own.world);
  return series;
}

function* show(finder: NoticeFinder, journal: Journal): Iterable<unknown> {
  const [first] = journal.segments;
  if (first !== undefined && oldest(journal) > 0) finder.see(allObjects(first.start));
  for (const { events } of journal.segments) {
    for (const event of events) finder.see(event);
    yield;
  }
}

/** One write that stands for the records that the journal has dropped. */
function allObjects({ now, revision, objects }: World): TraceEvent {
  const note = { type: 'etcd.apply', member: '', index: 0, revision, changes: [...objects.values()] } as const;
  return { kind: 'note', at: now, source: 'kernel', seq: 0, note };
}

/** Only the last segment of a journal grows, so the others are shared. */
function journalAt({ segments }: Journal, last: Micros): Journal {
  const kept = segments.filter(({ start }) => start.now <= last);
  return {
    segments: kept.map((one) => (one === kept.at(-1) ? { ...one, events: until(one.events, last) } : one)),
  };
}

function until<T extends { readonly at: Micros }>(items: readonly T[], last: Micros): T[] {
  return items.filter(({ at }) => at <= last);
}

/** The picture of the past shares parts with the present. A branch writes to them, so it needs copies. */
function ownHistory(model: Model, journal: Journal, last: Micros): History {
  const parent = model.history;
  const past = historyAt(parent, last);
  const chains = chainsAt(parent.chains, last);
  const faults = past.faults.items.map(({ healed, ...span }) =>
    healed === undefined || span.until === undefined ? span : { ...span, healed },
  );
  return {
    ...past,
    causes: new Map([...parent.causes].filter(([, { at }]) => at <= last)),
    joins: new Map(parent.joins),
    pages: pagesOf(past),
    byRevision: new Map([...parent.byRevision].filter(([, [write]]) => write !== undefined && write.at <= last)),
    chains,
    commandFailures: commandFailuresAt(parent.commandFailures, chains, last),
    faults: { ...past.faults, items: faults },
    elections: { ...past.elections, items: past.elections.items.map((span) => ({ ...span })) },
    trips: tripsAt(model, last),
    visits: visitsAt(past.visits, journal, last),
  };
}

/** The pages of a history's own loads, in the order of their last load. */
function pagesOf({ pageLoads, pages }: History): History['pages'] {
  const own: History['pages'] = new Map();
  for (const { page } of pageLoads.items) {
    const result = pages.get(page);
    own.delete(page);
    if (result !== undefined) own.set(page, result);
  }
  return own;
}

/** Later records change a trip. So the connections that have some are read again from the journal. */
function tripsAt({ history, journal }: Model, last: Micros): Ring<Trip> {
  const records = journal.segments.flatMap(({ events }) =>
    events.filter((event) => event.kind === 'connection' || event.kind === 'drop'),
  );
  const changed = new Set(records.slice(countUntil(records, last)).map(({ connection }) => connection));
  const trips = { ...history.trips, items: history.trips.items.filter(({ connection }) => !changed.has(connection)) };
  for (const record of until(records, last)) if (changed.has(record.connection)) foldTrips(trips, record);
  return { ...trips, items: trips.items.toSorted((a, b) => a.at - b.at) };
}

/** The last bucket may hold later visits, so it is counted again. */
function visitsAt(visits: History['visits'], { segments }: Journal, last: Micros): History['visits'] {
  const bucket = Math.floor(last / WRITE_BUCKET);
  const answers = segments
    .flatMap(({ events }) => events.slice(countUntil(events, bucket * WRITE_BUCKET - 1)))
    .flatMap((event) => (event.kind === 'note' && event.note.type === 'internet' ? [countOfVisit(event.note)] : []));
  if (answers.length > 0) visits.set(bucket, answers.reduce(addVisits));
  else visits.delete(bucket);
  return visits;
}

function chainsAt({ list }: CommandChains, last: Micros): CommandChains {
  const commands = until(list, last).map(({ ended, ...command }): CommandChain => {
    const hasEnded = ended !== undefined && ended <= last;
    const causes = [...command.causes];
    const later = causes.findIndex(([, cause]) => cause !== undefined && cause.at > last);
    return {
      ...command,
      ...(hasEnded ? { ended } : { printed: '' }),
      causes: new Map(later < 0 ? causes : causes.slice(0, later)),
      servers: new Map(command.servers),
      watches: new Map(
        [...command.watches].flatMap(([process, all]) =>
          until(all, last).length > 0 ? [[process, until(all, last)]] : [],
        ),
      ),
      relayed: new Map(command.relayed),
      packets: until(command.packets, last),
      calls: until(command.calls, last),
      notes: until(command.notes, last),
      writes: until(command.writes, last),
    };
  });
  const pairs = commands.flatMap((command) =>
    [command.id, ...command.causes.keys()].map((id) => [id, command] as const),
  );
  return { list: commands, byCause: new Map(pairs) };
}
