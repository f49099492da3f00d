// The IndexedDB database of the autosaves. class.html reads it too, so this file knows no recordings.
import { openDB, type IDBPDatabase } from 'idb';
import { storageName } from '../base/remembered.ts';
import { unpackSnapshot } from './packed-snapshot.ts';

export const RUNS = 'runs';
export const BY_TIME = 'savedAt';

type Database = IDBPDatabase<{ runs: { key: string; value: unknown; indexes: { savedAt: number } } }>;
let opening: Promise<Database> | undefined;

/** After an error, the next call connects again, because browsers close the connection when the user clears the storage. */
export async function withDatabase<T>(action: (database: Database) => Promise<T>): Promise<T> {
  try {
    opening ??= openDB(storageName('kubarium'), 1, {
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
  // A database that did not open needs no closing, and `withDatabase` has thrown its error.
  opening?.then((database) => database.close()).catch(() => undefined);
  opening = undefined;
}

/** The newest run comes first. */
export async function readStoredRuns(): Promise<unknown[]> {
  return (await withDatabase((database) => database.getAllFromIndex(RUNS, BY_TIME))).reverse().map(unpackSnapshot);
}
