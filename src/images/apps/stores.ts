import type { Task } from '../../unix/task.ts';
import { ask } from '../common/client.ts';
import { isDocument, type Document, type Value } from '../data/mongo/documents.ts';
import { command } from '../data/mongo/shell.ts';
import type { Reply } from '../data/redis/database.ts';
import { query, type Login } from '../data/sql/client.ts';
import type { Result } from '../data/sql/store.ts';
import { LostNeighbour, reasonOf } from './service.ts';

/** Sends a command to a Redis server: `['RPUSH', 'votes', 'a']`. */
export async function redis(task: Task, address: string, argv: readonly string[]): Promise<Reply> {
  const [host = '', port = '6379'] = address.split(':');
  const answer = await ask(task, host, port, {
    method: argv[0] ?? '',
    path: argv[1] ?? '',
    body: JSON.stringify(argv),
  });
  if ('failure' in answer) throw new LostNeighbour(reasonOf(`${host}:${port}`, answer));
  const reply: Reply = JSON.parse(answer.body);
  if (typeof reply === 'object' && reply !== null && 'error' in reply) throw new LostNeighbour(reply.error);
  return reply;
}

/** Runs a statement in a MySQL or PostgreSQL server. */
export async function sql(task: Task, login: Login, statement: string): Promise<Result> {
  const answer = await query(task, login, statement);
  if ('failure' in answer) throw new LostNeighbour(reasonOf(`${login.host}:${login.port}`, answer));
  if ('error' in answer) throw new LostNeighbour(`Error ${answer.error.code}: ${answer.error.text}`);
  return answer.result;
}

/** Runs a command on a collection of a MongoDB server. */
export async function mongo(
  task: Task,
  address: string,
  place: { readonly database: string; readonly collection: string },
  name: string,
  ...args: readonly Value[]
): Promise<Value> {
  const [host = '', port = '27017'] = address.split(':');
  const reply = await command(task, { host, port, headers: {} }, { ...place, name, args });
  if ('value' in reply) return reply.value;
  throw new LostNeighbour('lost' in reply ? reply.lost : reply.error);
}

/** The documents of `find`. */
export function documentsOf(value: Value): readonly Document[] {
  return Array.isArray(value) ? value.filter(isDocument) : [];
}
