import type { Task } from '../../../unix/task.ts';
import { askJson, type NoAnswer } from '../../common/client.ts';
import type { Result } from './store.ts';

export interface Login {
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

export type Answer = { readonly result: Result } | { readonly error: Refusal } | NoAnswer;

/** Sends one statement to a database server. */
export async function query(task: Task, { host, port, user, password, database }: Login, sql: string): Promise<Answer> {
  const answer = await askJson<Answer>(task, host, port, {
    method: /^\s*(\w+)/.exec(sql)?.[1]?.toUpperCase() ?? 'PING',
    path: database,
    headers: { user, password },
    body: sql,
  });
  return 'failure' in answer ? answer : answer.reply;
}
