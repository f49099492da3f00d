import type { Page } from '@playwright/test';
import { choose, faultChips, SMALL } from '../cluster-page.ts';
import { passTime, pauseRun } from '../session.ts';
import { expect, test } from './harness/index.ts';

const panelOf = (page: Page) => page.getByRole('region', { name: 'mystery' });
const buttonOf = (page: Page, name: string) => panelOf(page).getByRole('button', { name, exact: true });

/** Mystery 7 of the checkout example cuts off the payments Service. The panel lists all answers, so it doesn't count. */
async function giveaways(page: Page): Promise<string[]> {
  const markup = await page.evaluate(() => {
    const copy = document.body.cloneNode(true);
    if (!(copy instanceof Element)) return '';
    for (const part of copy.querySelectorAll('[aria-label="mystery"], [data-fault]')) part.remove();
    return copy.innerHTML;
  });
  return (
    markup.match(/.{0,40}(is cut off|partition (svc|Service)|data-fault(-mark|-chip|y)|gives up on).{0,40}/g) ?? []
  );
}

test('a link hides its fault until the student answers, and so does the link that it offers', async ({ page }) => {
  await page.goto(`./${SMALL}&example=checkout&mystery=7`);
  await expect(panelOf(page).getByRole('heading')).toHaveText('Mystery 7.');
  await passTime(page, 10);
  await expect(page.getByRole('region', { name: 'story' })).toContainText('Something is wrong. Find the cause.');
  expect(await giveaways(page)).toEqual([]);

  await panelOf(page).getByLabel('Fault').selectOption('Cut network');
  await panelOf(page).getByLabel('Target').selectOption('Service redis');
  await buttonOf(page, 'Answer').press('Enter');
  const verdict = panelOf(page).getByRole('heading');
  await expect(verdict).toHaveText(/^Right fault, but not on Service redis\. .* Cut network on Service payments\.$/);
  await expect(verdict).toBeFocused();
  await expect(panelOf(page).getByRole('list')).toContainText('checkout failed: payments:80: timed out');
  await expect.poll(() => giveaways(page)).not.toEqual([]);

  await buttonOf(page, 'Another mystery').click();
  await expect(verdict).toHaveText('Mystery 8.');
  await pauseRun(page);
  await buttonOf(page, 'Give up').click();
  const solution = await verdict.innerText();
  await buttonOf(page, 'Heal').click();
  await buttonOf(page, 'Copy link').click();
  await page.goto(await panelOf(page).getByLabel('link to this mystery').inputValue());
  await page.getByRole('button', { name: 'Go to the moment' }).click();
  await expect(verdict).toHaveText('Mystery 8.');
  await expect(faultChips(page)).toHaveCount(0);
  await buttonOf(page, 'Give up').click();
  await expect(verdict).toHaveText(solution);
});

test('a bad link and a cluster without traffic each get a message', async ({ page }) => {
  await page.goto('./#example=checkout&mystery=seven');
  await expect(page.getByRole('alert')).toContainText('mystery must be a whole number: got seven');
  await page.goto('./#controlPlanes=1&workers=0&placement=in-thread');
  await choose(page, 'Break something secretly', 'More faults');
  await expect(page.getByRole('alert')).toContainText('A mystery needs traffic');
});
