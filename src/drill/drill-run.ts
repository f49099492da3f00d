import type { TerminalInput } from '../cli/terminal/messages.ts';
import { Cluster, DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { topologyJson, type Topology } from '../cluster/topology.ts';
import type { GodView } from '../observe/god-view.ts';
import type { VisitRecord } from '../observe/model/history.ts';
import { RunObserver } from '../observe/model/observer.ts';
import { StoryWriter } from '../observe/story/writer.ts';
import { withNeededFormat } from '../recording/format.ts';
import { BUILD } from '../sim/build.ts';
import { MILLISECOND, MINUTE, type Micros } from '../sim/env.ts';
import type { Recording } from '../sim/session.ts';
import type { TraceEvent } from '../sim/trace.ts';

/** The drill cannot go on. The message tells the user why. */
export class DrillObstacle extends Error {}

export interface LineResult {
  /** Undefined: the line did not end in time, and Ctrl-C has stopped it. */
  readonly status: number | undefined;
  readonly output: string;
}

const SESSION = 1;
const POLL_INTERVAL = 250 * MILLISECOND;
const MAX_QUOTED = 400;

/** One cluster of a drill, with the readers of its trace. Only recorded inputs change it. */
export class DrillRun {
  /** The stored objects and the containers at present. */
  readonly view: GodView;
  readonly topology: Topology;
  /** All visits, in the order of their ends. */
  readonly visits: VisitRecord[] = [];
  readonly #cluster: Cluster;
  readonly #seed: number;
  readonly #observer = new RunObserver();
  readonly #story = new StoryWriter();
  readonly #listeners: ((event: TraceEvent) => void)[] = [];
  /** The beginnings of the unfinished visits, by cause. */
  readonly #open = new Map<string, Micros>();
  #status: number | undefined;

  constructor(topology: Partial<Topology>, seed: number) {
    this.#seed = seed;
    this.#cluster = new Cluster({ topology, seed, onTrace: (events) => events.forEach((event) => this.#see(event)) });
    this.view = this.#cluster.view;
    this.topology = this.#cluster.topology;
  }

  #see(event: TraceEvent): void {
    this.#observer.see(event);
    this.#story.see(event);
    for (const listener of this.#listeners) listener(event);
    if (event.kind === 'cause' && event.action.by === 'visitor') this.#open.set(event.id, event.at);
    if (event.kind !== 'note') return;
    const { at, cause = '', note } = event;
    if (note.type === 'command.end') this.#status = note.status;
    if (note.type !== 'internet') return;
    this.visits.push({ ...note, at, cause });
    this.#open.delete(cause);
  }

  get now(): Micros {
    return this.#cluster.now;
  }

  /** Each visit that began before this time has ended. */
  get visitsKnownUntil(): Micros {
    return this.#open.values().next().value ?? this.now;
  }

  /** Runs until the present visits have ended. */
  async finishVisits(): Promise<void> {
    const { now } = this;
    await this.until(() => this.visitsKnownUntil >= now, MINUTE);
  }

  /** The input of diagnoses and explanations. */
  get model() {
    const { world, history } = this.#observer;
    return { world, history, now: this.now, epoch: DEFAULT_EPOCH };
  }

  /** The listener hears each later record. */
  listen(listener: (event: TraceEvent) => void): void {
    this.#listeners.push(listener);
  }

  async boot(): Promise<void> {
    if (!(await this.#cluster.boot())) throw new DrillObstacle('The cluster did not start.');
    this.#send({ session: SESSION, kind: 'open' });
    await this.runFor(POLL_INTERVAL);
  }

  runFor(duration: Micros): Promise<void> {
    return this.#cluster.runFor(duration);
  }

  /** Looks four times a second. Returns false if the condition does not hold within `limit`. */
  async until(holds: () => boolean, limit: Micros): Promise<boolean> {
    const end = this.now + limit;
    while (!holds()) {
      if (this.now >= end) return false;
      await this.runFor(Math.min(POLL_INTERVAL, end - this.now));
    }
    return true;
  }

  /** Writes a file on the laptop. */
  save(path: string, text: string): Promise<void> {
    return this.#cluster.save(path, text);
  }

  /** Types a line on the laptop, without waiting for it. */
  enter(line: string): void {
    this.view.sessions.set(SESSION, { text: '', prompt: false });
    this.#send({ session: SESSION, kind: 'line', text: line });
  }

  /** Types a line on the laptop and waits for its end, for `limit`, or until `givesUp` holds. */
  async type(line: string, limit: Micros = 2 * MINUTE, shouldAbort = () => false): Promise<LineResult> {
    const end = this.now + limit;
    const hasEnded = () => this.view.sessions.get(SESSION)?.prompt === true;
    this.enter(line);
    do await this.#cluster.runAnswering(hasEnded, POLL_INTERVAL);
    while (!hasEnded() && this.now < end && !shouldAbort());
    const output = this.view.sessions.get(SESSION)?.text ?? '';
    if (hasEnded()) return { status: this.#status, output };
    this.#send({ session: SESSION, kind: 'interrupt' });
    await this.runFor(POLL_INTERVAL);
    return { status: undefined, output };
  }

  /** Types a line and returns its output. Throws DrillObstacle unless it succeeds. */
  async must(line: string, limit?: Micros): Promise<string> {
    const { status, output } = await this.type(line, limit);
    if (status === 0) return output;
    const end = status === undefined ? 'timed out' : 'failed';
    throw new DrillObstacle(`"${line.slice(0, MAX_QUOTED)}" ${end}: ${output.trim().slice(-MAX_QUOTED)}`);
  }

  /** Takes the words after `fault`: `power-off worker-2`. */
  fault(command: string): void {
    this.#cluster.kernel.faults.check(command);
    this.#cluster.fault(command);
  }

  #send(message: TerminalInput): void {
    this.#cluster.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
  }

  /** The run so far. */
  recording(): Recording {
    const { kernel } = this.#cluster;
    const story = new StoryWriter(this.#story.story());
    for (const notice of this.model.history.notices.items) story.notice(notice);
    return withNeededFormat({
      format: 'kubarium/2',
      build: BUILD,
      seed: this.#seed,
      topology: topologyJson(this.topology),
      epoch: DEFAULT_EPOCH,
      inputs: kernel.inputs,
      choices: kernel.choices.all(),
      until: this.now,
      hash: kernel.hash(),
      story: story.story(),
    });
  }
}
