// Plays exported packages in scorm-again, an independent SCORM runtime, in the smallest frame that Moodle gives them.
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { expect, test, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { parseAssignment } from '../src/course/homework/assignment.ts';
import { scormPackage } from '../src/course/homework/scorm-package.ts';
import { contentsOf } from '../src/lib/carried-contents.ts';
import { BARE, closeAllPages } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';
import { press } from './exam-page.ts';
import { serveDist, type Served } from './serve-dist.ts';
import { LESSON, look, save, watchProblems } from './single-file.ts';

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
async function launch(page: Page, cmi: object, settings = {}) {
  await page.goto(server.url);
  await page.addScriptTag({ path: 'node_modules/scorm-again/dist/scorm12.js' });
  await page.evaluate(`localStorage.clear();
    window.API = new Scorm12API(${JSON.stringify(settings)});
    API.loadFromJSON(${JSON.stringify({ cmi })});
    API.on('LMSCommit', () => (window.committed = API.renderCMIToJSONObject().cmi));
    document.querySelector('iframe').src = '${launchFile}#placement=in-thread'`);
  return page.frameLocator('iframe').locator('body');
}

const committed = (page: Page) => page.evaluate<{ core: { score: { raw: string } } }>('window.committed');
const expectScore = (page: Page, score: number) =>
  expect.poll(async () => Number((await committed(page))?.core.score.raw)).toBe(score);

test("a package reports its student's score, resumes on another computer, and keeps students apart", async ({
  page,
  browser,
}) => {
  await page.goto(`./${BARE}`);
  await press(page, 'Menu');
  await page.getByRole('menuitem', { name: 'Course' }).click();
  await chooseTab(page, 'Your first application');
  await expect(page.locator('[data-lesson=first-pod]')).toBeInViewport({ ratio: 1 });
  await chooseTab(page, 'For teachers');
  await press(page, 'Make an assignment');
  await page.getByLabel('Title').fill('Q&A <1>');
  await page.getByLabel('The shop does not answer').check();
  await page.getByLabel('Add a lesson file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(LESSON) });
  await expect(page.getByLabel('A note')).toBeChecked();
  await page.getByLabel('Give students').selectOption('A SCORM package');
  await upload(page, readFileSync(await save(page, 'Save the SCORM package')));

  let frame = await launch(page, student('A'));
  const problems = watchProblems(page);
  const note = () => frame.getByRole('listitem').filter({ hasText: 'A note' });
  await expect(frame.getByRole('dialog')).toContainText('Homework for Student A');
  await expect(frame.getByRole('dialog')).toBeInViewport({ ratio: 1 });
  await look(page, 'scorm-list');
  await press(note(), 'Start');
  await expect(frame.locator('[data-stage=act]')).toBeVisible();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(frame.getByText('Terminal', { exact: true })).toBeInViewport();
  await look(page, 'scorm-lesson');
  await frame.getByText('Terminal', { exact: true }).click();
  await frame.locator('.xterm').click();
  await page.keyboard.insertText('kubectl create configmap note');
  await page.keyboard.press('Enter');
  await expectScore(page, 50);
  const stored = await committed(page);
  expect(stored.core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend' });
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

  frame = await launch(page, student('B'));
  await expect(frame.getByRole('dialog')).toContainText('You have no points in this attempt');
  await press(frame, 'All homework');
  await expect(frame.getByRole('dialog').getByRole('listitem')).toHaveText([/Student B.*0 of 2/]);
  await page.keyboard.press('Escape');
  await press(frame, 'Menu');
  await expect(frame.getByRole('menu')).toBeInViewport({ ratio: 1 });
  await frame.getByRole('menuitem', { name: 'Saved runs' }).click();
  await expect(frame.getByRole('dialog')).toContainText('There are no saved runs.');

  // The platform never received A's score.
  await launch(page, student('A'));
  await expectScore(page, 50);
  expect(problems).toEqual([]);
  const allowed = await frame.evaluate(async () => {
    const script = 'data:text/javascript,';
    return (await Promise.allSettled([fetch('imsmanifest.xml'), import(script)])).filter(
      ({ status }) => status === 'fulfilled',
    );
  });
  expect(allowed).toEqual([]);
  await page.close();

  const otherComputer = await browser.newPage();
  frame = await launch(otherComputer, stored);
  await expect(note()).toContainText('Solved alone');
  await expectScore(otherComputer, 50);
  await otherComputer.close();
});

/** Returns what the platform had stored for a student with 25%. */
async function uploadReleased(page: Page): Promise<object> {
  const released = (file: string) => readFileSync(`src/verification/recordings/0.10.0/${file}`, 'utf8');
  const assignment = parseAssignment(contentsOf(released('scorm.html')).text);
  await upload(page, scormPackage(readFileSync('dist/kubarium.html', 'utf8'), assignment));
  return JSON.parse(released('scorm-homework.json'));
}

test('Hand in survives a platform that refuses or hangs, and a tab that was left open sends nothing', async ({
  page,
}) => {
  let mood: 'accepts' | 'refuses' | 'hangs' = 'accepts';
  let stored = await uploadReleased(page);
  let requests = 0;
  let giveUp: (() => void) | undefined;
  const platform = createServer(async (request, response) => {
    response.setHeader('access-control-allow-origin', '*').setHeader('access-control-allow-headers', 'content-type');
    if (request.method !== 'POST') return response.end();
    const body = Buffer.concat(await request.toArray()).toString();
    requests++;
    if (mood === 'hangs') return (giveUp = () => response.writeHead(504).end());
    if (mood === 'refuses') return response.writeHead(403).end();
    stored = JSON.parse(body).cmi;
    return response.end('{"result":true}');
  });
  await new Promise<void>((resolve) => platform.listen(0, '127.0.0.1', resolve));
  const settings = { lmsCommitUrl: `http://127.0.0.1:${(platform.address() as { port: number }).port}/`, logLevel: 5 };
  try {
    let frame = await launch(page, stored, settings);
    const alert = frame.getByRole('dialog').getByRole('alert');
    await expect.poll(() => requests).toBeGreaterThan(0);
    mood = 'refuses';
    await press(frame, 'Hand in 25%');
    await expect(frame.getByRole('dialog')).toContainText('Your 25% may not have reached the course');
    await expect(alert).toContainText("didn't confirm");
    await look(page, 'scorm-refused');

    // The platform's request is synchronous, so the page stands still until a proxy gives up.
    mood = 'hangs';
    const sending = press(frame, 'Send again');
    await expect.poll(() => giveUp).toBeDefined();
    mood = 'refuses';
    giveUp?.();
    await sending;
    await expect(alert).toContainText("isn't responding");
    expect(stored).toMatchObject({ core: { lesson_status: 'incomplete' } });

    mood = 'accepts';
    await page.clock.setSystemTime(Date.now() + 6 * 60_000);
    await frame.getByRole('region', { name: 'Your score' }).click({ position: { x: 5, y: 5 } });
    await expect(alert).toContainText('Reopen the activity');
    await expect(frame.getByRole('button', { name: 'Send again' })).toHaveCount(0);
    await look(page, 'scorm-stale');
    const before = requests;
    await frame.evaluate(() => location.assign('about:blank'));
    await expect(frame).toBeEmpty();
    expect([requests, await page.evaluate('API.isTerminated()')]).toEqual([before, false]);

    frame = await launch(page, stored, settings);
    await expect(frame.getByRole('dialog')).toContainText('You handed in 25%');
    await expect.poll(() => stored).toMatchObject({ core: { lesson_status: 'completed', score: { raw: '25' } } });
  } finally {
    platform.close().closeAllConnections();
  }
});

test('homework that 0.10.0 left in a course opens and can be handed in', async ({ page }) => {
  const frame = await launch(page, await uploadReleased(page));
  await expect(frame.getByRole('listitem').filter({ hasText: 'Grüße aus etcd' })).toContainText('Solved alone');
  await press(frame, 'Hand in 25%');
  expect((await committed(page)).core).toMatchObject({ lesson_status: 'completed', score: { raw: '25' } });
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

test("the file says what to ask for when the site's policy blocks it", async ({ page }) => {
  const inline = "default-src 'self'; style-src 'unsafe-inline'; script-src 'unsafe-inline'";
  for (const [header, policy, text] of [
    ['Content-Security-Policy', `${inline}; worker-src blob:`, /blocks Kubarium's scripts\. Ask .* blob:/],
    ['Content-Security-Policy', `${inline} blob:; worker-src 'self'`, /blocks Kubarium's workers\./],
    ['Content-Security-Policy', "style-src 'self'", /blocks Kubarium's styles\./],
    ['Content-Security-Policy', "script-src 'self'", /graded activity, ask the course's administrator/],
    ['Content-Security-Policy-Report-Only', "default-src 'self'", /Control plane/],
  ] as const) {
    server?.close();
    server = await serveDist('/course/', undefined, { [header]: policy });
    await page.goto(`${server.url}kubarium.html${BARE}`);
    await expect(page.locator('#root')).toContainText(text);
  }
});
