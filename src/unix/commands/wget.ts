import { isRepeatable, joinHeaderValues } from '../../lib/repeated-headers.ts';
import { followUrl, parseUrl, type Url } from '../../lib/url.ts';
import { SECOND } from '../../sim/env.ts';
import { RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import type { Command, Task } from '../task.ts';
import { fetchUrl, headText, reasonPhrase, redirectOf, tellOfMissingFile } from './fetch.ts';
import { findSite } from './find-host.ts';
import { parseOptions, withLetters, type Options } from './options.ts';
import { checked } from './usage/checked.ts';

/** Some long options have no letter in busybox, so they get one that is free. */
const LETTERS: Readonly<Record<string, string>> = {
  spider: 'Z',
  header: 'H',
  'post-data': 'D',
  'post-file': 'F',
};
const MOST_REDIRECTIONS = 5;

/** Busybox's wget. */
export const wget: Command = checked('wget', async (task) => {
  const options = parseOptions(withLetters(task.argv.slice(1), LETTERS), 'qSZ', 'OPTUHDF');
  let url = parseUrl(options.operands[0] ?? '');
  if (url === undefined) {
    await task.printError('wget: missing URL\n');
    return 1;
  }
  for (let redirections = 0; ; redirections++) {
    const ip = await findSite(task, url.host);
    if (ip === undefined) return complain(task, `bad address '${shown(url)}'`);
    await tell(task, options, `Connecting to ${shown(url)} (${ip}:${url.port})\n`);
    let answer: HttpResponse;
    try {
      answer = await ask(task, options, url, ip);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      if (error.reason === 'timeout' && options.values.has('T')) return complain(task, 'download timed out');
      if (error.tls !== undefined) return complain(task, 'error getting response: Connection reset by peer');
      return complain(task, `can't connect to remote host (${ip}): ${reasonOf(error)}`);
    }
    if (options.flags.has('S'))
      await task.printError(headText(answer).replace(/\r/g, '').trimEnd().replace(/^/gm, '  ') + '\n');
    const next: Url | undefined = followUrl(url, redirectOf(answer) ?? '');
    if (redirectOf(answer) === undefined || next === undefined) return save(task, options, url, answer);
    if (redirections === MOST_REDIRECTIONS) return complain(task, 'too many redirections');
    url = next;
  }
});

async function ask(task: Task, { values, repeated }: Options, url: Url, ip: string): Promise<HttpResponse> {
  const file = values.get('F');
  const body = values.get('D') ?? (file === undefined ? undefined : task.fs.read(task.path(file)));
  const timeout = Number(values.get('T') ?? 900) * SECOND;
  const posted: Readonly<Record<string, string>> =
    body === undefined ? {} : { 'content-type': 'application/x-www-form-urlencoded' };
  return fetchUrl(task, {
    method: body === undefined ? 'GET' : 'POST',
    url,
    ip,
    headers: {
      'user-agent': values.get('U') ?? 'Wget',
      connection: 'close',
      ...posted,
      ...givenHeaders(repeated.get('H')),
    },
    body: body ?? '',
    timeout,
    connectTimeout: timeout,
  });
}

/** Reads headers as a user writes them: `Name: value`. */
export function givenHeaders(lines: readonly string[] = []): Readonly<Record<string, string>> {
  const headers = new Map<string, string>();
  for (const line of lines) {
    const [given = '', ...rest] = line.split(':');
    const [name, value] = [given.toLowerCase(), rest.join(':').trim()];
    const earlier = isRepeatable(name) ? headers.get(name) : undefined;
    headers.set(name, earlier === undefined ? value : joinHeaderValues([earlier, value]));
  }
  return Object.fromEntries(headers);
}

async function save(task: Task, options: Options, url: Url, answer: HttpResponse): Promise<number> {
  if (await tellOfMissingFile(task, answer)) return 1;
  if (answer.status >= 400)
    return complain(task, `server returned error: HTTP/1.1 ${answer.status} ${reasonPhrase(answer.status)}`);
  if (options.flags.has('Z')) {
    await tellNow(task, options, 'remote file exists\n');
    return 0;
  }
  const last = url.path.split('?')[0]?.split('/').at(-1) || 'index.html';
  const folder = options.values.get('P');
  const file = options.values.get('O') ?? (folder === undefined ? last : `${folder}/${last}`);
  if (file === '-') {
    await tellNow(task, options, 'writing to stdout\n');
    await task.print(answer.body);
    await tell(task, options, progress('-', answer.body));
    await tellNow(task, options, 'written to stdout\n');
    return 0;
  }
  const path = task.path(file);
  if (!options.values.has('O') && task.fs.kind(path) !== undefined)
    return complain(task, `can't open '${file}': File exists`);
  await tellNow(task, options, `saving to '${file}'\n`);
  if (path !== '/dev/null') task.fs.write(path, answer.body);
  await tell(task, options, progress(file.split('/').at(-1) ?? '', answer.body));
  await tellNow(task, options, `'${file}' saved\n`);
  return 0;
}

function progress(name: string, { length }: string): string {
  const size = length < 100_000 ? `${length} ` : `${Math.floor(length / 1024)}k`;
  return `${name.slice(0, 20).padEnd(20)} 100% |${'*'.repeat(32)}|${size.padStart(7)} 0:00:00 ETA\n`;
}

const tell = async (task: Task, { flags }: Options, text: string): Promise<void> => {
  if (!flags.has('q')) await task.printError(text);
};

/** Version 1.28, which tutorials use for its nslookup, does not print these lines yet. */
const tellNow = async (task: Task, options: Options, text: string): Promise<void> => {
  if (task.context.version?.startsWith('1.28') !== true) await tell(task, options, text);
};

async function complain(task: Task, text: string): Promise<number> {
  await task.printError(`wget: ${text}\n`);
  return 1;
}

const shown = ({ host, port }: Url): string => (port === 80 ? host : `${host}:${port}`);

function reasonOf({ reason }: RpcFailure): string {
  switch (reason) {
    case 'refused':
      return 'Connection refused';
    case 'unreachable':
      return 'No route to host';
    case 'reset':
      return 'Connection reset by peer';
    default:
      return 'Operation timed out';
  }
}
