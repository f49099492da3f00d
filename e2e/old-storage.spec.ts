// The page finds what earlier releases left in the browser. src/verification/recordings/releases.full.test.ts replays the stored runs.
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { must } from '../src/lib/assert.ts';
import { booted, choose, closeAllPages } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';
import { taskButtons } from './exam-page.ts';
import { waitForOutput } from './processes.ts';
import { pauseRun } from './session.ts';

const textOf = (version: string, file: string): string =>
  readFileSync(`src/verification/recordings/${version}/${file}`, 'utf8');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const folder = mkdtempSync(join(tmpdir(), 'kubarium-class-'));
let server: ChildProcess | undefined;
test.afterAll(closeAllPages);
test.afterEach(() => void server?.kill());
test.afterAll(() => rmSync(folder, { recursive: true }));

// Only a page with a service worker shows the choice about offline use.
test.use({ serviceWorkers: 'allow' });

async function fillLocalStorage(page: Page, items: Record<string, string>): Promise<void> {
  await page.addInitScript((given) => void Object.assign(localStorage, given), items);
}

/** Creates the databases with the names and versions that the release gave them. `exams` is undefined if it had none. */
function fillDatabases(page: Page, version: string, exams: string | undefined): Promise<void> {
  const stored = { autosave: textOf(version, 'autosave.json'), homework: textOf(version, 'homework.json'), exams };
  return page.evaluate(async ({ autosave, homework, exams }) => {
    const create = (name: string, fill: (database: IDBDatabase) => void): Promise<void> =>
      new Promise((resolve, reject) => {
        const opening = indexedDB.open(name, 1);
        opening.onupgradeneeded = () => fill(opening.result);
        opening.onsuccess = () => resolve(opening.result.close());
        opening.onerror = () => reject(opening.error);
      });
    await create('kubarium', (database) => {
      const runs = database.createObjectStore('runs', { keyPath: 'id' });
      runs.createIndex('savedAt', 'savedAt');
      runs.put(JSON.parse(autosave));
    });
    await create('kubarium-homework', (database) => {
      const handIns = database.createObjectStore('hand-ins');
      for (const [key, text] of Object.entries(JSON.parse(homework))) handIns.put(text, key);
    });
    if (exams === undefined) return;
    await create('kubarium-exams', (database) => {
      const attempts = database.createObjectStore('attempts');
      for (const [key, text] of Object.entries(JSON.parse(exams))) attempts.put(text, key);
    });
  }, stored);
}

const RELEASES = [
  { version: '0.4.0', exams: undefined },
  ...['0.9.0', '0.10.0'].map((version) => ({ version, exams: textOf(version, 'exam-in-progress.json') })),
];

for (const { version, exams } of RELEASES)
  test(`settings and saved work of ${version} still apply`, async ({ page, browser }) => {
    const flags = '--port 0 --class --class-address 127.0.0.1 --class-port 0'.split(' ');
    server = spawn(process.execPath, ['scripts/start.mjs', ...flags, '--kubeconfig', join(folder, 'kubeconfig')]);
    const printed = await waitForOutput(server, /(Kubarium: [^]*read and alter its traffic)/);
    const [, own = '', invitation = ''] = /Kubarium: (\S+)[^]*link: (\S+)/.exec(printed) ?? [];
    const dialog = page.getByRole('dialog');

    await page.goto(new URL('icon.svg', own).href);
    await fillDatabases(page, version, exams);
    await fillLocalStorage(page, {
      ...JSON.parse(textOf(version, 'settings.json')),
      'kubarium.drills': textOf(version, 'drills.json'),
      'kubarium.progress-1': textOf(version, 'progress.json'),
    });
    await page.goto(`${own}#controlPlanes=1&workers=0`);
    await booted(page);
    await pauseRun(page);

    await test.step('the appearance of the page', async () => {
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
      await expect(page.locator('[role=separator][data-panel=dock]')).toHaveAttribute('aria-valuenow', '6');
      await expect(page.locator('[data-fault=slow-disk]')).toBeVisible();
    });

    await test.step('threads and offline use', async () => {
      await choose(page, 'Threads');
      await expect(dialog.getByRole('radio', { name: /^One thread/ })).toBeChecked();
      await page.keyboard.press('Escape');
      await choose(page, 'Saved runs');
      await expect(dialog.getByRole('checkbox', { name: /offline use/ })).not.toBeChecked();
      await page.keyboard.press('Escape');
    });

    await test.step('the names in a class', async () => {
      const student = await browser.newPage();
      await fillLocalStorage(student, JSON.parse(textOf(version, 'student-settings.json')));
      await student.goto(invitation);
      await expect(student.getByRole('textbox', { name: 'Name (optional)' })).toHaveValue('Élève A');
      await button(student, 'Raise your hand').click();
      await expect(button(page, 'Show names')).toBeVisible();
      await student.close();
    });

    await test.step('the autosave, progress, a draft, homework and drills', async () => {
      await expect(page.getByRole('region', { name: 'Continue your last run?' })).toContainText('worker-2');
      await button(page, 'Course').click();
      await dialog.getByRole('searchbox').fill('stale-view');
      await expect(dialog.locator('[data-lesson="stale-view"]')).toContainText('shown');
      await chooseTab(page, 'For teachers');
      await expect(button(page, 'Edit your lesson')).toBeVisible();
      await chooseTab(page, 'My work');
      await button(page, 'My homework').click();
      await expect(dialog).toContainText('Student B');
      await page.keyboard.press('Escape');
      await choose(page, 'Drill an application');
      await expect(page.getByRole('region', { name: 'Earlier manifests' })).toContainText('store-1.0.0.tgz');
    });

    if (exams === undefined) return;
    await test.step('an exam in progress', async () => {
      const [key, attempt] = must(Object.entries<string>(JSON.parse(exams))[0]);
      await page.clock.setFixedTime(JSON.parse(attempt).deadline - 10 * 60_000);
      await page.goto(new URL(`/#exam=ckad&attempt=${key}`, own).href);
      await expect(page.getByRole('timer')).toHaveText('0:10:00');
      await expect(taskButtons(page)).toHaveCount(3);
      await expect(taskButtons(page).first()).toHaveAccessibleName(/flagged/);
      await expect(page.locator('.view-lines')).toHaveText('unfinished');
    });
  });
