import { SECOND } from '../../../sim/env.ts';
import { lookUpName } from '../../../sim/net/resolver.ts';
import { resolverOf } from '../../../unix/commands/name-lookup.ts';
import type { Task } from '../../../unix/task.ts';
import type { Visit } from '../../apps/service.ts';
import { ask } from '../../common/client.ts';

/** Marks a request that another member has passed on. */
const COPY = 'x-replica';

/** Addresses of the other pods behind the headless Service that governs this pod. */
export async function peersOf(task: Task): Promise<readonly string[]> {
  const { env, fs, context } = task;
  const hosts = fs.kind('/etc/hosts') === 'file' ? fs.read('/etc/hosts') : '';
  // The kubelet writes `10.244.1.5 kafka-0.kafka.default.svc.cluster.local kafka-0`.
  const own = hosts.split(/\s+/).find((name) => name.startsWith(`${context.hostname}.`));
  if (own === undefined) return [];
  const found = await task.wait(lookUpName(env, resolverOf(task), own.slice(context.hostname.length + 1)));
  const records = found.kind === 'found' ? found.records.filter(({ type }) => type === 'A') : [];
  return records.map(({ data }) => data).filter((ip) => ip !== env.ip);
}

export const isCopy = ({ headers }: Visit): boolean => headers[COPY] !== undefined;

/** Passes a change on to all other members. */
export async function replicate(visit: Visit, port: number): Promise<void> {
  const { task, method, target, body } = visit;
  if (isCopy(visit)) return;
  const request = { method, path: target, body, headers: { [COPY]: '1' } };
  await Promise.all((await peersOf(task)).map((ip) => ask(task, ip, port, request, SECOND)));
}

/** Asks all other members for something. */
export async function askPeers(task: Task, port: number, path: string): Promise<readonly string[]> {
  const request = { method: 'GET', path, headers: { [COPY]: '1' } };
  const answers = await Promise.all((await peersOf(task)).map((ip) => ask(task, ip, port, request, SECOND)));
  return answers.flatMap((answer) => ('failure' in answer || answer.status !== 200 ? [] : [answer.body]));
}
