// Lets the embedding page move the run.
import { isObject } from '../../lib/json.ts';
import { SECOND } from '../../sim/env.ts';
import { messageOf, tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { goTo } from '../share/moments.ts';
import { isPast } from '../stores/trace-store.ts';

/** Orders wait until `ready` gives a way to find the shown run. They only move time, so any site may give them. */
export function obeyParent(ready: Promise<() => Run | undefined>): void {
  let queue: Promise<unknown> = ready;
  void ready.then(() => parent.postMessage({ kubarium: 'ready' }, '*'));
  addEventListener('message', ({ source, data }: MessageEvent<unknown>) => {
    if (source !== parent || !isObject(data) || data['kubarium'] === undefined || data['kubarium'] === 'ready') return;
    queue = queue.then(async () => {
      const run = (await ready)();
      return run && obey(run, data).catch((error: unknown) => tell(run, messageOf(error), true));
    });
  });
}

async function obey(run: Run, { kubarium: order, seconds }: Readonly<Record<string, unknown>>): Promise<void> {
  const { session } = run.state.getState();
  const trace = run.trace.getState();
  if (order === 'seek' && typeof seconds === 'number' && seconds >= 0) return goTo(run, seconds * SECOND);
  if (order !== 'play' && order !== 'pause')
    return tell(run, 'A message needs "kubarium": "play", "pause", or "seek" with "seconds".', true);
  if (isPast(trace) && trace.status.running !== (order === 'play')) run.playhead.toggle();
  if (order === 'pause') await session?.pause();
  else if (!isPast(trace)) await session?.resume();
}
