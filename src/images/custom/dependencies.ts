// The calls and counters of a described image. They use the Pod's own DNS, network and files, and throw Unavailable.
import { parseDuration } from '../../lib/duration.ts';
import { isObject, readJson } from '../../lib/json.ts';
import { hostHeader, parseUrl } from '../../lib/url.ts';
import { isTimeout, parseAddress, REDIS_PORT, type Counter, type Dependency } from '../../oci/application.ts';
import { DEFAULT_TIMEOUT } from '../../api/image-file/schema.ts';
import { placeholdersIn } from '../../api/image-file/placeholders.ts';
import type { Micros } from '../../sim/env.ts';
import { findHost } from '../../unix/commands/find-host.ts';
import type { Task } from '../../unix/task.ts';
import type { Visit } from '../apps/service.ts';
import { ask, reach, type NoAnswer } from '../common/client.ts';
import { sync } from '../common/server.ts';
import { escapeInUrl, render, Unavailable, withFile } from './template.ts';

interface Address {
  readonly host: string;
  readonly port: number;
}

/** Fills in an address or a path, for which a missing variable is an error. */
function locate<T>(visit: Visit, template: string, parse: (text: string) => T | undefined): T {
  const unset = placeholdersIn(template).find(
    ({ kind, name, fallback }) => kind === 'env' && fallback === undefined && !visit.task.vars.get(name),
  );
  if (unset !== undefined) throw new Unavailable(`the environment variable ${unset.name} is not set`);
  const text = render(template, { visit }, escapeInUrl);
  const parsed = parse(text);
  if (parsed === undefined) throw new Unavailable(`invalid address "${text.replace(/^(\w+:\/\/)?.*@/, '$1…@')}"`);
  return parsed;
}

async function lookUpHost(task: Task, host: string, timeout: string): Promise<string> {
  const found = task.env.deferred<string | undefined>();
  let problem = 'the DNS lookup failed';
  const cancel = task.env.after(parseDuration(timeout), () => {
    problem = `the DNS lookup timed out after ${timeout}`;
    found.resolve(undefined);
  });
  findHost(task, host, async () => void (problem = 'no such host')).then(found.resolve, found.reject);
  const ip = await found.promise.finally(cancel);
  if (ip === undefined) throw new Unavailable(`${host}: ${problem}`);
  return ip;
}

const isNoAnswer = (answer: unknown): answer is NoAnswer => isObject(answer) && 'failure' in answer;

/** The DNS lookup and the exchange share one timeout. */
async function contact<T>(
  visit: Visit,
  { host, port }: Address,
  timeoutTemplate = DEFAULT_TIMEOUT,
  exchange: (ip: string, remaining: Micros) => Promise<T | NoAnswer>,
): Promise<T> {
  const { task } = visit;
  const timeout = render(timeoutTemplate, { visit });
  if (!isTimeout(timeout)) throw new Unavailable(`invalid timeout "${timeout}": use a duration from 1ms to 60s`);
  const deadline = task.env.uptime() + parseDuration(timeout);
  const ip = await lookUpHost(task, host, timeout);
  const answer = await exchange(ip, Math.max(1, deadline - task.env.uptime()));
  if (!isNoAnswer(answer)) return answer;
  const problem = answer.failure === 'timeout' ? `timed out after ${timeout}` : answer.text.toLowerCase();
  throw new Unavailable(`${host}:${port}: ${problem}`);
}

/** Returns the body of the reply, or `connected` for a TCP dependency. */
export async function callDependency(visit: Visit, { url, tcp = '', timeout }: Dependency): Promise<string> {
  const { task } = visit;
  if (url === undefined) {
    const address = locate(visit, tcp, parseAddress);
    await contact(visit, address, timeout, (ip, remaining) => reach(task, ip, address.port, remaining));
    return 'connected';
  }
  const target = locate(visit, url, parseUrl);
  const request = { method: 'GET', path: target.path, headers: { host: hostHeader(target) } };
  const reply = await contact(visit, target, timeout, (ip, remaining) =>
    ask(task, ip, target.port, request, remaining),
  );
  if (reply.status >= 400) throw new Unavailable(`${target.host}:${target.port}: responded with ${reply.status}`);
  return reply.body.replace(/\n$/, '');
}

async function countInRedis(
  visit: Visit,
  { redis = '', timeout }: Counter,
  argv: readonly [command: string, key: string],
): Promise<string> {
  const { task } = visit;
  const address = locate(visit, redis, (text) => parseAddress(text, REDIS_PORT));
  const request = { method: argv[0], path: argv[1], body: JSON.stringify(argv) };
  const { body } = await contact(visit, address, timeout, (ip, remaining) =>
    ask(task, ip, address.port, request, remaining),
  );
  const reply = readJson(body);
  if (reply === null) return '0';
  if (typeof reply === 'string' || typeof reply === 'number') return String(reply);
  const problem = isObject(reply) && typeof reply['error'] === 'string' ? reply['error'] : 'not a Redis reply';
  throw new Unavailable(`${address.host}:${address.port}: ${problem}`);
}

async function countInFile(visit: Visit, file: string, increments: boolean): Promise<string> {
  const { task } = visit;
  const path = locate(visit, file, (text) => task.path(text));
  const stored = withFile(path, () => (task.fs.kind(path) === undefined ? '' : task.fs.read(path))).trim();
  if (!/^\d{0,15}$/.test(stored)) throw new Unavailable(`${path}: the file doesn't contain a count`);
  const count = Number(stored) + (increments ? 1 : 0);
  if (increments) {
    withFile(path, () => task.fs.write(path, `${count}\n`));
    await task.wait(sync(task));
  }
  return String(count);
}

/** The counters in each server's memory. */
const memories = new WeakMap<Task, Map<string, number>>();

/** Returns a counter's value, after increasing it if `increments` is set. */
export async function count(visit: Visit, name: string, counter: Counter, increments: boolean): Promise<string> {
  if (counter.redis !== undefined) return countInRedis(visit, counter, [increments ? 'INCR' : 'GET', name]);
  if (counter.file !== undefined) return countInFile(visit, counter.file, increments);
  const memory = memories.get(visit.task) ?? new Map<string, number>();
  const value = (memory.get(name) ?? 0) + (increments ? 1 : 0);
  memories.set(visit.task, memory.set(name, value));
  return String(value);
}
