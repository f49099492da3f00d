// Page tests run the whole page and its hub in happy-dom. They are written like browser tests. README.md lists the differences.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base, expect as expectValue } from 'vitest';
import { clock, resetClock } from './clock.ts';
import { restorePrototypes } from './dom.ts';
import { Browser, type Context, type Page } from './page.ts';

export { expect } from './expect.ts';

interface Fixtures {
  readonly browser: Browser;
  readonly context: Context;
  readonly page: Page;
  /** The path of a file in a folder that is deleted after the test. */
  readonly outputPath: (name: string) => string;
}

export const test = base.extend<Fixtures>({
  async browser({ task }, use) {
    resetClock();
    const browser = new Browser(mkdtempSync(join(tmpdir(), 'kubarium-page-')));
    const reportRejection = (reason: unknown): void =>
      clock.current ? clock.current.reportError(reason) : void browser.errors.push(reason);
    process.on('unhandledRejection', reportRejection);
    await use(browser);
    if (task.result?.state === 'fail' || browser.errors.length > 0) describeFailure(browser);
    for (const context of browser.contexts) await context.close();
    resetClock();
    restorePrototypes();
    process.off('unhandledRejection', reportRejection);
    rmSync(browser.folder, { recursive: true });
    expectValue(browser.errors, `uncaught errors in "${task.name}"`).toEqual([]);
  },
  context: async ({ browser }, use) => use(await browser.newContext()),
  page: async ({ context }, use) => use(await context.newPage()),
  outputPath: async ({ browser }, use) => use((name) => join(browser.folder, name)),
});

/** Takes the place of a screenshot. */
function describeFailure({ contexts, errors }: Browser): void {
  for (const error of errors) console.log('Uncaught:', error);
  for (const page of contexts.flatMap(({ tabs }) => [...tabs]))
    if (page.url() !== 'about:blank') console.log(`${page.url().slice(0, 200)}\n${page.app.driver.outline()}`);
}

/** Lets the user's time pass, in which the page's timers fire and a running cluster advances. `passTime` moves only the cluster. */
export const idle = (seconds: number): Promise<void> => clock.pass(seconds * 1_000);

/** Makes all work take longer on the test's clock, as on a slow computer. */
export const slowDown = (factor: number): void => void (clock.taskMs *= factor);
