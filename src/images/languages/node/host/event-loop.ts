// Runs a program's turns, and lets virtual time pass for their steps.
import { LimitError, limitText, MEBIBYTE } from '../../../../lib/limits.ts';
import { LOOKAHEAD, MILLISECOND, SECOND, type Deferred, type Micros } from '../../../../sim/env.ts';
import type { Task } from '../../../../unix/task.ts';
import { MAX_STACK, MAX_TURN_STEPS, MAX_WAITING_EVENTS, STEPS_PER_MICROSECOND } from '../limits.ts';
import type { ProcessUsage, Start, Turn } from '../protocol.ts';
import { callsOf } from './calls.ts';
import { MODULES, type Engine, type EngineUser } from './engine.ts';
import { EngineFailure, type Instance } from './instance.ts';
import { heapIsFull, MemoryAccount, OutOfMemory } from './memory.ts';
import { engineFor, freeHeap, newHeap, prepareEngine } from './pool.ts';
import { Exit, type NodeProcess, type Timing } from './process.ts';

/** The host's work for a turn, and for a character of output. */
const TURN_STEPS = 2_000;
const OUTPUT_STEPS = 50;
/** Shorter work adds up before the process waits for it. */
const MIN_WORK = MILLISECOND;
/** Output within this time is one write. */
const OUTPUT_GRAIN = 10 * MILLISECOND;

/** A longer turn writes its uptime into this file in the machine's memory. */
const LONG_TURN = SECOND;
const LONG_TURN_FILE = '/run/node-long-turn';

/** A larger heap gets extra collections. They take no virtual time. Between them, the program works this many times as long as one needs. */
const SMALL_HEAP = 4 * MEBIBYTE;
const WORK_PER_COLLECTION = 8;

const AT_ONCE: Timing = { due: 0, spins: 0 };

interface Waiting extends Timing {
  readonly turn: Turn;
  readonly cause: string | undefined;
}

/** `at`: the time since the start of the turn. */
type Effect = { readonly at: Micros } & ({ readonly action: () => void } | { readonly stream: string; text: string });

/** Undefined: the process continues. */
type End = { readonly error: unknown } | undefined;

class EventLoop implements NodeProcess, EngineUser {
  readonly task: Task;
  readonly call: (request: string) => string;
  spins = 0;
  readonly #heap = newHeap(this);
  readonly #memory: MemoryAccount;
  readonly #startedAt: Micros;
  readonly #cleanups: (() => void)[] = [];
  #waiting: Waiting[] = [];
  #unfinished = 0;
  #arrived: Deferred<void> | undefined;
  #effects: Effect[] = [];
  /** Set during a turn. */
  #instance: Instance | undefined;
  /** Work of earlier turns for which no time has passed yet. */
  #owed: Micros = 0;
  #cpu: Micros = 0;
  /** A value of `#cpu`. */
  #nextCollection: Micros = 0;
  #hasEnded = false;

  constructor(task: Task) {
    this.task = task;
    this.#memory = new MemoryAccount(task);
    this.#startedAt = task.env.uptime();
    this.call = callsOf(this);
  }

  emit(handle: number, event: unknown, timing = AT_ONCE): void {
    if (this.#hasEnded) return;
    this.#waiting.push({ turn: { handle, event }, cause: this.task.env.cause(), ...timing });
    this.#unfinished++;
    this.#arrived?.resolve();
    this.#arrived = undefined;
  }

  defer(action: () => void): void {
    if (this.#instance === undefined) action();
    else this.#effects.push({ at: this.#elapsed, action });
  }

  print(stream: 'stdout' | 'stderr', text: string): void {
    this.charge(OUTPUT_STEPS * text.length);
    this.check();
    const [last, at] = [this.#effects.at(-1), this.#elapsed];
    if (last !== undefined && 'stream' in last && last.stream === stream && at - last.at < OUTPUT_GRAIN)
      last.text += text;
    else this.#effects.push({ at, stream, text });
  }

  charge(steps: number): void {
    this.#instance?.charge(steps);
  }

  onExit(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  ahead(): Micros {
    return this.#owed + this.#elapsed;
  }

  usage(): ProcessUsage {
    const uptime = this.task.env.uptime() + this.ahead() - this.#startedAt;
    const heap = this.#instance?.heapSize ?? 0;
    return { uptime, cpu: this.#cpu + this.#elapsed, heap, resident: this.#memory.resident };
  }

  now(): number {
    this.check();
    return Math.floor((this.task.env.now() + this.ahead()) / MILLISECOND);
  }

  check(): void {
    if (this.#instance === undefined) return;
    this.#memory.grow(this.#instance.heapSize);
    if (this.#instance.steps > MAX_TURN_STEPS)
      throw new LimitError(`${MAX_TURN_STEPS} steps of JavaScript without a return to the event loop`);
    if (this.#unfinished > MAX_WAITING_EVENTS) throw new LimitError(`${MAX_WAITING_EVENTS} waiting events`);
  }

  get #elapsed(): Micros {
    const steps = this.#instance === undefined ? 0 : Math.min(TURN_STEPS + this.#instance.steps, MAX_TURN_STEPS);
    return Math.floor(steps / STEPS_PER_MICROSECOND);
  }

  async run(start: Start): Promise<number> {
    const { task } = this;
    this.#waiting.push({ turn: { start }, cause: task.env.cause(), ...AT_ONCE });
    try {
      for (;;) {
        if (this.#waiting.length === 0) await task.wait((this.#arrived = task.env.deferred<void>()).promise);
        const batch = this.#waiting;
        this.#waiting = [];
        for (const waiting of batch) await this.#handle(waiting);
      }
    } catch (error) {
      this.#close();
      return await this.#exitCode(error);
    }
  }

  async #handle({ turn, cause, due, spins, onStart }: Waiting): Promise<void> {
    const { task } = this;
    const early = due - task.env.uptime() - this.#owed;
    if (early > 0) await task.sleep(Math.max(early, LOOKAHEAD));
    // Many endless loops in one window of the simulation would make their machine's worker miss its deadline.
    while (task.env.uptime() - Number(task.env.disk.read(LONG_TURN_FILE)) < LOOKAHEAD) await task.sleep(LOOKAHEAD);
    task.checkAlive();
    this.#unfinished--;
    onStart?.();
    this.spins = spins;
    const { took, end } = task.env.because(cause, () => this.#turn(turn));
    // The container may be killed while the time passes.
    if (end === undefined) this.#memory.report();
    else freeHeap(this.#heap);
    let done = 0;
    for (const effect of this.#effects.splice(0)) {
      await this.#work(effect.at - done);
      done = effect.at;
      if ('action' in effect) task.env.because(cause, effect.action);
      else await (effect.stream === 'stdout' ? task.print(effect.text) : task.printError(effect.text));
      task.checkAlive();
    }
    await this.#work(took - done);
    if (end !== undefined) throw end.error;
  }

  #turn(turn: Turn): { readonly took: Micros; readonly end: End } {
    const engine = engineFor(this.#heap);
    let end: End;
    this.#instance = engine.instance;
    try {
      engine.turn(this, JSON.stringify(turn));
    } catch (error) {
      end = { error };
    }
    const took = this.#elapsed;
    this.#instance = undefined;
    this.#cpu += took;
    if (end === undefined) end = this.#collectCycles(engine);
    if (took >= LONG_TURN) this.task.env.disk.write(LONG_TURN_FILE, String(this.task.env.uptime()), 'memory');
    return { took, end };
  }

  /** This build of QuickJS counts allocations and not their bytes. So it would keep a few cycles with large data until the heap is full. */
  #collectCycles(engine: Engine): End {
    if (engine.instance.heapSize <= SMALL_HEAP || this.#cpu < this.#nextCollection) return undefined;
    try {
      engine.collectCycles();
      // Only a second collection shows the cost of the data in use. More garbage must not lead to a longer pause.
      this.#nextCollection = this.#cpu + (WORK_PER_COLLECTION * engine.collectCycles()) / STEPS_PER_MICROSECOND;
      return undefined;
    } catch (error) {
      return { error };
    }
  }

  /** Long work goes in pieces, so that metrics show it while it lasts. */
  async #work(time: Micros): Promise<void> {
    for (this.#owed += time; this.#owed >= MIN_WORK;) {
      const piece = Math.min(this.#owed, SECOND / 10);
      await this.task.work(piece);
      this.#owed -= piece;
    }
  }

  #close(): void {
    this.#hasEnded = true;
    freeHeap(this.#heap);
    this.#memory.free();
    for (const cleanup of this.#cleanups) cleanup();
  }

  async #exitCode(thrown: unknown): Promise<number> {
    const { task } = this;
    const error = thrown instanceof EngineFailure && thrown.reason === 'memory' ? heapIsFull() : thrown;
    if (error instanceof Exit) return error.code;
    if (error instanceof OutOfMemory) {
      if (error.message !== '') await task.printError(`${task.name}: ${error.message}\n`);
      this.#memory.exhaust();
      return 137;
    }
    if (!(error instanceof EngineFailure)) throw error;
    const problem =
      error.reason === 'stack'
        ? limitText(`${MAX_STACK / 1024} KiB for the JavaScript stack`)
        : 'the JavaScript engine cannot continue this program';
    await task.printError(`${task.name}: ${problem}\n`);
    return 1;
  }
}

/** Runs a program to its end and returns its exit code. */
export async function runProgram(
  task: Task,
  given: Pick<Start, 'program' | 'argv' | 'execArgv' | 'version'>,
): Promise<number> {
  await task.wait(task.env.load(prepareEngine));
  return new EventLoop(task).run({
    ...given,
    env: Object.fromEntries(task.vars),
    pid: task.pid,
    ppid: task.parent?.pid ?? 0,
    tty: task.tty,
    seed: [0, 1, 2, 3].map(() => parseInt(task.env.random.hex(8), 16)),
    modules: MODULES,
  });
}
