import { storageName } from '../base/remembered.ts';

/** sessionStorage outlasts a reload. */
const KEY = storageName('kubarium.run');

/** The id of this tab's last autosave. An argument replaces it. */
export function ownRun(id?: string): string | undefined {
  try {
    if (id !== undefined) sessionStorage.setItem(KEY, id);
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    // Without this storage, the tab offers the newest run.
    return undefined;
  }
}
