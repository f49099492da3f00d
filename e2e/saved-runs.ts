// Helpers for the tests of saved and shared runs, in a browser and in page tests.
import { deflateRawSync } from 'node:zlib';
import { expect, type Locator, type Page } from '@playwright/test';
import { CANARY } from '../src/drill/secrets/canary.testing.ts';
import { autosavesOf, statusOf } from './session.ts';

export const PROGRESS_FILE = 'src/ui/lessons/fixtures/progress-1.json';
export const SECRET = `apiVersion: v1\nkind: Secret\nmetadata: { name: key }\nstringData: { word: ${CANARY} }\n`;

export const LESSON = `---
format: kubarium-lesson/2
title: Two steps
machines: controlPlanes=1 workers=1
---
~~~setup
kubectl create configmap hidden-setup
~~~
~~~do
kubectl create configmap first
~~~
~~~until
- There is a ConfigMap.
  acted configmap/first
~~~
## Second
~~~do
kubectl create configmap second
~~~
~~~until
- There is another.
  acted configmap/second
~~~`;

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });
export const offerOf = (page: Page): Locator => page.getByRole('region', { name: 'Continue your last run?' });
export const sharedRunCard = (page: Page): Locator => page.getByRole('region', { name: 'Shared run' });
export const terminalOf = (page: Page): Locator => page.locator('.xterm-rows:visible');
export const expectMessage = (page: Page, text: string | RegExp): Promise<void> =>
  expect(page.getByText(text).first()).toBeAttached();

/** A recording in the first format. Each line is typed at its time, in microseconds. */
export function oldRecording(until: number, ...lines: readonly (readonly [at: number, text: string])[]): string {
  return JSON.stringify({
    ...{ format: 'kubarium/1', seed: 1, epoch: 1_767_225_600_000_000, until, hash: '' },
    topology: { controlPlanes: 1, workers: 1 },
    inputs: lines.map(([at, text]) => ({
      ...{ at, kind: 'text', process: 'laptop/terminal' },
      text: JSON.stringify({ session: 1, kind: 'line', text }),
    })),
  });
}

/** The hash of a link in the first format. */
export const oldLink = (recording: string): string => `#run=${deflateRawSync(recording).toString('base64url')}`;

export const ofAnotherBuild = (recording: string): string =>
  recording.replace(/"build": ?"\w+"/, '"build":"ffffffff"').replace(/"hash": ?"\w+"/, '"hash":"ff"');

export async function openRunFile(page: Page, text: string): Promise<void> {
  await button(page, 'Share').click();
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await page.getByLabel('Open a file').setInputFiles(file);
}

/** Adds or replaces autosaves in the page's database. */
export function storeRuns(page: Page, runs: readonly object[]): Promise<void> {
  return page.evaluate(async (json) => {
    const opening = indexedDB.open('kubarium');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const transaction = opening.result.transaction('runs', 'readwrite');
    for (const run of JSON.parse(json)) transaction.objectStore('runs').put(run);
    await new Promise((resolve) => (transaction.oncomplete = resolve));
  }, JSON.stringify(runs));
}

/** The entries of the autosaves' database. Each run's picture has an entry of its own. */
export function storedEntries(page: Page): Promise<{ id: string; hasPicture: boolean }[]> {
  return page.evaluate(async () => {
    const opening = indexedDB.open('kubarium');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const reading = opening.result.transaction('runs').objectStore('runs').getAll();
    await new Promise((resolve) => (reading.onsuccess = resolve));
    return reading.result.map(({ id, picture }) => ({ id, hasPicture: picture !== undefined }));
  });
}

/** Saves the present of a long, paused run with its picture, as leaving the tab does. */
export async function autosaveWithPicture(page: Page): Promise<void> {
  const { now } = await statusOf(page);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining(`"until":${now},`)]);
  await expect.poll(() => storedEntries(page)).toMatchObject([{ hasPicture: false }, { hasPicture: true }]);
}
