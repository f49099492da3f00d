import type { Page } from '@playwright/test';
import { ONE_WORKER, openCluster, type ClusterPage } from '../cluster-page.ts';
import { pauseRun } from '../session.ts';

/** Pauses as soon as the cluster has booted, which keeps replays short. Unlike a browser, a page test always gets there at the same time. */
export async function pauseAfterBoot(page: Page, hash = ONE_WORKER): Promise<ClusterPage> {
  const cluster = await openCluster(page, hash);
  await pauseRun(page);
  return cluster;
}
