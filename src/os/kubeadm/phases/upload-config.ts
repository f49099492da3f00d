// Models cmd/kubeadm/app/phases/uploadconfig.
import type { RestClient } from '../../../client/contract.ts';
import { kubeadmConfigObjects, kubeletConfigObjects } from '../../../kubeadm/objects.ts';
import { createOrUpdate } from '../api.ts';
import type { Run } from '../call.ts';

export async function uploadClusterConfig(run: Run, client: RestClient): Promise<void> {
  await run.task.print(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
  );
  await createOrUpdate(run, client, kubeadmConfigObjects(run.cluster));
}

export async function uploadKubeletConfig(
  run: Run & { readonly kubeletConfig: string },
  client: RestClient,
): Promise<void> {
  await run.task.print(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
  );
  await createOrUpdate(run, client, kubeletConfigObjects(run.kubeletConfig));
}
