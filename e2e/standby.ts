import type { Page } from '@playwright/test';

/** `DELAY` in src/ui/session/branches/standby.ts, in milliseconds. */
const STANDBY_DELAY = 400;

/**
 * To make Undo quick, a standby replays the whole run up to the user's last action, which doubles the cost of the simulation.
 * For tests that never undo, this drops the timer that starts it. Call it before the page loads.
 */
export async function withoutStandby(page: Page): Promise<void> {
  await page.addInitScript((droppedDelay) => {
    const original = window.setTimeout.bind(window);
    const setTimeout = (act: () => void, delay?: number, ...rest: unknown[]) =>
      delay === droppedDelay ? 0 : original(act, delay, ...rest);
    Object.assign(window, { setTimeout });
  }, STANDBY_DELAY);
}
