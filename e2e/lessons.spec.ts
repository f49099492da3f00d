// Lessons as a learner and a teacher use them. With PICTURES=folder, the tests save screenshots.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { BARE, boxOf, choose, dropFault, SMALL } from './cluster-page.ts';
import { chooseTab, openTeacherTool } from './course-page.ts';
import { LessonPage } from './lesson-page.ts';
import { recordingOf, statusOf } from './session.ts';

const PICTURES = process.env['PICTURES'];
const fixture = (name: string): string =>
  readFileSync(new URL(`../src/ui/lessons/fixtures/${name}`, import.meta.url), 'utf8');

async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/${name}.png` });
}

async function expectAccessible(page: Page, selector: string): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).include(selector).exclude('.monaco-editor').analyze();
  expect.soft(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

async function downloaded(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()]);
  return readFileSync(await file.path(), 'utf8');
}

const PANEL = 'section[aria-label="lesson"]';
const faultsOf = async (page: Page): Promise<number> =>
  (await recordingOf(page)).inputs.filter(({ kind }) => kind === 'fault').length;

test('a learner predicts, acts, sees guess and fact, and keeps the progress @quick', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel, story, terminal } = lesson;
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  await lesson.open('silent-machine');
  await expect(panel).not.toContainText('fault power-off');
  await expect(panel.getByRole('button', { name: 'Predict' })).toBeDisabled();
  await expect(page.getByRole('tab', { name: /^Terminal/ })).toHaveCount(1);
  await picture(page, 'predict');
  await expectAccessible(page, PANEL);
  const [map, column] = [await boxOf(target('machine:worker-3')), await boxOf(panel)];
  expect(map.x).toBeGreaterThan(column.x + column.width);
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
  expect(column.height).toBe(680);
  expect(await terminal.locator('> div').count()).toBeGreaterThanOrEqual(18);
  await expect(panel.getByRole('button', { name: 'Predict' })).toBeInViewport({ ratio: 1 });

  // The cluster waits for the guess, but commands work.
  await lesson.type('kubectl get nodes');
  await expect(terminal).toContainText('worker-3');
  await expect.poll(async () => (await statusOf(page)).running).toBe(false);
  await page.getByRole('button', { name: 'Power off' }).click();
  await target('machine:worker-2').hover();
  await expect(page.getByRole('heading', { name: 'Power off: ' }).locator('..')).not.toContainText(/NotReady|\d s\b/);
  await page.keyboard.press('Escape');

  await lesson.answer(5);
  await picture(page, 'choice');
  await lesson.answer('Every request fails.');
  await picture(page, 'task');
  await dropFault({ page, terminal, target }, 'power-off', target('machine:worker-2'), { x: 0.3, y: 0.1 });
  await expect(story).toContainText('NotReady');
  await picture(page, 'wait');
  await lesson.skipToResult();
  await expect(panel).toContainText(/You said 5 s\. It took [45]\d s\./);
  await expect(panel).toContainText('a machine without power can');
  await expect(panel).toContainText('The run shows: Some requests fail.');
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
  await picture(page, 'result');
  await lesson.press('Why?');
  await expect(panel).toContainText('you powered off worker-2');
  await picture(page, 'why');
  await expectAccessible(page, PANEL);

  const result = await panel.getByRole('group', { name: 'result' }).first().innerText();
  await page.reload();
  await lesson.waitFor('reveal');
  await expect(panel.getByRole('group', { name: 'result' }).first()).toHaveText(result, { useInnerText: true });
  await expect(page.getByText('Continue your last run?')).toHaveCount(0);

  await lesson.press('Next');
  await lesson.type('fault power-off worker-1');
  await lesson.choose('Restart the step');
  await expect(page.getByText('The cluster is back at the start of this step.').first()).toBeAttached();
  await lesson.waitFor('act');
  expect(await faultsOf(page)).toBe(1);
  await lesson.press('Show me');
  await expect(panel.getByRole('note', { name: 'solution' })).toHaveText('fault power-on worker-2');
  await expect(panel.getByRole('button', { name: 'Stop', exact: true })).toHaveCount(0);
  await lesson.skipToResult();
  await lesson.press('Next');
  await expect(panel).toContainText('report its own failure.');
  await expect(panel.getByRole('button', { name: 'Experiment: Do three replicas survive a zone' })).toBeVisible();
  await picture(page, 'end');

  await lesson.press('All lessons');
  await expect(page.locator('[data-lesson="silent-machine"]')).toContainText('shown');
  await expect(page.locator('[data-lesson="silent-machine"]')).not.toContainText('Done');
  await chooseTab(page, 'Applications');
  await expect(page.locator('[data-lesson="it-comes-back"]')).not.toContainText('Done');
  await picture(page, 'course');
  await expectAccessible(page, 'dialog');
  await chooseTab(page, 'My work');
  expect(JSON.parse(await downloaded(page, 'Download my progress'))).toMatchObject({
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

test('an exercise hides its diagnosis, refuses a dodge, and has variants @sweep', async ({ page }) => {
  await page.addInitScript((text) => localStorage.setItem('kubarium.progress-1', text), fixture('progress-1.json'));
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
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
  expect(loaded.filter((url) => /\/\d\d-/.test(url))).toEqual([expect.stringContaining('no-answer')]);

  const card = page.locator('[data-card="service"]');
  await expect(story).toContainText('Something is wrong');
  await expect(card).toContainText('no endpoints');
  await expect(page.locator('#root')).not.toContainText(/set selector|app=shpo/);
  await lesson.press('Hint');
  await lesson.press('kubectl describe service shop');
  await expect(lesson.terminal).toContainText('Endpoints:');
  await picture(page, 'exercise');
  await card.getByRole('button').first().click();
  await expect(page.getByRole('tabpanel', { name: 'why' })).toContainText(
    'The explanation is hidden in this exercise.',
  );
  await expect(panel.getByRole('button', { name: 'Show me' })).toBeInViewport();
  await picture(page, 'inspector');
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

test('a teacher writes, checks and previews a lesson, and a learner tries it differently', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel } = lesson;
  const text = fixture('pull-the-plug.md');
  const editor = page.getByRole('dialog', { name: 'Write a lesson' });
  const findings = editor.getByRole('region', { name: 'mistakes' });
  const load = (content: string) =>
    editor.getByLabel('Open a file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(content) });
  await page.goto(`./${SMALL}`);
  await expect(page.getByRole('region', { name: 'story' })).toContainText('All is well');
  await lesson.type('kubectl create namespace prepared');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await openTeacherTool(page, 'Write a lesson from this run');
  await expect(editor.locator('.view-lines')).toContainText('title:');
  await picture(page, 'editor');
  const draft = await downloaded(page, 'Save as a file');
  const { secret } = (await recordingOf(page)).topology;
  expect(secret).toMatch(/^\w{64}$/);
  expect(draft).not.toContain(secret);
  await editor.getByRole('button', { name: 'Preview' }).click();
  await lesson.ready();
  await lesson.type('kubectl get namespaces');
  await expect(lesson.terminal).toContainText('prepared');
  await expect(lesson.terminal).toContainText('create namespace');
  await lesson.press('Back to the editor');
  await load(draft.replace('kind: lesson', 'kind: exercise'));
  await editor.getByRole('button', { name: 'Preview' }).click();
  await expect(lesson.terminal).not.toContainText('get namespaces');
  await lesson.ready();
  await lesson.type('history; kubectl get namespaces');
  await expect(lesson.terminal).toContainText('prepared');
  await expect(lesson.terminal).not.toContainText('create namespace');
  await expect(page.getByRole('tab', { name: 'Apps' })).toHaveAttribute('aria-selected', 'true');
  await choose(page, 'Connect kubectl');
  await expect(page.getByRole('dialog')).toContainText('without kubectl access');
  await page.keyboard.press('Escape');
  await lesson.press('Back to the editor');
  await load(text.replace('predict number', 'predict count'));
  await expect(findings).toContainText('Line 15:');
  await expect(editor.locator('.squiggly-error').first()).toBeVisible();
  await picture(page, 'mistake');
  await expectAccessible(page, 'dialog');
  await expect(editor.getByRole('button', { name: 'Preview' })).toBeDisabled();

  await page.goto(`./${BARE}`);
  await page.reload();
  await openTeacherTool(page, 'Edit your lesson');
  await expect(findings).toContainText('Line 15:');
  await load(text.replace('run 1s', 'wait count machines-off = 2 within 2s'));
  await editor.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(findings.getByRole('button', { name: /^Line \d+:/ }).first()).toBeVisible();
  await load(text);
  await editor.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(findings).toContainText('The lesson passed the check.');
  expect(await downloaded(page, 'Save as a file')).toBe(text);
  await editor.getByRole('button', { name: 'Copy a link' }).click();
  await expect(editor.getByLabel('link to this lesson')).toHaveValue(/#lesson-text=[\w-]+\.\w{8}$/);
  await picture(page, 'checked');

  await editor.getByRole('button', { name: 'Preview' }).click();
  await lesson.ready();
  await expect(panel).toContainText('This is a preview of your draft.');
  await page.locator('[data-target="machine:worker-2"]').click({ position: { x: 60, y: 8 } });
  await expect(panel.getByLabel('worker-2')).toBeChecked();
  await picture(page, 'which');
  await lesson.press('Predict');
  await lesson.answer(2);
  await lesson.press('fault power-off worker-2');
  await expect(panel).toContainText('You said: worker-2. That is right.');
  await expect(panel).toContainText('You said 2. It was 3.');

  await lesson.press('What if: The other worker');
  await expect(panel).toContainText('This time worker-1 is dark, and not worker-2.');
  await picture(page, 'otherwise');
  await lesson.press('Back to the lesson');
  await lesson.press('Try it differently');
  await expect(panel).toContainText('This branch begins at the start of the step');
  expect(await faultsOf(page)).toBe(0);
  await lesson.type('fault power-off cp-1');
  await expect(panel).toContainText(/First run: worker-2\.\s*This branch: cp-1\./);
  await lesson.press('Back to the lesson');
  await expect(panel).toContainText('You said 2. It was 3.');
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
  await page.goto(`./#${fragmentOf({ text: TWO_STEPS })}&placement=in-thread`);
  await lesson.ready();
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
  await picture(page, 'goals');
  await expectAccessible(page, PANEL);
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
  await page.goto(`./#${fragmentOf({ text: SKEWED })}&placement=in-thread`);
  await lesson.ready();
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

test('a beginner types a manifest key by key @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('first-pod');
  for (let step = 0; step < 2; step++) {
    await lesson.press('Continue without a guess');
    await lesson.press('Next');
  }
  await lesson.panel.getByText('Previous step').click();
  await expect(lesson.panel.getByText('describes its desired state').first()).toBeVisible();
  await page.locator('.monaco-editor .view-line').click();
  await page.keyboard.type('apiVersion: v');
  await expect(page.locator('.suggest-widget .monaco-list-row').first()).toContainText('v1');
  await page.keyboard.type('1');
  for (const line of [
    'kind: Pod',
    'status: {}',
    'metadata:',
    'name: hello',
    'spec:',
    'containers:',
    '- name: web',
    'image: nginx:1.27',
  ]) {
    await page.keyboard.press('Enter');
    if (line === 'spec:') await page.keyboard.press('Backspace');
    await page.keyboard.type(line);
  }
  await expect(lesson.panel).toContainText('your changes to pod.yaml only after you save them');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(lesson.terminal).toContainText('pod/hello created');
  await lesson.waitFor('reveal');
  await expect(page.locator('.squiggly-warning, .squiggly-error')).toHaveCount(0);
});

const AWAY = 'https://raw.githubusercontent.com/example/example/main';
const MARKUP = [
  `<img src="${AWAY}/a.png" onerror="document.title=1"><script>document.title=1</script>`,
  `![picture](${AWAY}/b.png) [script](javascript:document.title=1) [data](data:text/html,1)`,
].join(' ');

/** The parser refuses markup in a text, so this lesson brings it in through an object of its cluster. */
const hostile = (text: string): string => `---
title: <img src="${AWAY}/title.png">
machines: controlPlanes=1 workers=1
---

\`\`\`setup
kubectl create configmap markup --from-literal=text='${MARKUP}'
let markup = configmap/markup .data.text
\`\`\`

${text}

Type \`kubectl apply -f ${AWAY}/c.yaml\`.
`;

async function drop(page: Page, text: string): Promise<void> {
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'lesson.md'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, text);
}

test('a foreign lesson runs no code, sends no request, and gets no gateway', async ({ page }) => {
  await page.context().route('https://**', (route) => route.abort());
  const lesson = new LessonPage(page);
  const { panel } = lesson;
  await page.goto(`./#${fixture('link-1.txt').trim()}&placement=in-thread`);
  await expect(panel).toContainText('Pull the plug');
  await lesson.ready();
  await lesson.type('echo private > mine.txt');
  await drop(page, hostile(MARKUP));
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(/Line 11: .*(HTML|image|link)/);
  await page.keyboard.press('Escape');
  await drop(page, hostile('It says: {{markup}}'));
  await expect(panel).toContainText('<script>document.title=1</script>');
  await expect(panel).toContainText('This lesson comes from a file or link');
  await expect(panel.locator('a, img, script, iframe')).toHaveCount(0);
  await lesson.type('cat mine.txt');
  await expect(lesson.terminal).toContainText('No such file');
  expect((await recordingOf(page)).topology).not.toHaveProperty('secret', expect.stringMatching(/./));
  expect((await recordingOf(page)).topology).not.toHaveProperty('door', true);
  await lesson.press(/^kubectl apply/);
  await expect(page.getByRole('alert', { name: 'Allow this download?' })).toBeVisible();
  await picture(page, 'foreign');
  expect(await page.title()).not.toBe('1');
  expect(lesson.problems).toEqual([]);
});

test('a fault that is dragged onto a Service meets a lesson’s goal', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('spreading-failure');
  await lesson.answer('It stops loading altogether.');
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  const payments = target('object:/registry/services/specs/default/payments');
  await dropFault({ page, terminal: lesson.terminal, target }, 'partition', payments, { x: 0.5, y: 0.5 });
  await lesson.skipToResult();
  await expect(lesson.panel).toContainText('That is right.');
  expect(lesson.problems).toEqual([]);
});
