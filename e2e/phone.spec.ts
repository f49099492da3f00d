// A phone and a tablet, by touch.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, choose, ONE_WORKER, openPaused, smallTargets } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTimeUntil } from './session.ts';

test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

test('a learner predicts, types with the row of keys, and powers a machine off @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel, terminal } = lesson;
  const tab = (name: string) => page.getByRole('tablist', { name: 'parts' }).getByRole('tab', { name });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const expectUsable = async () => {
    expect(await smallTargets(page, 32)).toEqual([]);
    await expectAccessible(page, 'html', { exclude: '.xterm', runOnly: ['wcag2a', 'wcag2aa'] });
  };
  await lesson.open('silent-machine');
  await expect(button('Predict')).toBeInViewport({ ratio: 1 });
  await panel.getByRole('slider').tap();
  await button('Predict').tap();
  await panel.getByLabel('Every request fails.').tap();
  await button('Predict').tap();

  await tab('Terminal').tap();
  await page.locator('.xterm:visible').tap();
  await page.keyboard.type('kubectl get no');
  for (const key of ['|', 'Ctrl-C']) await button(key).tap();
  await expect(terminal).toContainText('get no|^C');
  await page.keyboard.type('echo $((6 * 7))\n');
  await expect(terminal).toContainText('42');
  for (const key of ['Up', 'Left', 'Left', '-']) await button(key).tap();
  await page.keyboard.type('50\n');
  await expect(terminal).toContainText('-8');
  await expectUsable();

  await tab('Cluster').tap();
  const worker = page.locator('[data-target="machine:worker-2"]');
  expect((await boxOf(worker)).width).toBeGreaterThan(340);
  await worker.tap({ position: { x: 40, y: 10 } });
  await button('Power off').tap();
  await expect(worker).toHaveAttribute('data-state', 'off');
  await expectUsable();

  await tab('Lesson').tap();
  await lesson.skipToResult();
  await expect(panel).toContainText('The run shows: Some requests fail.');
  await expect(button('Next')).toBeInViewport({ ratio: 1 });
  expect(lesson.problems).toEqual([]);
});

test('a beginner looks up a term, and finds Apply and the course’s search on the screen @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  const tab = (name: string) => page.getByRole('tablist', { name: 'parts' }).getByRole('tab', { name });
  let loadEditor = () => {};
  const mayLoad = new Promise<void>((resolve) => (loadEditor = resolve));
  await page.route('**/monaco-*.js', (route) => mayLoad.then(() => route.continue()));
  await lesson.open('first-pod');
  await expect(lesson.panel.getByRole('heading', { level: 3 })).toBeInViewport();
  await expect(page.getByRole('main')).toBeHidden();
  for (let step = 0; step < 2; step++) {
    await lesson.press('Continue without a guess');
    await lesson.press('Next');
  }
  await tab('Lesson').tap();
  await lesson.panel.getByRole('term').filter({ hasText: 'manifest', visible: true }).tap();
  await expect(page.getByRole('tooltip')).toContainText('YAML');

  await tab('Terminal').tap();
  // The lesson's file still opens if the learner switches tabs while the editor is loading.
  for (const name of ['Terminal 1', 'Editor']) await page.getByRole('tab', { name }).tap();
  loadEditor();
  await expect(page.locator('[data-editor]')).toHaveAttribute('data-editor', 'pod.yaml');
  await page.locator('.monaco-editor .view-line').tap();
  await page.keyboard.type('apiVersion: v1\nkind: Pod\nmetadata:\nname: hello\n');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('spec:\ncontainers:\n- name: web\nimage: nginx:1.27');
  for (const name of ['Save', 'Apply'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });

  // The lesson's command saves the edits first.
  await tab('Lesson').tap();
  await lesson.press('kubectl apply -f pod.yaml');
  await expect(lesson.terminal).toContainText('pod/hello created');

  await tab('Lesson').tap();
  await lesson.choose('All lessons');
  await expect(page.getByRole('searchbox')).not.toBeFocused();
  await page.getByRole('tab', { name: 'Famous outages' }).tap();
  await expect(page.getByRole('heading', { name: 'Famous outages' })).toBeInViewport();

  await page.getByRole('searchbox').fill('zalando DNS');
  await expect(page.locator('[data-lesson]')).toHaveText([/Zalando/]);
});

test('on a tablet, the dashboard says that the run is paused, and its controls are large enough for fingers @sweep', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const cluster = await openPaused(page, ONE_WORKER);
  const dashboard = page.getByRole('region', { name: 'dashboard' });
  // Beside the inspector, the toolbar has no room for Add.
  await cluster.target('machine:worker-1').tap({ position: { x: 100, y: 8 } });
  await choose(page, 'nginx × 6', 'More faults');
  await passTimeUntil(cluster.terminal.filter({ hasText: 'service/web exposed' }), 0.2);
  await page.getByRole('tab', { name: 'Dashboard' }).tap();
  await expect(dashboard.getByText('The run is paused')).toBeInViewport();
  await dashboard.getByRole('button', { name: 'Resume' }).tap();
  await dashboard.getByRole('row', { name: /web Deployment/ }).click();
  await expect(dashboard.getByRole('button', { name: 'Delete' })).toBeVisible();
  expect(await smallTargets(page, 32)).toEqual([]);
});
