import type { Page } from '@playwright/test';
import type { ClusterPage } from '../cluster-page.ts';
import { pauseAfterBoot } from './after-boot.ts';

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

/** Why? searches for a fix by replaying the run, which costs more than the rest of a test. Here that search never starts. */
export async function openWithoutReplays(page: Page, hash: string): Promise<ClusterPage> {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page, hash);
  await replays.hold();
  return cluster;
}
