// What the page draws about visitors: a traffic spike, the pile of failed requests and the charts.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, ONE_WORKER, openPaused, run } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTime, recordingOf, statusOf } from './session.ts';

const VISIT = 'visit http://10.0.0.21:30080/';
const SHOP = [
  'kubectl create deployment shop --image=registry.k8s.io/hpa-example --replicas=0',
  'kubectl set resources deployment shop --limits=cpu=500m',
  'kubectl scale deployment shop --replicas=1',
  'kubectl create service nodeport shop --tcp=80 --node-port=30080',
  'kubectl rollout status deployment shop',
  'sleep 2',
  `${VISIT} every 1s timeout 5s retries 1`,
].join('; ');

test('the slider starts a traffic spike, failures pile up, and a chart leads to a moment', async ({ page }) => {
  const { problems } = new LessonPage(page);
  const cluster = await openPaused(page, `${ONE_WORKER}&cloud=false`);
  await run(cluster, SHOP);
  await page.getByRole('tab', { name: 'Apps' }).click();
  const card = page.locator('[data-card="visitors"]');
  const slider = card.getByRole('slider');
  const later = (seconds: number) => async () => (await passTime(page, seconds), (await card.allTextContents()).join());
  await expect.poll(later(10)).toMatch(/1\/s +[1-9]\d* served 0 failed/);
  await expect(page.locator('[data-stream], [data-load]')).toHaveCount(0);

  await slider.focus();
  for (let i = 0; i < 6; i++) await page.keyboard.down('ArrowRight');
  await page.keyboard.up('ArrowRight');
  await expect.poll(later(3)).toMatch(/20 per second [1-9]\d* % slow/);
  await expect(slider).toBeFocused();
  await expect(page.locator('[data-stream]')).toHaveCount(2);
  await expect(page.locator('[data-request]')).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Deployment shop' })).toContainText(/at its CPU limit, \d+\swaiting/);
  await expectAccessible(page, 'main');

  await slider.dragTo(slider, { targetPosition: { x: 1, y: 10 } });
  await expect.poll(later(0.2)).toContain('0.5/s');
  expect(JSON.stringify(await recordingOf(page)).match(/visit http\S+ every \d+ms[\w ]*/g)).toEqual([
    `${VISIT} every 50ms timeout 5s retries 1`,
    `${VISIT} every 2000ms timeout 5s retries 1`,
  ]);
  await page.getByRole('tab', { name: 'Machines' }).click();
  await page.locator('[data-held]').click();
  await expect(page.getByText(/\d+m of its 500m limit/)).toBeVisible();
  await page.keyboard.press('Escape');

  await run(cluster, `${VISIT} every 500ms`);
  await passTime(page, 25);
  const { now: served } = await statusOf(page);
  await run(cluster, 'fault http-error 503 svc/shop');
  await passTime(page, 10);

  await test.step('the pile and its menu are accessible', async () => {
    await page.getByRole('tab', { name: 'Apps' }).click();
    const pile = page.getByRole('button', { name: /^Pile of requests/ });
    await pile.press('Enter');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await expectAccessible(page, 'main, [role=menu]');
    await page.getByRole('menuitem', { name: 'Empty the pile' }).click();
    await expect(pile).toBeFocused();
  });

  await test.step('a chart is painted and accessible, and a click on it shows that moment', async () => {
    const timeline = page.getByRole('region', { name: 'timeline' });
    const visits = page.getByRole('group', { name: 'Requests per second' });
    await timeline.getByRole('button', { name: 'Metrics' }).click();
    await expect(visits).toContainText('2 failed');
    const isPainted = (canvas: HTMLCanvasElement) =>
      canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
    await expect.poll(() => visits.locator('canvas').evaluate(isPainted)).toBe(true);
    await expectAccessible(page, '[aria-label="timeline"]');

    // The third tick stands at a third of the axis.
    const [minutes = 0, seconds = 0] = (await timeline.locator('time').nth(2).innerText()).split(':').map(Number);
    const { x, y, width } = await boxOf(visits.getByRole('img'));
    await page.mouse.click(x + (width * (served / 1e6 - 1)) / (3 * (minutes * 60 + seconds)), y + 20);
    await expect(visits).toContainText('2 served');
    await page.keyboard.press('End');
    await expect(visits).toContainText('2 failed');
  });
  expect(problems).toEqual([]);
});
