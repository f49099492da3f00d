import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { beyond, BUDGETS, bytesOf } from './budgets.ts';
import { foldWorld } from '../../observe/model/fold-world.ts';
import { withoutMarkup } from '../../observe/model/page-loads.ts';
import { copyWorld, createWorld, type World } from '../../observe/model/world.ts';

/** Fewest records between two checkpoints. Processing this many takes less than a frame. */
const STRIDE = 3_000;
/** Large records end a segment early, because the journal drops whole segments. */
const MAX_SEGMENT_BYTES = BUDGETS.journal / 8;
/** A checkpoint's reference to an entry of the world. */
const ENTRY_BYTES = 30;
const PACKET_BYTES = 200;

interface Segment {
  readonly start: World;
  /** Most records. */
  readonly most: number;
  readonly events: TraceEvent[];
  bytes: number;
}

/** Checkpoints of the world, and the changes between them. A replay can restore what exceeds the budget. */
export interface Journal {
  segments: Segment[];
}

export function createJournal(): Journal {
  return { segments: [{ start: createWorld(), most: STRIDE, events: [], bytes: 0 }] };
}

/** Records an event that `belongsInJournal`; `world` is the world before it. */
export function record(journal: Journal, world: World, event: TraceEvent): void {
  let segment = journal.segments.at(-1);
  if (segment === undefined || segment.events.length >= segment.most || segment.bytes > MAX_SEGMENT_BYTES) {
    const { objects, processes, sandboxes } = world;
    // A checkpoint copies references to everything, so a large world has fewer of them.
    const most = Math.max(STRIDE, Math.round((objects.size + processes.size + sandboxes.size) / 5));
    journal.segments.splice(0, beyond(journal.segments, bytesOfSegment, BUDGETS.journal).length);
    segment = { start: copyWorld(world), most, events: [], bytes: 0 };
    journal.segments.push(segment);
  }
  const kept = withoutMarkup(withoutRepeats(event, world));
  segment.events.push(kept);
  segment.bytes += kept.kind === 'packet' ? PACKET_BYTES : bytesOf(kept);
}

function bytesOfSegment({ start: { objects, processes, sandboxes, entries, traffic }, bytes }: Segment): number {
  const requests = traffic.links.size + traffic.entries.size;
  return bytes + ENTRY_BYTES * (objects.size + processes.size + sandboxes.size + entries.size + requests);
}

/** Every member applies every entry. Only the first one changes the world. */
function withoutRepeats(event: TraceEvent, { revision }: World): TraceEvent {
  if (event.kind !== 'note' || event.note.type !== 'etcd.apply' || event.note.revision > revision) return event;
  return { ...event, note: { ...event.note, changes: [] } };
}

export function oldest(journal: Journal): Micros {
  return journal.segments[0]?.start.now ?? 0;
}

/** The world after all events up to this time. */
export function worldAt(journal: Journal, at: Micros): World {
  const segment = journal.segments.findLast((one) => one.start.now <= at) ?? journal.segments[0];
  if (segment === undefined) return createWorld();
  const world = copyWorld(segment.start);
  for (const event of segment.events) {
    if (event.at > at) break;
    foldWorld(world, event);
  }
  world.now = at;
  return world;
}
