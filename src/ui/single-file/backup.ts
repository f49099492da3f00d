// Moodle clears localStorage at every login, so the single file keeps a copy of its entries in IndexedDB.
import { openDB } from 'idb';
import { setBackup, storageKey, storageName, withLocalStorage } from '../base/remembered.ts';

const STORE = 'entries';

export async function startBackup(): Promise<void> {
  const name = storageName('kubarium-backup');
  const database = await openDB<{ entries: { key: string; value: string } }>(name, 1, {
    upgrade: (created) => void created.createObjectStore(STORE),
  });
  const entries = new Map<string, string>();
  for await (const { key, value } of database.transaction(STORE).store) entries.set(key, value);
  // Without other tabs' changes, this tab would fall back to older values and write them back.
  const otherTabs = new BroadcastChannel(name);
  otherTabs.onmessage = ({ data }: MessageEvent<[string, string]>) => entries.set(...data);
  const set = (key: string, text: string): void => {
    if (entries.get(key) === text) return;
    entries.set(key, text);
    otherTabs.postMessage([key, text]);
    void database.put(STORE, text, key);
  };
  const local = withLocalStorage((storage) => Object.entries<string>(storage)) ?? [];
  for (const [key, text] of local) if (key.startsWith(storageKey(''))) set(key, text);
  setBackup({ get: (key) => entries.get(key), set });
}
