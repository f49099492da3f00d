// For Undo, the page keeps a second copy of the cluster waiting just before the last action, so it simulates most of a run twice.
import type { Page } from '@playwright/test';
import { ONE_WORKER, openPaused, type ClusterPage } from '../cluster-page.ts';

/** Saves that work by counting all further input as setup, as a lesson does while it starts. Such input can't be undone. */
export function disableUndo(page: Page): Promise<void> {
  return page.evaluate(async () => {
    for (const { run } of (await window.kubarium.branches()).state.getState().list)
      if (run !== undefined) run.work.setUpUntil = Infinity;
  });
}

export async function openPausedWithoutUndo(page: Page, hash = ONE_WORKER): Promise<ClusterPage> {
  const cluster = await openPaused(page, hash);
  await disableUndo(page);
  return cluster;
}
