// What earlier releases left in the browser. src/verification/recordings/releases.full.test.ts replays the stored runs.
import { existsSync, readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { must } from '../src/lib/assert.ts';
import { choose } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';
import { press, taskButtons } from './exam-page.ts';

const pathOf = (version: string, file: string): string => `src/verification/recordings/${version}/${file}`;
export const releasedText = (version: string, file: string): string => readFileSync(pathOf(version, file), 'utf8');

/** Undefined if the release had no exams. */
const examsOf = (version: string): Record<string, string> | undefined =>
  existsSync(pathOf(version, 'exam-in-progress.json'))
    ? JSON.parse(releasedText(version, 'exam-in-progress.json'))
    : undefined;

export const fillLocalStorage = (page: Page, items: Record<string, string>): Promise<unknown> =>
  page.addInitScript((given) => Object.entries(given).forEach((item) => localStorage.setItem(...item)), items);

/** The next page finds the release's settings, and its databases with the names and versions that it gave them. */
export async function fillStorage(page: Page, version: string): Promise<void> {
  await fillLocalStorage(page, {
    ...JSON.parse(releasedText(version, 'settings.json')),
    'kubarium.drills': releasedText(version, 'drills.json'),
    'kubarium.progress-1': releasedText(version, 'progress.json'),
  });
  const stored = {
    autosave: releasedText(version, 'autosave.json'),
    homework: releasedText(version, 'homework.json'),
    exams: examsOf(version),
  };
  // A database handles its requests in order, so the page's own wait for these.
  await page.addInitScript(({ autosave, homework, exams }) => {
    const create = (name: string, fill: (database: IDBDatabase) => void): void => {
      const opening = indexedDB.open(name, 1);
      opening.onupgradeneeded = () => fill(opening.result);
      opening.onsuccess = () => opening.result.close();
      // After a reload, the page has upgraded the database.
      opening.onerror = (event) => event.preventDefault();
    };
    const createTexts = (name: string, store: string, texts: object): void =>
      create(name, (database) => {
        const created = database.createObjectStore(store);
        for (const [key, text] of Object.entries(texts)) created.put(text, key);
      });
    create('kubarium', (database) => {
      const runs = database.createObjectStore('runs', { keyPath: 'id' });
      runs.createIndex('savedAt', 'savedAt');
      runs.put(JSON.parse(autosave));
    });
    createTexts('kubarium-homework', 'hand-ins', JSON.parse(homework));
    if (exams !== undefined) createTexts('kubarium-exams', 'attempts', exams);
  }, stored);
}

export async function expectOldSettings(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.locator('[role=separator][data-panel=dock]')).toHaveAttribute('aria-valuenow', '6');
  await expect(page.locator('[data-fault=slow-disk]')).toBeVisible();
  await choose(page, 'Threads');
  await expect(dialog.getByRole('radio', { name: /^One thread/ })).toBeChecked();
  await page.keyboard.press('Escape');
  await choose(page, 'Saved runs');
  await expect(dialog.getByRole('checkbox', { name: /offline use/ })).not.toBeChecked();
  await page.keyboard.press('Escape');
}

/** The autosave, progress, a draft, homework and drills. */
export async function expectOldWork(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await expect(page.getByRole('region', { name: 'Continue your last run?' })).toContainText('worker-2');
  await press(page, 'Course');
  await dialog.getByRole('searchbox').fill('stale-view');
  await expect(dialog.locator('[data-lesson="stale-view"]')).toContainText('shown');
  await chooseTab(page, 'For teachers');
  await expect(page.getByRole('button', { name: 'Edit your lesson', exact: true })).toBeVisible();
  await chooseTab(page, 'My work');
  await press(page, 'My homework');
  await expect(dialog).toContainText('Student B');
  await page.keyboard.press('Escape');
  await choose(page, 'Drill an application');
  await expect(page.getByRole('region', { name: 'Earlier manifests' })).toContainText('store-1.0.0.tgz');
}

/** Opens the exam in progress ten minutes before its deadline. */
export async function openOldExam(page: Page, version: string): Promise<void> {
  const [key, attempt] = must(Object.entries(must(examsOf(version)))[0]);
  await page.clock.setFixedTime(JSON.parse(attempt).deadline - 10 * 60_000);
  await page.goto(`./#exam=ckad&attempt=${key}`);
  await expect(page.getByRole('timer')).toHaveText('0:10:00');
  await expect(taskButtons(page)).toHaveCount(3);
  await expect(taskButtons(page).first()).toHaveAccessibleName(/flagged/);
}
