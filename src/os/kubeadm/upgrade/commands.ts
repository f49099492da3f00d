// Models cmd/kubeadm/app/cmd/upgrade.
import { KUBELET_KUBECONFIG, manifestPath } from '../../../api/node-paths.ts';
import { controlPlanePods, manifestText } from '../../../kubeadm/static-pods.ts';
import { unifiedDiff } from '../../../lib/unified-diff.ts';
import { ADMIN_CONFIG, KubeadmError, readFile, wrap, type KubeadmCommand } from '../call.ts';
import { normalizedVersion } from '../config-validation.ts';
import { workflow } from '../phases.ts';
import { upgradeControlPlane } from './control-plane.ts';
import {
  addons,
  bootstrapToken,
  COMMON_FLAGS,
  kubeconfig,
  kubeletConfig,
  phase,
  postUpgrade,
  uploadConfig,
} from './phases.ts';
import { plan } from './plan.ts';
import { applyPreflight, nodePreflight } from './preflight.ts';
import {
  fetchUpgrade,
  isControlPlaneNode,
  loadKubeconfig,
  printConfigIfRequested,
  withVersion,
  type Upgrade,
} from './run.ts';
import { parseSemantic } from './versions.ts';

const CONTROL_PLANE_FLAGS = 'certificate-renewal etcd-upgrade';
const PREFLIGHT_FLAGS =
  'allow-experimental-upgrades allow-release-candidate-upgrades f,force ignore-preflight-errors= y,yes';
const DRY_RUN_DONE = '[upgrade/successful] Finished dryrunning successfully!\n';

const apply = workflow<Upgrade>({
  name: 'upgrade apply',
  about: 'Upgrade your Kubernetes cluster to the specified version',
  flags: `${COMMON_FLAGS} ${CONTROL_PLANE_FLAGS} ${PREFLIGHT_FLAGS} print-config`,
  phases: [
    phase('preflight', 'Run preflight checks before upgrade', applyPreflight, PREFLIGHT_FLAGS),
    phase(
      'control-plane',
      'Upgrade the control plane',
      (run, client) => upgradeControlPlane(run, client, 'apply'),
      CONTROL_PLANE_FLAGS,
    ),
    uploadConfig,
    kubeconfig,
    kubeletConfig,
    bootstrapToken,
    addons,
    postUpgrade,
  ],
  async prepare(call) {
    const [version, ...rest] = call.args;
    if (!version) throw new KubeadmError('missing one or more required arguments. Required arguments: [version]');
    if (rest.length > 0) throw new KubeadmError('too many arguments. Required arguments: [version]');
    const connection = await loadKubeconfig(call);
    const current = await wrap('[upgrade] FATAL', () => fetchUpgrade(call, connection, 'upgrade', true));
    const run = withVersion(current, normalizedVersion(version, call.release));
    await printConfigIfRequested(run);
    return run;
  },
  finish: ({ task, cluster, dryRun }) =>
    task.print(
      dryRun === undefined
        ? `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${cluster.kubernetesVersion}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n`
        : DRY_RUN_DONE,
    ),
});

const node = workflow<Upgrade>({
  name: 'upgrade node',
  about: 'Upgrade commands for a node in the cluster',
  flags: `${COMMON_FLAGS} ${CONTROL_PLANE_FLAGS} ignore-preflight-errors=`,
  phases: [
    phase('preflight', 'Run upgrade node pre-flight checks', nodePreflight, 'ignore-preflight-errors='),
    phase(
      'control-plane',
      'Upgrade the control plane instance deployed on this node, if any',
      (run, client) => upgradeControlPlane(run, client, 'node'),
      CONTROL_PLANE_FLAGS,
    ),
    kubeconfig,
    kubeletConfig,
    addons,
    postUpgrade,
  ],
  async prepare(call) {
    if (call.args.length > 0) throw new KubeadmError(`unknown command "${call.args[0]}" for "kubeadm ${call.command}"`);
    const connection = await loadKubeconfig(call, isControlPlaneNode(call) ? ADMIN_CONFIG : KUBELET_KUBECONFIG);
    return wrap('unable to fetch the kubeadm-config ConfigMap', () => fetchUpgrade(call, connection, 'upgrade'));
  },
  async finish({ task, dryRun }) {
    if (dryRun !== undefined) await task.print(DRY_RUN_DONE);
  },
});

const diff: KubeadmCommand = {
  name: 'upgrade diff',
  about:
    'Show what differences would be applied to existing static pod manifests. See also: kubeadm upgrade apply --dry-run',
  flags: '?config= c,context-lines= kubeconfig=',
  async run(call) {
    // Upstream's help promises three lines, but its configuration's default wins.
    const context = call.flags.get('context-lines') ?? '0';
    if (!/^\d+$/.test(context))
      throw new KubeadmError(
        `invalid argument "${context}" for "-c, --context-lines" flag: strconv.ParseInt: parsing "${context}": invalid syntax`,
      );
    const run = await fetchUpgrade(call, await loadKubeconfig(call), 'upgrade/diff');
    const [version = run.cluster.kubernetesVersion] = call.args;
    parseSemantic(version);
    for (const pod of controlPlanePods(withVersion(run, version))) {
      const path = manifestPath(pod.component);
      const current = await wrap(`the manifest file "${path}" does not exist`, () => readFile(call, path));
      await call.task.print(unifiedDiff(path, 'new manifest', current, manifestText(pod), Number(context)));
    }
  },
};

export const UPGRADE_COMMANDS: readonly KubeadmCommand[] = [...apply, diff, ...node, plan];
