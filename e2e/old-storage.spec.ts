// page/old-storage.full.test.ts opens the storage of every release. This test has the browser's real IndexedDB and service worker.
import { test } from '@playwright/test';
import { BARE, booted } from './cluster-page.ts';
import { expectOldSettings, expectOldWork, fillStorage, openOldExam } from './old-storage.ts';
import { pauseRun } from './session.ts';

// Only a page with a service worker shows the choice about offline use.
test.use({ serviceWorkers: 'allow' });

test('settings and saved work of 0.9.0 still apply', async ({ page }) => {
  await fillStorage(page, '0.9.0');
  await page.goto(`./${BARE.replace('&placement=in-thread', '')}`);
  await booted(page);
  await pauseRun(page);
  await expectOldSettings(page);
  await expectOldWork(page);
  await openOldExam(page, '0.9.0');
});
