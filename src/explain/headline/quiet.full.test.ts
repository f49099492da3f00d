import { expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { SECOND } from '../../sim/env.ts';
import { freshAt } from './index.ts';
import { isQuiet } from './quiet.ts';
import { podSpec, Watched } from './watched.testing.ts';

it('calls a cluster quiet only while nothing is wrong, changing or due', async () => {
  const watched = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const { cluster, model } = watched;
  const isQuietAfter = async (seconds: number): Promise<boolean> => {
    await cluster.runFor(seconds * SECOND);
    return isQuiet({ ...model, now: cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) });
  };
  const spec = podSpec({ image: 'busybox', command: ['sleep', '900'] }, { terminationGracePeriodSeconds: 60 });
  await watched.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'slow' }, spec });
  expect(await isQuietAfter(70), watched.text).toBe(true);

  await watched.type('kubectl create configmap new');
  expect(await isQuietAfter(1), 'a recent write').toBe(false);

  await watched.type('kubectl delete pod slow --wait=false');
  expect(await isQuietAfter(35), 'a terminating Pod').toBe(false);
  expect(await isQuietAfter(60), watched.text).toBe(true);

  cluster.fault('slow-disk worker-1 50ms');
  expect(await isQuietAfter(1), 'a fault').toBe(false);
  cluster.fault('heal all');

  await watched.type(`kubectl create cronjob nightly --image=busybox --schedule='0 3 * * *' -- date`);
  expect(await isQuietAfter(35), 'a CronJob').toBe(false);
});
