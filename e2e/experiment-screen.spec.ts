// What the screen of an experiment shows: the prediction, the columns, the past, Why? and dragged faults.
import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { dropFault } from './cluster-page.ts';
import { breakIt, button, column, fragmentOfExperiment, ready, TINY_TEXT, verdict } from './experiment-page.ts';
import { illegibleText } from './legible.ts';

const INVALID_VARIANT_AND_CONCLUSION = `
~~~variant Invalid
change deployment/web spec.replicas: -1
~~~

~~~conclusion
Recreate deletes the old Pod first.
if A.failed > B.failed
~~~
`;

/** As in the built-in experiments, the control plane is a node. */
const textWith = (view: string): string =>
  TINY_TEXT.replace(/^machines: .*/m, `machines: controlPlanes=1 workers=1 cloud=true\nview: ${view}`) +
  INVALID_VARIANT_AND_CONCLUSION;

async function play(page: Page, view: string): Promise<void> {
  await page.goto(`/${fragmentOfExperiment(textWith(view))}`);
  await button(page, 'A').click();
  await ready(page);
  await breakIt(page);
  await expect(page.getByText('You predicted A, but B did better.', { exact: true })).toBeVisible();
}

test('the columns tell which variant won and why, now and in the past, and take dragged faults', async ({ page }) => {
  await play(page, 'machines');
  const [a, b] = [column(page, 'A'), column(page, 'B')];
  await expect(verdict(page)).toContainText(/^Only B lost no requests\..* Recreate deletes the old/);
  await expect(a.locator('[data-says]')).toContainText('because Service web had no Ready Pod.');
  await expect(b).toContainText('Best');
  await expect(page.getByRole('region', { name: 'C: Invalid' })).toContainText('must be greater than or equal to 0');
  expect(await illegibleText(page, page.getByRole('main'))).toEqual([]);

  await button(a, 'Why?').click();
  const why = page.getByRole('dialog', { name: 'Why? in A: Recreate' });
  await expect(why.getByRole('region', { name: 'answer' })).toContainText('Service default/web');
  await expect(why.getByRole('button', { name: /Without it|all actions|Follow|Diagram/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(button(a, 'Why?')).toBeFocused();

  await b.getByRole('slider').press('Home');
  await expect(a.getByRole('button', { name: /^Pile of requests: 0 failed/ })).toBeVisible();
  await expect(a.getByRole('button', { name: /web-.*, Running on worker-1/ })).toBeVisible();
  await b.getByRole('slider').press('End');

  // This Pod exists only in B.
  await button(page, 'Kill process').click();
  await b.getByRole('button', { name: /web-.*, Running on worker-1/ }).hover();
  await expect(page.getByRole('region', { name: /^preview/ })).toHaveText(/^Kill process: (?!not possible)/);
  await page.keyboard.press('Escape');

  const cluster = {
    page,
    terminal: page.locator('.xterm-rows'),
    target: (id: string) => a.locator(`button[data-target="${id}"]`),
  };
  await dropFault(cluster, 'pause', b.getByRole('button', { name: /web-.*, Running on worker-1/ }));
  await expect(b.locator('[data-faulty]')).toHaveCount(1);
  await button(page, 'Pause').click();
  await dropFault(cluster, 'power-off', cluster.target('machine:worker-1'), { x: 0.1, y: 0.9 });
  await expect(page.locator('[data-target="machine:worker-1"][data-off]')).toHaveCount(2);
});

for (const view of ['machines', 'apps', 'calls'])
  test(`the ${view} picture is legible and accessible on each screen @sweep`, async ({ page }) => {
    await play(page, view);
    for (const [width, height, colorScheme] of [
      [1280, 720, 'light'],
      [1920, 1080, 'dark'],
      [390, 844, 'light'],
    ] as const) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      expect(await illegibleText(page, page.getByRole('main'))).toEqual([]);
      await expectAccessible(page, 'main');
    }
  });
