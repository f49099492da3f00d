// The host of a proxy_pass with variables. nginx asks only the servers of `resolver`, without /etc/hosts and search domains.
import { SECOND } from '../../../sim/env.ts';
import { lookUpName } from '../../../sim/net/resolver.ts';
import { isAddress } from '../../../unix/commands/name-lookup.ts';
import type { Task } from '../../../unix/task.ts';

/** `servers`: the addresses of the `resolver` directive. The problem is the text for the error log. */
export async function resolveAtRuntime(
  task: Task,
  name: string,
  servers: readonly string[],
): Promise<{ readonly ip: string } | { readonly problem: string }> {
  if (isAddress(name)) return { ip: name };
  if (servers.length === 0) return { problem: `no resolver defined to resolve ${name}` };
  // nginx repeats a query every 5 seconds and gives up after 30.
  const config = { servers, searches: [], ndots: 0, timeout: 5 * SECOND, attempts: Math.ceil(6 / servers.length) };
  const found = await lookUpName(task.env, config, name, ['A']);
  const ip = found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
  if (ip !== undefined) return { ip };
  const reason = found.kind === 'silent' ? '110: Operation timed out' : '3: Host not found';
  return { problem: `${name} could not be resolved (${reason})` };
}

/** The hosts in `resolver 10.96.0.10:53 valid=10s ipv6=off`. */
export const resolverHosts = (words: readonly string[]): readonly string[] =>
  words.filter((word) => !word.includes('=') && !word.startsWith('[')).map((word) => word.replace(/:\d+$/, ''));
