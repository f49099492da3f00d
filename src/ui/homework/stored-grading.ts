// The teacher's files, results and choices stay in the browser until they choose Clear. Each is a record of its own, so tabs add to
// each other's. e2e/page/saved-lessons.full.test.ts opens the first version of this database.
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { Grade } from '../../course/homework/grade.ts';
import type { FillOptions } from '../../course/homework/lms/fill.ts';
import { storageName } from '../base/remembered.ts';
import { useGrades } from './grades-store.ts';

export interface StoredFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

interface Choices {
  readonly acceptsProvisional: boolean;
  readonly gradebooks: readonly (FillOptions & { readonly path: string })[];
}

interface Schema extends DBSchema {
  /** In the order in which they were added. */
  files: { key: number; value: StoredFile };
  /** By the hash of their task. */
  grades: { key: string; value: Grade };
  choices: { key: 'choices'; value: Choices };
}

const STORES = ['files', 'grades', 'choices'] as const;

/** Undefined: the browser blocks its storage, or it is full. */
async function withDatabase<T>(action: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T | undefined> {
  try {
    const database = await openDB<Schema>(storageName('kubarium-grading'), 1, {
      upgrade(created) {
        for (const store of STORES) created.createObjectStore(store, { autoIncrement: store === 'files' });
      },
    });
    return await action(database).finally(() => database.close());
  } catch {
    useGrades.setState({ isUnsaved: true });
    return undefined;
  }
}

export const hasStoredFiles = async (): Promise<boolean> => Boolean(await withDatabase((db) => db.count('files')));
export const storedFiles = async (): Promise<StoredFile[]> => (await withDatabase((db) => db.getAll('files'))) ?? [];
export const storeFile = (file: StoredFile): Promise<unknown> => withDatabase((db) => db.put('files', file));

export const storedGrade = (task: string): Promise<Grade | undefined> => withDatabase((db) => db.get('grades', task));
export const storeGrade = (task: string, grade: Grade): Promise<unknown> =>
  withDatabase((db) => db.put('grades', grade, task));

export const storedChoices = (): Promise<Choices | undefined> => withDatabase((db) => db.get('choices', 'choices'));

export function storeChoices(): void {
  const { acceptsProvisional = false, gradebooks } = useGrades.getState();
  const options = [...(gradebooks?.values() ?? [])].map(({ bytes: _bytes, ...rest }) => rest);
  void withDatabase((db) => db.put('choices', { acceptsProvisional, gradebooks: options }, 'choices'));
}

export const clearStoredGrading = (): Promise<unknown> =>
  withDatabase((db) => Promise.all(STORES.map((store) => db.clear(store))));
