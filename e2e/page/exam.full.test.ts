import { assignmentText } from '../../src/course/homework/assignment.ts';
import { seal } from '../../src/lib/sealed-text.ts';
import { pasteLine } from '../cluster-page.ts';
import {
  openTask,
  press,
  readScores,
  reviewOf,
  runCommand,
  startExam,
  statement,
  taskButtons,
  taskReady,
} from '../exam-page.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';
import { WITH_OFFLINE_COPY } from './service-worker.ts';

const QUIZ = assignmentText({
  title: 'Quiz',
  items: [{ name: 'nightly-job' }, { name: 'read-only-account' }],
  exam: { name: 'ckad', minutes: 30 },
  askFor: 'id',
});

const START = Date.UTC(2027, 2, 1, 10);
const MINUTE_MS = 60_000;

test('an assigned exam survives a reload and a hang, ends on time, and is submitted and retried', async ({
  browser,
}) => {
  const page = await browser.newPage(WITH_OFFLINE_COPY);
  await page.goto(`./#assignment=${seal(QUIZ)}`);
  await page.getByLabel('Your name').fill('Student A');
  await page.getByLabel('student ID').fill('1001');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main')).toContainText('2 tasks in 30 minutes');
  await page.clock.setFixedTime(START);
  const [first, second] = await startExam(page);
  await openTask(page, second);
  const [namespace, account] = await statement(page).getByRole('button').allTextContents();
  await runCommand(page, `k -n ${namespace} create sa ${account}; fault power-off worker-1`);
  await expect(page.locator('.xterm-rows')).toContainText("faults aren't available");
  await expect(page.locator('[data-target], [data-story], [data-follow]')).toHaveCount(0);
  await press(page, 'Flag');
  await pasteLine(page, 'nano notes.txt');
  await page.locator('.monaco-editor').click();
  await page.keyboard.insertText('unfinished');
  await openTask(page, first);
  await openTask(page, second);
  await expect(page.locator('.view-lines')).toHaveText('unfinished');

  await page.clock.setFixedTime(START + 10 * MINUTE_MS);
  expect(await page.warnsBeforeUnload()).toBe(true);
  await page.reload();
  await expect(page.getByRole('timer')).toHaveText('0:20:00');
  await expect(taskButtons(page).last()).toHaveAccessibleName(/flagged/);
  await expect(page.locator('.view-lines')).toHaveText('unfinished');

  // The exam's hub stops answering.
  page.workers().findLast(({ name }) => name === 'hub').isAlive = false;
  await press(page, 'Continue from your saved work');
  await expect(page.locator('.view-lines')).toHaveText('unfinished');

  await page.clock.setFixedTime(START + 30 * MINUTE_MS);
  await expect(page.getByText('Time is up')).toBeVisible();
  const scores = await readScores(page);
  expect(scores).toMatchObject({ total: '13% · Not passed', tasks: { [second]: '1 of 4' } });
  const download = async () =>
    JSON.parse(await downloadedText(page, page.getByRole('button', { name: 'Download submission' })));
  const submission = await download();
  expect(submission).toMatchObject({ name: 'Student A', studentId: '1001' });
  expect(submission.works[1].recording.topology.cloud).toBe(false);
  expect(JSON.stringify(submission.works[1])).toContain(`create sa ${account}`);

  const review = reviewOf(page, second);
  await review.locator('summary').click();
  await expect(review.getByRole('listitem').filter({ hasText: 'Missing' })).toContainText('It can get and list');
  await press(review, 'Open your run with the map');
  await expect(page.getByText('This is the cluster as you left it.').first()).toBeAttached();
  await press(page, 'Back to the review');

  await press(review, 'Retry this task');
  await taskReady(page);
  await press(page, 'Check');
  await expect(page.getByText('This retry earns 0 of 4 points.')).toBeVisible();
  await press(page, 'Back to the review');
  await press(review, 'Continue your retry');
  await runCommand(page, `k -n ${namespace} create sa ${account}`);
  await press(page, 'Check');
  await expect(page.getByText('This retry earns 1 of 4 points.')).toBeVisible();
  await press(page, 'Back to the review');
  expect((await download()).works).toEqual(submission.works);

  const otherTab = await page.context().newPage();
  await otherTab.goto(page.url());
  expect(await readScores(otherTab)).toEqual(scores);
  await expect(page.getByText('This exam is open in another tab')).toBeVisible();
});
