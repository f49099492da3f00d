import { addressInHosts, lookUpName } from '../../sim/net/resolver.ts';
import type { Task } from '../task.ts';
import { resolverOf } from './name-lookup.ts';

/** Finds the address of a host for every program: in /etc/hosts, then with the name servers of /etc/resolv.conf. */
export async function findHost(
  task: Task,
  host: string,
  onUnknown?: () => Promise<void>,
  onTimeout?: () => void,
): Promise<string | undefined> {
  const known = resolveHost(task, host);
  if (known !== undefined || host === '') return known;
  const found = await task.wait(lookUpName(task.env, resolverOf(task), host));
  if (found.kind === 'unknown') await onUnknown?.();
  if (found.kind === 'silent') onTimeout?.();
  return found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
}

/** curl and browsers resolve names under `.localhost` themselves (RFC 6761). Other programs ask the name server. */
export const loopbackFor = (host: string): string | undefined =>
  /\.localhost\.?$/i.test(host) ? '127.0.0.1' : undefined;

/** As `findHost`, for a download. */
export function findSite(task: Task, host: string): Promise<string | undefined> {
  return findHost(task, host, async () => {
    const hint = unknownSiteHint(task, host);
    if (hint !== undefined) await task.printError(`${task.name}: ${hint}\n`);
  });
}

/** A public name that our internet lacks may well exist, so the user shouldn't blame DNS. */
export function unknownSiteHint(task: Task, host: string): string | undefined {
  // In a Pod, `web.dev` is more likely a Service.
  const publicName = task.context.program === undefined ? PUBLIC_NAME : /\.(?:com|io|net|org)$/;
  if (!publicName.test(host)) return undefined;
  return `Kubarium's internet has only a few well-known sites, and ${host} isn't one of them. A name of your own belongs in /etc/hosts.`;
}

const PUBLIC_NAME = /\.(?:app|cloud|com|dev|edu|info|net|org|run|tech|[a-z]{2})$/;

/** An address, this pod's name, or an entry of /etc/hosts. */
export function resolveHost(task: Task, host: string): string | undefined {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(host)) return host;
  if (host === 'localhost' || host === '[::1]') return '127.0.0.1';
  if (host === task.context.hostname) return task.env.ip;
  const hosts = task.fs.kind('/etc/hosts') === 'file' ? task.fs.read('/etc/hosts') : '';
  return addressInHosts(hosts, host);
}
