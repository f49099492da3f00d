import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';

export const PORT = '5672';

/** Administrators define these. All nodes of a cluster share them. */
export interface Definitions {
  readonly users: Record<string, { readonly password: string; readonly tags: readonly string[] }>;
  readonly vhosts: string[];
  readonly policies: string[];
  /** Names of nodes: `rabbit@rabbitmq-0.rabbitmq`. */
  readonly members: string[];
}

export const nodeOf = (task: Task): string => task.vars.get('RABBITMQ_NODENAME') ?? `rabbit@${task.context.hostname}`;

/** Sends an administrator's request to a node. Undefined: it does not answer. */
export async function request(task: Task, host: string, action: string, body: unknown): Promise<unknown> {
  const answer = await ask(task, host, PORT, {
    method: 'CONTROL',
    path: action,
    headers: { cookie: task.vars.get('RABBITMQ_ERLANG_COOKIE') ?? '' },
    body: JSON.stringify(body),
  });
  return 'failure' in answer ? undefined : JSON.parse(answer.body);
}
