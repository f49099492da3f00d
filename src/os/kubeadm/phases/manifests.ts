// Models cmd/kubeadm/app/cmd/phases/init/{etcd,controlplane}.go.
import { manifestPath, MANIFESTS } from '../../../api/node-paths.ts';
import { apiserverPod, controllerManagerPod, etcdPod, schedulerPod } from '../../../kubeadm/static-pods.ts';
import { manifestText, type StaticPod } from '../../../kubeadm/static-pods.ts';
import { ENDPOINT_FLAGS, writeFile, type Run } from '../call.ts';
import type { Phase } from '../phases.ts';

const PODS = { apiserver: apiserverPod, 'controller-manager': controllerManagerPod, scheduler: schedulerPod };
const FLAGS = 'cert-dir= config= dry-run image-repository= !patches=';

export const etcd: Phase<Run> = {
  name: 'etcd',
  about: 'Generate static Pod manifest file for local etcd',
  withoutAll: true,
  phases: [
    {
      name: 'local',
      about: 'Generate the static Pod manifest file for a local, single-node local etcd instance',
      flags: FLAGS,
      async run(run) {
        if (run.cluster.etcd.external !== undefined) return;
        await run.task.print(`[etcd] Creating static Pod manifest for local etcd in "${run.dryRun ?? MANIFESTS}"\n`);
        await writeManifest(run, etcdPod(run));
      },
    },
  ],
};

const phaseOf = (name: keyof typeof PODS, flags = ''): Phase<Run> => ({
  name,
  about: `Generates the kube-${name} static Pod manifest`,
  flags,
  run: (run) => writeControlPlane(run, name),
});

export const controlPlane: Phase<Run> = {
  name: 'control-plane',
  about: 'Generate all static Pod manifest files necessary to establish the control plane',
  flags: `${FLAGS} kubernetes-version=`,
  run: (run) => run.task.print(`[control-plane] Using manifest folder "${run.dryRun ?? MANIFESTS}"\n`),
  phases: [
    phaseOf('apiserver', `${ENDPOINT_FLAGS} !feature-gates= service-cidr=`),
    phaseOf('controller-manager', 'pod-network-cidr='),
    phaseOf('scheduler'),
  ],
};

export async function writeControlPlane(run: Run, name: keyof typeof PODS): Promise<void> {
  await run.task.print(`[control-plane] Creating static Pod manifest for "kube-${name}"\n`);
  await writeManifest(run, PODS[name](run));
}

export async function writeManifest(run: Run, pod: StaticPod): Promise<void> {
  const [path, text] = [manifestPath(pod.component), manifestText(pod)];
  writeFile(run, path, text);
  if (run.dryRun !== undefined) await run.task.print(`[dryrun] Would write file "${path}" with content:\n${text}`);
}
