// To make Undo quick, a standby replays the run up to the user's last action, which doubles the cost of the simulation.
// Undo also works without it, so most tests drop the timer that starts it.
import type { Page } from '@playwright/test';

/** An init script. 400 ms is `DELAY` in src/ui/session/branches/standby.ts. */
export function dropStandbyTimer(): void {
  const original = window.setTimeout.bind(window);
  const setTimeout = (act: () => void, delay?: number, ...rest: unknown[]) =>
    delay === 400 && !('keepsStandby' in window) ? 0 : original(act, delay, ...rest);
  Object.assign(window, { setTimeout });
}

/** Lets the standby run as it does for a user. Call it before the page loads. */
export async function keepStandby(page: Page): Promise<void> {
  await page.addInitScript(() => Object.assign(window, { keepsStandby: true }));
}
