import { expect, test } from '@playwright/test';
import { pasteLine, SMALL } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTimeUntil, pauseRun } from './session.ts';

const OPENING = `./${SMALL}&example=opening`;

test('the opening answers its question and leads on', async ({ page }) => {
  await page.goto(OPENING);
  const story = page.getByRole('region', { name: 'story' });
  const spoken = page.locator('[data-outcome-spoken]');
  await expect(story).toContainText('With the keyboard, press F6');
  await expect(page.getByRole('group', { name: 'requests' })).toHaveText('100% served');
  await pauseRun(page);
  await pasteLine(page, 'fault power-off worker-2');
  await passTimeUntil(story.getByText('worker-2 is off'), 0.05);

  // One skip passes the first failed request.
  await story.getByRole('button', { name: 'Skip the wait' }).click();
  await expect(story).toContainText(
    /The visitors .*noticed for \d+ seconds.*: \d+ requests failed.* worker-2 is off and NotReady/,
  );
  await expect(story.locator('p')).toHaveCount(1);
  await expect(spoken).toBeEmpty();

  await passTimeUntil(story.getByText('worker-2 will stay empty'), 30);
  await expect(story.locator('p')).toHaveCount(1);
  await expect(story.getByRole('button')).toContainText(['Take the tour', 'Build a cluster']);
  await expect(spoken).toContainText(/The visitors noticed.*The node controller noticed.*your next step/);
  await expect(page.locator('[aria-live]', { hasText: 'The visitors noticed' })).toHaveCount(1);
  await story.getByRole('button', { name: 'Close the invitation' }).click();
  await expect(story).not.toContainText('The visitors noticed');

  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await expect(page.locator('[data-lesson]').first()).toContainText('Tour: the architecture');
  await expect(page.locator('[data-lesson]').first()).toHaveAttribute('aria-current', 'step');
  await page.getByRole('tab', { name: 'What a cluster is 0 of 2 done' }).press('ArrowDown');
  await expect(page.getByRole('tabpanel', { name: 'Your first application' })).toContainText('Your first Pod');
  await page.goto('./#exam=cka&placement=in-thread');
  await expect(page.getByRole('heading', { name: /CKA/ })).toBeVisible();
});

test('a student leaves lesson 1, and finishes it on their next visit', async ({ page, context }) => {
  const first = new LessonPage(page);
  await first.open('tour');
  await first.press('Next');
  await first.type('kubectl get nodes');
  for (let step = 1; step < 4; step++) await first.press('Next');
  await first.waitFor('predict');
  await page.close();

  const lesson = new LessonPage(await context.newPage());
  await lesson.page.goto(OPENING);
  await lesson.story.getByRole('button', { name: 'Resume: Your first kubectl commands' }).click();
  await lesson.waitFor('predict');
  await expect(lesson.panel.getByRole('button', { name: 'None of them' })).toHaveCount(0);
  await lesson.answer(['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'kubelet']);
  await lesson.type('kubectl create deployment web --image=nginx --replicas=3');
  await lesson.skipToResult();
  await expect(lesson.panel).toContainText('after etcd: it was kube-controller-manager, not kube-scheduler');
  await lesson.press('Next');
  await lesson.type('kubectl get pods -o wide');
  await lesson.waitFor('reveal');
  // The NODE column needs the whole dock.
  await expect(lesson.page.getByRole('region', { name: 'etcd log' })).toBeHidden();
  await lesson.choose('All lessons');
  await expect(lesson.page.getByRole('button', { name: 'Next: Your first Pod' })).toBeVisible();
});
