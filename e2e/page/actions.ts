// Actions that only page tests use. They share the others with the browser tests, in the folder above.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { offeredFaults } from '../../src/faults/index.ts';
import type { ClusterPage } from '../cluster-page.ts';

/** Picks a fault from the toolbar or its menu, and clicks on its target. Dragging it there needs a browser. */
export async function applyFault({ page }: Pick<ClusterPage, 'page'>, fault: string, target: Locator): Promise<void> {
  const button = page.locator(`[data-fault="${fault}"]`);
  if (await button.isVisible()) await button.click();
  else {
    await page.getByRole('button', { name: 'More faults', exact: true }).click();
    await page
      .getByRole('menuitem', { name: offeredFaults.find(({ name }) => name === fault)?.label ?? fault })
      .click();
  }
  await target.click();
}

/** Clicks a control, and returns the text of the file that the page saves. */
export async function downloadedText(page: Page, control: Locator): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return readFileSync(await download.path(), 'utf8');
}
