import { Internet, type Visit, type VisitorsInput, type VisitorState } from '../../api/visitors.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import { MILLISECOND, SECOND } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import type { Command, Task } from '../../unix/task.ts';

const USAGE = `Usage:
  visit URL                   somebody on the internet opens the address
  visit URL every 500ms       somebody opens it regularly
  visit                       lists the regular visits and counts the answers
  visit stop URL|all          ends them
The option --resolve HOST:PORT:ADDRESS gives the address of a name that no name server knows.
`;

/** Lets people on the internet visit the cluster. */
export const visit: Command = async (task) => {
  const words = task.argv.slice(1);
  try {
    if (words.length === 0) return await list(task);
    const input = parseWords(words);
    if (input === undefined) {
      await task.printError(USAGE);
      return 2;
    }
    const { status, body } = await ask(task, 'POST', JSON.stringify(input));
    const text = body === '' ? '' : `${body}\n`;
    await (status === 200 ? task.print(text) : task.printError(`visit: ${text}`));
    return status === 200 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    await task.printError(`visit: the machine ${Internet.host} does not answer\n`);
    return 1;
  }
};

async function list(task: Task): Promise<number> {
  const { body } = await ask(task, 'GET', '');
  const visitors = JSON.parse(body) as readonly VisitorState[];
  if (visitors.length === 0) {
    await task.print('No regular visits. Try: visit http://10.0.0.21:30080/ every 500ms\n');
    return 0;
  }
  const rows = visitors.map(({ url, every = 0, answered, failed, last = '' }) => [
    url,
    `${every}ms`,
    String(answered),
    String(failed),
    last,
  ]);
  const table = [['URL', 'EVERY', 'ANSWERED', 'FAILED', 'LAST RESULT'], ...rows];
  const widths = table[0]?.map((_, column) => Math.max(...table.map((row) => row[column]?.length ?? 0))) ?? [];
  const lines = table.map((row) =>
    row
      .map((cell, column) => cell.padEnd((widths[column] ?? 0) + 3))
      .join('')
      .trimEnd(),
  );
  await task.print(`${lines.join('\n')}\n`);
  return 0;
}

/** Visits take up to ten seconds. */
async function ask(task: Task, method: string, body: string): Promise<HttpResponse> {
  const client = createHttpClient(task.env, `${Internet.ip}:${Internet.port}`, {
    protocol: 'pod',
    connectTimeout: 5 * SECOND,
    timeout: 15 * SECOND,
  });
  try {
    return await task.wait(client.request({ method, path: '/visitors', body }));
  } finally {
    client.close();
  }
}

/** Undefined: the words make no sense. */
function parseWords(words: readonly string[]): VisitorsInput | undefined {
  const rest = [...words];
  const option = rest.findIndex((word) => word.startsWith('--resolve'));
  const [flag = ''] = option < 0 ? [] : rest.splice(option, 1);
  const resolve = flag === '--resolve' ? rest.splice(option, 1)[0] : flag.slice('--resolve='.length);
  const [first = '', second, third, ...more] = rest;
  if (first === 'stop') return second === undefined || third !== undefined ? undefined : { stop: second };
  const visitOnce: Visit = { url: first, ...(resolve === undefined || resolve === '' ? {} : { resolve }) };
  if (first === '' || first.startsWith('-')) return undefined;
  if (second === undefined) return visitOnce;
  const every = second === 'every' && more.length === 0 ? intervalOf(third ?? '') : undefined;
  return every === undefined ? undefined : { ...visitOnce, every };
}

function intervalOf(text: string): number | undefined {
  try {
    return Math.floor(parseDuration(text) / MILLISECOND);
  } catch (error) {
    if (error instanceof DurationError) return undefined;
    throw error;
  }
}
