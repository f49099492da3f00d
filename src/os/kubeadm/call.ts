import type { KubernetesRelease } from '../../api/releases.ts';
import type { ConfigMap } from '../../api/types.gen.ts';
import { ApiError } from '../../client/client.ts';
import type { RestClient } from '../../client/contract.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import { ConfigMaps } from '../../client/resources.ts';
import { errorText } from '../../client/request-failure.ts';
import { KUBERNETES, type Configuration } from '../../kubeadm/configuration.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import type { Flags } from '../../lib/flags.ts';
import { klogLine } from '../../lib/klog.ts';
import { DerError } from '../../lib/x509/der.ts';
import { YamlError } from '../../lib/yaml/index.ts';
import type { Micros } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { FileError } from '../../unix/file-system.ts';
import type { Task } from '../../unix/task.ts';

export class KubeadmError extends Error {}

/** Its message names the feature. */
export class NotSimulated extends Error {}
export const notSimulated = (feature: string): Error => new NotSimulated(feature);

export interface Call {
  readonly task: Task;
  /** The release of the installed kubeadm. */
  readonly release: KubernetesRelease;
  readonly flags: Flags;
  /** The command's name. */
  readonly command: string;
  /** Words after the command. */
  readonly args: readonly string[];
}

export interface Run extends Call, Configuration {
  /** The folder that gets the files of a dry run. */
  readonly dryRun?: string;
}

export interface KubeadmCommand {
  /** `token create`. */
  readonly name: string;
  readonly about: string;
  /** More text for its help. */
  readonly details?: string;
  /**
   * Such as `config= f,force !patches=`, where `=` takes a value. A flag that isn't simulated is refused with `!`, or ignored after a warning
   * with `?`. Absent: unix/commands/usage checks the flags.
   */
  readonly flags?: string;
  /** May return an exit code. Absent for a group of commands. */
  run?(call: Call): Promise<number | void>;
}

export { KUBERNETES };
export const ENDPOINT_FLAGS = 'apiserver-advertise-address= apiserver-bind-port= control-plane-endpoint=';
export const ADMIN_CONFIG = `${KUBERNETES}/admin.conf`;
const OWN_CONFIG = '/root/.kube/config';

/** Whether kubeadm reports this error to the user. Any other is a bug or a signal. */
export const isFailure = (error: unknown): error is Error =>
  [KubeadmError, ApiError, RpcFailure, DerError, DurationError, YamlError].some((type) => error instanceof type);

/** Adds context to the error of an action, as Go's errors.Wrap does. */
export async function wrap<T>(prefix: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw isFailure(error) ? new KubeadmError(`${prefix}: ${errorText(error)}`) : error;
  }
}

export async function failureOf(action: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await action();
    return undefined;
  } catch (error) {
    if (isFailure(error)) return errorText(error);
    throw error;
  }
}

export const aggregate = (errors: readonly string[]): string =>
  errors.length === 1 ? errors.join() : `[${errors.join(', ')}]`;

export const logWarning = ({ task }: Call, source: string, text: string): Promise<void> =>
  task.printError(klogLine('W', task.env.now(), task.pid, source, text));

function opened<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof FileError ? new KubeadmError(`open ${path}: ${error.message.toLowerCase()}`) : error;
  }
}

export const readFile = ({ task }: Call, path: string): string => opened(path, () => task.fs.read(task.path(path)));

/** Where a file is really written. A dry run has one folder for all, with etcd's certificates in a subfolder. */
export const outputPath = ({ dryRun }: Pick<Run, 'dryRun'>, path: string): string =>
  dryRun === undefined ? path : `${dryRun}${/(?:\/etcd)?\/[^/]*$/.exec(path)?.[0] ?? ''}`;

export function writeFile(run: Pick<Run, 'task' | 'dryRun'>, path: string, text: string, mode = 0o600): void {
  const { fs } = run.task;
  const target = run.task.path(outputPath(run, path));
  opened(target, () => {
    for (let end = target.indexOf('/', 1); end > 0; end = target.indexOf('/', end + 1))
      if (fs.kind(target.slice(0, end)) === undefined) fs.makeDirectory(target.slice(0, end));
    fs.write(target, text);
    fs.change(target, { mode });
  });
}

/** `refresh` reads what programs in other workers have written, and `fsync` makes kubeadm's own writes durable. */
export function syncDisk({ task }: Call, action: 'refresh' | 'fsync'): Promise<void> {
  const done = task.env.deferred<void>();
  task.env.disk[action](() => done.resolve());
  return task.wait(done.promise);
}

export async function askToProceed({ task }: Call, prefix: string): Promise<void> {
  await task.print(`[${prefix}] Are you sure you want to proceed? [y/N]: `);
  if (!/^y/i.test((await task.wait(task.stdin.readLine())) ?? ''))
    throw new KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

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
  return task.env.disk.read(ADMIN_CONFIG) === undefined ? OWN_CONFIG : ADMIN_CONFIG;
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
export async function readConfiguration(
  { task }: Call,
  client: RestClient,
  prefix: string,
  retry = (get: () => Promise<ConfigMap>) => get(),
): Promise<string> {
  await task.print(
    `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n` +
      `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n`,
  );
  const { data = {} } = await task.wait(retry(() => client.get(ConfigMaps, 'kubeadm-config', 'kube-system')));
  return data['ClusterConfiguration'] ?? '';
}
