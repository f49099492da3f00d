// Faults on Services, arrows and rows: by mouse, by keyboard and by finger.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { dropFault, openPaused, takeStep, type Box, type ClusterPage } from './cluster-page.ts';
import { dragByFinger } from './finger.ts';
import { illegibleText } from './legible.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

test.use({ hasTouch: true });

const CENTRE = { x: 0.5, y: 0.5 };

const service = ({ target }: ClusterPage, name: string) => target(`object:/registry/services/specs/default/${name}`);
const marks = (page: Page) => page.getByRole('main').locator('[data-fault-chip]:visible');
const showView = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();

async function openExample(page: Page, name: string): Promise<ClusterPage> {
  const cluster = await openPaused(page, `#example=${name}&controlPlanes=1&workers=2&placement=in-thread`);
  await passTimeUntil(page.locator('[aria-label="example"][aria-busy="false"]'), 2);
  await passTime(page, 2);
  await showView(page, 'Apps');
  return cluster;
}

/** Waits until the status line blames the fault, checks its chip, and heals it there. */
async function expectCause(page: Page, command: string, size: string): Promise<void> {
  const story = page.getByRole('region', { name: 'story' });
  await passTimeUntil(story.filter({ hasText: 'This is because of the fault' }), 2);
  expect(JSON.stringify((await recordingOf(page)).inputs.findLast(({ kind }) => kind === 'fault'))).toContain(command);
  await expect(marks(page)).toContainText([size]);
  await expect(
    page.locator('[data-failing], [data-arrow]:is([data-look=silent], [data-look=failed])').first(),
  ).toBeAttached();
  expect(await illegibleText(page, page.getByRole('main'))).toEqual([]);
  await marks(page)
    .getByRole('button', { name: /^Heal: / })
    .click();
  await passTime(page, 3);
  await expect(marks(page)).toHaveCount(0);
}

function middleOfArrow(page: Page, callee: string): Promise<Box> {
  return page.locator(`[data-arrow="shop → ${callee}"] > [data-target]`).evaluate((line: SVGPathElement) => {
    const { x, y } = line.getPointAtLength(line.getTotalLength() / 2).matrixTransform(line.getScreenCTM() ?? undefined);
    return { x, y, width: 0, height: 0 };
  });
}

async function becomePhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('tab', { name: 'Cluster' }).tap();
}

test('a Service is slowed and an arrow is cut, and the status line names each cause', async ({ page }) => {
  const cluster = await openExample(page, 'checkout');
  const arrow = page.locator('[data-call="shop → payments"] > button');
  const cut = 'partition deploy/shop -> svc/payments';

  await dropFault(cluster, 'power-off', page.locator('[data-pods]').first(), CENTRE);
  await expect(page.getByText(/Power off needs a machine, not a Pod\. Drop it on worker-\d/).first()).toBeVisible();

  await dropFault(cluster, 'latency', service(cluster, 'payments'), CENTRE);
  await expectCause(page, 'latency 3s svc/payments', '+3 s');
  await showView(page, 'Calls');
  await dropFault(cluster, 'partition', await middleOfArrow(page, 'payments'));
  await expectCause(page, cut, 'cut');

  await test.step('by keyboard', async () => {
    await page.getByRole('main').locator('button[data-target="object:/registry/deployments/default/shop"]').focus();
    await page.keyboard.press('l');
    await expect(service(cluster, 'redis')).toHaveAttribute('data-accepts');
    await expect(async () => {
      await page.keyboard.press('ArrowDown');
      await expect(arrow).toBeFocused({ timeout: 1 });
    }).toPass({ intervals: [0] });
    await expect(page.getByRole('heading', { name: 'Slow network: shop → payments' })).toBeVisible();
    await page.keyboard.press('Enter');
    await passTimeUntil(marks(page));
    const { violations } = await new AxeBuilder({ page }).include('main').analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
    await expectCause(page, 'latency 3s deploy/shop -> svc/payments', '+3 s');
  });

  await becomePhone(page);
  await dragByFinger(page, 'Cut network', arrow);
  await expectCause(page, cut, 'cut');
  await showView(page, 'Apps');
  await dragByFinger(page, 'Slow network', service(cluster, 'payments'));
  await expectCause(page, 'latency 3s svc/payments', '+3 s');
});

test('the canary returns errors, and the status line names the cause', async ({ page }) => {
  const cluster = await openExample(page, 'canary');
  await takeStep(page, 'Split 50/50');
  await passTime(page, 2);
  await dropFault(cluster, 'http-error', service(cluster, 'shop-v2'), CENTRE);
  await expectCause(page, 'http-error 503 30% svc/shop-v2', '30% 503');

  await becomePhone(page);
  await dragByFinger(page, 'Return errors', cluster.target('object:/registry/deployments/default/shop-v2'));
  await expectCause(page, 'http-error 503 30% deploy/shop-v2', '30% 503');
});
