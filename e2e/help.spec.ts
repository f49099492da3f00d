import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { BARE, openPaused } from './cluster-page.ts';

test('Help loads on demand, shows the manual and follows its links', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await openPaused(page, BARE);
  const isLoaded = (): boolean => loaded.some((url) => url.includes('help-dialog'));
  expect(isLoaded()).toBe(false);

  const help = page.getByRole('dialog', { name: 'Help' });
  const heading = (name: string) => help.getByRole('heading', { name, exact: true });
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await expect(heading('Find your way around')).toBeVisible();
  expect(isLoaded()).toBe(true);
  await expect(help.getByRole('img').first()).toHaveJSProperty('naturalWidth', 1280);
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([]);

  await help.getByRole('group', { name: 'Getting started' }).getByRole('button', { name: 'The terminal' }).click();
  await help.getByRole('link', { name: 'limits', exact: true }).click();
  await expect(heading('Limits')).toBeInViewport();
  await expect(heading('Limits')).toBeFocused();
  await help.getByRole('button', { name: 'Back' }).click();
  await expect(heading('The terminal')).toBeInViewport();

  const search = help.getByRole('combobox', { name: 'Search the manual' });
  await search.fill('readiness probes');
  await expect(help.getByRole('option').first()).toContainText('Glossary');
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([]);
  await search.press('Enter');
  await expect(heading('Glossary')).toBeFocused();
  await expect(help.getByRole('listitem').filter({ hasText: /^readiness probe:/ })).toBeInViewport();

  // On a busy page, the next key can arrive before the dialog's close event, so hold that event back.
  await page.evaluate(() => addEventListener('close', (event) => event.stopPropagation(), { capture: true }));
  await page.keyboard.press('Escape');
  await expect(help).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Help', exact: true })).toBeFocused();
  await page.keyboard.press('?');
  await expect(heading('Find your way around')).toBeVisible();
});
