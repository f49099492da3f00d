import type { Story } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createGuard } from '../guard.ts';
import { NoticeFinder } from '../notices/finder.ts';
import { NOTICE_RULES } from '../notices/index.ts';
import { StoryWriter } from './writer.ts';

/** Collects the story of a run that has no page. It needs the trace from the beginning. */
export class StoryObserver {
  readonly #writer = new StoryWriter();
  readonly #guard = createGuard((text, error) => console.error(`kubarium: ${text}`, error));
  readonly #finder = new NoticeFinder((notice) => this.#writer.notice(notice), NOTICE_RULES, this.#guard);

  readonly see = (events: readonly TraceEvent[]): void => {
    for (const event of events) {
      this.#guard('The list of notices', () => this.#finder.see(event));
      this.#guard('The run summary', () => this.#writer.see(event));
    }
  };

  story(): Story {
    return this.#writer.story();
  }
}
