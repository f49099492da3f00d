// Runs before the page's code loads, because many modules read their settings at once.
import { parseContents } from '../../lib/carried-contents.ts';
import { setStorageOwner } from '../base/remembered.ts';
import type { PageFile } from '../base/single-file.ts';
import { connectPlatform } from '../scorm/platform.ts';
import { startBackup } from './backup.ts';

export async function prepareStorage({ contents }: PageFile): Promise<void> {
  const platform = isScorm(contents) ? connectPlatform() : undefined;
  if (platform) setStorageOwner(platform.studentId);
  // If the browser blocks its storage, the first autosave says so and offers a download.
  await startBackup().catch(() => undefined);
}

function isScorm(contents: string): boolean {
  try {
    return contents !== '' && parseContents(contents).isScorm === true;
  } catch {
    // The page reports damaged contents when it opens them.
    return false;
  }
}
