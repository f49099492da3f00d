import {
  DEFAULT_TIMEOUT,
  Internet,
  MAX_RATE,
  mistakeIn,
  type Visit,
  type VisitorsInput,
  type VisitorState,
} from '../../api/visitors.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import { MILLISECOND, SECOND } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import type { Command, Task } from '../../unix/task.ts';

const USAGE = `Usage:
  visit URL                   sends one request from the internet
  visit URL every 500ms       repeats it; every ${1000 / MAX_RATE}ms is ${MAX_RATE} requests per second
  visit tcp://HOST:PORT       only opens a connection
  visit                       lists the recurring requests and counts their responses
  visit stop URL|all          stops them
More options after the URL:
  timeout 2s                  gives up on an attempt after this long (default: ${DEFAULT_TIMEOUT / 1000}s)
  retries 3                   retries a failed request immediately, up to 3 times (default: 0)
  via 10.0.0.21               routes through this node, to reach a cluster IP or NAME.NAMESPACE.svc
Use --resolve HOST:PORT:ADDRESS for a hostname that has no DNS record.
`;

/** Lets people on the internet visit the cluster. */
export const visit: Command = async (task) => {
  const words = task.argv.slice(1);
  try {
    if (words.length === 0) return await list(task);
    const input = parseWords(words);
    if (typeof input === 'string') {
      await task.printError(input);
      return 2;
    }
    const { status, body } = await ask(task, 'POST', JSON.stringify(input), 'stop' in input ? 0 : longestTime(input));
    const text = body === '' ? '' : `${body}\n`;
    await (status === 200 ? task.print(text) : task.printError(`visit: ${text}`));
    return status === 200 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    await task.printError(`visit: the machine ${Internet.host} is not responding\n`);
    return 1;
  }
};

type Column = readonly [
  title: string,
  cell: (visitor: VisitorState) => string | number,
  isUsed?: (visitor: VisitorState) => boolean,
];

const COLUMNS: readonly Column[] = [
  ['URL', ({ url }) => url],
  ['EVERY', ({ every = 0 }) => `${every}ms`],
  ['ANSWERED', ({ answered }) => answered],
  ['FAILED', ({ failed }) => failed],
  ['SLOW', ({ slow }) => slow, ({ slow }) => slow > 0],
  ['TIMEOUT', ({ timeout = DEFAULT_TIMEOUT }) => `${timeout}ms`, ({ timeout }) => timeout !== undefined],
  ['RETRIES', ({ retries = 0 }) => retries, ({ retries }) => retries !== undefined],
  ['LAST RESULT', ({ last = '' }) => last],
];

async function list(task: Task): Promise<number> {
  const { body } = await ask(task, 'GET', '');
  const visitors = JSON.parse(body) as readonly VisitorState[];
  if (visitors.length === 0) {
    await task.print('No recurring requests. Try: visit http://10.0.0.21:30080/ every 500ms\n');
    return 0;
  }
  const columns = COLUMNS.filter(([, , isUsed]) => isUsed === undefined || visitors.some(isUsed));
  const table = [
    columns.map(([title]) => title),
    ...visitors.map((one) => columns.map(([, cell]) => String(cell(one)))),
  ];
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

/** The milliseconds that the command may have to wait for a visit. */
function longestTime(visit: Visit): number {
  const { every, timeout = DEFAULT_TIMEOUT, retries = 0 } = visit;
  return every === undefined && mistakeIn(visit) === undefined ? timeout * (retries + 1) : 0;
}

async function ask(task: Task, method: string, body: string, takes = 0): Promise<HttpResponse> {
  const client = createHttpClient(task.env, `${Internet.ip}:${Internet.port}`, {
    protocol: 'pod',
    connectTimeout: 5 * SECOND,
    timeout: Math.max(takes, DEFAULT_TIMEOUT) * MILLISECOND + 5 * SECOND,
  });
  try {
    return await task.wait(client.request({ method, path: '/visitors', body }));
  } finally {
    client.close();
  }
}

/** Returns a message if the words make no sense. */
function parseWords(words: readonly string[]): VisitorsInput | string {
  const rest = [...words];
  const option = rest.findIndex((word) => word.startsWith('--resolve'));
  const [flag = ''] = option < 0 ? [] : rest.splice(option, 1);
  const resolve = flag === '--resolve' ? rest.splice(option, 1)[0] : flag.slice('--resolve='.length);
  const [first = '', ...options] = rest;
  if (first === 'stop') return options.length === 1 ? { stop: options[0] ?? '' } : USAGE;
  if (first === '' || first.startsWith('-')) return USAGE;
  let visit: Visit = { url: first, ...(resolve === undefined || resolve === '' ? {} : { resolve }) };
  while (options.length > 0) {
    const [name = '', text] = options.splice(0, 2);
    if (!['every', 'timeout', 'retries', 'via'].includes(name)) return `visit: unknown option "${name}"\n${USAGE}`;
    if (text === undefined) return `visit: "${name}" needs a value\n${USAGE}`;
    if (name in visit) return `visit: "${name}" is given twice\n`;
    const [value, wanted] =
      name === 'retries' ? [countOf(text), 'a number such as 3'] : [intervalOf(text), 'a duration such as 500ms or 2s'];
    if (value === undefined && name !== 'via') return `visit: "${name}" needs ${wanted}, not "${text}"\n`;
    visit = { ...visit, [name]: name === 'via' ? text : value };
  }
  return visit;
}

const countOf = (text: string): number | undefined => (/^\d{1,9}$/.test(text) ? Number(text) : undefined);

function intervalOf(text: string): number | undefined {
  try {
    return Math.floor(parseDuration(text) / MILLISECOND);
  } catch (error) {
    if (error instanceof DurationError) return undefined;
    throw error;
  }
}
