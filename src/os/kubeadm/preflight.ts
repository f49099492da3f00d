// Models cmd/kubeadm/app/preflight.
import { ApiError } from '../../client/client.ts';
import { errorText } from '../../client/request-failure.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { virtualFile } from '../../unix/virtual-files.ts';
import { serviceOf, inspect } from '../units.ts';
import { KubeadmError, type Call } from './call.ts';

/** Names the phase in which an error happened. */
export async function inPhase<T>(phase: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof KubeadmError || error instanceof ApiError || error instanceof RpcFailure)) throw error;
    throw new KubeadmError(`error execution phase ${phase}: ${errorText(error)}`);
  }
}

const FORWARDING = '/proc/sys/net/ipv4/ip_forward';
const dashed = (path: string): string => path.replaceAll('/', '-');

/** The machine must not belong to a cluster yet. */
export async function checkMachine({ task, flags }: Call, port: number, absent: readonly string[]): Promise<void> {
  const ignored = flags.list('ignore-preflight-errors').map((name) => name.toLowerCase());
  const runs = serviceOf(await inspect(task), 'kubelet')?.state === 'running';
  const forwards = virtualFile(task, FORWARDING)?.trim() === '1';
  const faults = [
    ...(forwards ? [] : [[`FileContent-${dashed(FORWARDING)}`, `${FORWARDING} contents are not set to 1`] as const]),
    ...absent
      .filter((path) => task.env.disk.read(path) !== undefined)
      .map((path) => [`FileAvailable-${dashed(path)}`, `${path} already exists`] as const),
    ...(runs ? [[`Port-${port}`, `Port ${port} is in use`] as const] : []),
  ];
  const isIgnored = (name: string): boolean => ignored.includes('all') || ignored.includes(name.toLowerCase());
  const [warnings, errors] = [faults.filter(([name]) => isIgnored(name)), faults.filter(([name]) => !isIgnored(name))];
  for (const [name, text] of warnings) await task.printError(`\t[WARNING ${name}]: ${text}\n`);
  if (errors.length === 0) return;
  await task.printError(
    `[preflight] Some fatal errors occurred:\n${errors.map(([name, text]) => `\t[ERROR ${name}]: ${text}\n`).join('')}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`\n`,
  );
  throw new KubeadmError('error execution phase preflight: preflight checks failed');
}
