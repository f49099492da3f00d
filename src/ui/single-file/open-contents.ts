import { parseContents, type Contents } from '../../lib/carried-contents.ts';
import { parseRecording } from '../../recording/recording.ts';
import { fragmentOf } from '../lessons/address.ts';
import { messageOf } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import { openShared } from '../share/open-shared.ts';

export async function openContents(page: Page, { kind, text }: Contents): Promise<void> {
  if (kind === 'run') return openShared(page, parseRecording(text), true);
  if (kind === 'assignment') return (await import('../homework/open-assignment.ts')).openAssignment(page, text);
  if (kind === 'experiment') return (await import('../experiment/link-opening.ts')).openPlayText(page, text);
  history.replaceState(null, '', `#${fragmentOf({ text })}`);
  return (await import('../lessons/open-lesson.ts')).openLessonAddress(page, location.hash);
}

/** Opens what this page's own file carries. */
export async function openOwnContents(page: Page, json: string): Promise<void> {
  const contents = parseContents(json);
  if (contents.isScorm) await (await import('../scorm/open-package.ts')).openPackage(page, contents.text);
  else await openContents(page, contents);
}

/** An address takes precedence over the contents, except in a SCORM package, which must always connect its assignment to the platform. */
export async function startWithContents(page: Page, json: string, openAddress: () => Promise<void>): Promise<void> {
  try {
    // An exam's review opens its lessons in a new tab, which has no platform.
    const isReviewLink = location.hash.startsWith('#lesson=') && window === top && opener === null;
    if (isReviewLink || (location.hash.includes('=') && !parseContents(json).isScorm)) await openAddress();
    else await openOwnContents(page, json);
  } catch (error) {
    page.fail({ title: "This file's contents can't be opened", text: messageOf(error) });
  }
}
