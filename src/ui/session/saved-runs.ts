import { openDB, type IDBPDatabase } from 'idb';
import { isObject } from '../../lib/json.ts';
import { parseSavedRun, type SavedRun, type StoredRun } from './saved-run.ts';

/** Older autosaves are deleted. */
export const MAX_SAVED_RUNS = 10;
const RUNS = 'runs';
const BY_TIME = 'savedAt';

type Database = IDBPDatabase<{ runs: { key: string; value: unknown; indexes: { savedAt: number } } }>;
let opening: Promise<Database> | undefined;

/** After an error, the next call connects again, because browsers close the connection when the user clears the storage. */
async function withDatabase<T>(action: (database: Database) => Promise<T>): Promise<T> {
  try {
    opening ??= openDB('kubarium', 1, {
      upgrade: (database) => void database.createObjectStore(RUNS, { keyPath: 'id' }).createIndex(BY_TIME, BY_TIME),
      // A newer version in another tab wants to upgrade the database.
      blocking: disconnect,
    });
    return await action(await opening);
  } catch (error) {
    disconnect();
    throw error;
  }
}

function disconnect(): void {
  opening?.then((database) => database.close()).catch(() => undefined);
  opening = undefined;
}

/** The newest run comes first. */
export async function listSavedRuns(): Promise<SavedRun[]> {
  const stored = await withDatabase((database) => database.getAllFromIndex(RUNS, BY_TIME));
  return stored.flatMap((value) => parseSavedRun(value) ?? []).reverse();
}

export function storeRun(run: StoredRun): Promise<void> {
  return withDatabase(async (database) => {
    const transaction = database.transaction(RUNS, 'readwrite');
    const writing = transaction.store.put(run);
    // A page that closes gets no more events, so it cannot wait for the automatic commit.
    transaction.commit();
    await Promise.all([writing, transaction.done]);
  });
}

export function deleteOldRuns(): Promise<void> {
  return withDatabase(async (database) => {
    const ids = await database.getAllKeysFromIndex(RUNS, BY_TIME);
    for (const id of ids.slice(0, -MAX_SAVED_RUNS)) await database.delete(RUNS, id);
  });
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
  });
}
