import type { Page } from '@playwright/test';
import { openPaused, type ClusterPage } from '../cluster-page.ts';
import { slowDown } from './harness/index.ts';
import { disableUndo } from './without-undo.ts';

/**
 * Lets a test hold back the jobs of the replay workers, so that it can cancel them before they end. Call it before the page loads.
 * `hold` lets `freeJobs` more jobs pass, and the others start at `release`.
 */
export async function controlReplays(page: Page) {
  await page.addInitScript(() => {
    let gate: Promise<unknown> = Promise.resolve();
    let freeJobs = 0;
    addEventListener('hold-replays', (event) => {
      freeJobs = (event as CustomEvent<number>).detail;
      gate = new Promise((resolve) => addEventListener('release-replays', resolve));
    });
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (options?.name !== 'replay') return;
        const send = this.postMessage.bind(this);
        this.postMessage = (message, transfer) => {
          const start = () => send(message, transfer as Transferable[]);
          if (freeJobs-- > 0) start();
          else void gate.then(start);
        };
      }
    };
  });
  return {
    hold: (freeJobs = 0) =>
      page.evaluate((detail) => dispatchEvent(new CustomEvent('hold-replays', { detail })), freeJobs),
    release: () => page.evaluate(() => dispatchEvent(new Event('release-replays'))),
  };
}

/** On the test's clock, the hub is so fast that the boot overshoots 0:15 before the page notices, and `openPaused` goes on to 1:15. */
export async function openShortRun(page: Page, hash: string): Promise<ClusterPage> {
  slowDown(32);
  const cluster = await openPaused(page, hash);
  slowDown(1 / 32);
  return cluster;
}

/** Why? searches for a fix by replaying the run, which costs more than the rest of a test. Here that search never starts, and Undo is off. */
export async function openWithoutReplays(page: Page, hash: string): Promise<ClusterPage> {
  const replays = await controlReplays(page);
  const cluster = await openShortRun(page, hash);
  await disableUndo(page);
  await replays.hold();
  return cluster;
}
