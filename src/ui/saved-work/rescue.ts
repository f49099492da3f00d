import type { Page } from '../session/page.ts';
import { download } from '../base/save-file.ts';

/** The page loads this module at startup, so saving still works when the server no longer has our chunks. */
const load = () => import('../session/autosave.ts');

/** It needs neither React nor the hub. */
export async function downloadRun(page: Page): Promise<void> {
  // Without the code of branches, the run has only one.
  const all = await load().then(
    ({ wholeRun }) => wholeRun(page),
    () => undefined,
  );
  const recording = all ?? page.state.getState().run?.work.recording();
  if (recording === undefined) throw new Error("The run hasn't started yet.");
  download('run.kubarium.json', JSON.stringify(recording), 'application/json');
}

export async function saveRun(page: Page): Promise<void> {
  const { run, switched } = page.state.getState();
  if (switched > 0 || run?.work.state.getState().actions) await (await load()).saveNow();
}
