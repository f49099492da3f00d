// Publishing a release removes the previous one's chunks from the server, so a tab that is still open can no longer load them.
import { create } from 'zustand';
import { singleFile } from '../base/single-file.ts';

/** `none`: the server has this tab's version, cannot be reached, or has not been asked. */
export const useUpdate = create<'none' | 'checking' | 'available'>()(() => 'none');

const CHECK_TIMEOUT_MS = 10_000;

/** Asks the server whether it has another version. Call it after a failure that a missing chunk could explain. */
export async function checkForUpdate(): Promise<void> {
  if (singleFile || useUpdate.getState() === 'checking') return;
  useUpdate.setState('checking', true);
  // Without a response, the message about the original failure stands: it asks the user to check the connection.
  const published = await fetchPublishedPage().then(entryScript, () => undefined);
  useUpdate.setState(published !== undefined && published !== entryScript(document) ? 'available' : 'none', true);
}

async function fetchPublishedPage(): Promise<Document> {
  const url = new URL(location.href);
  // The service worker and a CDN would both answer the plain URL from their caches.
  url.searchParams.set('update-check', String(Date.now()));
  const response = await fetch(url, { signal: AbortSignal.timeout(CHECK_TIMEOUT_MS) });
  return new DOMParser().parseFromString(response.ok ? await response.text() : '', 'text/html');
}

/** The hash in this script's name covers every chunk that it can load. */
function entryScript(page: Document): string | undefined {
  return page.querySelector('script[type="module"][src^="./assets/"]')?.getAttribute('src') ?? undefined;
}
