// The builder by mouse, keyboard and touch, and its run in other browsers.
import { expect, test } from '@playwright/test';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { expectAccessible } from './axe-check.ts';
import { buildByHand, builderOn } from './builder-page.ts';
import { choose, closeAllPages, smallTargets } from './cluster-page.ts';
import { openInFirefox } from './firefox.ts';
import { pressByKeyboard } from './keyboard.ts';
import { passTimeUntil, pauseRun, statusOf } from './session.ts';
import { openWebKit } from './webkit.ts';

test.afterAll(closeAllPages);

test('parts are added by mouse and keyboard, one is undone, and the tray marks those that fail or crash', async ({
  page,
}) => {
  const { lesson, part, target, open, installed } = builderOn(page);
  const drag = (name: string, host: string) => part(name).dragTo(target(`machine:${host}`));
  await open();
  await pauseRun(page);
  await drag('etcd', 'worker-1');
  await expect(page.getByRole('alert')).toContainText('worker-1 is a worker');
  await drag('kube-apiserver', 'cp-1');
  await installed('kube-apiserver');
  await drag('pod-network', 'worker-2');
  await passTimeUntil(page.getByRole('alert').getByText('Adding Pod network failed'), 2);
  await expect(part('pod-network')).toHaveAccessibleName('Pod network, failed');
  await expect(part('kube-apiserver')).toHaveAccessibleName('API server, installed but not working');

  await part('kube-scheduler').press('Enter');
  await expect(target('component:cp-1/kube-scheduler')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(part('kube-scheduler')).toBeFocused();
  await installed('kube-scheduler');
  await pressByKeyboard(page.getByRole('banner').getByRole('button', { name: /^Undo/ }));
  await expect(part('kube-scheduler')).not.toHaveAttribute('data-state', 'installed');
  expect(lesson.problems).toEqual([]);
});

test.describe.serial('a cluster built by hand @sweep', () => {
  let link = '';
  let end = { now: 0, hash: '' };
  const status = () => window.kubarium?.session()?.status();

  test('opens from its link with the tray and the goals, and with the same hash', async ({ page, browser }) => {
    link = `${await buildByHand(page, (item, target) => item.dragTo(target))}&placement=in-thread`;
    const { now, hash } = await statusOf(page);
    end = { now, hash };
    await page.close();

    const recipient = await browser.newPage();
    const { part, met } = builderOn(recipient);
    await recipient.goto(link);
    await expect(met).toHaveCount(10);
    await expect(part('dns')).toHaveAttribute('data-state', 'installed');
    await expect.poll(() => statusOf(recipient)).toMatchObject({ ...end, running: false, speed: 1 });
    await recipient.close();
  });

  test('has the same hash in Firefox', async () => {
    const path = process.env['FIREFOX'] ?? '';
    test.skip(path === '', SKIP_REASONS.firefox);
    const firefox = await openInFirefox(path, new URL(link));
    try {
      await expect.poll(() => firefox.evaluate(status), { timeout: 300_000 }).toMatchObject(end);
    } finally {
      await firefox.close();
    }
  });

  test('has the same hash in WebKit', async () => {
    const path = process.env['WEBKIT_DRIVER'] ?? '';
    test.skip(path === '', SKIP_REASONS.webkit);
    const webkit = await openWebKit(path);
    try {
      await webkit.goto(new URL(link));
      await expect.poll(() => webkit.evaluate(status), { timeout: 300_000 }).toMatchObject(end);
    } finally {
      await webkit.close();
    }
  });
});

test.describe('on a phone @sweep', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('a part is added with two taps, and the saved run reopens in the builder', async ({ page }) => {
    const { lesson, part, target, button, installed } = builderOn(page);
    const cluster = page.getByRole('tab', { name: 'Cluster' });
    await page.goto('./');
    await button('Build a cluster').tap();
    await lesson.ready();
    await cluster.tap();
    await part('etcd').tap();
    await expect(target('component:cp-1/etcd')).toBeInViewport();
    await target('component:cp-1/etcd').tap();
    await installed('etcd');
    expect(await smallTargets(page, 32)).toEqual([]);
    await expectAccessible(page, '[aria-label="toolbar"]');

    await choose(page, 'New cluster');
    await expect(page.getByLabel('Bare machines')).toBeChecked();
    await button('Start').tap();
    await expect(part('etcd')).toHaveCount(0);
    await expect(target('machine:cp-1')).toContainText('Not in the cluster');
    await choose(page, 'Saved runs');
    await button('Continue').tap();
    await lesson.ready();
    await cluster.tap();
    await expect(part('etcd')).toHaveAttribute('data-state', 'installed');
  });
});
