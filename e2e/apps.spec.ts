// The Apps view by keyboard, by mouse, by touch, in both themes and in a large cluster.
import { readFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { dropFault, openPaused, run, switchOption } from './cluster-page.ts';
import { openExample, showView } from './example-page.ts';
import { becomePhone, CENTRE, expectCause, healOnChip } from './fault-page.ts';
import { dragByFinger } from './finger.ts';
import { button } from './saved-runs.ts';
import { passTime, passTimeUntil } from './session.ts';

const PICTURES = process.env['PICTURES'];

const view = (page: Page) => page.getByRole('main', { name: 'applications of the cluster' });

/** The number of different colours in a PNG. */
function coloursIn(page: Page, png: Buffer): Promise<number> {
  return page.evaluate(async (base64) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` });
    await image.decode();
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    context?.drawImage(image, 0, 0);
    return new Set(
      new Uint32Array(context?.getImageData(0, 0, image.width, image.height).data.buffer ?? new ArrayBuffer(0)),
    ).size;
  }, png.toString('base64'));
}

test.describe('on a laptop with a touch screen', () => {
  test.use({ hasTouch: true });

  test('the canary takes faults by mouse and finger, the keyboard reaches its Pods, Share draws it, and axe passes', async ({
    page,
  }) => {
    const cluster = await openExample(page, 'canary');
    await showView(page, 'Apps');
    await cluster.step('Split 50/50', 2);

    await test.step('the canary returns errors, and the status line names the cause', async () => {
      await dropFault(cluster, 'http-error', cluster.target('object:/registry/services/specs/default/shop-v2'), CENTRE);
      await expectCause(page, 'http-error 503 30% svc/shop-v2', '30% 503');
      await healOnChip(page);
      await becomePhone(page);
      await dragByFinger(page, 'Return errors', cluster.target('object:/registry/deployments/default/shop-v2'));
      await expectCause(page, 'http-error 503 30% deploy/shop-v2', '30% 503');
      await healOnChip(page);
      await page.setViewportSize({ width: 1280, height: 720 });
    });

    await test.step('the keyboard reaches the Pods', async () => {
      const row = cluster.row('Deployment shop-v1');
      const pods = row.locator('[data-pods]');
      await page.getByRole('button', { name: 'Scale up shop-v1' }).press('Enter');
      await passTimeUntil(pods.and(cluster.pods('running')).nth(2));
      await page.keyboard.press('Tab');
      await expect(pods.first()).toBeFocused();
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('Enter');
      await expect(pods.nth(1)).toHaveAttribute('aria-pressed', 'true');
    });

    await test.step('Share saves a picture of each view', async () => {
      for (const name of ['Machines', 'Apps']) {
        await showView(page, name);
        await expect(page.getByRole('main')).toContainText(name === 'Apps' ? 'shop-v1' : 'kubelet');
        await button(page, 'Share').click();
        const saving = button(page, 'Save a picture of the map').click();
        const [download] = await Promise.all([page.waitForEvent('download'), saving]);
        expect(await coloursIn(page, await readFile(await download.path()))).toBeGreaterThan(200);
        await button(page.getByRole('dialog'), 'Close').click();
      }
    });

    // This gives axe a failing image, a cordoned node and a machine without power.
    await run(cluster, 'kubectl set image deployment/shop-v1 shop=nginx:typo; kubectl cordon worker-2');
    await run(cluster, 'fault power-off worker-2');
    await passTime(page, 15);
    await expect(cluster.target('machine:worker-2')).toHaveAttribute('data-look', 'off');

    for (const [colorScheme, width, height] of [
      ['light', 1024, 768],
      ['dark', 1920, 1080],
    ] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.setViewportSize({ width, height });
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await expectAccessible(page, 'main, [aria-label=example]');
      if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/apps-${colorScheme}.png` });
    }
  });
});

test.describe('on a tablet @sweep', () => {
  test.use({ hasTouch: true, viewport: { width: 1024, height: 768 } });

  test('taps scale an application, show the system pods and inject a fault', async ({ page }) => {
    await openExample(page, 'rolling-update');
    await page.getByRole('button', { name: 'Close the browser' }).tap();
    await page.getByRole('button', { name: 'Scale down shop' }).tap();
    await passTimeUntil(view(page).filter({ hasText: '3 desired' }));
    await switchOption(page, /^kube-system/);
    await expect(page.getByRole('region', { name: 'Deployment coredns' })).toBeVisible();
    await page.getByRole('button', { name: 'View options' }).tap();
    await page.getByRole('menuitemcheckbox', { name: /^default/ }).tap();
    await expect(page.getByRole('region', { name: 'Deployment shop' })).toHaveCount(0);
    await page.locator('[data-fault="power-off"]').tap();
    await page.locator('[data-target="machine:worker-1"]').tap({ position: { x: 20, y: 10 } });
    await expect(page.locator('[data-target="machine:worker-1"]')).toHaveAttribute('data-look', 'off');
  });
});

test('500 pods on 20 workers become counts that fit the window @sweep', async ({ page }) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=20&placement=in-thread');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await expect(view(page)).toContainText('No applications are running yet');
  await run(cluster, 'kubectl create deployment big --image=nginx --replicas=470');
  await run(cluster, 'kubectl create deployment small --image=nginx --replicas=30');
  await passTime(page, 45);
  const counted = () =>
    page
      .locator('[data-pods][data-shape="running"]')
      .evaluateAll((all) => all.flatMap((one) => one.getAttribute('data-pods')?.split(' ')).length);
  await expect.poll(counted).toBe(500);
  await run(cluster, 'fault power-off worker-7');
  await passTime(page, 5);
  expect(await page.locator('[data-pods]').count()).toBeLessThan(60);
  await expect(page.locator('[data-target="machine:worker-20"]')).toBeInViewport({ ratio: 1 });
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/apps-large.png` });
});

test('beside a panel, everything keeps to its box, and lines follow the rows @sweep', async ({ page }) => {
  const cluster = await openExample(page, 'rolling-update');
  await run(cluster, 'kubectl run shop-archive --image=nginx:1.27');
  await passTimeUntil(page.locator('[data-key$="/shop-archive"][data-shape="running"]'));
  await passTime(page, 1);
  await page.locator('[data-card="service"] button').first().click();
  await expect(page.getByRole('complementary', { name: 'inspector' })).toBeVisible();

  await page.setViewportSize({ width: 1100, height: 720 });
  await expect.poll(() => view(page).evaluate(overflowing)).toEqual([]);
  await page.setViewportSize({ width: 1280, height: 720 });

  await expect.poll(() => view(page).evaluate(lineOffsetAfterGrowth)).toBeLessThan(2);
});

/** The texts of the pods and loads that reach over the right edge of their machine. */
function overflowing(main: Element): string[] {
  return [...main.querySelectorAll('[data-target^="machine:"]')].flatMap((column) => {
    const pods = main.querySelectorAll(`[data-host="${column.getAttribute('data-name')}"]`);
    return [...pods, ...column.querySelectorAll('small')]
      .filter((one) => one.getBoundingClientRect().right > column.getBoundingClientRect().right - 2)
      .map((one) => one.textContent);
  });
}

/** Makes a card taller. Gives the pixels between the row's edge and the line along it, just before the next paint. */
function lineOffsetAfterGrowth(main: Element): Promise<number> {
  const card = main.querySelector<HTMLElement>('[data-card="visitors"]');
  const bottomOf = (selector: string): number => main.querySelector(selector)?.getBoundingClientRect().bottom ?? NaN;
  if (card === null) throw new Error('the view shows no visitors');
  card.style.minHeight = `${bottomOf('section') - card.getBoundingClientRect().top + card.offsetHeight + 40}px`;
  const inset = 0.2 * parseFloat(getComputedStyle(card).fontSize);
  return new Promise((resolve) => {
    new ResizeObserver(() =>
      resolve(Math.abs(bottomOf('section') - inset - bottomOf('path[class*="chosen"]'))),
    ).observe(card);
  });
}
