import type { Task } from '../../../unix/task.ts';
import { askJson, type NoAnswer } from '../../common/client.ts';
import type { Result } from './store.ts';

/** Each statement is a request of its own. The id joins them while the server has a transaction or settings for the client. */
export interface Link {
  id?: string;
  inTransaction?: boolean;
}

export interface Login {
  readonly link?: Link;
  readonly host: string;
  readonly port: string;
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

export interface Refusal {
  /** MySQL's number and state: `1146 (42S02)`. */
  readonly code: string;
  readonly text: string;
}

export type QueryReply = { readonly result: Result } | { readonly error: Refusal } | NoAnswer;

export const BEGINS = /^(?:BEGIN|START\s+TRANSACTION)\b/i;

/** Sends one statement to a database server. */
export async function query(
  task: Task,
  { host, port, user, password, database, link }: Login,
  sql: string,
): Promise<QueryReply> {
  const request = {
    method: /^\s*(\w+)/.exec(sql)?.[1]?.toUpperCase() ?? 'PING',
    path: database,
    headers: { user, password, ...(link?.id ? { connection: link.id } : {}) },
    body: sql,
  };
  const answer = await askJson<QueryReply & { readonly link?: Link }>(task, host, port, request, ['result', 'error']);
  const next = 'failure' in answer ? undefined : answer.reply.link;
  // A transaction must not continue after one of its statements has not reached the database.
  const isBroken = next === undefined && sql !== '' && (Boolean(link?.id) || BEGINS.test(sql));
  if (link !== undefined) Object.assign(link, isBroken ? { id: 'lost' } : next);
  if ('failure' in answer) return answer;
  if ('result' in answer.reply) await printWarnings(task, answer.reply.result);
  return answer.reply;
}

/** A dump repeats its statements for each table, but a script prints a warning once. */
const printed = new WeakMap<Task, Set<string>>();

export async function printWarnings(task: Task, { warnings = [] }: Result): Promise<void> {
  for (const warning of warnings) {
    const known = printed.get(task) ?? new Set<string>();
    if (task.tty || !known.has(warning)) await task.printError(`WARNING:  ${warning}\n`);
    printed.set(task, known.add(warning));
  }
}
