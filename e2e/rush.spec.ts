import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { LessonPage } from './lesson-page.ts';
import { passTime, recordingOf } from './session.ts';
import { pasteLine } from './cluster-page.ts';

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

test('the slider starts a rush, and the pod shows that it is at its limit', async ({ page }) => {
  const { problems } = new LessonPage(page);
  await page.goto('./#controlPlanes=1&workers=1&placement=in-thread');
  await page.locator('[data-story=calm]').waitFor();
  await pasteLine(page, SHOP);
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
  const { violations } = await new AxeBuilder({ page }).include('main').analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);

  await slider.dragTo(slider, { targetPosition: { x: 1, y: 10 } });
  await expect.poll(later(0.2)).toContain('0.5/s');
  expect(JSON.stringify(await recordingOf(page)).match(/visit http\S+ every \d+ms[\w ]*/g)).toEqual([
    `${VISIT} every 50ms timeout 5s retries 1`,
    `${VISIT} every 2000ms timeout 5s retries 1`,
  ]);
  await page.getByRole('tab', { name: 'Machines' }).click();
  await page.locator('[data-held]').click();
  await expect(page.getByText(/\d+m of its 500m limit/)).toBeVisible();
  expect(problems).toEqual([]);
});
