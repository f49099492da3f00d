// Opens an autosave again.
import { openRecording } from './open-recording.ts';
import { optionsOf } from './options.ts';
import { ownRun } from './own-run.ts';
import type { Page } from './page.ts';
import { mayHavePicture, parsePicture, type SavedPicture } from './saved-picture.ts';
import type { SavedRun } from './saved-run.ts';
import { readPicture, readSavedRun } from './saved-runs.ts';

/** Replays a saved run, behind its picture if it has one. The editor has its files at once. */
export async function continueRun(page: Page, saved: SavedRun): Promise<void> {
  // Without a picture to read, the run opens before the user's next click.
  openSaved(page, saved, mayHavePicture(saved.recording) ? await pictureFor(saved) : undefined);
}

/** After a reload, the tab's own run continues unasked if it can be shown at once. Resolves to false otherwise. */
export async function continueOwnRun(page: Page): Promise<boolean> {
  // A storage that cannot be read has no run to continue.
  const saved = await readSavedRun(ownRun() ?? '').catch(() => undefined);
  const picture = saved?.isClosed === false ? await pictureFor(saved) : undefined;
  if (saved === undefined || picture === undefined) return false;
  openSaved(page, saved, picture);
  return true;
}

async function pictureFor({ id, recording }: SavedRun): Promise<SavedPicture | undefined> {
  const picture = await readPicture(id).then(parsePicture, () => undefined);
  return typeof recording !== 'string' && picture && picture.status.now <= recording.until ? picture : undefined;
}

function openSaved(page: Page, saved: SavedRun, picture: SavedPicture | undefined): void {
  const { id, savedAt, isOwn, isPaused, origin, recording, files, drafts, view } = saved;
  const earlier = { files, drafts, isOwn, origin, saved: { id, savedAt } };
  if (typeof recording === 'string') {
    const note = `The run can't be replayed, but its files were copied to this new cluster. ${recording}`;
    return void page.open(optionsOf(1, {}, page.hasGateway), { ...earlier, note });
  }
  void openRecording(page, recording, { ...earlier, isPaused, picture });
  page.state
    .getState()
    .run?.view.getState()
    .set({ ...view, browser: recording.view?.['browser'] === true });
}
