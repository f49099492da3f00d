// Replaces a machine's static Pods one at a time. Models cmd/kubeadm/app/phases/upgrade/staticpods.go.
import { manifestPath } from '../../../api/node-paths.ts';
import type { RestClient } from '../../../client/contract.ts';
import { Pods } from '../../../client/resources.ts';
import { manifestText, type StaticPod } from '../../../kubeadm/static-pods.ts';
import { formatDuration } from '../../../lib/duration.ts';
import { deepEqual } from '../../../lib/json.ts';
import { parseYaml } from '../../../lib/yaml/index.ts';
import { MILLISECOND, type Micros } from '../../../sim/env.ts';
import { aggregate, failureOf, KubeadmError, readFile, syncDisk, wrap, writeFile } from '../call.ts';
import { renewCertificate } from '../certificates.ts';
import { noteWait, poll, waitFor } from '../wait.ts';
import { componentPods, temporaryDirectory, timestampedDirectory, type Upgrade } from './run.ts';

const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
};

/** A manifest moves from the staging directory to the kubelet's, and the one that it replaces moves to the backup directory. */
export class StaticPodUpgrade {
  readonly stagingDirectory: string;
  readonly #backupDirectory: string;
  readonly #run: Upgrade;
  readonly #client: RestClient;
  readonly #timeout: Micros;
  /** The hash of each mirror Pod before the upgrade. */
  readonly #hashes = new Map<string, string | undefined>();
  readonly #backedUp = new Set<string>();

  constructor(run: Upgrade, client: RestClient) {
    this.#run = run;
    this.#client = client;
    this.#timeout = run.node.timeouts.upgradeManifests;
    this.stagingDirectory = temporaryDirectory(run, 'kubeadm-upgraded-manifests');
    this.#backupDirectory = timestampedDirectory(run, 'kubeadm-backup-manifests');
  }

  async stage(pod: StaticPod): Promise<void> {
    const wait = { target: 'api', address: this.#run.connection.server, timeout: this.#timeout } as const;
    this.#hashes.set(pod.component, await waitFor(this.#run.task, wait, () => this.#fetchHash(pod.component)));
    writeFile(this.#run, this.#stagedPath(pod.component), manifestText(pod));
  }

  async replace(component: string): Promise<void> {
    await this.#print(`Preparing for "${component}" upgrade`);
    const isChanged = await this.#isChanged(component);
    // etcd's certificates are renewed along with the API server's, even if its version stays the same.
    if (!isChanged && !(component === 'etcd' && (await this.#isChanged('kube-apiserver'))))
      return this.#print(`Current and new manifests of ${component} are equal, skipping upgrade`);
    await this.#orRollBack(component === 'etcd', async () => {
      await wrap(`failed to renew certificates for component "${component}"`, () => this.#renewFor(component));
      const [current, backup] = [manifestPath(component), this.#backupPath(component)];
      await this.#print(
        isChanged
          ? `Moving new manifest to "${current}" and backing up old manifest to "${backup}"`
          : `Restarting the ${component} static pod and backing up its manifest to "${backup}"`,
      );
      this.#move(current, backup);
      this.#backedUp.add(component);
      // The kubelet restarts an unchanged Pod only if it sees the manifest disappear.
      if (!isChanged) await this.#run.task.env.sleep(2 * MILLISECOND);
      this.#move(this.#stagedPath(component), current);
      await syncDisk(this.#run, 'fsync');
      await this.#print('Waiting for the kubelet to restart the component');
      await this.#print(`This can take up to ${formatDuration(this.#timeout)}`);
      await noteWait(this.#run.task, { target: 'upgrade', address: component, timeout: this.#timeout }, async () => {
        if (isChanged) await this.#waitForNewHash(component);
        await this.#waitForRunningPods(component);
      });
    });
    await this.#print(`Component "${component}" upgraded successfully!`);
  }

  async renewKubeconfig(name: string): Promise<void> {
    if (!this.#run.flags.bool('certificate-renewal', true)) return;
    await this.#orRollBack(false, () => wrap(`failed to upgrade the ${name} certificates`, () => this.#renew(name)));
  }

  async restore(component: string): Promise<void> {
    if (this.#backedUp.delete(component)) this.#move(this.#backupPath(component), manifestPath(component));
    await syncDisk(this.#run, 'fsync');
  }

  /** A failure restores all manifests that were replaced, but an etcd that was upgraded successfully stays. */
  async #orRollBack(includesEtcd: boolean, action: () => Promise<void>): Promise<void> {
    const errors = [await failureOf(action)];
    if (errors[0] === undefined) return;
    for (const component of this.#backedUp)
      if (component !== 'etcd' || includesEtcd) errors.push(await failureOf(() => this.restore(component)));
    throw new KubeadmError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${aggregate(errors.filter((error) => error !== undefined))}`,
    );
  }

  async #renewFor(component: string): Promise<void> {
    if (!this.#run.flags.bool('certificate-renewal', true)) return;
    for (const name of CERTIFICATES[component] ?? []) {
      if (name === 'apiserver-etcd-client' && this.#run.cluster.etcd.local === undefined) continue;
      await this.#print(`Renewing ${name} certificate`);
      await this.#renew(name);
    }
  }

  async #renew(name: string): Promise<void> {
    const outcome = renewCertificate(this.#run.task, name, this.#run.cluster);
    if (outcome === 'missing') throw new KubeadmError(`failed to load existing certificate ${name}`);
    if (outcome === 'external') await this.#print(`External CA detected, ${name} certificate can't be renewed`);
  }

  #waitForNewHash(component: string): Promise<void> {
    const { name } = this.#run.node;
    return poll(this.#run.task, this.#timeout, async () => {
      if ((await this.#fetchHash(component)) !== this.#hashes.get(component)) return;
      throw new KubeadmError(
        `static Pod hash for component ${component} on Node ${name} did not change after ${formatDuration(this.#timeout)}: context deadline exceeded`,
      );
    });
  }

  /** kubeadm checks only the phase, so a Pod whose container keeps crashing passes. */
  #waitForRunningPods(component: string): Promise<void> {
    let count: number | undefined;
    return poll(this.#run.task, this.#timeout, async () => {
      const pods = await componentPods(this.#client, component);
      if (pods.length !== count)
        await this.#run.task.print(`[apiclient] Found ${pods.length} Pods for label selector component=${component}\n`);
      count = pods.length;
      if (count === 0 || pods.some(({ status }) => status?.phase !== 'Running'))
        throw new KubeadmError('context deadline exceeded');
    });
  }

  async #fetchHash(component: string): Promise<string | undefined> {
    const { name } = this.#run.node;
    const pod = await wrap(`failed to obtain static Pod hash for component ${component} on Node ${name}`, () =>
      this.#client.get(Pods, `${component}-${name}`, 'kube-system'),
    );
    return pod.metadata.annotations?.['kubernetes.io/config.hash'];
  }

  async #isChanged(component: string): Promise<boolean> {
    const read = (path: string) =>
      wrap(`failed to read manifest for "${path}"`, () => parseYaml(readFile(this.#run, path)));
    return !deepEqual(await read(manifestPath(component)), await read(this.#stagedPath(component)));
  }

  #move(from: string, to: string): void {
    writeFile(this.#run, to, readFile(this.#run, from));
    this.#run.task.fs.remove(from);
  }

  readonly #stagedPath = (component: string): string => `${this.stagingDirectory}/${component}.yaml`;
  readonly #backupPath = (component: string): string => `${this.#backupDirectory}/${component}.yaml`;
  readonly #print = (text: string): Promise<void> => this.#run.task.print(`[upgrade/staticpods] ${text}\n`);
}
