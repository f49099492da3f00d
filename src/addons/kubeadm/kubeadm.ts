import { isConditionTrue } from '../../api/conditions.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import { ApiError, type Client } from '../../client/client.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import { isTaken } from '../../client/controller/refusals.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { Nodes } from '../../client/resources.ts';
import { resourceOf } from '../../kubeadm/resource-of.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { MILLISECOND, SECOND, type Env, type Program } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';

const DIRECTORY = '/etc/kubernetes/addons/';
/** Remembers that the addons exist, so that deleted ones do not return. */
const DONE = '/var/lib/kubeadm/addons-created';
const RETRY = 500 * MILLISECOND;
const NODE_POLL = 100 * MILLISECOND;
/** A node that does not come must not keep the cluster without an addon. */
const NODES_TIMEOUT = 30 * SECOND;
const STARTUP_TAINTS = [
  'node.cloudprovider.kubernetes.io/uninitialized',
  'node.kubernetes.io/network-unavailable',
  'node.kubernetes.io/not-ready',
];

interface Manifest {
  readonly items: readonly KubeObject[];
  /** Merge patches that wait until the named nodes take pods. */
  readonly later?: { readonly nodes: readonly string[]; readonly patches: readonly KubeObject[] };
}

/**
 * Creates the objects of the cluster's addons once, as `kubeadm init phase addon all` does. The manifests are on the machine's disk. Each
 * is a List in JSON.
 */
export const kubeadm: Program = (env) => {
  if (env.disk.read(DONE) !== undefined) return env.exit(0);
  const flags = parseFlags(argvOf(env.args));
  const client = clientWithConfig(env, flags.get('kubeconfig'), { userAgent: 'kubeadm' });
  env.spawn(async () => {
    await createAddons(env, recordedClient(env, client, 'kubeadm'));
    env.disk.write(DONE, '');
    env.disk.fsync(() => env.exit(0));
  });
};

async function createAddons(env: Env, client: Client): Promise<void> {
  const manifests = env.disk.list(DIRECTORY).map((path) => JSON.parse(env.disk.read(path) ?? '') as Manifest);
  await createAll(
    env,
    client,
    manifests.flatMap(({ items }) => items),
  );
  for (const { later } of manifests) {
    if (later === undefined) continue;
    const deadline = env.uptime() + NODES_TIMEOUT;
    for (const name of later.nodes)
      while (!(await takesPods(client, name)) && env.uptime() < deadline) await env.sleep(NODE_POLL);
    for (const patch of later.patches) while (!(await isPatched(client, patch))) await env.sleep(RETRY);
  }
}

async function takesPods(client: Client, name: string): Promise<boolean> {
  try {
    const { spec, status } = await client.get(Nodes, name);
    const isTainted = spec.taints?.some(({ key }) => STARTUP_TAINTS.includes(key)) ?? false;
    return isConditionTrue(status?.conditions, 'Ready') && !isTainted;
  } catch (error) {
    if (error instanceof RpcFailure || error instanceof ApiError) return false;
    throw error;
  }
}

/** An object that a user has deleted meanwhile needs no patch. */
async function isPatched(client: Client, patch: KubeObject): Promise<boolean> {
  const { name, namespace } = patch.metadata;
  try {
    await client.patch(resourceOf(patch), name, namespace, 'application/merge-patch+json', patch);
    return true;
  } catch (error) {
    if (error instanceof ApiError) return error.status.code === 404;
    if (error instanceof RpcFailure) return false;
    throw error;
  }
}

async function createAll(env: Env, client: Client, objects: readonly KubeObject[]): Promise<void> {
  let left = objects;
  while (left.length > 0) {
    left = await createEach(client, left);
    if (left.length > 0) await env.sleep(RETRY);
  }
}

/** Returns the objects that the server does not accept yet, because it is not ready. */
async function createEach(client: Client, objects: readonly KubeObject[]): Promise<readonly KubeObject[]> {
  const refused: KubeObject[] = [];
  try {
    for (const object of objects)
      if (!(await isCreated(client.create(resourceOf(object), object)))) refused.push(object);
    return refused;
  } catch (error) {
    if (error instanceof RpcFailure || error instanceof ApiError) return objects;
    throw error;
  }
}

async function isCreated(creation: Promise<KubeObject>): Promise<boolean> {
  try {
    await creation;
    return true;
  } catch (error) {
    if (error instanceof ApiError) return isTaken(error);
    throw error;
  }
}
