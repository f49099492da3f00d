// Makes the machine a node. Models cmd/kubeadm/app/cmd/join.go and cmd/phases/join.
import { KUBELET_KUBECONFIG } from '../../api/node-paths.ts';
import { isConditionTrue } from '../../api/conditions.ts';
import { kubeConfigText } from '../../client/kube-config.ts';
import { Nodes } from '../../client/resources.ts';
import { localEndpoint } from '../../kubeadm/configuration.ts';
import { unless } from './api.ts';
import { asAdmin, failureOf, KUBERNETES, KubeadmError, wrap, writeFile } from './call.ts';
import { withClient } from './discovery.ts';
import { checkEtcd, joinEtcd } from './etcd-membership.ts';
import { checkControlPlane, createCertificates, createKubeconfigs, createManifests } from './join-control-plane.ts';
import { prepareJoin, type Join, type JoinRun } from './join-run.ts';
import { workflow, type Phase } from './phases.ts';
import { restartKubelet, writeInstanceConfig, writeKubeletConfig, writeKubeletFlags } from './phases/kubelet.ts';
import { markControlPlane } from './phases/mark-control-plane.ts';
import { checkRoot, existingFiles, forwardingProblems, nodeProblems, report } from './preflight.ts';
import { downloadCerts } from './upload-certs.ts';
import { KUBELET_HELP, waitFor, waitForControlPlane, waitForKubelet } from './wait.ts';

const BOOTSTRAP_CONFIG = `${KUBERNETES}/bootstrap-kubelet.conf`;

const NODE = 'config= cri-socket= !dry-run node-name= ?patches=';
const CONTROL_PLANE = `${NODE} apiserver-advertise-address= apiserver-bind-port= control-plane`;
const DISCOVERY = `certificate-key= discovery-file= discovery-token= discovery-token-ca-cert-hash=
  discovery-token-unsafe-skip-ca-verification tls-bootstrap-token= token=`;
const ALL_FLAGS = `${CONTROL_PLANE} ${DISCOVERY} ignore-preflight-errors=`;

function controlPlanePhase(
  name: string,
  about: string,
  action: (run: JoinRun) => Promise<void>,
  flags = '',
): Phase<Join> {
  const run = async (join: Join) => (join.isControlPlane ? action(await join.fetchCluster()) : undefined);
  return { name, about, flags: `${CONTROL_PLANE} ${flags}`, run };
}

const PHASES: readonly Phase<Join>[] = [
  { name: 'preflight', about: 'Run join pre-flight checks', flags: ALL_FLAGS, run: preflight },
  {
    name: 'control-plane-prepare',
    about: 'Prepare the machine for serving a control plane',
    phases: [
      controlPlanePhase(
        'download-certs',
        'Download certificates shared among control-plane nodes from the kubeadm-certs Secret',
        downloadCerts,
        DISCOVERY,
      ),
      controlPlanePhase(
        'certs',
        'Generate the certificates for the new control plane components',
        createCertificates,
        DISCOVERY,
      ),
      controlPlanePhase(
        'kubeconfig',
        'Generate the kubeconfig for the new control plane components',
        createKubeconfigs,
        DISCOVERY,
      ),
      controlPlanePhase(
        'control-plane',
        'Generate the manifests for the new control plane components',
        createManifests,
      ),
    ],
  },
  controlPlanePhase('check-etcd', 'Check that the etcd cluster is healthy', checkEtcd),
  {
    name: 'kubelet-start',
    about: 'Write kubelet settings, certificates and (re)start the kubelet',
    flags: `${NODE} ${DISCOVERY}`,
    run: startKubelet,
  },
  controlPlanePhase('etcd-join', 'Join etcd for control plane nodes', joinEtcd),
  {
    name: 'kubelet-wait-bootstrap',
    about: 'Wait for the kubelet to bootstrap itself',
    flags: NODE,
    run: waitForBootstrap,
  },
  {
    name: 'control-plane-join',
    about: 'Join a machine as a control plane instance',
    phases: [
      controlPlanePhase('mark-control-plane', 'Mark a node as a control-plane', (run) =>
        wrap('error applying control-plane label and taints', () =>
          asAdmin(run, (client) => markControlPlane(run, client)),
        ),
      ),
    ],
  },
  controlPlanePhase('wait-control-plane', 'Wait for the control plane to start', waitForControlPlane),
];

export const JOIN_COMMANDS = workflow<Join>({
  name: 'join',
  about: 'Run this on any machine you wish to join an existing cluster',
  flags: ALL_FLAGS,
  phases: PHASES,
  prepare: (call) => prepareJoin(call, hasDiscoveryFlags(call.command)),
  finish: async (join) =>
    join.task.print(join.isControlPlane ? controlPlaneDone(await join.fetchCluster()) : WORKER_DONE),
});

function hasDiscoveryFlags(command: string): boolean {
  return JOIN_COMMANDS.some(({ name, flags = '' }) => name === command && flags.includes(DISCOVERY));
}

async function preflight(join: Join): Promise<void> {
  await join.task.print('[preflight] Running pre-flight checks\n');
  await checkRoot(join);
  // kubeadm learns the IP family from the endpoint, so with a host name it doesn't check forwarding.
  const isIpv4 = /^[\d.]+:/.test(join.discovery.bootstrapToken?.apiServerEndpoint ?? '');
  await report(join, [
    ...existingFiles(join, [KUBELET_KUBECONFIG, BOOTSTRAP_CONFIG]),
    ...(await nodeProblems(join)),
    ...existingFiles(join, join.isControlPlane ? [] : [join.caCertPath]),
    ...(isIpv4 ? forwardingProblems(join) : []),
  ]);
  const run = await join.fetchCluster();
  if (run.isControlPlane) await checkControlPlane(run);
}

const kubeletServer = (run: JoinRun): string => (run.isControlPlane ? localEndpoint(run) : run.bootstrap.server);

async function startKubelet(join: Join): Promise<void> {
  const run = await join.fetchCluster();
  const { name } = run.node;
  const { tls, token = '' } = run.bootstrap;
  const { authorities: authority = '', credentials = { token } } = tls;
  const server = `https://${kubeletServer(run)}`;
  writeFile(
    run,
    BOOTSTRAP_CONFIG,
    kubeConfigText({ server, authority, user: 'tls-bootstrap-token-user', credentials }),
  );
  if (!run.task.fs.isFile(run.caCertPath)) writeFile(run, run.caCertPath, authority, 0o644);
  const node = await wrap(`cannot get Node "${name}"`, () =>
    withClient(run, run.bootstrap, (client) => unless('NotFound', client.get(Nodes, name))),
  );
  if (isConditionTrue(node?.status?.conditions, 'Ready'))
    throw new KubeadmError(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  await writeInstanceConfig(run);
  await writeKubeletConfig(run, run.kubeletConfig);
  await writeKubeletFlags(run, !run.isControlPlane);
  await restartKubelet(run);
}

async function waitForBootstrap(join: Join): Promise<void> {
  const { task, node } = join;
  const address = kubeletServer(await join.fetchCluster());
  const isBootstrapped = async (): Promise<void> => {
    if (!task.fs.isFile(KUBELET_KUBECONFIG)) throw new KubeadmError('context deadline exceeded');
  };
  try {
    await waitForKubelet(join);
    await task.print('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
    const error = await failureOf(() =>
      waitFor(task, { target: 'tls-bootstrap', address, timeout: node.timeouts.tlsBootstrap }, isBootstrapped),
    );
    if (error === undefined) return;
    await task.print(KUBELET_HELP);
    throw new KubeadmError(`failed while waiting for TLS bootstrap: ${error}`);
  } finally {
    if (task.fs.isFile(BOOTSTRAP_CONFIG)) task.fs.remove(BOOTSTRAP_CONFIG);
  }
}

const WORKER_DONE = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

const controlPlaneDone = ({ cluster }: JoinRun): string => `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
${cluster.etcd.external === undefined ? '* A new etcd member was added to the local/stacked etcd cluster.' : ''}

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;
