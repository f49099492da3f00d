import { readPicked, type Picked } from './user-files.ts';
import type { Run } from '../session/run.ts';

/** Copies files for the lab sheet's form, which stays open. They are all handouts, so even a lesson or a recording doesn't open. */
export async function addLabFiles({ control }: Run, picked: readonly Picked[]): Promise<void> {
  for (const [path, text] of await readPicked(picked)) void control.file(path, text, true);
}
