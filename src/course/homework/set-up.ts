// Checks that a recorded run starts as its lesson demands. The page begins a set-up at no fixed time, so the grader cannot run its own.
// It replays the student's inputs instead, and the lesson's interpreter follows them.
import { SETUP_SESSION } from '../../cli/terminal/messages.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { actionsOf, messageOf } from '../../proof/actions.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { stableStringify } from '../../lib/json.ts';
import { MILLISECOND, SECOND, type Micros } from '../../sim/env.ts';
import { checkFault } from '../../sim/kernel/inputs.ts';
import type { Input, InputAction, Recording } from '../../sim/session.ts';
import type { Judge, Start } from '../judge.ts';
import type { Lesson } from '../lesson.ts';
import { prepare, ScriptError, type Driver } from '../script.ts';
import { HomeworkError } from './fields.ts';

/** The page may have seen the end of a wait this much earlier than the grader. */
const SLACK = 2 * SECOND;
const FINE_LOOK = 50 * MILLISECOND;
const FOREIGN = "The run does not start with the lesson's set-up, or the student acted before its end.";

/** A cluster that has all recorded inputs. */
export interface Replay {
  readonly cluster: Cluster;
  /** Resolves when the judge has seen all records before this time. */
  runTo(at: Micros): Promise<void>;
}

/** Throws HomeworkError if the run has another seed, other machines, or lacks the lesson's own recording. */
export function checkStart(lesson: Lesson, seed: number, run: Recording): void {
  const { recording: own } = lesson;
  if (run.seed !== seed) throw new HomeworkError("The run's seed does not belong to this name and assignment.");
  const given = parseTopology(run.topology);
  // The page chooses the gateway, the secret and, unless the lesson does, the cloud.
  const { door, secret, cloud } = given;
  const wanted = parseTopology({ ...(own?.topology ?? { cloud, ...lesson.machines }), door, secret });
  if (stableStringify(given) !== stableStringify(wanted))
    throw new HomeworkError('The run has other machines than the lesson.');
  if (own === undefined) return;
  const first = run.inputs.slice(0, own.inputs.length);
  if (run.epoch !== own.epoch || stableStringify(first) !== stableStringify(own.inputs))
    throw new HomeworkError(FOREIGN);
}

/** Replays up to the first step. Throws HomeworkError if an input is missing or foreign, or if a command of the set-up fails. */
export async function followSetUp(judge: Judge, replay: Replay): Promise<Start> {
  const { lesson } = judge;
  const follower = new Follower(replay, replay.cluster.kernel.inputs.slice(lesson.recording?.inputs.length ?? 0));
  if (lesson.recording === undefined) await replay.cluster.boot();
  else await replay.runTo(lesson.recording.until);
  try {
    const start = await prepare(withFineLooks(lesson), judge, follower);
    follower.check();
    return start;
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    follower.check();
    throw new HomeworkError(`Line ${error.line} of the lesson's set-up fails in this run.`);
  }
}

/** Only the first input tells at which times the page looked. The waits before it must not end later than in the page. */
function withFineLooks(lesson: Lesson): Lesson {
  const first = lesson.setup.findIndex(({ kind }) => kind === 'line');
  const setup = lesson.setup.map((command, i) =>
    command.kind === 'wait' && (first < 0 || i < first)
      ? { ...command, every: FINE_LOOK, lasts: Math.max(0, command.lasts - command.every) }
      : command,
  );
  return { ...lesson, setup };
}

/** Gives no input. It goes to the next recorded one, which must be the same. */
class Follower implements Driver {
  readonly #replay: Replay;
  /** The last one comes next. */
  readonly #left: Input[];
  /** The time that the interpreter has asked for beyond the next input. */
  #owed: Micros = 0;
  /** The interpreter may ignore an error of `input`. */
  #isForeign = false;

  constructor(replay: Replay, inputs: readonly Input[]) {
    this.#replay = replay;
    this.#left = inputs.filter((input) => !isHarmless(input)).reverse();
  }

  now(): Micros {
    return this.#replay.cluster.now;
  }

  async input(action: InputAction): Promise<void> {
    const { world, faults } = this.#replay.cluster.kernel;
    if (action.kind === 'fault') checkFault(world, faults, action.command);
    const next = this.#left.pop();
    const at = next?.at ?? -1;
    this.#isForeign ||= at < this.now() || stableStringify(next) !== stableStringify({ ...action, at });
    this.check();
    this.#owed = 0;
    await this.#replay.runTo(at);
  }

  async runTo(at: Micros): Promise<void> {
    for (let next = this.#left.at(-1); next !== undefined && next.at < at; next = this.#left.at(-1)) {
      this.#isForeign ||= next.at < this.now();
      await this.#replay.runTo(next.at);
      if (this.#isRequested(next)) this.#left.pop();
      else {
        this.#owed += at - next.at;
        this.#isForeign ||= this.#owed > SLACK;
        return this.check();
      }
    }
    await this.#replay.runTo(at);
  }

  /** A line of the set-up can compute a fault, which the page then injects. */
  #isRequested(input: Input): boolean {
    const { sessions } = this.#replay.cluster.view;
    const { fault, ...rest } = sessions.get(SETUP_SESSION) ?? { text: '', prompt: false };
    if (input.kind !== 'fault' || input.command !== fault) return false;
    sessions.set(SETUP_SESSION, rest);
    return true;
  }

  check(): void {
    if (this.#isForeign) throw new HomeworkError(FOREIGN);
  }
}

/** The page answers the set-up's downloads, and a student can look around while the set-up runs. */
function isHarmless(input: Input): boolean {
  const message = messageOf(input);
  if (message?.session === SETUP_SESSION) return message.kind === 'answer';
  if (message?.kind === 'file' || message?.kind === 'stdin') return false;
  return actionsOf([input]).every(({ isReadOnly, text }) => isReadOnly && !/[$`|<]|curl/.test(text));
}
