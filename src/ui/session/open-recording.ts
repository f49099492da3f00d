import type { Recording } from '../../sim/session.ts';
import { optionsOfRecording } from './options.ts';
import type { Page } from './page.ts';
import { reportUnexpected } from './problems.ts';
import type { Run } from './run.ts';
import type { EarlierWork } from './work.ts';

/** Replays a saved or shared run. If it was made in the builder, it opens there again. */
export function openRecording(page: Page, recording: Recording, earlier?: EarlierWork): Promise<Run | undefined> {
  const addBuilder = async (run: Run): Promise<void> => {
    if (run.work.builderStart === undefined) return;
    await import('../lessons/open-lesson.ts')
      .then(({ resumeBuilder }) => resumeBuilder(page, run, replayed))
      .catch(reportUnexpected);
  };
  const replayed = page.open(optionsOfRecording(recording, page.hasGateway), earlier, undefined, addBuilder);
  return replayed;
}
