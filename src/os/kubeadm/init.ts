// Models cmd/kubeadm/app/cmd/init.go.
import { MANIFESTS } from '../../api/node-paths.ts';
import { withAdminClient } from './api.ts';
import { KubeadmError, notSimulated, wrap } from './call.ts';
import { readConfigFile } from './config-file.ts';
import { initRunOf, type InitRun } from './init-run.ts';
import { isSkipped, workflow, type Phase } from './phases.ts';
import { addon } from './phases/addon.ts';
import { bootstrapToken, showJoinCommand } from './phases/bootstrap-token.ts';
import { certs, checkExternalAuthorities } from './phases/certs.ts';
import { kubeconfig } from './phases/kubeconfig.ts';
import { kubeletFinalize, kubeletStart } from './phases/kubelet.ts';
import { controlPlane, etcd } from './phases/manifests.ts';
import { markControlPlane } from './phases/mark-control-plane.ts';
import { uploadClusterConfig, uploadKubeletConfig } from './phases/upload-config.ts';
import {
  checkRoot,
  controlPlaneProblems,
  etcdProblems,
  forwardingProblems,
  kubeletSkewProblems,
  nodeProblems,
  pullImages,
  report,
} from './preflight.ts';
import { uploadCerts } from './upload-certs.ts';
import { waitForControlPlane, waitForKubelet } from './wait.ts';

const preflight: Phase<InitRun> = {
  name: 'preflight',
  about: 'Run pre-flight checks',
  flags: 'config= cri-socket= dry-run ignore-preflight-errors= image-repository=',
  async run(run) {
    await run.task.print('[preflight] Running pre-flight checks\n');
    await checkRoot(run);
    await report(run, [
      ...(await controlPlaneProblems(run)),
      ...kubeletSkewProblems(run),
      ...(await nodeProblems(run)),
      ...forwardingProblems(run),
      ...(await etcdProblems(run)),
    ]);
    await pullImages(run);
  },
};

const waitControlPlane: Phase<InitRun> = {
  name: 'wait-control-plane',
  about: 'Wait for the control plane to start',
  async run(run) {
    await run.task.print(
      `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${run.dryRun ?? MANIFESTS}"\n`,
    );
    if (run.dryRun !== undefined) return;
    await waitForKubelet(run);
    await waitForControlPlane(run);
  },
};

const uploadConfig: Phase<InitRun> = {
  name: 'upload-config',
  about: 'Upload the kubeadm and kubelet configuration to a ConfigMap',
  flags: 'config= cri-socket= dry-run kubeconfig=',
  phases: [
    {
      name: 'kubeadm',
      about: 'Upload the kubeadm ClusterConfiguration to a ConfigMap',
      run: withAdminClient(async (run, client) => {
        // An upgrade must not install the add-ons that the user has skipped.
        const dns = { ...run.cluster.dns, ...(isSkipped(run, 'addon/coredns') && { disabled: true }) };
        const proxy = isSkipped(run, 'addon/kube-proxy') ? { disabled: true } : run.cluster.proxy;
        await uploadClusterConfig({ ...run, cluster: { ...run.cluster, dns, proxy } }, client);
      }),
    },
    {
      name: 'kubelet',
      about: 'Upload the kubelet component config to a ConfigMap',
      run: withAdminClient<InitRun>(uploadKubeletConfig),
    },
  ],
};

const storeCertificates = withAdminClient<InitRun>(async (run, client) => {
  await run.task.print(
    '[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n',
  );
  await wrap('error uploading certs', () => uploadCerts(run, client, run.certificateKey));
  if (!run.flags.bool('skip-certificate-key-print', false))
    await run.task.print(`[upload-certs] Using certificate key:\n${run.certificateKey}\n`);
});

const PHASES: readonly Phase<InitRun>[] = [
  preflight,
  certs,
  kubeconfig,
  etcd,
  controlPlane,
  kubeletStart,
  waitControlPlane,
  uploadConfig,
  {
    name: 'upload-certs',
    about: 'Upload certificates to kubeadm-certs',
    flags: 'certificate-key= config= dry-run kubeconfig= skip-certificate-key-print upload-certs',
    run: (run) =>
      run.flags.bool('upload-certs', false)
        ? storeCertificates(run)
        : run.task.print('[upload-certs] Skipping phase. Please see --upload-certs\n'),
  },
  {
    name: 'mark-control-plane',
    about: 'Mark a node as a control-plane',
    flags: 'config= dry-run node-name=',
    run: withAdminClient(markControlPlane),
  },
  bootstrapToken,
  kubeletFinalize,
  addon,
  showJoinCommand,
];

export const INIT_COMMANDS = workflow<InitRun>({
  name: 'init',
  about: 'Run this command in order to set up the Kubernetes control plane',
  flags: `apiserver-advertise-address= apiserver-bind-port= apiserver-cert-extra-sans= cert-dir= certificate-key= config=
    control-plane-endpoint= cri-socket= dry-run !feature-gates= ignore-preflight-errors= image-repository=
    kubernetes-version= node-name= !patches= pod-network-cidr= service-cidr= service-dns-domain=
    skip-certificate-key-print skip-token-print token= token-ttl= upload-certs`,
  phases: PHASES,
  async prepare(call, isWhole) {
    if (call.args.length > 0) throw new KubeadmError(`unknown command "${call.args[0]}" for "kubeadm ${call.command}"`);
    const run = await initRunOf(call, await readConfigFile(call));
    await checkExternalAuthorities(run);
    if (!isWhole) return run;
    if (run.cluster.etcd.external !== undefined)
      throw notSimulated(
        'kubeadm init with external etcd. Remove etcd.external, or open a ready-made cluster with external etcd.',
      );
    await call.task.print(`[init] Using Kubernetes version: ${run.cluster.kubernetesVersion}\n`);
    return run;
  },
});
