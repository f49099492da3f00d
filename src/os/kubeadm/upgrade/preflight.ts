// Models cmd/kubeadm/app/phases/upgrade/health.go and the preflight phases in cmd/phases/upgrade.
import { isConditionTrue } from '../../../api/conditions.ts';
import { hasFeature } from '../../../api/features.ts';
import { manifestPath } from '../../../api/node-paths.ts';
import type { Job } from '../../../api/types.gen.ts';
import type { RestClient } from '../../../client/contract.ts';
import { Jobs, Nodes } from '../../../client/resources.ts';
import { CONTROL_PLANE_ROLE, imagesOf } from '../../../kubeadm/configuration.ts';
import { controlPlanePods } from '../../../kubeadm/static-pods.ts';
import { formatDuration } from '../../../lib/duration.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import { askToProceed, failureOf, KubeadmError, logWarning, wrap } from '../call.ts';
import { checkRoot, pullImages, report, runtimeProblems, unsimulatedVersion, type Problem } from '../preflight.ts';
import { waitFor } from '../wait.ts';
import type { Upgrade } from './run.ts';
import { skewErrors } from './versions.ts';

const HEALTH_CHECK = 'upgrade-health-check';
const JOB_MARGIN_SECONDS = 5;

export async function applyPreflight(run: Upgrade, client: RestClient): Promise<void> {
  await run.task.print('[upgrade/preflight] Running preflight checks\n');
  await checkMachine(run);
  await checkClusterHealth(run, client);
  await enforceVersionPolicies(run, client);
  await report(run, unsimulatedVersion(run));
  if (!['yes', 'force', 'dry-run'].some((flag) => run.flags.bool(flag, false))) await askToProceed(run, 'upgrade');
  await pullImages(run, 'upgrade/preflight');
}

export async function nodePreflight(run: Upgrade): Promise<void> {
  await run.task.print('[upgrade/preflight] Running pre-flight checks\n');
  await checkMachine(run);
  if (run.isControlPlane) await pullImages(run, 'upgrade/preflight');
  else await run.task.print('[upgrade/preflight] Skipping prepull. Not a control plane node.\n');
}

async function checkMachine(run: Upgrade): Promise<void> {
  await checkRoot(run);
  await report(run, await runtimeProblems(run, ['ContainerRuntimeVersion']));
}

export async function checkClusterHealth(run: Upgrade, client: RestClient): Promise<void> {
  await run.task.print('[upgrade] Running cluster health checks\n');
  const checks = { CreateJob: checkJob, ControlPlaneNodesReady: checkNodes, StaticPodManifest: checkManifests };
  const problems: Problem[] = [];
  for (const [name, check] of Object.entries(checks)) {
    const text = await failureOf(() => check(run, client));
    if (text !== undefined) problems.push({ name, text });
  }
  await report(run, problems);
}

/** A Job completes only if the controller manager, the scheduler and a kubelet all work. */
async function checkJob(run: Upgrade, client: RestClient): Promise<void> {
  if (run.dryRun !== undefined) return;
  const seconds = hasFeature(run.release, 'KubeadmLongerHealthCheck') ? 60 : 15;
  const wait = {
    target: 'health-check',
    address: run.connection.server,
    timeout: seconds * SECOND,
    interval: SECOND,
  } as const;
  const poll = <T>(failure: string, attempt: () => Promise<T>) => wrap(failure, () => waitFor(run.task, wait, attempt));
  const nodes = await poll('could not check if there is at least one Node that can schedule a test Pod', () =>
    client.list(Nodes, { fieldSelector: 'spec.unschedulable=false' }),
  );
  if (nodes.items.length === 0)
    return logWarning(
      run,
      'health.go:134',
      'The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.',
    );
  const job = healthCheckJob(run, seconds + JOB_MARGIN_SECONDS);
  const { name, namespace } = job.metadata;
  const subject = `Job "${name}" in the namespace "${namespace}"`;
  await poll(`could not create ${subject}`, () => client.create(Jobs, job));
  await poll(`${subject} did not complete in ${formatDuration(wait.timeout)}`, async () => {
    const { status } = await client.get(Jobs, name, namespace);
    if (!isConditionTrue(status?.conditions, 'Complete')) throw new KubeadmError('no condition of type Complete');
  });
}

const healthCheckJob = (run: Upgrade, seconds: number): Job => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: `${HEALTH_CHECK}-${Math.floor(run.task.env.now() / MILLISECOND)}`, namespace: 'kube-system' },
  spec: {
    backoffLimit: 0,
    ttlSecondsAfterFinished: seconds,
    activeDeadlineSeconds: seconds,
    template: {
      spec: {
        restartPolicy: 'Never',
        securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
        tolerations: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }],
        containers: [{ name: HEALTH_CHECK, image: imagesOf(run).pause, args: ['-v'] }],
      },
    },
  },
});

async function checkNodes(_run: Upgrade, client: RestClient): Promise<void> {
  const { items } = await wrap(`could not list nodes labeled with "${CONTROL_PLANE_ROLE}"`, () =>
    client.list(Nodes, { labelSelector: CONTROL_PLANE_ROLE }),
  );
  const names = items
    .filter(({ status }) => !isConditionTrue(status?.conditions, 'Ready'))
    .map(({ metadata }) => metadata.name);
  if (names.length > 0)
    throw new KubeadmError(`there are NotReady control-planes in the cluster: [${names.join(' ')}]`);
}

async function checkManifests(run: Upgrade): Promise<void> {
  const paths = controlPlanePods(run).map(({ component }) => manifestPath(component));
  const missing = paths.filter((path) => !run.task.fs.isFile(path));
  if (missing.length > 0) throw new KubeadmError(`manifest files not found: [${missing.join(' ')}]`);
}

async function enforceVersionPolicies(run: Upgrade, client: RestClient): Promise<void> {
  const { task, flags } = run;
  const [target, kubeadm] = [run.cluster.kubernetesVersion, run.release.gitVersion];
  await task.print(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"\n`);
  const cluster = await wrap("Couldn't fetch cluster version from the API Server", async () => {
    const { status, body } = await client.raw({ method: 'GET', path: '/version' });
    if (status !== 200) throw new KubeadmError(`status code: ${status}`);
    return (JSON.parse(body) as { gitVersion: string }).gitVersion;
  });
  await task.print(`[upgrade/versions] Cluster version: ${cluster}\n[upgrade/versions] kubeadm version: ${kubeadm}\n`);
  const nodes = await wrap('Unable to fetch kubelet version', () => client.list(Nodes));
  const { mandatory, skippable } = skewErrors({
    target,
    cluster,
    kubeadm,
    kubelets: nodes.items.map(({ status }) => status?.nodeInfo?.kubeletVersion ?? ''),
    allowsExperimental: flags.bool('allow-experimental-upgrades', false),
    allowsReleaseCandidates: flags.bool('allow-release-candidate-upgrades', false),
  });
  const list = (errors: readonly string[]): string => errors.map((error) => `\t- ${error}\n`).join('');
  if (mandatory.length > 0)
    throw new KubeadmError(
      `the version argument is invalid due to these fatal errors:\n\n${list(mandatory)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  if (skippable.length === 0) return;
  if (!flags.bool('force', false))
    throw new KubeadmError(
      `the version argument is invalid due to these errors:\n\n${list(skippable)}\nCan be bypassed if you pass the --force flag`,
    );
  await task.print(
    `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${list(skippable)}`,
  );
}
