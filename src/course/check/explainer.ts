import type { Why } from '../lesson.ts';
import type { Micros } from '../../sim/env.ts';
import { explainWords } from '../../explain/questions/index.ts';
import { RunObserver } from '../../observe/model/observer.ts';
import { Series } from '../../observe/series/series.ts';
import type { TraceEvent } from '../../sim/trace.ts';

interface Times {
  readonly epoch: Micros;
  /** The end of the set-up. */
  readonly startedAt: Micros;
  /** The first command of the step's solution. */
  readonly actedAt: Micros;
}

/** Asks Why? about a run, and keeps its charts. */
export class Explainer extends RunObserver {
  readonly series = new Series();

  override see(event: TraceEvent): void {
    this.series.see(event, this.world);
    super.see(event);
  }

  /** `problem`: there is no answer, or its chain does not start where the lesson says. */
  check(words: string, from: Why['from'], { epoch, startedAt, actedAt }: Times): { says: string; problem?: string } {
    try {
      const { says, origin } = explainWords({ world: this.world, history: this.history, epoch }, words);
      const at = origin?.at ?? NaN;
      if (from === 'any' || (from === 'do' ? at >= actedAt : at < startedAt))
        return { says: origin === undefined ? says : `${says} (${origin.text})` };
      const found = origin === undefined ? 'no user action' : `"${origin.text}"`;
      return { says, problem: `Why? should trace back to "${from}", but found ${found}. It says: ${says}` };
    } catch (error) {
      return { says: '', problem: `Why? has no answer: ${error instanceof Error ? error.message : ''}` };
    }
  }
}
