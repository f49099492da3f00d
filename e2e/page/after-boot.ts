import type { Page } from '@playwright/test';
import { ONE_WORKER, openCluster, type ClusterPage } from '../cluster-page.ts';
import { pauseRun, roundTimeUp } from '../session.ts';
import { slowDown } from './harness/index.ts';

/** As `openPaused`, but it stops at 0:15, which keeps replays short. Only a slowed hub ends its boot that early. */
export async function pauseAfterBoot(page: Page, hash = ONE_WORKER): Promise<ClusterPage> {
  slowDown(32);
  const cluster = await openCluster(page, hash);
  slowDown(1 / 32);
  await pauseRun(page);
  await roundTimeUp(page, 15);
  return cluster;
}
