// A student can run any command or image, so an exam needs the whole build before its clock starts.
import { create } from 'zustand';
import { downloadBuild } from '../saved-work/offline.ts';
import { messageOf } from '../session/messages.ts';
import { checkForUpdate, useUpdate } from '../session/update.ts';
import { singleFile } from '../base/single-file.ts';

/** The development server has no build to download, and the single file contains all of it. */
const NEEDS_DOWNLOAD = import.meta.env.PROD && !singleFile;

/**
 * - `idle`: not started, because the device asks before large downloads.
 * - `loading`: `part` goes from 0 to 1.
 * - `kept`, `cached`: finished, as described at `downloadBuild`.
 * - `failed`: `cause` says why, and the student can try again.
 * - `unneeded`: there is nothing to download.
 */
export interface Download {
  readonly state: 'idle' | 'loading' | 'kept' | 'cached' | 'failed' | 'unneeded';
  readonly part?: number;
  readonly cause?: string;
}

export const useDownload = create<Download>()(() => ({ state: NEEDS_DOWNLOAD ? 'idle' : 'unneeded' }));

export async function downloadExam(): Promise<void> {
  if (!['idle', 'failed'].includes(useDownload.getState().state)) return;
  useDownload.setState({ state: 'loading' }, true);
  try {
    await checkForUpdate();
    if (useUpdate.getState() === 'available') throw new Error('Kubarium has been updated, so reload this page.');
    useDownload.setState({ state: await downloadBuild((part) => useDownload.setState({ part })) });
  } catch (error) {
    useDownload.setState({ state: 'failed', cause: messageOf(error) });
  }
}
