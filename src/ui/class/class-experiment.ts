// The teacher's experiment on a student's page.
import type { Clock, ToStudent } from '../../class/protocol.ts';
import type { Move } from '../../course/experiment/play.ts';
import { parseMoves } from '../../course/experiment/stored-play.ts';
import type { Comparison } from '../experiment/comparison.ts';
import { playInText } from '../experiment/link.ts';
import { openExperiment, useOpenExperiment } from '../experiment/open-experiment.ts';
import type { Page } from '../session/page.ts';

/** The experiment as a student has received it. It is whole when it has a clock. */
export interface ClassExperiment {
  readonly number: number;
  /** It stays the same after the teacher's Undo or reload. */
  readonly play: string;
  readonly moves: Move[];
  clock?: Clock;
}

/** The class's experiment after a message of the relay. */
export function receivedExperiment(
  known: ClassExperiment | undefined,
  message: ToStudent,
): ClassExperiment | undefined {
  if (message.t === 'run') return undefined;
  if (message.t === 'experiment') return { number: message.run, play: message.play, moves: [] };
  if (message.t === 'moves') known?.moves.push(...parseMoves(message.moves));
  if (message.t === 'clock' && known !== undefined) known.clock = message.clock;
  return known;
}

/** A student's execution of the teacher's experiment. Only the teacher's clock moves it. */
export class ExperimentCopy {
  readonly comparison: Comparison;
  source: ClassExperiment;
  at = 0;
  hash = '';
  /** Closed clusters never answer. */
  readonly #closed: Promise<void>;

  static async open(page: Page, source: ClassExperiment): Promise<ExperimentCopy> {
    const { comparison } = await openExperiment(page, await playInText(source.play), {
      isReadOnly: true,
      isTransient: true,
    });
    return new ExperimentCopy(comparison, source);
  }

  constructor(comparison: Comparison, source: ClassExperiment) {
    this.comparison = comparison;
    this.source = source;
    this.#closed = new Promise((resolve) => {
      const stop = useOpenExperiment.subscribe(() => {
        stop();
        resolve();
      });
    });
  }

  get isClosed(): boolean {
    return useOpenExperiment.getState()?.comparison !== this.comparison;
  }

  async advance(source: ClassExperiment, { until, running, speed }: Clock): Promise<void> {
    const pace = { running, speed: speed === 'max' ? Infinity : speed };
    await Promise.race([this.comparison.follow([...source.moves], until, pace), this.#closed]);
    this.source = source;
    this.at = until;
    this.hash = this.comparison.hash;
  }
}
