// What the screen of an experiment shows: the prediction, the columns, the past and Why?.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { playText } from '../src/course/experiment/stored-play.ts';
import { seal } from '../src/lib/sealed-text.ts';
import { LINK_DICTIONARY } from '../src/ui/share/link-dictionary.ts';
import { illegibleText } from './legible.ts';

const textWith = (view: string): string => `---
kind: experiment
title: Which strategy survives a broken image?
machines: controlPlanes=1 workers=1 cloud=true
view: ${view}
---

~~~setup
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80 --type=LoadBalancer
run 10s
visit http://203.0.113.100/ every 250ms
~~~

~~~variant Recreate
change deployment/web spec.strategy: {type: Recreate}
~~~

~~~variant RollingUpdate
# The default.
~~~

~~~variant Invalid
change deployment/web spec.replicas: -1
~~~

~~~action Break it
kubectl set image deployment/web nginx=nginx:none
run 6s
~~~

~~~conclusion
Recreate deletes the old Pod first.
if A.failed > B.failed
~~~
`;

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });
const column = (page: Page, name: string): Locator => page.getByRole('region', { name });

async function play(page: Page, view: string): Promise<void> {
  const source = { kind: 'file', text: textWith(view) } as const;
  const stored = playText({ source, seed: 1, epoch: 1767225600000000, moves: [], duration: 0 });
  await page.goto(`/#experiment=&play=${seal(stored, { dictionary: LINK_DICTIONARY })}`);
  await button(page, 'A').click();
  await page.locator('main[aria-busy=false]').waitFor();
  await button(page, 'Break it').click();
  await expect(page.getByText('You predicted A, but B did better.', { exact: true })).toBeVisible();
  await button(page, 'Run').waitFor();
}

test('the columns tell which variant won and why, now and in the past', async ({ page }) => {
  await play(page, 'machines');
  const [a, b] = [column(page, 'A: Recreate'), column(page, 'B: RollingUpdate')];
  await expect(page.locator('[data-verdict]')).toContainText(/^Only B lost no requests\..* Recreate deletes the old/);
  await expect(a.locator('[data-says]')).toContainText('because Service web had no Ready Pod.');
  await expect(b).toContainText('Best');
  await expect(column(page, 'C: Invalid')).toContainText('must be greater than or equal to 0');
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
      const { violations } = await new AxeBuilder({ page }).include('main').analyze();
      expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
    }
  });
