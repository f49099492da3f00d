// kubeadm's API calls, which it retries until a timeout. Models cmd/kubeadm/app/util/apiclient/idempotency.go.
import { hasFeature } from '../../api/features.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import { ApiError } from '../../client/client.ts';
import { connect } from '../../client/component-client.ts';
import type { RestClient } from '../../client/contract.ts';
import { connectionIn } from '../../client/kube-config.ts';
import { controlPlaneEndpoint, KUBERNETES, localEndpoint } from '../../kubeadm/configuration.ts';
import { adminBinding } from '../../kubeadm/objects.ts';
import { resourceOf } from '../../kubeadm/resource-of.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import { ADMIN_CONFIG, outputPath, readFile, wrap, type Run } from './call.ts';
import { waitFor } from './wait.ts';

export const kubeconfigPath = (run: Run): string =>
  run.task.path(run.flags.get('kubeconfig') ?? outputPath(run, ADMIN_CONFIG));

export function retried<T>(run: Run, request: () => Promise<T>, target: 'api' | 'node' = 'api'): Promise<T> {
  const address = connectionIn(run.task.env.disk, kubeconfigPath(run)).server || controlPlaneEndpoint(run);
  return waitFor(run.task, { target, address, timeout: run.node.timeouts.kubernetesAPICall }, request);
}

/** Resolves to undefined if the server rejects the request for this reason. */
export async function unless<T>(reason: string, request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ApiError && error.reason === reason) return undefined;
    throw error;
  }
}

export async function createOrUpdate(run: Run, client: RestClient, objects: readonly KubeObject[]): Promise<void> {
  for (const object of objects) {
    const resource = resourceOf(object);
    const write = async (): Promise<KubeObject> => {
      const old = await unless('NotFound', client.get(resource, object.metadata.name, object.metadata.namespace));
      return old === undefined ? client.create(resource, object) : client.update(resource, object);
    };
    if (run.dryRun === undefined) await wrap(`unable to create ${resource.kind}`, () => retried(run, write));
    else
      await run.task.print(
        `[dryrun] Would perform action CREATE on resource "${resource.plural}" in API group "${resource.group || 'core'}/${resource.version}"\n[dryrun] Attached object:\n${emitYaml(object)}`,
      );
  }
}

async function withKubeconfig<T>(run: Run, path: string, action: (client: RestClient) => Promise<T>): Promise<T> {
  if (run.dryRun === undefined) await wrap('failed to load admin kubeconfig', () => readFile(run, path));
  const connection = connectionIn(run.task.env.disk, path);
  const isLocal = hasFeature(run.release, 'KubeadmInitLocalEndpoint') && kubeconfigPath(run) === ADMIN_CONFIG;
  const server = isLocal ? localEndpoint(run) : connection.server;
  const client = connect(run.task.env, { ...connection, server }, { userAgent: 'kubeadm' });
  try {
    return await action(client);
  } finally {
    client.close();
  }
}

/** admin.conf has no permissions until super-admin.conf has bound its group to cluster-admin. Models EnsureAdminClusterRoleBinding. */
async function authorizeAdmin(run: Run): Promise<void> {
  const binding = adminBinding();
  const ensure = async (client: RestClient) =>
    (await unless('AlreadyExists', client.create(resourceOf(binding), binding))) ?? binding;
  const bound = await withKubeconfig(run, ADMIN_CONFIG, (client) =>
    wrap('unable to create ClusterRoleBinding', () => retried(run, () => unless('Forbidden', ensure(client)))),
  );
  if (bound !== undefined) return;
  await withKubeconfig(run, `${KUBERNETES}/super-admin.conf`, (client) =>
    wrap(`unable to create the ${binding.metadata.name} ClusterRoleBinding by using super-admin.conf`, () =>
      retried(run, () => ensure(client)),
    ),
  );
}

const authorized = new WeakSet<Run>();

/** Makes a phase of `kubeadm init` from an action that needs the administrator's client. */
export function withAdminClient<R extends Run>(action: (run: R, client: RestClient) => Promise<void>) {
  return async (run: R): Promise<void> => {
    const path = kubeconfigPath(run);
    if (path === ADMIN_CONFIG && run.dryRun === undefined && !authorized.has(run))
      await wrap('could not bootstrap the admin user in file admin.conf', () => authorizeAdmin(run));
    authorized.add(run);
    await withKubeconfig(run, path, (client) => action(run, client));
  };
}
