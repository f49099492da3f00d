// Plays the builder as the page does: it types each part's commands, and reads the goals.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { topologyJson } from '../cluster/topology.ts';
import { LessonRun } from '../course/check/lesson-run.ts';
import { goalsOf, type ShownGoal } from '../course/goals.ts';
import { parseLesson } from '../course/parse.ts';
import { must } from '../lib/assert.ts';
import { InvariantChecks } from '../observe/invariants/index.ts';
import { foldWorld } from '../observe/model/fold-world.ts';
import { createWorld } from '../observe/model/world.ts';
import type { PartName } from '../observe/selectors/installed-parts.ts';
import { MINUTE, SECOND, type Micros } from '../sim/env.ts';
import type { Recording } from '../sim/session.ts';
import { addCommands, openTargets, PARTS } from './parts.ts';

const LESSONS = fileURLToPath(new URL('../lessons/', import.meta.url));
export const LESSON_TEXT = readFileSync(`${LESSONS}08-build-a-cluster.md`, 'utf8');
export const LESSON = must(parseLesson(LESSON_TEXT).lesson);
export const DEPLOY = 'kubectl apply -f shop.yaml';
export const VISIT = 'visit http://203.0.113.100 every 1s';

export class Builder {
  readonly world = createWorld();
  readonly invariants = new InvariantChecks();
  readonly run: LessonRun;
  /** The commands and their output, for failure messages. */
  transcript = '';
  readonly #seed: number;

  constructor(seed: number, lesson = LESSON) {
    this.#seed = seed;
    this.run = new LessonRun(lesson, seed, (event) => {
      foldWorld(this.world, event);
      this.invariants.seeOne(event);
    });
  }

  get goals(): ShownGoal[] {
    return goalsOf(this.run.judge, 0);
  }

  get nextGoal(): ShownGoal | undefined {
    return this.goals.find(({ mark }) => mark !== 'met');
  }

  /** Returns false at the first line that fails, or that is interrupted after the timeout. */
  async attempt(lines: readonly string[], timeout: Micros = 6 * MINUTE): Promise<boolean> {
    const { cluster, judge } = this.run;
    for (const line of lines) {
      const output = await cluster.type(line, timeout);
      await cluster.runFor(SECOND / 10);
      this.transcript += `[${Math.round(cluster.now / SECOND)} s] $ ${line}\n${output.slice(-400)}\n`;
      if (output.endsWith('^C') || judge.facts.commands.at(-1)?.status !== 0) return false;
    }
    return true;
  }

  async type(...lines: readonly string[]): Promise<void> {
    if (!(await this.attempt(lines))) this.#fail('A command failed.');
  }

  /** The commands for the part's first open target, if it has one. */
  commandsFor(name: PartName): string[] {
    const part = must(PARTS.find((part) => part.name === name));
    const [target] = openTargets(this.world, this.run.cluster.topology, part);
    return target === undefined ? [] : addCommands(this.world, part, target);
  }

  async add(...names: readonly PartName[]): Promise<void> {
    for (const name of names) await this.type(...this.commandsFor(name));
  }

  /** Waits for a function, or for a condition in the lessons' language. */
  async until(condition: string | (() => boolean), timeout: Micros = 4 * MINUTE): Promise<void> {
    const { cluster, judge } = this.run;
    const start = cluster.now;
    while (!(typeof condition === 'string' ? judge.holds(condition, start) : condition())) {
      if (cluster.now - start > timeout) this.#fail(`Timed out waiting for ${String(condition)}.`);
      await cluster.runFor(SECOND);
    }
  }

  untilGoals(count: number, timeout?: Micros): Promise<void> {
    return this.until(() => this.goals.slice(0, count).every(({ mark }) => mark === 'met'), timeout);
  }

  recording(): Recording {
    const { cluster } = this.run;
    return {
      format: 'kubarium/2',
      seed: this.#seed,
      epoch: DEFAULT_EPOCH,
      topology: topologyJson(cluster.topology),
      inputs: [...cluster.kernel.inputs],
      until: cluster.now,
      hash: cluster.hash(),
    };
  }

  #fail(message: string): never {
    const state = JSON.stringify([this.nextGoal, ...this.run.judge.errors]);
    throw new Error(`${message} ${state}\n${this.transcript.slice(-2_500)}`);
  }
}
