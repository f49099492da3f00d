import { SMALL } from '../cluster-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { expect, test } from './harness/index.ts';

test('a student leaves lesson 1, and finishes it on their next visit', async ({ page, context }) => {
  const first = new LessonPage(page);
  await first.open('tour');
  await first.press('Next');
  await first.type('kubectl get nodes');
  for (let step = 1; step < 4; step++) await first.press('Next');
  await first.waitFor('predict');
  await page.close();

  const lesson = new LessonPage(await context.newPage());
  await lesson.page.goto(`./${SMALL}&example=opening`);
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
