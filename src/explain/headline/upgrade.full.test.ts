import { expect, it } from 'vitest';
import { machineList } from '../../cluster/machine-list.ts';
import { copyWorld } from '../../observe/model/world.ts';
import { servedRelease } from '../../observe/selectors/component-versions.ts';
import { SECOND } from '../../sim/env.ts';
import { createMapViewer } from '../../ui/machines/map-view.ts';
import { asked } from '../questions/asked.testing.ts';
import { Watched } from './watched.testing.ts';

const APPLY = 'ssh cp-1 sudo kubeadm upgrade apply v1.36.3';

it('follows an upgrade on the map, in the status line and in Why?', { timeout: 300_000 }, async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const { cluster, model } = run;
  const [machines, viewOf] = [machineList(cluster.topology), createMapViewer()];
  const tagsOn = (host: string, world = model.world): string[] =>
    Object.entries(viewOf(world, machines).view.get(host)?.parts ?? {}).flatMap(([program, { version }]) =>
      version ? `${program} ${version.short}${version.isNewest ? ' newest' : ''}` : [],
    );
  for (const host of ['cp-1', 'worker-1'])
    await run.type(
      `ssh ${host} sudo sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list`,
      `ssh ${host} sudo apt-get update`,
      `ssh ${host} sudo apt-get install -y --allow-change-held-packages kubeadm kubelet`,
    );
  expect(tagsOn('worker-1')).toEqual([]);

  const alarms = new Map<string, string | undefined>();
  let firstTags: string[] = [];
  let nextSample = 0;
  run.listener = () => {
    if (cluster.now < nextSample) return;
    nextSample = cluster.now + SECOND / 4;
    if (firstTags.length === 0) firstTags = tagsOn('cp-1');
    const { bad, says, subject } = run.headline;
    if (bad && !alarms.has(says)) alarms.set(says, subject && asked(run, subject).origin?.command);
  };
  await cluster.type(`${APPLY} -y`, 300 * SECOND);
  await run.until(/^All is well. Versions are mixed: 2 kubelets aren't on v1.36.3 yet/, 90);
  expect(firstTags.filter((tag) => tag.endsWith('newest'))).toEqual(['etcd 3.6.8 newest']);
  // With one control plane machine, each restart is a short outage.
  expect([...alarms]).toEqual(
    ['etcd member', 'API server', 'controller manager', 'scheduler'].map((name) => [
      `kubeadm is upgrading the ${name} on cp-1.`,
      expect.stringContaining(APPLY),
    ]),
  );
  expect(tagsOn('worker-1')).toEqual(['kubelet 1.35', 'kube-proxy 1.36 newest']);
  expect(servedRelease(model.world)?.version).toBe('1.36');
  const past = copyWorld(model.world);

  await run.type('ssh worker-1 sudo systemctl restart kubelet');
  await run.until(/^The kubelet on worker-1 has restarted with v1.36.3 in place of v1.35.0/);
  expect(tagsOn('worker-1')).toContain('kubelet 1.36 newest');
  await run.type('ssh cp-1 sudo systemctl restart kubelet', 'sleep 1');
  expect([...tagsOn('cp-1'), ...tagsOn('worker-1')]).toEqual([]);
  expect(tagsOn('cp-1', past)).toEqual(expect.arrayContaining(['etcd 3.6.8 newest', 'kubelet 1.35']));
});
