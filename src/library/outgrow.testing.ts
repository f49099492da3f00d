// The program that heap-limit.full.test.ts runs with a small heap.
import { GROWING_DEPLOYMENT } from '../cluster/growth.testing.ts';
import { createCluster } from './index.ts';

async function main(): Promise<void> {
  const tooLarge = await createCluster({ workers: 5_000 }).catch(String);
  const cluster = await createCluster({ controlPlanes: 1, workers: 0 });
  await cluster.type(`${GROWING_DEPLOYMENT}; kubectl scale deployment web --replicas=50000`);
  const outgrown = await cluster.runFor('1h').catch(String);
  const later = await cluster.type('true').catch(String);
  console.log(JSON.stringify({ tooLarge, outgrown, later, saved: await cluster.save() }));
}

void main();
