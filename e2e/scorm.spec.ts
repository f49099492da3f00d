// Plays exported packages in scorm-again, an independent SCORM runtime, in the smallest frame that Moodle gives them.
// page/scorm.full.test.ts covers several students, several computers and failures of the platform.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { scormPackage } from '../src/course/homework/scorm-package.ts';
import { NOTES } from './class-page.ts';
import { BARE, closeAllPages } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';
import { press } from './exam-page.ts';
import { addLessonFile, SHOP } from './homework-page.ts';
import { serveDist, type Served } from './serve-dist.ts';
import { look, save, watchProblems } from './single-file.ts';

test.use({ viewport: { width: 650, height: 465 } });

let server: Served;
let launchFile: string;
test.afterAll(closeAllPages);
test.afterEach(() => server?.close());

async function upload(page: Page, zip: Uint8Array): Promise<void> {
  const files = unzipSync(zip);
  for (const [name, bytes] of Object.entries(files)) writeFileSync(test.info().outputPath(name), bytes);
  writeFileSync(
    test.info().outputPath('index.html'),
    '<body style="margin:0"><iframe style="display:block;border:0;width:100vw;height:666px">',
  );
  launchFile = await page.evaluate(
    (xml) => new DOMParser().parseFromString(xml, 'text/xml').querySelector('resource')?.getAttribute('href') ?? '',
    new TextDecoder().decode(files['imsmanifest.xml']),
  );
  server = await serveDist('/course/', test.info().outputPath());
}

const student = (id: string) => ({ core: { student_id: id, student_name: `${id}, Student` } });

/** Like Moodle, a login clears localStorage. */
async function launch(page: Page, cmi: object) {
  await page.goto(server.url);
  await page.addScriptTag({ path: 'node_modules/scorm-again/dist/scorm12.js' });
  await page.evaluate(`localStorage.clear();
    window.API = new Scorm12API({});
    API.loadFromJSON(${JSON.stringify({ cmi })});
    API.on('LMSCommit', () => (window.committed = API.renderCMIToJSONObject().cmi));
    document.querySelector('iframe').src = '${launchFile}#placement=in-thread'`);
  return page.frameLocator('iframe').locator('body');
}

const committed = (page: Page) => page.evaluate<{ core: { score: { raw: string } } }>('window.committed');
const expectScore = (page: Page, score: number) =>
  expect.poll(async () => Number((await committed(page))?.core.score.raw)).toBe(score);

test('a package fits its frame, reports its score, and can load nothing from the course', async ({ page }) => {
  await page.goto(`./${BARE}`);
  await press(page, 'Menu');
  await page.getByRole('menuitem', { name: 'Course' }).click();
  await chooseTab(page, 'Your first application');
  await expect(page.locator('[data-lesson=first-pod]')).toBeInViewport({ ratio: 1 });
  await chooseTab(page, 'For teachers');
  await press(page, 'Make an assignment');
  await page.getByLabel('Title').fill('Q&A <1>');
  await page.getByLabel(SHOP).check();
  await addLessonFile(page, NOTES);
  await expect(page.getByRole('checkbox', { name: 'Notes' })).toBeChecked();
  await page.getByLabel('Give students').selectOption('A SCORM package');
  await upload(page, readFileSync(await save(page, 'Save the SCORM package')));

  const frame = await launch(page, student('A'));
  const problems = watchProblems(page);
  await expect(frame.getByRole('dialog')).toContainText('Homework for Student A');
  await expect(frame.getByRole('dialog')).toBeInViewport({ ratio: 1 });
  await look(page, 'scorm-list');
  await press(frame.getByRole('listitem').filter({ hasText: 'Notes' }), 'Start');
  await expect(frame.locator('[data-stage=act]')).toBeVisible();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(frame.getByText('Terminal', { exact: true })).toBeInViewport();
  await look(page, 'scorm-lesson');
  await frame.getByText('Terminal', { exact: true }).click();
  await frame.locator('.xterm').click();
  await page.keyboard.insertText('touch notes');
  await page.keyboard.press('Enter');
  await expectScore(page, 50);
  await expect(frame.getByRole('status').filter({ hasText: "You have 50%, but haven't handed in" })).toBeVisible();
  await look(page, 'scorm-reminder');
  await press(frame, 'Hand in…');
  await expect(frame.getByRole('region', { name: 'Your score' })).toBeFocused();
  await press(frame, 'Hand in 50%');
  await expect(frame.getByRole('dialog')).toContainText('You handed in 50%');
  expect((await committed(page)).core).toMatchObject({ lesson_status: 'completed' });
  await press(frame, 'End session');
  expect(await page.evaluate('API.isTerminated()')).toBe(true);
  await page.keyboard.press('Escape');
  await press(frame, 'Enter or leave full screen');
  await expect(page.locator('iframe:fullscreen')).toBeAttached();
  await press(frame, 'Enter or leave full screen');
  await expect(page.locator('iframe:fullscreen')).toHaveCount(0);
  await press(frame, 'Menu');
  await expect(frame.getByRole('menu')).toBeInViewport({ ratio: 1 });

  expect(problems).toEqual([]);
  const allowed = await frame.evaluate(async () => {
    const script = 'data:text/javascript,';
    return (await Promise.allSettled([fetch('imsmanifest.xml'), import(script)])).filter(
      ({ status }) => status === 'fulfilled',
    );
  });
  expect(allowed).toEqual([]);
});

test('an exam continues on another computer without storage, and reports its score @sweep', async ({
  page,
  browser,
}) => {
  const quiz = {
    title: 'Quiz',
    items: [{ name: 'read-only-account' }],
    exam: { name: 'ckad', minutes: 30 },
    askFor: 'id',
  } as const;
  await upload(page, scormPackage(readFileSync('dist/kubarium.html', 'utf8'), quiz));
  let frame = await launch(page, student('A'));
  const problems = watchProblems(page);
  await expect(frame.getByLabel('Your name')).toHaveValue('Student A');
  await frame.getByLabel('student ID').fill('1001');
  await press(frame, 'Open the exam');
  await press(frame, 'Start');
  await frame.locator('.xterm').click();
  const [namespace, account] = await frame.getByRole('article', { name: 'Task' }).getByRole('button').allTextContents();
  await page.keyboard.insertText(`k -n ${namespace} create sa ${account}`);
  await page.keyboard.press('Enter');
  await expect(frame.locator('.xterm-rows')).toContainText('created');
  await look(page, 'scorm-exam');
  page.on('dialog', (dialog) => void dialog.accept());
  await frame.evaluate(() => location.assign('about:blank'));
  await expect(frame).toBeEmpty();
  const stored = await committed(page);
  expect(problems).toEqual([]);

  const otherComputer = await browser.newPage();
  await otherComputer.addInitScript('delete window.indexedDB');
  frame = await launch(otherComputer, stored);
  await expect(frame.locator('.xterm-rows')).toContainText('created');
  await press(frame, 'End exam');
  await press(frame.getByRole('dialog'), 'End exam');
  await expectScore(otherComputer, 25);
  await expect(frame.getByRole('region', { name: 'Submission' })).toContainText('You handed in 25%');
  await look(otherComputer, 'scorm-review');
  await frame.locator('summary').click();
  const [lesson] = await Promise.all([
    otherComputer.context().waitForEvent('page'),
    frame.locator('a[href^="#lesson="]').click(),
  ]);
  await expect(lesson.locator('section[aria-label="lesson"]')).toBeVisible();
  await otherComputer.close();
});
