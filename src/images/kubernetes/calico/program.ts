// What Calico's programs have in common.
import { ApiError, type Client } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { errorText } from '../../../client/request-failure.ts';
import { ConfigMaps } from '../../../client/resources.ts';
import { parseCidr } from '../../../lib/ipv4.ts';
import { formatMicroTime } from '../../../lib/time.ts';
import type { Env } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { addressOf } from '../../../sim/net/netfilter.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { componentEnv } from '../../common/server.ts';
import { problemOf } from '../../common/start-up.ts';

export const DEFAULT_POOL = { name: 'default-ipv4-ippool', cidr: '192.168.0.0/16' };
export const POOL_DEFAULTS = { allowedUses: ['Workload', 'Tunnel'], nodeSelector: 'all()' };

export function poolProblem(cidr: string, blockSize: number): string | undefined {
  if (parseCidr(cidr) === undefined) return `IP pool CIDR (${cidr}) is invalid: invalid CIDR address: ${cidr}`;
  if (!Number.isInteger(blockSize) || blockSize < 20 || blockSize > 32)
    return 'IPv4 pool block size must be greater than 19 and less than or equal to 32';
  const isTooSmall = addressOf(cidr).bits > blockSize;
  return isTooSmall ? 'IP pool size is too small. It must be equal to or greater than the block size.' : undefined;
}

/** The program logs this message and exits with code 1. */
export class Fatal extends Error {}

export const isRequestError = (error: unknown): boolean => error instanceof ApiError || error instanceof RpcFailure;

/** For `catch`: makes a failed request fatal. */
export const fatal =
  (text: string) =>
  (error: unknown): never => {
    if (!isRequestError(error)) throw error;
    throw new Fatal(`${text} error=${errorText(error)}`);
  };

export function writeFile({ fs }: Task, path: string, text: string): void {
  const problem = problemOf(() => fs.write(path, text));
  if (problem !== undefined) throw new Fatal(`open ${path}: ${problem.toLowerCase()}`);
}

export function log(env: Env, level: 'INFO' | 'WARNING' | 'ERROR', source: string, text: string): void {
  env.print(`${formatMicroTime(env.now()).replace('T', ' ').slice(0, 23)} [${level}][1] ${source}: ${text}\n`);
}

export const program =
  (name: string, run: (task: Task, env: Env, client: Client) => Promise<number>): Command =>
  async (task) => {
    const env = componentEnv(task);
    const client = inClusterClient(env, { userAgent: name });
    try {
      return await run(task, env, client);
    } catch (error) {
      if (!(error instanceof Fatal)) throw error;
      log(env, 'ERROR', name, error.message);
      return 1;
    } finally {
      client.close();
    }
  };

/** The minor and patch numbers of the image's tag. `master` counts as newer than every release. */
export function versionOf({ context }: Task): { readonly minor: number; readonly patch: number } {
  const [, minor = Infinity, patch = 0] = /:v\d+\.(\d+)(?:\.(\d+))?/.exec(context.workload?.image ?? '') ?? [];
  return { minor: Number(minor), patch: Number(patch) };
}

/** kubeadm's Pod range, which is empty without --pod-network-cidr. Undefined: this isn't a kubeadm cluster. */
export async function kubeadmRange(client: Client): Promise<string | undefined> {
  try {
    const { data = {} } = await client.get(ConfigMaps, 'kubeadm-config', 'kube-system');
    return /podSubnet: (.*)/.exec(Object.values(data).join('\n'))?.[1] ?? '';
  } catch (error) {
    if (error instanceof ApiError && [403, 404].includes(error.code)) return undefined;
    throw error;
  }
}

/** An exec probe that asks the container's main process. */
export async function checkHealth(task: Task, port: number, path: string, complaint: string): Promise<number> {
  const response = await ask(task, 'localhost', port, { method: 'GET', path });
  if (!('failure' in response) && response.status === 200) return 0;
  const problem = 'failure' in response ? response.text : `${path.slice(1)} probe reporting ${response.status}`;
  const ownReason = 'failure' in response ? '' : response.body;
  await task.printError(`${ownReason || `${complaint}: ${problem}`}\n`);
  return 1;
}
