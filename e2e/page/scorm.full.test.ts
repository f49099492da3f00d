// The page as a SCORM package's loader starts it, with scorm-again, an independent SCORM runtime, as the course platform.
import { Scorm12API } from 'scorm-again/scorm12';
import { assignmentText } from '../../src/course/homework/assignment.ts';
import { contentsOf } from '../../src/lib/carried-contents.ts';
import { NOTES } from '../class-page.ts';
import { choose } from '../cluster-page.ts';
import { press } from '../exam-page.ts';
import { openItem } from '../homework-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { releasedText } from '../old-storage.ts';
import { clock } from './harness/clock.ts';
import { expect, test } from './harness/index.ts';

/** A course platform with one package. */
class Course {
  /** How its server treats a commit. */
  mood: 'accepts' | 'refuses' | 'hangs' = 'accepts';
  requests = 0;
  /** What its server has for the last student. */
  stored;
  /** The runtime of the last launch. */
  api;
  readonly #contents;

  constructor(assignment: string) {
    this.#contents = JSON.stringify({ format: 'kubarium-file/1', kind: 'assignment', text: assignment, isScorm: true });
  }

  get score(): number {
    return Number(this.stored?.core.score.raw);
  }

  async newComputer(browser) {
    const page = await browser.newPage({ navigator: { onLine: true, course: this } });
    // Like Moodle, a login clears localStorage.
    await page.addInitScript((contents) => {
      localStorage.clear();
      Object.assign(window, { API: navigator.course.api, kubariumFile: { contents } });
    }, this.#contents);
    return page;
  }

  async launch(page, cmi): Promise<void> {
    await page.goto('about:blank');
    const httpService = { processHttpRequest: (_url, body) => this.#commit(body), updateSettings: () => undefined };
    this.stored = undefined;
    this.api = new Scorm12API({ lmsCommitUrl: 'commit', logLevel: 5, httpService });
    this.api.loadFromJSON({ cmi });
    await page.goto('./');
  }

  #commit({ cmi }) {
    this.requests++;
    // The request is synchronous, so the page stands still until a proxy gives up.
    if (this.mood === 'hangs') clock.epoch += 60_000;
    if (this.mood !== 'accepts') return { result: 'false', errorCode: 101 };
    this.stored = structuredClone(cmi);
    return { result: 'true', errorCode: 0 };
  }
}

const student = (id: string) => ({ core: { student_id: id, student_name: `${id}, Student` } });

test("a package reports its student's score, resumes on another computer, and keeps students apart", async ({
  browser,
}) => {
  const items = [{ name: 'no-answer' }, { text: NOTES }];
  const course = new Course(assignmentText({ title: 'Q&A <1>', items }));
  const page = await course.newComputer(browser);
  const dialog = page.getByRole('dialog');
  await course.launch(page, student('A'));
  await expect(dialog).toContainText('Homework for Student A');
  const lesson = new LessonPage(page);
  await openItem(lesson, 'Notes');
  await lesson.type('touch notes');
  await expect.poll(() => course.score).toBe(50);
  const halfDone = course.stored;
  expect(halfDone.core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend' });
  await press(page, 'Hand in…');
  await press(page, 'Hand in 50%');
  await expect(dialog).toContainText('You handed in 50%');
  expect(course.stored.core).toMatchObject({ lesson_status: 'completed' });
  await press(page, 'End session');
  expect(course.api.isTerminated()).toBe(true);

  await course.launch(page, student('B'));
  await expect(dialog).toContainText('You have no points in this attempt');
  await press(page, 'All homework');
  await expect(dialog.getByRole('listitem')).toHaveText([/Student B.*0 of 2/]);
  await page.keyboard.press('Escape');
  await choose(page, 'Saved runs');
  await expect(dialog).toContainText('There are no saved runs.');

  // The platform never received A's score.
  await course.launch(page, student('A'));
  await expect.poll(() => course.score).toBe(50);
  await page.close();

  const otherComputer = await course.newComputer(browser);
  await course.launch(otherComputer, halfDone);
  await expect(otherComputer.getByRole('listitem').filter({ hasText: 'Notes' })).toContainText('Solved alone');
  await expect.poll(() => course.score).toBe(50);
});

/** A student has 25% in this course. */
async function launchReleased(browser) {
  const course = new Course(contentsOf(releasedText('0.10.0', 'scorm.html')).text);
  const page = await course.newComputer(browser);
  await course.launch(page, JSON.parse(releasedText('0.10.0', 'scorm-homework.json')));
  return { course, page };
}

test('homework that 0.10.0 left in a course opens and can be handed in', async ({ browser }) => {
  const { course, page } = await launchReleased(browser);
  await expect(page.getByRole('listitem').filter({ hasText: 'Grüße aus etcd' })).toContainText('Solved alone');
  await press(page, 'Hand in 25%');
  expect(course.stored.core).toMatchObject({ lesson_status: 'completed', score: { raw: '25' } });
});

test('Hand in survives a platform that refuses or hangs, and a tab that was left open sends nothing', async ({
  browser,
}) => {
  const { course, page } = await launchReleased(browser);
  const dialog = page.getByRole('dialog');
  const alert = dialog.getByRole('alert');
  await expect.poll(() => course.requests).toBeGreaterThan(0);
  course.mood = 'refuses';
  await press(page, 'Hand in 25%');
  await expect(dialog).toContainText('Your 25% may not have reached the course');
  await expect(alert).toContainText("didn't confirm");

  course.mood = 'hangs';
  const refused = course.requests;
  await press(page, 'Send again');
  expect(course.requests).toBeGreaterThan(refused);
  course.mood = 'refuses';
  await expect(alert).toContainText("isn't responding");
  expect(course.stored).toMatchObject({ core: { lesson_status: 'incomplete' } });

  course.mood = 'accepts';
  clock.epoch += 6 * 60_000;
  await page.getByRole('region', { name: 'Your score' }).click();
  await expect(alert).toContainText('Reopen the activity');
  await expect(page.getByRole('button', { name: 'Send again' })).toHaveCount(0);
  const before = course.requests;
  await page.goto('about:blank');
  expect([course.requests, course.api.isTerminated()]).toEqual([before, false]);

  await course.launch(page, course.stored);
  await expect(dialog).toContainText('You handed in 25%');
  await expect.poll(() => course.stored).toMatchObject({ core: { lesson_status: 'completed', score: { raw: '25' } } });
});
