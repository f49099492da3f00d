// Runs the commands of a lesson. The page and the checker use this one interpreter.
import { SETUP_SESSION, type TerminalInput } from '../cli/terminal/messages.ts';
import { spanText } from '../observe/queries/value.ts';
import { parseTopology } from '../cluster/topology.ts';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '../sim/env.ts';
import type { InputAction } from '../sim/session.ts';
import { BROWSER_USAGE, browserInputOf, isBrowserLine } from './browser-lines.ts';
import type { Judge, Start } from './judge.ts';
import type { Command, Lesson, Line, Script, Wait } from './lesson.ts';

/** A run, as the interpreter drives it. The run's trace goes to the judge. */
export interface Driver {
  now(): Micros;
  /** Rejects a fault that cannot happen. */
  input(action: InputAction): Promise<void>;
  /** Runs to this time and pauses. Resolves when the judge has seen the trace. */
  runTo(at: Micros): Promise<void>;
}

export class ScriptError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

const MAX_BOOT = 3 * MINUTE;
const MAX_LOAD = MINUTE;
const MAX_COMMAND = 5 * MINUTE;
/** The load balancer finishes its first checks before the first command. */
const SETTLE = 5 * SECOND;
/** Most commands finish before the first poll. Each poll costs the page a round trip. */
const FIRST_POLL_DELAY = 100 * MILLISECOND;
const MAX_QUOTED = 400;

/** Runs commands one after another in one terminal. */
export class Interpreter {
  readonly #judge: Judge;
  readonly #driver: Driver;
  readonly #session: number;
  /** Queries about events count from the last line on. */
  since: Micros;
  #running: Line | undefined;

  constructor(judge: Judge, driver: Driver, session: number) {
    this.#judge = judge;
    this.#driver = driver;
    this.#session = session;
    this.since = driver.now();
  }

  async run(command: Command): Promise<void> {
    switch (command.kind) {
      case 'let':
        return this.#judge.set(command.name, this.#judge.ask(command.text, this.since));
      case 'run':
        return this.#runFor(command.duration);
      case 'wait':
        return this.wait(command);
      case 'write':
        return this.write(command);
      case 'line':
        if (isBrowserLine(command.text)) return this.#browse(command);
        return /^fault\s/.test(command.text) ? this.#inject(command) : this.#type(command);
    }
  }

  #runFor(duration: Micros): Promise<void> {
    return this.#driver.runTo(this.#driver.now() + duration);
  }

  write({ path, text, isVerbatim }: Lesson['files'][number]): Promise<void> {
    const filled = isVerbatim ? text : this.#judge.command(text);
    return this.#send({ session: this.#session, kind: 'file', path, text: filled });
  }

  #send(message: TerminalInput): Promise<void> {
    return this.#driver.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
  }

  async wait({ line, text, lasts, within, every }: Omit<Wait, 'kind'>): Promise<void> {
    const end = this.#driver.now() + within;
    for (let heldSince: Micros | undefined; ; await this.#runFor(every)) {
      const now = this.#driver.now();
      heldSince = this.#judge.holds(text, this.since) ? (heldSince ?? now) : undefined;
      if (heldSince !== undefined && now - heldSince >= lasts) return;
      if (heldSince === undefined && now >= end)
        throw new ScriptError(line, `"${this.#judge.command(text)}" did not become true within ${spanText(within)}`);
    }
  }

  async #inject({ line, text, result }: Line): Promise<void> {
    try {
      await this.#driver.input({ kind: 'fault', command: this.#judge.command(text).replace(/^fault\s+/, '') });
    } catch (error) {
      if (result === 'success') throw new ScriptError(line, error instanceof Error ? error.message : String(error));
    }
    if (this.#running === undefined) this.since = this.#driver.now();
    await this.#runFor(MILLISECOND);
  }

  /** Waits for the load to end, but doesn't mind if it fails, because that is often the lesson's point. */
  async #browse({ line, text, result }: Line): Promise<void> {
    const filled = this.#judge.command(text);
    const input = browserInputOf(filled);
    if (input === undefined) throw new ScriptError(line, `"${filled}" doesn't match ${BROWSER_USAGE}`);
    const { loads } = this.#judge.facts.browser;
    const [before, start] = [loads.at(-1), this.#driver.now()];
    if (this.#running === undefined) this.since = start;
    await this.#send({ session: this.#session, kind: 'browser', input });
    if (result === 'unawaited' || input.do === 'repeat') return;
    while (loads.at(-1) === before && this.#driver.now() - start < MAX_LOAD) await this.#runFor(FIRST_POLL_DELAY);
    if (loads.at(-1) === before && result === 'success') throw new ScriptError(line, `"${filled}" loaded nothing`);
  }

  async #type(command: Line): Promise<void> {
    await this.#awaitPrompt();
    this.since = this.#driver.now();
    this.#running = command;
    await this.#send({ session: this.#session, kind: 'line', text: this.#judge.command(command.text) });
    if (command.result !== 'unawaited') await this.#awaitPrompt();
  }

  async #awaitPrompt(): Promise<void> {
    if (this.#running === undefined) return;
    const { line, text, result } = this.#running;
    this.#running = undefined;
    const { facts } = this.#judge;
    const endOf = () => facts.commands.findLast(({ session, at }) => session === this.#session && at >= this.since);
    const quoted = `"${this.#judge.command(text)}"`;
    for (let pause = FIRST_POLL_DELAY; endOf() === undefined; pause = Math.min(2 * pause, SECOND)) {
      if (this.#driver.now() - this.since > MAX_COMMAND) {
        await this.#send({ session: this.#session, kind: 'interrupt' });
        throw new ScriptError(line, `${quoted} did not finish within ${spanText(MAX_COMMAND)}`);
      }
      await this.#runFor(pause);
    }
    const { status = 0, output = '' } = endOf() ?? {};
    if (status !== 0 && result === 'success')
      throw new ScriptError(line, `${quoted} exited with code ${status}: ${output.trim().slice(-MAX_QUOTED)}`);
  }
}

/** Throws ScriptError. `session`: the terminal that gets the lines. */
export async function runScript(script: Script, judge: Judge, driver: Driver, session = 1): Promise<void> {
  const interpreter = new Interpreter(judge, driver, session);
  for (const command of script) await interpreter.run(command);
}

/** Waits until a new cluster is ready for its first command. */
export function bootScript(machines: Lesson['machines']): Script {
  const { workers, controlPlanes, controlPlaneNodes, bare, empty } = parseTopology(machines);
  const text = `ready-nodes ${workers + (controlPlaneNodes ? controlPlanes : 0)}`;
  const ready: Wait = { kind: 'wait', line: 1, text, lasts: 0, within: MAX_BOOT, every: 2 * SECOND };
  return [...(bare || empty ? [] : [ready]), { kind: 'run', line: 1, duration: SETTLE }];
}

/** Waits for the cluster, runs the set-up and opens the first step. Throws ScriptError. */
export async function prepare(
  lesson: Lesson,
  judge: Judge,
  driver: Driver,
  onProgress?: (done: number, total: number) => void,
): Promise<Start> {
  const interpreter = new Interpreter(judge, driver, SETUP_SESSION);
  if (lesson.recording === undefined) for (const command of bootScript(lesson.machines)) await interpreter.run(command);
  for (const file of lesson.files) await interpreter.write(file);
  for (const [i, command] of lesson.setup.entries()) {
    onProgress?.(i + 1, lesson.setup.length + 1);
    await interpreter.run(command);
  }
  await driver.runTo(driver.now() + FIRST_POLL_DELAY);
  return judge.begin(driver.now());
}
