import type { RestClient } from '../../client/contract.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import { ConfigMaps } from '../../client/resources.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import type { Flags } from '../../lib/flags.ts';
import type { Micros } from '../../sim/env.ts';
import type { Task } from '../../unix/task.ts';

export class KubeadmError extends Error {}

export interface Call {
  readonly task: Task;
  readonly flags: Flags;
  /** Words after the command. */
  readonly args: readonly string[];
}

export interface KubeadmCommand {
  /** `token create`. */
  readonly name: string;
  readonly about: string;
  /** May return an exit code. */
  run(call: Call): Promise<number | void>;
}

export const KUBERNETES = '/etc/kubernetes';
const ADMIN = `${KUBERNETES}/admin.conf`;
const OWN_CONFIG = '/root/.kube/config';

/** The value of a flag with a duration. */
export function durationOf({ flags }: Call, flag: string, usual: string): Micros {
  const text = flags.get(flag) ?? usual;
  try {
    return parseDuration(text);
  } catch (error) {
    if (!(error instanceof DurationError)) throw error;
    throw new KubeadmError(`invalid argument ${JSON.stringify(text)} for "--${flag}" flag: ${error.message}`);
  }
}

/** The path of the administrator's file. Models GetKubeConfigPath. */
export function adminConfig({ task, flags }: Call): string {
  const given = flags.get('kubeconfig');
  if (given !== undefined) return task.path(given);
  return task.env.disk.read(ADMIN) === undefined ? OWN_CONFIG : ADMIN;
}

/** Calls the API with the administrator's permissions. Only machines of the control plane have them. */
export async function asAdmin<T>(call: Call, action: (client: RestClient) => Promise<T>): Promise<T> {
  const path = adminConfig(call);
  const { env } = call.task;
  if (env.disk.read(path) === undefined)
    throw new KubeadmError(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const client = clientWithConfig(env, path, { userAgent: 'kubeadm' });
  try {
    return await action(client);
  } finally {
    client.close();
  }
}

/** Reads the configuration that `kubeadm init` has left in the cluster, and says so. Models FetchInitConfigurationFromCluster. */
export async function readConfiguration({ task }: Call, client: RestClient, prefix: string): Promise<string> {
  await task.print(
    `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n` +
      `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n`,
  );
  const { data = {} } = await task.wait(client.get(ConfigMaps, 'kubeadm-config', 'kube-system'));
  return data['ClusterConfiguration'] ?? '';
}
