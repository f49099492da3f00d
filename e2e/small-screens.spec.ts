// What stays in view on a phone, at 200% and 400% zoom, and in forced colours.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTime, passTimeUntil, pauseRun } from './session.ts';

const PHONE = { width: 390, height: 664 };
const ZOOMED = { width: 640, height: 360 };

test.use({ viewport: PHONE, hasTouch: true });

const target = (page: Page, id: string) => page.locator(`[data-target="${id}"]`);
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function expectInView(...elements: Locator[]): Promise<void> {
  for (const element of elements) await expect(element).toBeInViewport({ ratio: 0.9 });
}

/** Taps are aimed at the last drawn frame, so one that comes before the first frame at the new size can be lost. */
async function resize(page: Page, size: typeof PHONE): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
}

async function expectAtBothSizes(page: Page, ...elements: Locator[]): Promise<void> {
  await expectInView(...elements);
  await resize(page, page.viewportSize()?.width === PHONE.width ? ZOOMED : PHONE);
  await expectInView(...elements);
}

test('the inspector leaves the selection and the result of a fault in view', async ({ page }) => {
  const [worker, visitors] = [target(page, 'machine:worker-2'), target(page, 'machine:internet')];
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  const skip = button(page, 'Skip the wait');
  await page.goto('./#example=opening&placement=in-thread');
  await expect(page.locator('html')).toHaveAttribute('data-invites');
  await pauseRun(page);
  await worker.tap({ position: { x: 40, y: 10 } });
  await expectAtBothSizes(page, button(page, 'Power off'), worker, visitors);
  await button(page, 'Details').tap();
  await expectAtBothSizes(page, button(page, 'Drain'), worker);
  await button(page, 'Power off').tap();
  await passTime(page, 5);
  await expect(inspector).toHaveCount(0);
  await expectAtBothSizes(page, skip, worker, visitors);
  expect((await boxOf(page.getByRole('main'))).height).toBeGreaterThan(190);
  await button(page, 'Why?').tap();
  await expectAtBothSizes(page, button(page, 'Why this state?'), skip, worker);
  await button(page, 'Close the inspector').tap();
  await target(page, 'machine:worker-1').locator('[data-key*="/default/"]').first().tap();
  await expectInView(button(page, 'Power off worker-1'));

  await test.step('at 400%, the page scrolls down to its tabs', async () => {
    await resize(page, { width: 320, height: 256 });
    await page.mouse.move(160, 20);
    await page.mouse.wheel(0, 1_000);
    await expectInView(page.getByRole('tab', { name: 'Lesson' }));
    await button(page, 'Close the inspector').tap();
  });

  await test.step('a zoomed map pans to the focus', async () => {
    await resize(page, { width: 1280, height: 720 });
    await expect(page.locator('.react-flow')).toBeVisible();
    for (let step = 0; step < 3; step++) await page.keyboard.press('+');
    await expect(visitors).not.toBeInViewport();
    await visitors.press('Enter');
    await expectInView(inspector, visitors);
  });

  await test.step('Pods are named by their visible text, and described by their full name', async () => {
    const pod = target(page, 'machine:worker-1').locator('[data-key*="/default/"]').first();
    await page.keyboard.press('0');
    await expect(pod).toHaveAccessibleName(/^shop[ -]…?\w{5}$/);
    await expect(pod).toHaveAccessibleDescription(/^shop-\w+-\w{5}: Running/);
    await expectAccessible(page, 'html', { runOnly: ['label-content-name-mismatch'] });
  });

  await test.step('wider paragraph spacing leaves a node’s status inside its card', async () => {
    await page.addStyleTag({ content: 'p { margin-bottom: 2em !important }' });
    const offset = async () => (await boxOf(worker.getByText(/^Powered off/))).y - (await boxOf(worker)).y;
    await expect.poll(offset).toBeGreaterThan(0);
  });

  await test.step('a tooltip stays while the pointer is on it', async () => {
    await page.getByRole('tab', { name: 'Present' }).hover();
    const tip = page.locator('[data-radix-popper-content-wrapper]');
    await expectInView(tip);
    const { x, y, width, height } = await boxOf(tip);
    await page.mouse.move(x + width / 2, y + height / 2, { steps: 5 });
    await expect(tip).toBeVisible();
    await page.mouse.move(0, 700, { steps: 3 });
    await expect(tip).toHaveCount(0);
  });

  await test.step('forced colours mark the chosen tab', async () => {
    await page.emulateMedia({ forcedColors: 'active' });
    await expect(page.getByRole('tab', { name: 'Machines' })).toHaveCSS('outline-style', 'solid');
    await expect(page.getByRole('tab', { name: 'Apps' })).toHaveCSS('outline-style', 'none');
  });
});

test('the first lesson shows everything that it points at', async ({ page }) => {
  const lesson = new LessonPage(page);
  const tab = page.getByRole('tab', { name: 'Lesson' });
  const next = async (): Promise<void> => {
    await lesson.waitFor('reveal');
    await tab.tap();
    await expect(tab).toHaveAttribute('aria-selected', 'true');
    await lesson.press('Next');
  };
  await lesson.open('tour');
  await pauseRun(page);
  await expectInView(target(page, 'machine:worker-1'), button(page, 'Next'));
  await expectAccessible(page, 'html', { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] });
  // The lesson resumes the run whenever a step needs it, and holds it for its question.
  await next();
  await expectAtBothSizes(page, target(page, 'component:cp-1/kube-apiserver'), lesson.panel);
  await lesson.press('kubectl get nodes');
  await next();
  await lesson.press('Show the etcd log');
  await expect(page.getByRole('tab', { name: 'Terminal', exact: true })).toBeFocused();
  await expectAtBothSizes(page, page.getByRole('region', { name: 'etcd log' }), target(page, 'component:cp-1/etcd'));
  await next();
  await next();
  await lesson.press('Continue without a guess');
  await lesson.press(/^kubectl create deployment/);
  await expect(lesson.terminal).toContainText('created');
  await pauseRun(page);
  await expectAtBothSizes(page, target(page, 'machine:worker-1'), target(page, 'machine:worker-2'));

  // The end of a step closes the inspector.
  await passTimeUntil(page.locator('body:has([data-stage=reveal])'));
  const scheduler = target(page, 'component:cp-1/kube-scheduler');
  // At the map's lower edge, it is in the way of the status line, which grows after the fault.
  await pauseRun(page);
  await scheduler.dispatchEvent('wheel');
  await scheduler.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await scheduler.tap();
  await button(page, 'Power off cp-1').tap();
  await expect(target(page, 'machine:cp-1')).toHaveAttribute('data-state', 'off');
  await passTime(page, 1);
  await expect(lesson.story).toContainText('etcd is down');
  await expectInView(scheduler);
  expect(lesson.problems).toEqual([]);
});
