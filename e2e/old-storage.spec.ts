// page/old-storage.full.test.ts opens the settings and the work of every release. This test has the browser's real IndexedDB.
import { test } from '@playwright/test';
import { BARE, openPaused } from './cluster-page.ts';
import { expectOldWork, fillStorage } from './old-storage.ts';

test('the databases of 0.9.0 open with their saved work', async ({ page }) => {
  await fillStorage(page, '0.9.0');
  await openPaused(page, BARE);
  await expectOldWork(page);
});
