import { openDB, type IDBPDatabase } from 'idb';
import { createStore } from 'zustand';
import { messageOf } from '../session/messages.ts';
import { storageName } from '../base/remembered.ts';
import { attemptText, type Attempt } from './attempt.ts';

const DATABASE = storageName('kubarium-exams');
const STORE = 'attempts';

/** The attempt that was saved last, for a SCORM package to report. */
export const savedAttempt = createStore<Attempt | undefined>()(() => undefined);

interface StorageState {
  /** Why the last read or write failed. */
  readonly problem?: string | undefined;
  /** Another tab has opened the attempt, and has all of this tab's work. */
  readonly isTakenOver?: boolean;
}

/** Stores one attempt. Only the tab that opened it last can write, so two tabs never overwrite each other's work. */
export class AttemptStorage {
  readonly state = createStore<StorageState>()(() => ({}));
  readonly key: string;
  readonly #ownerKey: string;
  readonly #id = crypto.getRandomValues(new Uint32Array(2)).join('-');
  readonly #channel: BroadcastChannel;
  #pending: Attempt | undefined;
  #writing: Promise<void> | undefined;

  constructor(key: string) {
    this.key = key;
    this.#ownerKey = `${key} owner`;
    this.#channel = new BroadcastChannel(`${DATABASE} ${key}`);
    this.#channel.onmessage = async () => {
      await this.#writing;
      // Unsaved work exists only in this tab, so the tab keeps going and shows its warning.
      if (!this.hasUnsavedWork) this.state.setState({ isTakenOver: true });
    };
  }

  get hasUnsavedWork(): boolean {
    return this.#pending !== undefined;
  }

  /** Makes this tab the owner, and returns the stored text. */
  async claim(): Promise<string | undefined> {
    try {
      const [text] = await withDatabase((database) => {
        const { store, done } = database.transaction(STORE, 'readwrite');
        return Promise.all([store.get(this.key), store.put(this.#id, this.#ownerKey), done]);
      });
      this.#channel.postMessage('claimed');
      return text;
    } catch (error) {
      this.state.setState({ problem: messageOf(error) });
      return undefined;
    }
  }

  save(attempt: Attempt): void {
    this.#pending = attempt;
    this.#writing ??= this.#flush();
    savedAttempt.setState(attempt, true);
  }

  async delete(): Promise<void> {
    await this.#writing;
    await withDatabase((database) => database.delete(STORE, this.key));
    this.#pending = undefined;
  }

  async close(): Promise<void> {
    this.#channel.close();
    await this.#writing;
  }

  async #flush(): Promise<void> {
    try {
      while (this.#pending !== undefined) {
        const attempt = this.#pending;
        await withDatabase((database) => this.#write(database, attempt));
        if (this.#pending === attempt) this.#pending = undefined;
      }
      this.state.setState({ problem: undefined });
    } catch (error) {
      const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
      this.state.setState({ problem: isFull ? "The browser's storage is full." : messageOf(error) });
    } finally {
      this.#writing = undefined;
    }
  }

  async #write(database: Database, attempt: Attempt): Promise<void> {
    const { store, done } = database.transaction(STORE, 'readwrite');
    const putIfOwner = async (): Promise<void> => {
      const owner = (await store.get(this.#ownerKey)) ?? this.#id;
      if (owner !== this.#id) throw new Error('Another tab has opened this exam.');
      await store.put(attemptText(attempt), this.key);
    };
    await Promise.all([putIfOwner(), done]);
  }
}

type Schema = { attempts: { key: string; value: string } };
type Database = IDBPDatabase<Schema>;

async function withDatabase<T>(action: (database: Database) => Promise<T>): Promise<T> {
  const database = await openDB<Schema>(DATABASE, 1, { upgrade: (created) => void created.createObjectStore(STORE) });
  return action(database).finally(() => database.close());
}
