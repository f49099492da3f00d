import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Virtual } from '@guidepup/virtual-screen-reader';
import { expect, type Page } from '@playwright/test';

declare global {
  interface Window {
    screenReader: Virtual;
  }
}

const SCRIPT = createRequire(import.meta.url).resolve('@guidepup/virtual-screen-reader/browser.js');

/** Starts a virtual screen reader in the open page. Keys go through the real browser, and the reader only listens. */
export async function listen(page: Page) {
  // The page only accepts scripts from its own origin.
  await page.route('**/screen-reader.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: readFileSync(SCRIPT) }),
  );
  await page.evaluate(`import('/screen-reader.js').then(({ virtual }) => {
    window.screenReader = virtual;
    return virtual.start({ container: document.body });
  })`);
  const phrases = () => page.evaluate(() => window.screenReader.spokenPhraseLog());
  let heard = 0;
  return {
    phrases,
    /** Waits for a phrase that comes after the one that was heard last. */
    async hear(pattern: RegExp): Promise<void> {
      await expect.poll(async () => (await phrases()).slice(heard)).toContainEqual(expect.stringMatching(pattern));
      heard += (await phrases()).slice(heard).findIndex((phrase) => pattern.test(phrase)) + 1;
    },
  };
}
