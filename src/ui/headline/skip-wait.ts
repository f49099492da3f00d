// The status line's Skip the wait.
import type { Headline } from '../../explain/headline/headline.ts';
import type { Run } from '../session/run.ts';
import { MAX_SKIP, nextNotice } from '../session/skip.ts';

/** The stages of one wait, which ends when the Pod's containers run again. */
const NEW_SANDBOX = ['sandbox-stopping', 'sandbox-restarting', 'sandbox-back-off'];

function isSameWait(first: Headline, current: Headline): boolean {
  if (NEW_SANDBOX.includes(first.topic)) return NEW_SANDBOX.includes(current.topic);
  return current.says === first.says && current.next?.text === first.next?.text;
}

/**
 * Skips until a countdown ends, or until the status line has nothing left to wait for, which often happens without a notice.
 * A notice ends the skip only if the status line has moved on to something else.
 */
export async function skipWait({ playhead, trace }: Run, first: Headline, read: () => Headline): Promise<void> {
  const now = (): number => trace.getState().status.now;
  const until = first.next && first.next.at + first.next.margin;
  const end = until ?? now() + MAX_SKIP;
  const isOver = (): boolean => now() >= end || (until === undefined && read().waits !== true);
  for (let from = now(); await playhead.skip(until, isOver); from = now()) {
    if (now() <= from || nextNotice(trace, from, until) === undefined) return;
    if (isOver() || !isSameWait(first, read())) return;
  }
}
