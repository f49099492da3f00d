// A phone, by touch.
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { boxOf, smallTargets } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';

test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

test('a learner predicts, types with the row of keys, and powers a machine off', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel, terminal } = lesson;
  const tab = (name: string) => page.getByRole('tablist', { name: 'parts' }).getByRole('tab', { name });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const expectUsable = async () => {
    expect(await smallTargets(page, 32)).toEqual([]);
    const { violations } = await new AxeBuilder({ page }).exclude('.xterm').withTags(['wcag2a', 'wcag2aa']).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  };
  await lesson.open('silent-machine');
  await expect(button('Predict')).toBeInViewport({ ratio: 1 });
  await panel.getByRole('slider').tap();
  await button('Predict').tap();
  await panel.getByLabel('Every visit fails.').tap();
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
  expect((await boxOf(worker)).width).toBeGreaterThan(350);
  await worker.tap({ position: { x: 40, y: 10 } });
  await button('Power off').tap();
  await expect(worker).toHaveAttribute('data-state', 'off');
  await expectUsable();

  await tab('Lesson').tap();
  await lesson.skipToResult();
  await expect(panel).toContainText('The run shows: Some visits fail.');
  await expect(button('Next')).toBeInViewport({ ratio: 1 });
  expect(lesson.problems).toEqual([]);
});
