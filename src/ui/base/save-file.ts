/** Saves a text or bytes as a file on the user's computer. */
export function download(name: string, content: BlobPart, type: string): void {
  const href = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** `savedAt`: milliseconds since the Unix epoch. */
export function saveRun(savedAt: number, recording: unknown): void {
  // Swedish dates sort well: 2026-01-31 14:05:09.
  const time = new Date(savedAt).toLocaleString('sv').replace(/\D/g, '-');
  download(`run-${time}.kubarium.json`, JSON.stringify(recording), 'application/json');
}

export const timeOf = (savedAt: number): string =>
  new Date(savedAt).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
