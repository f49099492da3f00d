// The Course dialog.
import type { Page } from '@playwright/test';

/** Chooses a tab or a chapter of the open dialog. */
export const chooseTab = (page: Page, name: string): Promise<void> =>
  page.getByRole('dialog', { name: 'Course' }).getByRole('tab', { name }).click();

export async function openTeacherTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await chooseTab(page, 'For teachers');
  await page.getByRole('button', { name, exact: true }).click();
}
