// The pane of the laptop's browser.
import type { Locator, Page } from '@playwright/test';
import { passTimeUntil } from './session.ts';

export const paneOf = (page: Page): Locator => page.getByRole('complementary', { name: 'browser' });
export const inspectorOf = (page: Page): Locator => page.getByRole('complementary', { name: 'inspector' });
export const resultOf = (page: Page): Locator => paneOf(page).locator('[data-result]');
export const cellsOf = (page: Page): Locator => page.getByRole('toolbar', { name: 'Recent loads' }).getByRole('button');
export const addressOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Address' });
export const buttonOf = (page: Page, name: string): Locator => paneOf(page).getByRole('button', { name });
export const headingOf = (page: Page, name: string): Locator =>
  paneOf(page).frameLocator('iframe').getByRole('heading', { name });

/** Enters an address, and lets time pass until the pane shows a text. */
export async function visit(page: Page, address: string, shows: string): Promise<void> {
  await addressOf(page).fill(address);
  await addressOf(page).press('Enter');
  await passTimeUntil(paneOf(page).getByText(shows));
}
