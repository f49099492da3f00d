// Opens the run of a link or a file.
import { create } from 'zustand';
import { LinkError } from '../../lib/sealed-text.ts';
import type { Recording } from '../../sim/session.ts';
import { messageOf, tell } from '../session/messages.ts';
import { openRecording } from '../session/open-recording.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { playThrough, showMoment } from './moments.ts';
import { recordingInLink } from './run-link.ts';
import { parseView } from './shared-view.ts';

export const MAX_RECORDING_MB = 200;

export const isPlayFile = (text: string): boolean => /^\s*\{\s*"format"\s*:\s*"kubarium-experiment\//.test(text);

type Wish = 'play' | 'moment';

/** The card that greets the receiver of a run. */
export interface Invitation {
  readonly run: Run;
  readonly recording: Recording;
  /** The user has chosen before the replay's end. */
  readonly wish?: Wish;
}

export const useInvitation = create<{ readonly invitation?: Invitation | undefined }>()(() => ({}));

export const closeInvitation = (): void => useInvitation.setState({ invitation: undefined });

/** A bad link leaves the present run alone. */
export async function openLink(page: Page, words: URLSearchParams): Promise<void> {
  let recording: Recording | undefined;
  try {
    recording = recordingInLink(words);
  } catch (error) {
    const { run } = page.state.getState();
    if (run?.state.getState().session !== undefined) return tell(run, messageOf(error), true);
    const isLinkError = error instanceof LinkError;
    const title = isLinkError ? error.title : 'This link cannot be opened';
    return page.fail({ title, text: isLinkError ? error.advice : messageOf(error) });
  }
  if (recording !== undefined) await openShared(page, recording, true);
}

/** A file gets the card only if it has a title or a moment. */
export async function openShared(page: Page, recording: Recording, isLink = false): Promise<void> {
  const opening = openRecording(page, recording);
  const { run } = page.state.getState();
  if (run === undefined) return;
  const { mode } = parseView(recording.view);
  if (mode !== undefined) run.view.getState().set({ mode });
  const isInvited = isLink || recording.title !== undefined || recording.moment !== undefined;
  useInvitation.setState({ invitation: isInvited ? { run, recording } : undefined });
  const isWhole = (await opening) !== undefined && run.state.getState().verdict !== undefined;
  if (page.state.getState().run !== run) return;
  if (!isWhole) return closeInvitation();
  showMoment(run, recording);
  const wish = useInvitation.getState().invitation?.wish;
  if (wish !== undefined) grant({ run, recording }, wish);
}

/** During the replay, the wish waits for its end. */
export function grant(invitation: Invitation, wish: Wish): void {
  const { run, recording } = invitation;
  if (run.state.getState().replaying) return useInvitation.setState({ invitation: { ...invitation, wish } });
  closeInvitation();
  if (wish === 'play') playThrough(run, recording);
  else showMoment(run, recording);
}
