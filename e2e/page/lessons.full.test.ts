// Lessons and exercises, as a learner takes them.
import { readFileSync } from 'node:fs';
import { BARE } from '../cluster-page.ts';
import { chooseTab } from '../course-page.ts';
import { lessonFixture, LessonPage } from '../lesson-page.ts';
import { statusOf } from '../session.ts';
import { applyFault, downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';

test('a learner predicts, acts, sees guess and fact, and keeps the progress', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel, story, terminal, target } = lesson;
  await lesson.open('silent-machine');
  await expect(panel).not.toContainText('fault power-off');
  await expect(panel.getByRole('button', { name: 'Predict' })).toBeDisabled();
  await expect(page.getByRole('tab', { name: /^Terminal/ })).toHaveCount(1);
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');

  // The cluster waits for the guess, but commands work.
  await lesson.type('kubectl get nodes');
  await expect(terminal).toContainText('worker-3');
  await expect.poll(async () => (await statusOf(page)).running).toBe(false);
  await page.getByRole('button', { name: 'Power off' }).click();
  await target('machine:worker-2').hover();
  const preview = page.getByRole('region', { name: 'preview' }).filter({ hasText: 'Power off: ' });
  await expect(preview).not.toContainText(/NotReady|\d s\b/);
  await page.keyboard.press('Escape');

  await lesson.answer(5);
  await lesson.answer('Every request fails.');
  await applyFault(lesson, 'power-off', target('machine:worker-2'));
  await expect(story).toContainText('NotReady');
  await lesson.skipToResult();
  await expect(panel).toContainText(/You said 5 s\. It took [45]\d s\./);
  await expect(panel).toContainText('a machine without power can');
  await expect(panel).toContainText('The run shows: Some requests fail.');
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
  await lesson.press('Why?');
  await expect(panel).toContainText('you powered off worker-2');

  const result = await panel.getByRole('group', { name: 'result' }).first().textContent();
  await page.reload();
  await lesson.waitFor('reveal');
  await expect(panel.getByRole('group', { name: 'result' }).first()).toHaveText(result);
  await expect(page.getByText('Continue your last run?')).toHaveCount(0);

  await lesson.press('Next');
  await lesson.type('fault power-off worker-1');
  await lesson.choose('Restart the step');
  await expect(page.getByText('The cluster is back at the start of this step.').first()).toBeAttached();
  await lesson.waitFor('act');
  expect(await lesson.faultCount()).toBe(1);
  await lesson.press('Show me');
  await expect(panel.getByRole('note', { name: 'solution' })).toHaveText('fault power-on worker-2');
  await expect(panel.getByRole('button', { name: 'Stop', exact: true })).toHaveCount(0);
  await lesson.skipToResult();
  await lesson.press('Next');
  await expect(panel).toContainText('report its own failure.');
  await expect(panel.getByRole('button', { name: 'Experiment: Do three replicas survive a zone' })).toBeVisible();

  await lesson.press('All lessons');
  await expect(page.locator('[data-lesson="silent-machine"]')).toContainText('shown');
  await expect(page.locator('[data-lesson="silent-machine"]')).not.toContainText('Done');
  await chooseTab(page, 'Applications');
  await expect(page.locator('[data-lesson="it-comes-back"]')).not.toContainText('Done');
  await chooseTab(page, 'My work');
  expect(
    JSON.parse(await downloadedText(page, page.getByRole('button', { name: 'Download my progress' }))),
  ).toMatchObject({
    lessons: [
      {
        lesson: 'silent-machine',
        isDone: false,
        isShown: true,
        answers: [{ guess: '5 s' }, { fact: 'Some requests fail.' }],
      },
    ],
  });
  expect(lesson.problems).toEqual([]);
});

test('a fault that is put on a Service meets a lesson’s goal', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('spreading-failure');
  await lesson.answer('It stops loading altogether.');
  await applyFault(lesson, 'partition', lesson.target('object:/registry/services/specs/default/payments'));
  await lesson.skipToResult();
  await expect(lesson.panel).toContainText('That is right.');
  expect(lesson.problems).toEqual([]);
});

test('an exercise hides its diagnosis, refuses a dodge, and has variants @sweep', async ({ page }) => {
  await page.addInitScript(
    (text) => localStorage.setItem('kubarium.progress-1', text),
    lessonFixture('progress-1.json'),
  );
  const lesson = new LessonPage(page);
  const { panel, story } = lesson;
  await page.goto(`./${BARE}&lesson=no-such-lesson`);
  const list = page.getByRole('dialog', { name: 'Course' });
  await expect(list.getByRole('alert')).toContainText('There is no lesson "no-such-lesson"');
  await chooseTab(page, 'Applications 1 of');
  await expect(list.locator('[data-lesson="it-comes-back"]')).toContainText('Done');
  await chooseTab(page, 'Repair exercises');
  await list.locator('[data-lesson="no-answer"]').click();
  await lesson.ready();

  const card = page.locator('[data-card="service"]');
  await expect(story).toContainText('Something is wrong');
  await expect(card).toContainText('no endpoints');
  await expect(page.locator('#root')).not.toContainText(/set selector|app=shpo/);
  await lesson.press('Hint');
  await lesson.press('kubectl describe service shop');
  await expect(lesson.terminal).toContainText('Endpoints:');
  await card.getByRole('button').first().click();
  await expect(page.getByRole('tabpanel', { name: 'why' })).toContainText(
    'The explanation is hidden in this exercise.',
  );
  await page.getByRole('tabpanel', { name: 'why' }).getByRole('button', { name: 'Show the diagnosis' }).click();
  await expect(page.getByRole('tabpanel', { name: 'why' })).toContainText('app=shpo');

  await lesson.type('kubectl delete deployment shop');
  await expect(panel).toContainText("isn't a fix");
  await lesson.choose('Another variant');
  await expect(panel).toContainText('deployed store');
  expect(page.url()).toContain('#lesson=no-answer&seed=2');
  await expect(story).toContainText('Something is wrong');
  await lesson.type('kubectl set selector service store app=store');
  await lesson.skipToResult();
  await expect(panel).toContainText('selector was name=store');
  await lesson.choose('All lessons');
  await expect(list.locator('[data-lesson="no-answer"]')).toContainText('Done');
  await list.getByRole('button', { name: 'Surprise me' }).click();
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText('A surprise exercise');
  expect(page.url()).toMatch(/#lesson=surprise&seed=\d+$/);
  await lesson.choose('Leave the exercise');
  await expect(panel).toHaveCount(0);
  expect(page.url()).not.toContain('lesson');
  expect(lesson.problems).toEqual([]);
});

const TWO_STEPS = `---
format: kubarium-lesson/2
title: Zwei Schritte
lang: de
machines: controlPlanes=1 workers=1
---
'''do
kubectl create configmap first --from-literal=color=red
'''
'''until
- Es gibt eine ConfigMap.
  acted configmap/first
'''
## Starten
'''write pod.yaml
{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx }] } }
'''
'''do
kubectl get configmap first -o jsonpath={.data.color} | grep red
kubectl create -f pod.yaml
'''
'''until
- Ein Pod existiert.
  acted pods
- Er läuft.
  wait ready-pods 1
'''`.replaceAll("'''", '```');

test('goals name a mistake, and Show me works after it @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  const goals = lesson.panel.getByRole('region', { name: 'goals' });
  await lesson.openText(TWO_STEPS);
  await expect(goals.locator('[lang=de]')).toHaveText('Es gibt eine ConfigMap.');
  // This reaches the goal, but the next solution needs more.
  await lesson.type('kubectl create configmap first');
  await lesson.press('Next');
  await lesson.type('kubectl run other --image=nginx --dry-run=client; kubectl create configmap second');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(lesson.panel).toContainText('The cluster is paused.');
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeEnabled();
  await lesson.type('kubectl run web --image=ngnix');
  await expect(goals).toContainText('Pod web cannot pull its image ngnix.');
  await expect(goals.getByRole('img', { name: 'Not met' })).toHaveCount(1);
  await lesson.press('Show me');
  await lesson.waitFor('reveal');
  await expect(lesson.panel.getByRole('note', { name: 'solution' })).toContainText('kind: Pod');
  await expect(lesson.terminal).toContainText('color=red');
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
  expect(lesson.problems).toEqual([]);
});

const SKEWED = `---
title: A clock
kind: exercise
machines: controlPlanes=1 workers=1
---
~~~setup
fault clock-skew worker-1 +2s
~~~
~~~until
wait configmap/never
~~~`;

test('an exercise marks no fault, and never says that all is well @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.openText(SKEWED);
  await page.locator('[data-target="machine:worker-1"]').getByText('worker-1', { exact: true }).click();
  await expect(page.getByRole('term').filter({ hasText: 'pods' })).toBeVisible();
  const clues = page.locator('[data-target] [title*="clock"], [data-fault-chip], dd:has-text("clock")');
  await expect(clues).toHaveCount(0);
  await lesson.type('fault heal all');
  await expect(lesson.story).toContainText('The diagnosis is hidden.');
  await lesson.type('fault clock-skew worker-1 +2s');
  await lesson.press('Show the diagnosis');
  await expect(clues).toHaveCount(2);
});

test('a learner fails a drill, mends the application, and keeps the verdict after a reload @sweep', async ({
  page,
}) => {
  const lesson = new LessonPage(page);
  const drill = async (title: RegExp, watches = false) => {
    await lesson.press('Run the drill');
    await page.getByRole('heading', { name: title }).waitFor();
    await expect(page.getByRole('button', { name: /^Fix all|application\.yaml/ })).toHaveCount(0);
    if (watches) {
      await page.getByRole('button', { name: /^Watch/ }).click();
      await page.getByRole('button', { name: 'Back to the drill' }).click();
    }
    await page.getByRole('button', { name: 'Back to the lesson' }).click();
  };
  await lesson.openText(readFileSync('src/course/fixtures/drill-goal.md', 'utf8'));
  await drill(/survives 0 of 1/);
  await expect(lesson.panel.getByRole('img', { name: 'Not met' })).toBeVisible();
  await lesson.type('kubectl scale deployment shop api --replicas=2');
  await expect(lesson.panel).toContainText('The objects have changed since the last drill.');
  await expect(lesson.panel).toContainText('In the last drill:');
  await drill(/survives 1 of 1/, true);
  await expect(page.locator('select:has(option:text-is("redis.yaml"))')).toHaveValue('redis.yaml');
  await lesson.waitFor('reveal');
  await page.reload();
  await lesson.waitFor('reveal');
  expect(lesson.problems).toEqual([]);
});
