// The work after each task of the event loop: callbacks of nextTick, promise jobs, and reports of unhandled rejections.
import { engine } from './host.ts';
import { checkFunction } from './values.ts';

let ticks: (() => void)[] = [];
const rejections = new Map<unknown, unknown>();

/** main.ts sets them. */
export const failures = {
  uncaught: (_error: unknown): void => {},
  unhandled: (_reason: unknown, _promise: unknown): void => {},
};

export function runGuarded(action: () => void): void {
  try {
    action();
  } catch (error) {
    failures.uncaught(error);
  }
}

export function nextTick<Args extends unknown[]>(callback: (...args: Args) => void, ...args: Args): void {
  checkFunction('callback', callback);
  ticks.push(() => callback(...args));
}

export function queueMicrotask(callback: () => void): void {
  checkFunction('callback', callback);
  void Promise.resolve().then(() => runGuarded(callback));
}

export function trackRejection(promise: unknown, reason: unknown, isHandled: boolean): void {
  if (isHandled) rejections.delete(promise);
  else rejections.set(promise, reason);
}

/** QuickJS rejects promises of its own when a module throws. The importer gets the error, so they are handled. */
export function forgetRejections(reason: unknown): void {
  for (const [promise, other] of rejections) if (other === reason) rejections.delete(promise);
}

export function settle(): void {
  do {
    while (ticks.length > 0) {
      const batch = ticks;
      ticks = [];
      for (const tick of batch) runGuarded(tick);
    }
    engine.runJobs();
    if (ticks.length > 0) continue;
    const unhandled = [...rejections];
    rejections.clear();
    for (const [promise, reason] of unhandled) runGuarded(() => failures.unhandled(reason, promise));
    if (unhandled.length > 0) engine.runJobs();
  } while (ticks.length > 0 || rejections.size > 0);
}
