// Lessons that a teacher writes, and lessons that come from a stranger.
import { BARE, choose, dropFile } from '../cluster-page.ts';
import { openTeacherTool } from '../course-page.ts';
import { lessonFixture, LessonPage, openInEditor } from '../lesson-page.ts';
import { recordingOf } from '../session.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';

test('a teacher starts a lesson from a run, whose commands an exercise hides', async ({ page }) => {
  const lesson = new LessonPage(page);
  const editor = page.getByRole('dialog', { name: 'Write a lesson' });
  await page.goto('./#controlPlanes=1&workers=0&placement=in-thread');
  await expect(lesson.story).toContainText('All is well');
  await lesson.type('kubectl create namespace prepared');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await openTeacherTool(page, 'Write a lesson from this run');
  await expect(editor.locator('.view-lines')).toContainText('title:');
  const draft = await downloadedText(page, page.getByRole('button', { name: 'Save as a file' }));
  const { secret } = (await recordingOf(page)).topology;
  expect(secret).toMatch(/^\w{64}$/);
  expect(draft).not.toContain(secret);
  await editor.getByRole('button', { name: 'Preview' }).click();
  await lesson.ready();
  await lesson.type('kubectl get namespaces');
  await expect(lesson.terminal).toContainText('prepared');
  await expect(lesson.terminal).toContainText('create namespace');
  await lesson.press('Back to the editor');
  await openInEditor(page, draft.replace('kind: lesson', 'kind: exercise'));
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
  await expect(editor).toBeVisible();
  expect(lesson.problems).toEqual([]);
});

test('a teacher checks and previews a lesson, and a learner tries it differently', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel } = lesson;
  const text = lessonFixture('pull-the-plug.md');
  const editor = page.getByRole('dialog', { name: 'Write a lesson' });
  const findings = editor.getByRole('region', { name: 'mistakes' });
  await page.goto(`./${BARE}`);
  await openTeacherTool(page, 'Write a lesson from this run');
  await openInEditor(page, text.replace('predict number', 'predict count'));
  await expect(findings).toContainText('Line 15:');
  await expect(editor.getByRole('button', { name: 'Preview' })).toBeDisabled();

  await page.reload();
  await openTeacherTool(page, 'Edit your lesson');
  await expect(findings).toContainText('Line 15:');
  await openInEditor(page, text.replace('run 1s', 'wait count machines-off = 2 within 2s'));
  await editor.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(findings.getByRole('button', { name: /^Line \d+:/ }).first()).toBeVisible();
  await openInEditor(page, text);
  await editor.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(findings).toContainText('The lesson passed the check.');
  expect(await downloadedText(page, page.getByRole('button', { name: 'Save as a file' }))).toBe(text);
  await editor.getByRole('button', { name: 'Copy a link' }).click();
  await expect(editor.getByLabel('link to this lesson')).toHaveValue(/#lesson-text=[\w-]+\.\w{8}$/);

  await editor.getByRole('button', { name: 'Preview' }).click();
  await lesson.ready();
  await expect(panel).toContainText('This is a preview of your draft.');
  await lesson.target('machine:worker-2').click();
  await expect(panel.getByLabel('worker-2')).toBeChecked();
  await lesson.press('Predict');
  await lesson.answer(2);
  await lesson.press('fault power-off worker-2');
  await expect(panel).toContainText('You said: worker-2. That is right.');
  await expect(panel).toContainText('You said 2. It was 3.');

  await lesson.press('What if: The other worker');
  await expect(panel).toContainText('This time worker-1 is dark, and not worker-2.');
  await lesson.press('Back to the lesson');
  await lesson.press('Try it differently');
  await expect(panel).toContainText('This branch begins at the start of the step');
  expect(await lesson.faultCount()).toBe(0);
  await lesson.type('fault power-off cp-1');
  await expect(panel).toContainText(/First run: worker-2\.\s*This branch: cp-1\./);
  await lesson.press('Back to the lesson');
  await expect(panel).toContainText('You said 2. It was 3.');
  expect(lesson.problems).toEqual([]);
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

test('a foreign lesson runs no code, sends no request, and gets no gateway', async ({ page, context }) => {
  const requests: string[] = [];
  context.route(/^https:/, ({ href }) => {
    requests.push(href);
    return Response.error();
  });
  const lesson = new LessonPage(page);
  const { panel } = lesson;
  await page.goto(`./#${lessonFixture('link-1.txt').trim()}&placement=in-thread`);
  await expect(panel).toContainText('Pull the plug');
  await lesson.ready();
  await lesson.type('echo private > mine.txt');
  await dropFile(page, 'lesson.md', hostile(MARKUP), 'Line 11:');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(/Line 11: .*(HTML|image|link)/);
  await page.keyboard.press('Escape');
  await dropFile(page, 'lesson.md', hostile('It says: {{markup}}'), 'It says:');
  await expect(panel).toContainText('<script>document.title=1</script>');
  await expect(panel).toContainText('This lesson comes from a file or link');
  await expect(panel.locator('a, img, script, iframe')).toHaveCount(0);
  await lesson.type('cat mine.txt');
  await expect(lesson.terminal).toContainText('No such file');
  expect((await recordingOf(page)).topology).not.toHaveProperty('secret', expect.stringMatching(/./));
  expect((await recordingOf(page)).topology).not.toHaveProperty('door', true);
  await lesson.press(/^kubectl apply/);
  await expect(page.getByRole('alert', { name: 'Allow this download?' })).toBeVisible();
  // A page test wouldn't load or run these.
  await expect(page.locator('img[src^="https:"], [onerror], script, iframe')).toHaveCount(0);
  expect(requests).toEqual([]);
});
