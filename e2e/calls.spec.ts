// The Calls view: its arrows, faults by mouse and by finger, and a followed request.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { boxOf, dropFault, openPaused, run } from './cluster-page.ts';
import { dragByFinger } from './finger.ts';
import { illegibleText } from './legible.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

test.use({ hasTouch: true });

const CENTRE = { x: 0.5, y: 0.5 };

async function openCheckout(page: Page) {
  const cluster = await openPaused(page, '#example=checkout&controlPlanes=1&workers=2&placement=in-thread');
  await passTimeUntil(label(page, 'shop → payments'), 2);
  await passTime(page, 4);
  return cluster;
}

const label = (page: Page, call: string) => page.locator(`[data-call="${call}"] > button`);
const arrow = (page: Page, call: string) => page.locator(`[data-arrow="${call}"]`);
const placesOf = (page: Page) =>
  page
    .locator('[data-card]')
    .evaluateAll((cards) =>
      Object.fromEntries(cards.map((card) => [card.getAttribute('data-card'), card.getBoundingClientRect().toJSON()])),
    );

test('dragging alone slows one call, cuts another and powers off a machine', async ({ page }) => {
  const cluster = await openCheckout(page);
  const main = page.getByRole('main');
  const list = page.getByRole('list', { name: 'who calls whom' });
  await expect(list).toContainText(/shop calls payments: 1 per second, \d+ ms/);

  const byMouse = (fault: string, _: string, target: Locator) => dropFault(cluster, fault, target, CENTRE);
  const byFinger = (_: string, name: string, target: Locator) => dragByFinger(page, name, target);
  for (const [drag, size] of [
    [byMouse, { width: 1280, height: 720 }],
    [byFinger, { width: 390, height: 844 }],
  ] as const) {
    await page.setViewportSize(size);
    await expect(main.locator('[data-form=upright]')).toHaveCount(drag === byFinger ? 1 : 0);
    const before = await placesOf(page);
    await drag('latency', 'Slow network', label(page, 'shop → payments'));
    await passTimeUntil(label(page, 'shop → payments').getByText('times out'), 2);
    await passTimeUntil(page.locator('[data-call="Visitors → shop"]').getByText('/checkout'));
    await expect(arrow(page, 'shop → redis')).toHaveAttribute('data-look', 'served');
    await drag('partition', 'Cut network', label(page, 'shop → redis'));
    await passTimeUntil(arrow(page, 'shop → redis').and(page.locator('[data-look=silent]')), 2);
    await drag('power-off', 'Power off', main.getByRole('button', { name: 'worker-2', exact: true }));
    await passTimeUntil(main.getByText(/\d of 3 down/));

    const { inputs } = await recordingOf(page);
    expect(inputs.filter(({ kind }) => kind === 'fault').slice(-3)).toMatchObject([
      { command: 'latency 3s deploy/shop -> svc/payments' },
      { command: 'partition deploy/shop -> svc/redis' },
      { command: 'power-off worker-2' },
    ]);
    await expect(main.getByRole('button', { name: /^Heal: / })).toHaveCount(3);
    expect(await placesOf(page)).toEqual(before);
    expect(await illegibleText(page, main)).toEqual([]);
    const { violations } = await new AxeBuilder({ page }).include('main').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
    if (drag === byFinger) break;
    await page.getByRole('button', { name: 'Heal all' }).click();
    await passTime(page, 60);
  }
});

test('a new member waits for the end of a drag, and a request travels along the arrows @sweep', async ({ page }) => {
  const cluster = await openCheckout(page);
  await run(cluster, 'sleep 3 && kubectl create deployment report --image=nginx &');
  const before = await placesOf(page);
  await page.locator('[data-fault=latency]').hover();
  await page.mouse.down();
  const { x, y } = await boxOf(label(page, 'shop → redis'));
  await page.mouse.move(x + 20, y + 10, { steps: 4 });
  await passTime(page, 6);
  await expect(page.getByRole('list', { name: 'who calls whom' })).toContainText('report');
  expect(await placesOf(page)).toEqual(before);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(page.locator('[data-card=report]')).toBeVisible();

  await page.getByRole('button', { name: 'Follow a request' }).click();
  const journey = page.getByRole('group', { name: 'Follow a request' });
  await expect(journey.getByRole('status')).toHaveText(/^A visitor calls shop, and gets a response after \d+ ms\.$/);
  await expect(page.locator('[data-request]')).toHaveCount(1);
  await page.keyboard.press('Enter');
  await expect(journey.getByRole('status')).toHaveText(/^shop calls (redis|payments), and gets/);
  await expect(page.locator('[data-request]')).toHaveCount(2);
  await page.keyboard.press('Escape');

  await run(cluster, 'visit stop all');
  await passTimeUntil(label(page, 'shop → payments').getByText('idle'), 5);
});
