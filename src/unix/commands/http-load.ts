import { LimitError } from '../../lib/limits.ts';
import { hostHeader, parseUrl, type Url } from '../../lib/url.ts';
import { parseDuration } from '../../lib/duration.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { schemeOf, RpcFailure } from '../../sim/net/http.ts';
import type { Command, Task } from '../task.ts';
import { findHost } from './find-host.ts';
import { parseOptions } from './options.ts';

interface Load {
  readonly url: Url;
  readonly workers: number;
  /** Infinity: until the time is over. */
  readonly requests: number;
  readonly duration: Micros;
  /** Most requests per second of each worker. */
  readonly rate: number;
  readonly method: string;
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Opens a new connection for each request. */
  readonly reconnects: boolean;
}

interface Report {
  readonly took: Micros;
  /** Sorted durations of the answered requests. */
  readonly times: readonly Micros[];
  readonly statuses: ReadonlyMap<number, number>;
  readonly errors: ReadonlyMap<string, number>;
  readonly bytes: number;
  readonly server: string;
}

export const MAX_WORKERS = 1_000;
/** The work of one request, in the steps of `Task.pace`. */
const REQUEST_STEPS = 100;

/** Sends requests from several workers at once. */
async function run(task: Task, load: Load, ip: string): Promise<Report> {
  if (load.workers > MAX_WORKERS) throw new LimitError(`${MAX_WORKERS} connections at once`);
  const { env } = task;
  const started = env.uptime();
  const times: Micros[] = [];
  const statuses = new Map<number, number>();
  const errors = new Map<string, number>();
  const path = load.url.path;
  const headers = { host: hostHeader(load.url), ...load.headers };
  let [left, bytes, server] = [load.requests, 0, ''];
  const work = async (): Promise<void> => {
    const connect = () =>
      createHttpClient(env, `${ip}:${load.url.port}`, {
        protocol: 'pod',
        scheme: schemeOf(load.url),
        timeout: 20 * SECOND,
      });
    let client = connect();
    while (left > 0 && env.uptime() - started < load.duration) {
      left--;
      await task.pace(REQUEST_STEPS);
      const began = env.uptime();
      try {
        const answer = await task.wait(client.request({ method: load.method, path, headers, body: load.body }));
        times.push(env.uptime() - began);
        statuses.set(answer.status, (statuses.get(answer.status) ?? 0) + 1);
        bytes += answer.body.length;
        server = answer.headers['server'] ?? server;
      } catch (error) {
        if (!(error instanceof RpcFailure)) throw error;
        const text = ERRORS[error.reason](`${load.url.host}:${load.url.port}`, ip);
        errors.set(text, (errors.get(text) ?? 0) + 1);
      }
      if (load.reconnects) {
        client.close();
        client = connect();
      }
      const rest = SECOND / load.rate - (env.uptime() - began);
      if (rest >= 1) await task.sleep(Math.floor(rest));
    }
    client.close();
  };
  await Promise.all(Array.from({ length: load.workers }, work));
  times.sort((a, b) => a - b);
  return { took: Math.max(1, env.uptime() - started), times, statuses, errors, bytes, server };
}

const ERRORS: Readonly<Record<RpcFailure['reason'], (server: string, ip: string) => string>> = {
  refused: (server, ip) => `dial tcp ${ip}:${server.split(':')[1] ?? ''}: connect: connection refused`,
  unreachable: (server, ip) => `dial tcp ${ip}:${server.split(':')[1] ?? ''}: connect: no route to host`,
  timeout: () => 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  reset: () => 'EOF',
  cancelled: () => 'context canceled',
};

const seconds = (time: Micros): string => (time / SECOND).toFixed(4);
const mean = (times: readonly Micros[]): Micros =>
  times.reduce((sum, time) => sum + time, 0) / Math.max(1, times.length);
const at = (times: readonly Micros[], percent: number): Micros =>
  times[Math.min(times.length - 1, Math.ceil((times.length * percent) / 100) - 1)] ?? 0;

/** `hey -z 5m -c 10 http://web`: https://github.com/rakyll/hey */
export const hey: Command = async (task) => {
  const { values, repeated, operands, flags } = parseOptions(
    task.argv.slice(1).map((arg) => (arg === '-disable-keepalive' ? '-K' : arg)),
    'K',
    'nczqmHdtTaAoD',
  );
  const url = parseUrl(operands[0] ?? '');
  if (url === undefined) {
    await task.printError('Usage: hey [options...] <url>\n');
    return 1;
  }
  const ip = await findHost(task, url.host);
  const duration = values.has('z') ? parseDuration(values.get('z') ?? '') : undefined;
  const report = await run(
    task,
    {
      url,
      workers: Number(values.get('c') ?? 50),
      requests: duration === undefined ? Number(values.get('n') ?? 200) : Infinity,
      duration: duration ?? Infinity,
      rate: Number(values.get('q') ?? Infinity),
      method: values.get('m') ?? 'GET',
      body: values.get('d') ?? '',
      headers: { 'user-agent': 'hey/0.0.1', ...headersOf(repeated.get('H')) },
      reconnects: flags.has('K'),
    },
    ip ?? '0.0.0.0',
  );
  await task.print(heyReport(report));
  return 0;
};

function heyReport({ took, times, statuses, errors, bytes }: Report): string {
  const [fastest, slowest] = [times[0] ?? 0, times.at(-1) ?? 0];
  const step = (slowest - fastest) / 10;
  const buckets = Array.from({ length: 11 }, (_, index) => fastest + step * index);
  const counts = buckets.map(
    (top, index) => times.filter((time) => time <= top && (index === 0 || time > (buckets[index - 1] ?? 0))).length,
  );
  const most = Math.max(1, ...counts);
  const histogram = buckets.map(
    (top, index) =>
      `  ${(top / SECOND).toFixed(3)} [${counts[index]}]\t|${'■'.repeat(Math.round(((counts[index] ?? 0) * 40) / most))}\n`,
  );
  const share = [10, 25, 50, 75, 90, 95, 99].map((percent) => `  ${percent}% in ${seconds(at(times, percent))} secs\n`);
  const listed = (of: ReadonlyMap<number | string, number>, unit: string): string =>
    [...of].map(([key, count]) => (unit === '' ? `  [${count}]\t${key}\n` : `  [${key}]\t${count} ${unit}\n`)).join('');
  return `
Summary:
  Total:\t${seconds(took)} secs
  Slowest:\t${seconds(slowest)} secs
  Fastest:\t${seconds(fastest)} secs
  Average:\t${seconds(mean(times))} secs
  Requests/sec:\t${((times.length * SECOND) / took).toFixed(4)}
  
  Total data:\t${bytes} bytes
  Size/request:\t${Math.floor(bytes / Math.max(1, times.length))} bytes

Response time histogram:
${histogram.join('')}

Latency distribution:
${share.join('')}
Status code distribution:
${listed(statuses, 'responses')}
${errors.size === 0 ? '' : `Error distribution:\n${listed(errors, '')}\n`}`;
}

/** ApacheBench: `ab -n 1000 -c 10 http://web/` */
export const ab: Command = async (task) => {
  const { values, repeated, operands, flags } = parseOptions(task.argv.slice(1), 'kqlrdSV', 'nctspTHCAmXgev');
  const url = parseUrl(operands[0] ?? '');
  if (url === undefined || !/^https?:\/\/[^/]+\//.test(operands[0] ?? '')) {
    await task.printError(
      `${task.name}: invalid URL\nUsage: ${task.name} [options] [http[s]://]hostname[:port]/path\n`,
    );
    return 22;
  }
  const about =
    'This is ApacheBench, Version 2.3 <$Revision: 1923142 $>\nCopyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/\nLicensed to The Apache Software Foundation, http://www.apache.org/\n\n';
  await task.print(`${about}Benchmarking ${url.host} (be patient)`);
  const ip = await findHost(task, url.host);
  if (ip === undefined) {
    await task.printError(`\n${task.name}: Could not resolve host ${url.host}: Name or service not known (670002)\n`);
    return 1;
  }
  const limit = values.get('t');
  const workers = Number(values.get('c') ?? 1);
  const report = await run(
    task,
    {
      url,
      workers,
      requests: Number(values.get('n') ?? (limit === undefined ? 1 : 50_000)),
      duration: limit === undefined ? Infinity : Number(limit) * SECOND,
      rate: Infinity,
      method: values.get('m') ?? (values.has('p') ? 'POST' : 'GET'),
      body: values.has('p') ? task.fs.read(task.path(values.get('p') ?? '')) : '',
      headers: { 'user-agent': 'ApacheBench/2.3', accept: '*/*', ...headersOf(repeated.get('H')) },
      reconnects: !flags.has('k'),
    },
    ip,
  );
  if (report.times.length === 0) {
    await task.printError('\napr_socket_recv: Connection refused (111)\n');
    return 111;
  }
  await task.print(abReport(report, url, workers));
  return 0;
};

function abReport({ took, times, statuses, bytes, server }: Report, url: Url, workers: number): string {
  const count = times.length;
  const bad = [...statuses].reduce((sum, [status, many]) => sum + (status < 200 || status > 299 ? many : 0), 0);
  const each = (took * workers) / count / 1000;
  const ms = (time: Micros): string => String(Math.round(time / 1000)).padStart(7);
  const row = `${ms(times[0] ?? 0)} ${ms(mean(times)).slice(2)}   0.0 ${ms(at(times, 50)).slice(1)} ${ms(times.at(-1) ?? 0)}`;
  const share = [50, 66, 75, 80, 90, 95, 98, 99, 100].map(
    (percent) =>
      `${String(percent).padStart(4)}% ${ms(at(times, percent)).slice(1)}${percent === 100 ? ' (longest request)' : ''}\n`,
  );
  return `.....done


Server Software:        ${server}
Server Hostname:        ${url.host}
Server Port:            ${url.port}

Document Path:          ${url.path}
Document Length:        ${Math.floor(bytes / count)} bytes

Concurrency Level:      ${workers}
Time taken for tests:   ${(took / SECOND).toFixed(3)} seconds
Complete requests:      ${count}
Failed requests:        0
${bad === 0 ? '' : `Non-2xx responses:      ${bad}\n`}HTML transferred:       ${bytes} bytes
Requests per second:    ${((count * SECOND) / took).toFixed(2)} [#/sec] (mean)
Time per request:       ${each.toFixed(3)} [ms] (mean)
Time per request:       ${(each / workers).toFixed(3)} [ms] (mean, across all concurrent requests)
Transfer rate:          ${((bytes * SECOND) / took / 1024).toFixed(2)} [Kbytes/sec] received

Connection Times (ms)
              min  mean[+/-sd] median   max
Total:  ${row}

Percentage of the requests served within a certain time (ms)
${share.join('')}`;
}

function headersOf(lines: readonly string[] = []): Readonly<Record<string, string>> {
  return Object.fromEntries(
    lines.map((line) => [line.split(':')[0]?.toLowerCase() ?? '', line.split(':').slice(1).join(':').trim()]),
  );
}
