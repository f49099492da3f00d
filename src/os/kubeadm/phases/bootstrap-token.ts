// Lets other machines join, and tells the user how. Models cmd/kubeadm/app/cmd/phases/init/{bootstraptoken,showjoincommand}.go.
import type { RestClient } from '../../../client/contract.ts';
import { connectionIn } from '../../../client/kube-config.ts';
import { bootstrapRules, clusterInfoObjects, kubeletApiRules, tokenSecret } from '../../../kubeadm/objects.ts';
import { createOrUpdate, kubeconfigPath, withAdminClient } from '../api.ts';
import { readFile, wrap, type Run } from '../call.ts';
import { publicKeyPin } from '../discovery.ts';
import type { InitRun } from '../init-run.ts';
import type { Phase } from '../phases.ts';

const PERMISSIONS = [
  ['getNodes', 'Node Bootstrap tokens to get nodes'],
  ['postCsrs', 'Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials'],
  ['approveCsrs', 'the csrapprover controller automatically approve CSRs from a Node Bootstrap Token'],
  ['rotate', 'certificate rotation for all node client certificates in the cluster'],
  ['kubeletApi', 'the API server kubelet client certificate to access the kubelet API'],
] as const;

export async function configureBootstrapRules(run: Run, client: RestClient): Promise<void> {
  const rules = { ...bootstrapRules(), kubeletApi: kubeletApiRules(run.release) };
  for (const [rule, permission] of PERMISSIONS) {
    if (rules[rule].length === 0) continue;
    await run.task.print(`[bootstrap-token] Configured RBAC rules to allow ${permission}\n`);
    await createOrUpdate(run, client, rules[rule]);
  }
}

export const bootstrapToken: Phase<InitRun> = {
  name: 'bootstrap-token',
  about: 'Generates bootstrap tokens used to join a node to a cluster',
  flags: 'config= dry-run kubeconfig= skip-token-print',
  run: withAdminClient(async (run, client) => {
    const say = (text: string): Promise<void> => run.task.print(`[bootstrap-token] ${text}\n`);
    const tokens = run.tokens.map(({ token }) => token).join(' ');
    if (!run.flags.bool('skip-token-print', false))
      await say(run.tokens.length === 1 ? `Using token: ${tokens}` : `Using tokens: [${tokens}]`);
    await say('Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles');
    await createOrUpdate(run, client, run.tokens.map(tokenSecret));
    await configureBootstrapRules(run, client);
    await say('Creating the "cluster-info" ConfigMap in the "kube-public" namespace');
    const { server, tls } = connectionIn(run.task.env.disk, kubeconfigPath(run));
    await createOrUpdate(run, client, clusterInfoObjects(server, tls.authorities ?? ''));
  }),
};

export const showJoinCommand: Phase<InitRun> = {
  name: 'show-join-command',
  about: 'Show the join command for control-plane and worker node',
  async run(run) {
    const path = kubeconfigPath(run);
    await wrap('failed to print join command: failed to load kubeconfig', () => readFile(run, path));
    const { server, tls } = connectionIn(run.task.env.disk, path);
    const token = withheld(run, 'skip-token-print', run.tokens[0]?.token ?? '');
    const join = `kubeadm join ${server} --token ${token} \\\n\t--discovery-token-ca-cert-hash ${publicKeyPin(tls.authorities ?? '')} `;
    await run.task.print(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${path} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/
${controlPlaneAdvice(run, `${join}\\\n\t--control-plane `)}
Then you can join any number of worker nodes by running the following on each as root:

${join}
`);
  },
};

const withheld = ({ flags }: InitRun, flag: string, secret: string): string =>
  flags.bool(flag, false) ? '<value withheld>' : secret;

function controlPlaneAdvice(run: InitRun, join: string): string {
  if (run.cluster.controlPlaneEndpoint === undefined) return '';
  if (!run.flags.bool('upload-certs', false))
    return `
You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${join}
`;
  return `
You can now join any number of control-plane nodes running the following command on each as root:

  ${join}--certificate-key ${withheld(run, 'skip-certificate-key-print', run.certificateKey)}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.
`;
}
