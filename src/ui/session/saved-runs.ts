import { create } from 'zustand';
import { isObject } from '../../lib/json.ts';
import { disposableRuns } from './disposable-runs.ts';
import { packSnapshot } from './packed-snapshot.ts';
import { readStoredRuns, RUNS, withDatabase } from './run-database.ts';
import { parseSavedRun, type SavedRun, type StoredRun } from './saved-run.ts';

/** Replaced runs that the storage has refused. They last as long as the page. */
export const unsaved = new Map<string, StoredRun>();

/** Counts the changes that this page has made to the stored runs. */
export const useWrites = create<number>()(() => 0);
const countWrite = (): void => useWrites.setState((count) => count + 1, true);

/** The newest run comes first. */
export async function listSavedRuns(): Promise<SavedRun[]> {
  return (await readStoredRuns()).flatMap((value) => parseSavedRun(value) ?? []);
}

export function storeRun(run: StoredRun): Promise<void> {
  return withDatabase(async (database) => {
    const transaction = database.transaction(RUNS, 'readwrite');
    const writing = transaction.store.put(packSnapshot(run));
    // A page that closes gets no more events, so it cannot wait for the automatic commit.
    transaction.commit();
    await Promise.all([writing, transaction.done]);
  }).then(countWrite);
}

/** Autosaves in a newer version's format aren't listed, so they stay. */
export async function deleteOldRuns(): Promise<void> {
  for (const run of disposableRuns(await listSavedRuns())) await retireRun(run, 'delete');
}

/** Closes or deletes an autosave, unless another tab has written it since the page read it. */
export function retireRun({ id, savedAt }: Pick<SavedRun, 'id' | 'savedAt'>, how: 'close' | 'delete'): Promise<void> {
  return withDatabase(async (database) => {
    const { store, done } = database.transaction(RUNS, 'readwrite');
    const change = async (): Promise<void> => {
      const stored = await store.get(id);
      if (!isObject(stored) || stored['savedAt'] !== savedAt) return;
      await (how === 'delete' ? store.delete(id) : store.put({ ...stored, isClosed: true }));
    };
    await Promise.all([change(), done]);
  }).then(countWrite);
}
