let owner = '';

/** Gives a course platform's student their own storage. Call it before the page's code loads. */
export function setStorageOwner(id: string): void {
  owner = `${encodeURIComponent(id)}@`;
}

/** Every database name and storage key must go through this function. */
export const storageName = (name: string): string => owner + name;

interface Backup {
  get(key: string): string | undefined;
  set(key: string, text: string): void;
}

let backup: Backup | undefined;

/** Adds a copy that still has the values after the host site has cleared localStorage. */
export function setBackup(copy: Backup | undefined): void {
  backup = copy;
}

export const storageKey = (key: string): string => storageName(`kubarium.${key}`);

/** Reads what the page kept in this browser. Storage may be missing or forbidden. */
export function recall(key: string): string | undefined {
  return withLocalStorage((storage) => storage.getItem(storageKey(key))) ?? backup?.get(storageKey(key));
}

/** Keeps a text in this browser. Without storage it lasts as long as the page. */
export function remember(key: string, text: string): void {
  backup?.set(storageKey(key), text);
  try {
    localStorage.setItem(storageKey(key), text);
  } catch {
    // When localStorage is full, its older value would hide the backup's.
    if (backup) withLocalStorage((storage) => storage.removeItem(storageKey(key)));
  }
}

/** Undefined if the browser forbids localStorage. */
export function withLocalStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(localStorage);
  } catch {
    return undefined;
  }
}
