// class.html uses this file. `download` of modal.tsx would bring the page's styles along.

/** Saves a text as a file on the user's computer. */
export function saveFile(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** `savedAt`: milliseconds since the Unix epoch. */
export function saveRun(savedAt: number, recording: unknown): void {
  // Swedish dates sort well: 2026-01-31 14:05:09.
  const time = new Date(savedAt).toLocaleString('sv').replace(/\D/g, '-');
  saveFile(`run-${time}.kubarium.json`, JSON.stringify(recording));
}

export const timeOf = (savedAt: number): string =>
  new Date(savedAt).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
