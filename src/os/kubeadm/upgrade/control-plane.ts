// Upgrades etcd and then the other components of one machine. Models cmd/kubeadm/app/phases/upgrade/staticpods.go.
import { manifestPath } from '../../../api/node-paths.ts';
import type { RestClient } from '../../../client/contract.ts';
import { controlPlanePods, etcdPod } from '../../../kubeadm/static-pods.ts';
import { formatDuration } from '../../../lib/duration.ts';
import { shellWord } from '../../../lib/shell-word.ts';
import { SECOND } from '../../../sim/env.ts';
import { runLine } from '../../run-line.ts';
import { failureOf, KUBERNETES, KubeadmError, readFile, syncDisk, wrap } from '../call.ts';
import { checkMajority, findEndpoints } from '../etcd-membership.ts';
import { writeManifest } from '../phases/manifests.ts';
import { noteWait } from '../wait.ts';
import { timestampedDirectory, type Upgrade } from './run.ts';
import { StaticPodUpgrade } from './static-pods.ts';
import { imageTag, isOlder } from './versions.ts';

const ETCD_ATTEMPTS = 10;
const ETCD_RETRY_INTERVAL = 15 * SECOND;
const ETCD_TIMEOUT_ERROR = 'timeout waiting for etcd cluster to be available';

export async function upgradeControlPlane(run: Upgrade, client: RestClient, command: 'apply' | 'node'): Promise<void> {
  const print = (text: string) => run.task.print(`[upgrade/control-plane] ${text}\n`);
  const target = `to version "${run.cluster.kubernetesVersion}"`;
  if (!run.isControlPlane) return print('Skipping phase. Not a control plane node.');
  if (run.dryRun !== undefined) {
    await run.task.print(`[dryrun] Would upgrade your static Pod-hosted control plane ${target}\n`);
    for (const pod of controlPlanePods(run)) await writeManifest(run, pod);
    return;
  }
  await print(
    command === 'apply'
      ? `Upgrading your static Pod-hosted control plane ${target} (timeout: ${formatDuration(run.node.timeouts.upgradeManifests)})...`
      : `Upgrading your Static Pod-hosted control plane instance ${target}...`,
  );
  await wrap("couldn't complete the static pod upgrade", () => replaceAll(run, new StaticPodUpgrade(run, client)));
  await print('The control plane instance for this node was successfully upgraded!');
}

async function replaceAll(run: Upgrade, upgrade: StaticPodUpgrade): Promise<void> {
  const { task, flags, cluster } = run;
  const pods = controlPlanePods(run);
  for (const pod of pods) await upgrade.stage(pod);
  await task.print(`[upgrade/staticpods] Writing new Static Pod manifests to "${upgrade.stagingDirectory}"\n`);
  if (cluster.etcd.local !== undefined && flags.bool('etcd-upgrade', true))
    await upgradeEtcd(run, upgrade, cluster.etcd.local.dataDir);
  for (const { component } of pods) await upgrade.replace(component);
  await upgrade.renewKubeconfig('admin.conf');
  if (task.fs.isFile(`${KUBERNETES}/super-admin.conf`)) await upgrade.renewKubeconfig('super-admin.conf');
  task.fs.remove(upgrade.stagingDirectory);
}

async function upgradeEtcd(run: Upgrade, upgrade: StaticPodUpgrade, dataDir: string): Promise<void> {
  const print = (text: string) => run.task.print(`[upgrade/etcd] ${text}\n`);
  const backup = timestampedDirectory(run, 'kubeadm-backup-etcd');
  const endpoints = await wrap('failed to create etcd client', () => findEndpoints(run));
  await wrap('etcd cluster is not healthy', () => checkMajority(run, endpoints));
  await syncDisk(run, 'refresh');
  const copy = await runLine(run.task, `{ mkdir -p ${backup} && cp -r ${shellWord(dataDir)} ${backup}; } 2>&1`);
  if (copy.code !== 0) throw new KubeadmError(`failed to back up etcd data, output: ${JSON.stringify(copy.output)}`);

  const pod = etcdPod(run);
  const manifest = await wrap('failed to retrieve the current etcd version', () => readFile(run, manifestPath('etcd')));
  const [desired, current] = [imageTag(pod.image), imageTag(/^[ -]*image: ["']?([^\s"']+)/m.exec(manifest)?.[1])];
  const isDowngrade = await wrap(
    `failed comparing the current etcd version "${current}" to the desired one "${desired}"`,
    () => isOlder(desired, current),
  );
  if (isDowngrade)
    return print(
      `Non fatal issue encountered during upgrade: the desired etcd version "${desired}" is older than the currently installed "${current}". Skipping etcd upgrade`,
    );

  await upgrade.stage(pod);
  const error = await failureOf(() => upgrade.replace('etcd'));
  if (error === undefined) {
    await print('Waiting for etcd to become available');
    if (await becomesAvailable(run, endpoints)) return;
    await print(`Failed to healthcheck etcd: ${ETCD_TIMEOUT_ERROR}`);
    await print('Rolling back etcd manifest');
    await upgrade.restore('etcd');
  } else await print(`Failed to upgrade etcd: ${error}`);
  // Upstream also copies the backup into a subdirectory of the data directory, where etcd never reads it.
  await print('Waiting for previous etcd to become available');
  const timeout = ETCD_ATTEMPTS * (run.node.timeouts.etcdAPICall + ETCD_RETRY_INTERVAL);
  if (
    !(await noteWait(run.task, { target: 'rollback', address: 'etcd', timeout }, () =>
      becomesAvailable(run, endpoints),
    ))
  )
    throw new KubeadmError(
      `fatal error rolling back local etcd cluster manifest, the backup of etcd database is stored here:(${backup}): ${ETCD_TIMEOUT_ERROR}`,
    );
  await print('Etcd was rolled back and is now available');
  const step = error === undefined ? 'upgrading local' : 'when trying to upgrade the';
  throw new KubeadmError(
    `fatal error ${step} etcd cluster, rolled the state back to pre-upgrade state: ${error ?? ETCD_TIMEOUT_ERROR}`,
  );
}

async function becomesAvailable(run: Upgrade, endpoints: readonly string[]): Promise<boolean> {
  for (let attempt = 0; attempt < ETCD_ATTEMPTS; attempt++) {
    if (attempt > 0) await run.task.sleep(ETCD_RETRY_INTERVAL);
    if ((await failureOf(() => checkMajority(run, endpoints))) === undefined) return true;
  }
  return false;
}
