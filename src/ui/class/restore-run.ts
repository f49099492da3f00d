import type { HeldState } from '../../class/protocol.ts';
import { optionsOfRecording } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import { listSavedRuns } from '../session/saved-runs.ts';
import { isSameStart } from './class-run.ts';

/** Replays the class's run, with its lesson. This browser's autosave of it adds the other branches and the editor's unsaved texts. */
export async function restoreRun(page: Page, { recording: held, clock }: HeldState): Promise<void> {
  // The server has the run, so it continues without an autosave too.
  const all = await listSavedRuns().catch(() => []);
  const saved = all.find(({ recording }) => typeof recording !== 'string' && isSameStart(recording, held));
  const own = typeof saved?.recording === 'object' ? saved.recording : undefined;
  const isSameBranch = own?.inputs.every(({ at }, index) => at >= held.until || at === held.inputs[index]?.at) === true;
  const { branch, otherBranches } = isSameBranch ? own : {};
  const recording = { ...held, ...(branch && { branch }), ...(otherBranches && { otherBranches }) };
  if (/^#(lesson|lesson-text|build)=/.test(location.hash)) {
    const { resumeLesson } = await import('../lessons/open-lesson.ts');
    if ((await resumeLesson(page, location.hash, recording)) !== undefined) return;
  }
  const run = await page.open(optionsOfRecording(recording, page.hasGateway), {
    files: saved?.files ?? new Map(),
    drafts: saved?.drafts ?? new Map(),
    title: own?.title,
    origin: saved?.origin,
    isOwn: saved?.isOwn ?? false,
    isPaused: !clock.running,
    note: 'The class has resumed where you left off.',
    ...(saved !== undefined && isSameBranch && { saved: { id: saved.id, savedAt: saved.savedAt } }),
  });
  if (clock.speed !== 'max') await run?.control.setSpeed(clock.speed);
}
