import { SECOND, type Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import { wholeAnswer, type RawClient } from '../session/raw-client.ts';

const STEP: Micros = 10_000;
/** One pause moves no further for the dashboard, because a broken API server would never answer. */
export const MAX_MOVE: Micros = SECOND;
/** Milliseconds in which an answer reaches the page. */
const DELIVERY = 30;
/** Watches and logs never end, and the dashboard asks for metrics by itself. */
const UNAWAITED = /[?&](watch|follow)=|^\/apis\/metrics\.k8s\.io\/.*\/(pods|nodes)$/;

/** A paused API server cannot answer. So this client lets a paused run go on in small steps until its requests have their answers. */
export function answeredInPause(
  client: RawClient,
  sessionOf: () => Pick<Session, 'status' | 'runUntil'> | undefined,
  report: (error: unknown) => void,
): RawClient {
  const awaited = new Set<object>();
  let pause = { from: 0, reached: -1 };
  let isMoving = false;
  const move = async (): Promise<void> => {
    while (awaited.size > 0) {
      await new Promise((resolve) => setTimeout(resolve, DELIVERY));
      const session = sessionOf();
      const status = await session?.status();
      if (session === undefined || status === undefined || awaited.size === 0) return;
      // A paused run also counts as running while it takes an input, and the user may pause before the answer.
      if (status.running) continue;
      // An input moves a paused run by a microsecond.
      if (Math.abs(status.now - pause.reached) > STEP) pause = { from: status.now, reached: status.now };
      if (status.now - pause.from >= MAX_MOVE) return;
      pause.reached = status.now + STEP;
      await session.runUntil(pause.reached);
    }
  };
  const moving: RawClient = {
    raw: (request) => wholeAnswer((handlers) => moving.rawStream(request, handlers)),
    rawStream(request, handlers) {
      if (UNAWAITED.test(request.path)) return client.rawStream(request, handlers);
      const done = (): boolean => awaited.delete(handlers);
      awaited.add(handlers);
      const stream = client.rawStream(request, {
        ...handlers,
        end: () => (done(), handlers.end?.()),
        fail: (error) => (done(), handlers.fail?.(error)),
      });
      if (!isMoving) {
        isMoving = true;
        void move()
          .catch(report)
          .finally(() => (isMoving = false));
      }
      return { ...stream, cancel: () => (done(), stream.cancel()) };
    },
  };
  return moving;
}
