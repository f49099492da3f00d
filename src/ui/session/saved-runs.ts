import { create } from 'zustand';
import { isObject } from '../../lib/json.ts';
import { disposableRuns } from './disposable-runs.ts';
import { packSnapshot, unpackSnapshot } from './packed-snapshot.ts';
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

export async function readSavedRun(id: string): Promise<SavedRun | undefined> {
  return parseSavedRun(unpackSnapshot(await withDatabase((database) => database.get(RUNS, id))));
}

export const storeRun = (run: StoredRun): Promise<void> => put(packSnapshot(run)).then(countWrite);

/** A picture is stored beside its run. It has no time, so the index by which every release lists the runs leaves it out. */
const PICTURE = '/picture';
const pictureKey = (id: string): string => id + PICTURE;

export const storePicture = (id: string, picture: object | undefined): Promise<void> =>
  put({ id: pictureKey(id), picture });

export async function readPicture(id: string): Promise<unknown> {
  const stored = await withDatabase((database) => database.get(RUNS, pictureKey(id)));
  return isObject(stored) ? stored['picture'] : undefined;
}

export function deletePictures(): Promise<void> {
  return withDatabase(async (database) => {
    const keys = (await database.getAllKeys(RUNS)).filter((key) => key.endsWith(PICTURE));
    await Promise.all(keys.map((key) => database.delete(RUNS, key)));
  });
}

function put(value: unknown): Promise<void> {
  return withDatabase(async (database) => {
    const transaction = database.transaction(RUNS, 'readwrite');
    const writing = transaction.store.put(value);
    // A page that closes gets no more events, so it cannot wait for the automatic commit.
    transaction.commit();
    await Promise.all([writing, transaction.done]);
  });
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
      if (how === 'close') await store.put({ ...stored, isClosed: true });
      else await Promise.all([store.delete(id), store.delete(pictureKey(id))]);
    };
    await Promise.all([change(), done]);
  }).then(countWrite);
}
