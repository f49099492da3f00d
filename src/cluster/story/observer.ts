import type { Story } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { NoticeFinder } from '../notices/finder.ts';
import { StoryWriter } from './writer.ts';

/** Collects the story of a run that has no page. It needs the trace from the beginning. */
export class StoryObserver {
  readonly #writer = new StoryWriter();
  readonly #finder = new NoticeFinder((notice) => this.#writer.notice(notice));

  readonly see = (events: readonly TraceEvent[]): void => {
    for (const event of events) {
      this.#finder.see(event);
      this.#writer.see(event);
    }
  };

  story(): Story {
    return this.#writer.story();
  }
}
