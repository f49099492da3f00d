// The checkout example: faults on Services and arrows by mouse, keyboard and finger, and a followed request.
import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, dropFault, run, type Box } from './cluster-page.ts';
import { openExample, shopPage, showView } from './example-page.ts';
import { becomePhone, CENTRE, expectCause, faultCommands, healOnChip, watchToasts } from './fault-page.ts';
import { dragByFinger } from './finger.ts';
import { illegibleText } from './legible.ts';
import { passTime, passTimeUntil } from './session.ts';

test.use({ hasTouch: true });

const SLOW_CALL = 'latency 3s deploy/shop -> svc/payments';

const label = (page: Page, call: string) => page.locator(`[data-call="${call}"] > button`);
const arrow = (page: Page, call: string) => page.locator(`[data-arrow="${call}"]`);
const placesOf = (page: Page) =>
  page
    .locator('[data-card]')
    .evaluateAll((cards) =>
      Object.fromEntries(cards.map((card) => [card.getAttribute('data-card'), card.getBoundingClientRect().toJSON()])),
    );

function middleOfArrow(page: Page, callee: string): Promise<Box> {
  return page.locator(`[data-arrow="shop → ${callee}"] > [data-target]`).evaluate((line: SVGPathElement) => {
    const { x, y } = line.getPointAtLength(line.getTotalLength() / 2).matrixTransform(line.getScreenCTM() ?? undefined);
    return { x, y, width: 0, height: 0 };
  });
}

/** The cards have kept their places, and the picture is still legible and accessible. */
async function expectOrderly(page: Page, places: unknown): Promise<void> {
  const main = page.getByRole('main');
  await expect(main.getByRole('button', { name: /^Heal: / })).toHaveCount(3);
  await expect.poll(() => placesOf(page)).toEqual(places);
  expect(await illegibleText(page, main)).toEqual([]);
  await expectAccessible(page, 'main');
}

test('Services and calls are slowed and cut, and the status line names each cause', async ({ page }) => {
  const cluster = await openExample(page, 'checkout');
  const service = (name: string) => cluster.target(`object:/registry/services/specs/default/${name}`);
  const main = page.getByRole('main');
  const machine = (name: string) => main.getByRole('button', { name, exact: true });
  const upright = main.locator('[data-form=upright]');
  const payments = label(page, 'shop → payments');
  await expect(page.getByRole('list', { name: 'who calls whom' })).toContainText(
    /shop calls payments: 1 per second, \d+ ms/,
  );

  await test.step('in Apps, by mouse', async () => {
    await showView(page, 'Apps');
    const lastToast = await watchToasts(page);
    await dropFault(cluster, 'power-off', page.locator('[data-pods]').first(), CENTRE);
    await expect
      .poll(async () => (await lastToast()).text)
      .toMatch(/Power off needs a machine, not a Pod\. Drop it on worker-\d/);
    await dropFault(cluster, 'latency', service('payments'), CENTRE);
    await expectCause(page, 'latency 3s svc/payments', '+3 s');
    await healOnChip(page);
  });

  const placesOnPhone = await test.step('on a phone, by finger', async () => {
    await becomePhone(page);
    await showView(page, 'Apps');
    await dragByFinger(page, 'Slow network', service('payments'));
    await expectCause(page, 'latency 3s svc/payments', '+3 s');
    await healOnChip(page);

    await showView(page, 'Calls');
    await expect(upright).toHaveCount(1);
    const places = await placesOf(page);
    await dragByFinger(page, 'Cut network', payments);
    await expectCause(page, 'partition deploy/shop -> svc/payments', 'cut');
    await healOnChip(page);
    return places;
  });

  await test.step('in Calls, by mouse and keyboard', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(payments).toBeVisible();
    await expect(upright).toHaveCount(0);
    const places = await placesOf(page);
    await dropFault(cluster, 'partition', await middleOfArrow(page, 'payments'));
    await expectCause(page, 'partition deploy/shop -> svc/payments', 'cut');
    await healOnChip(page);

    await main.locator('button[data-target="object:/registry/deployments/default/shop"]').press('l');
    await expect(service('redis')).toHaveAttribute('data-accepts');
    await expect(async () => {
      await page.keyboard.press('ArrowDown');
      await expect(payments).toBeFocused({ timeout: 1 });
    }).toPass({ intervals: [0] });
    await expect(page.getByRole('heading', { name: 'Slow network: shop → payments' })).toBeVisible();
    await page.keyboard.press('Enter');
    await expectCause(page, SLOW_CALL, '+3 s');
    await passTimeUntil(payments.getByText('times out'), 2);
    await passTimeUntil(page.locator('[data-call="Visitors → shop"]').getByText('/checkout'));
    await expect(arrow(page, 'shop → redis')).toHaveAttribute('data-look', 'served');

    await dropFault(cluster, 'partition', label(page, 'shop → redis'), CENTRE);
    await passTimeUntil(arrow(page, 'shop → redis').and(page.locator('[data-look=silent]')), 2);
    await dropFault(cluster, 'power-off', machine('worker-2'), CENTRE);
    await passTimeUntil(main.getByText(/\d of 3 down/));
    expect((await faultCommands(page)).slice(-3)).toEqual([
      SLOW_CALL,
      'partition deploy/shop -> svc/redis',
      'power-off worker-2',
    ]);
    await expectOrderly(page, places);
  });

  await test.step('a phone shows the same faults, and a finger powers off a machine', async () => {
    await becomePhone(page);
    await expectOrderly(page, placesOnPhone);
    await dragByFinger(page, 'Power off', machine('worker-1'));
    await expect.poll(() => faultCommands(page)).toContain('power-off worker-1');
  });
});

test('a new member waits for the end of a drag, and a request travels along the arrows @sweep', async ({ page }) => {
  const cluster = await openExample(page, 'checkout');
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

test('the shop fills a basket, and apologizes without payments @sweep', async ({ page }) => {
  const { step, press } = await openExample(page, 'checkout');
  for (const callee of ['payments', 'redis'])
    await expect(page.locator(`[data-call="shop → ${callee}"] > button`)).toBeVisible();
  await press(shopPage(page).getByRole('button', { name: 'Buy' }).first(), 3);
  await expect(shopPage(page).getByText('Basket: 1')).toBeVisible();
  // This step types two commands, one after the other.
  await page.getByRole('button', { name: 'Stop payments' }).click();
  await passTimeUntil(shopPage(page).getByText("Sorry, we can't take payments right now."));
  await step('Start it', 20);
  await expect(shopPage(page).getByText('Payment approved by payments-')).toBeVisible();
});
