// Models cmd/kubeadm/app/phases/kubeconfig.
import { connectionIn, kubeConfigText } from '../../../client/kube-config.ts';
import { CA, kubeconfigsOf, type KubeconfigName } from '../../../kubeadm/certificates.ts';
import { KUBERNETES } from '../../../kubeadm/configuration.ts';
import { ENDPOINT_FLAGS, KubeadmError, logWarning, outputPath, wrap, writeFile, type Run } from '../call.ts';
import type { Phase } from '../phases.ts';
import { loadCertificate, sign } from './certs.ts';

const phaseOf = (name: KubeconfigName, user: string, flags = ''): Phase<Run> => ({
  name,
  about: `Generate a kubeconfig file for the ${user}`,
  flags,
  run: (run) => ensureKubeconfig(run, name),
});

export const kubeconfig: Phase<Run> = {
  name: 'kubeconfig',
  about: 'Generate all kubeconfig files necessary to establish the control plane and the admin kubeconfig file',
  flags: `${ENDPOINT_FLAGS} cert-dir= config= dry-run !kubeconfig-dir= kubernetes-version=`,
  run: (run) => run.task.print(`[kubeconfig] Using kubeconfig folder "${run.dryRun ?? KUBERNETES}"\n`),
  phases: [
    phaseOf('admin', 'admin to use and for kubeadm itself'),
    phaseOf('super-admin', 'super-admin'),
    phaseOf('kubelet', 'kubelet to use *only* for cluster bootstrapping purposes', 'node-name='),
    phaseOf('controller-manager', 'controller manager to use'),
    phaseOf('scheduler', 'scheduler to use'),
  ],
};

const NO_CA = "couldn't create a kubeconfig; the CA files couldn't be loaded";

export async function ensureKubeconfig(run: Run, name: KubeconfigName): Promise<void> {
  const { task } = run;
  const path = `${KUBERNETES}/${name}.conf`;
  const { holder, endpoint } = kubeconfigsOf(run)[name];
  const authority = await wrap(NO_CA, () => loadCertificate(run, CA));
  if (task.fs.isFile(outputPath(run, path))) {
    const { server, tls } = connectionIn(task.env.disk, path);
    const exists = `a kubeconfig file "${path}" exists`;
    if (tls.authorities?.trim() !== authority.trim())
      throw new KubeadmError(`${exists} already but has got the wrong CA cert`);
    if (server !== endpoint)
      await logWarning(
        run,
        'kubeconfig.go:273',
        `${exists} already but has an unexpected API Server URL: expected: https://${endpoint}, got: https://${server}`,
      );
    return task.print(`[kubeconfig] Using existing kubeconfig file: "${path}"\n`);
  }
  const credentials = await wrap(NO_CA, () => sign(run, CA, holder));
  await task.print(`[kubeconfig] Writing "${name}.conf" kubeconfig file\n`);
  const cluster = run.cluster.clusterName;
  writeFile(
    run,
    path,
    kubeConfigText({ cluster, server: `https://${endpoint}`, authority, user: holder.name, credentials }),
  );
}
