// What a search has to watch in the unchanged run is only known at its end. So the replay for the diagnosis keeps the records
// that probes read, and the probes get them afterwards instead of another replay.
import { Cluster } from '../cluster/cluster.ts';
import { parseTopology } from '../cluster/topology.ts';
import { GodView } from '../observe/god-view.ts';
import { STORE_NOTES } from '../observe/store/store.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { CALLS, isFailedCall } from './fields/goal.ts';
import { withEditsInput } from './fields/tested-change.ts';
import { replayWith, type ProvedRun, type Replay } from './replay.ts';

const TAPED: ReadonlySet<string> = new Set([
  ...STORE_NOTES,
  ...CALLS,
  ...['cause', 'join', 'fault', 'host', 'process', 'container', 'output', 'packet'],
  ...['client.write', 'command.end', 'internet', 'browser.loaded'],
]);

const typeOf = (event: TraceEvent): string => (event.kind === 'note' ? event.note.type : event.kind);

/** Heavy traffic would fill the heap, at about 1 KB a record. */
const MAX_RECORDS = 500_000;

/** Most records are about packets and connections, and probes read few of them. */
function isTaped(event: TraceEvent): boolean {
  if (event.kind === 'packet') return event.protocol === 'pod' && event.label?.status !== undefined;
  if (event.kind === 'connection') return event.state === 'open' || isFailedCall(event);
  return TAPED.has(typeOf(event));
}

export class TapedReplay {
  readonly #run: ProvedRun;
  #cluster: Cluster | undefined;
  /** The batches of records, by virtual second. Undefined: they have been discarded. */
  #tape: TraceEvent[][][] | undefined = [];
  #records = 0;
  #see: ((event: TraceEvent) => void) | undefined;

  constructor(run: ProvedRun) {
    this.#run = withEditsInput(run, []);
  }

  /** Replays the run once, and passes every record to `see`. */
  async record(until: Micros, see: (event: TraceEvent) => void, onSecond: (now: Micros) => void): Promise<void> {
    const topology = parseTopology(this.#run.topology);
    const cluster = new Cluster({ ...this.#run, topology, onTrace: (events) => this.#keep(events) });
    [this.#cluster, this.#see] = [cluster, see];
    while (cluster.now < until) {
      this.#tape?.push([]);
      await cluster.runUntilTime(Math.min(until, cluster.now + SECOND));
      if (this.#records > MAX_RECORDS) this.discard();
      onSecond(cluster.now);
    }
    this.#see = undefined;
  }

  #keep(events: readonly TraceEvent[]): void {
    if (this.#see) for (const event of events) this.#see(event);
    const batch = events.filter(isTaped);
    this.#records += batch.length;
    if (batch.length > 0) this.#tape?.at(-1)?.push(batch);
  }

  /** Frees the memory. From now on, `replay` starts a new cluster, with the same result. */
  discard(): void {
    this.#tape = this.#cluster = undefined;
  }

  /** Plays the tape to the probes, and continues the run if they need more. */
  readonly replay: Replay = async (probesOf, decide) => {
    const [tape, cluster] = [this.#tape, this.#cluster];
    const view = new GodView();
    const probes = probesOf(view);
    const reads = new Set(probes.flatMap((probe) => probe.reads));
    if (!tape || !cluster || [...reads].some((type) => !TAPED.has(type)))
      return replayWith(this.#run, probesOf, decide);
    for (let second = 1; ; second++) {
      const now = second * SECOND;
      if (tape.length < second) tape.push([]);
      if (cluster.now < now) await cluster.runUntilTime(now);
      for (const batch of tape[second - 1] ?? []) {
        const events = batch.filter((event) => reads.has(typeOf(event)));
        view.fold(events);
        for (const event of events) for (const probe of probes) probe.see(event);
      }
      for (const probe of probes) probe.tick?.(now);
      const decision = decide(now, view);
      if (decision !== undefined) return decision;
    }
  };
}
