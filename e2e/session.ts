import { expect, type Locator, type Page } from '@playwright/test';
import type { Recording, Session, SessionStatus, WorkerStatus } from '../src/sim/session.ts';
import type { Branches } from '../src/ui/session/branches/branches.ts';

declare global {
  interface Window {
    /** src/ui/frame/main.tsx provides it for the console. */
    readonly kubarium: { readonly session: () => Session | undefined; readonly branches: () => Promise<Branches> };
  }
}

/** Asks the run itself for facts that the page does not show. */
export function workersOf(page: Page): Promise<readonly WorkerStatus[]> {
  return page.evaluate(async () => (await window.kubarium.session()?.workers()) ?? []);
}

export async function statusOf(page: Page): Promise<SessionStatus> {
  const status = await page.evaluate(() => window.kubarium.session()?.status());
  if (status === undefined) throw new Error('no run is open');
  return status;
}

export async function recordingOf(page: Page): Promise<Recording> {
  const recording = await page.evaluate(() => window.kubarium.session()?.export());
  if (recording === undefined) throw new Error('no run is open');
  return recording;
}

/** A paused run executes inputs at once, and then nothing moves until it is resumed. */
export function pauseRun(page: Page): Promise<void> {
  return page.evaluate(() => window.kubarium.session()?.pause());
}

export function resumeRun(page: Page): Promise<void> {
  return page.evaluate(() => window.kubarium.session()?.resume());
}

/** Lets exactly so many virtual seconds pass, however slow the machine is, and pauses the run. */
export function passTime(page: Page, seconds: number): Promise<void> {
  return page.evaluate(async (duration) => {
    const session = window.kubarium.session();
    if (session === undefined) throw new Error('no run is open');
    // Each pause redraws the page.
    if ((await session.status()).running) await session.pause();
    await session.runUntil((await session.status()).now + duration);
  }, seconds * 1_000_000);
}

/** Advances a paused run to the next multiple of so many seconds. */
export async function roundTimeUp(page: Page, seconds: number): Promise<void> {
  const step = seconds * 1_000_000;
  const end = Math.ceil((await statusOf(page)).now / step) * step;
  await page.evaluate((at) => window.kubarium.session()?.runUntil(at), end);
}

/** Lets virtual time pass in steps of so many seconds until the page shows the element. */
export async function passTimeUntil(element: Locator, seconds = 1): Promise<void> {
  const isShownAfterStep = async (): Promise<boolean> => {
    if (await element.first().isVisible()) return true;
    await passTime(element.page(), seconds);
    return false;
  };
  await expect.poll(isShownAfterStep, { message: `${element} appears`, intervals: [50] }).toBe(true);
}

export function terminateWorker(page: Page, worker: string): Promise<void> {
  return page.evaluate((name) => window.kubarium.session()?.terminateWorker(name), worker);
}

/** The autosaves, as JSON. */
export const autosavesOf = (page: Page): Promise<string[]> =>
  page.evaluate(
    () =>
      new Promise((resolve, reject) => {
        const opening = indexedDB.open('kubarium');
        // Before the page's first save, this would create an empty database that the page can't use.
        opening.onupgradeneeded = () => opening.transaction?.abort();
        opening.onerror = () => (opening.error?.name === 'AbortError' ? resolve([]) : reject(opening.error));
        opening.onsuccess = () => {
          const reading = opening.result.transaction('runs').objectStore('runs').index('savedAt').getAll();
          reading.onsuccess = () => resolve(reading.result.map((one) => JSON.stringify(one)));
        };
      }),
  );
