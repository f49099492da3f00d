// The client's requests and tables. Models command/base.go and command/format.go of hashicorp/vault.
import { isObject } from '../../../lib/json.ts';
import type { HttpResponse } from '../../../sim/net/http.ts';
import { readAll } from '../../../unix/pipe.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';

export type Values = Readonly<Record<string, unknown>>;

export const tokenFile = (task: Task): string => `${task.vars.get('HOME') ?? '/root'}/.vault-token`;

/** A failed request. Its text is for the user. */
export class Failure extends Error {}

export class Client {
  readonly task: Task;
  readonly words: readonly string[];
  readonly #options = new Map<string, string>();

  constructor(task: Task) {
    this.task = task;
    const [, ...given] = task.argv;
    this.words = given.filter((word) => !/^-[a-z]/.test(word));
    for (const word of given) {
      const [, name = '', value = 'true'] = /^--?([a-z][\w-]*)(?:=([\s\S]*))?$/.exec(word) ?? [];
      if (name !== '') this.#options.set(name, value);
    }
  }

  option(name: string): string | undefined {
    return this.#options.get(name);
  }

  async request(method: string, path: string, body?: unknown, doing = ''): Promise<HttpResponse> {
    const { task } = this;
    const url = new URL(this.option('address') ?? task.vars.get('VAULT_ADDR') ?? 'https://127.0.0.1:8200');
    const file = tokenFile(task);
    const stored = task.fs.kind(file) === 'file' ? task.fs.read(file).trim() : '';
    const headers = { host: url.host, 'x-vault-token': task.vars.get('VAULT_TOKEN') ?? stored };
    const reply = await ask(task, url.hostname, url.port || '8200', {
      method,
      path: `/v1/${path}`,
      headers,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
    const place = `${url.origin}/v1/${path}`;
    const prefix = doing === '' ? '' : `${doing}: `;
    if ('failure' in reply)
      throw new Failure(
        `${prefix}${method.charAt(0)}${method.slice(1).toLowerCase()} "${place}": dial tcp ${reply.ip}:${url.port || '8200'}: connect: ${reply.text.toLowerCase()}`,
      );
    if (reply.status < 400 || reply.status === 404) return reply;
    const errors: readonly string[] = JSON.parse(reply.body).errors;
    const list = errors.map((error) => `* ${error}`).join('\n');
    throw new Failure(
      `${prefix}Error making API request.\n\nURL: ${method} ${place}\nCode: ${reply.status}. Errors:\n\n${list}`,
    );
  }

  /** Prints a table, one field or JSON, as the flags say. */
  async show(values: Values, whole: unknown = values): Promise<void> {
    const field = this.option('field');
    if (field !== undefined) return this.task.print(`${shown(values[field])}${this.task.tty ? '\n' : ''}`);
    if (this.option('format') === 'json') return this.task.print(`${JSON.stringify(whole, undefined, 2)}\n`);
    return this.task.print(table(Object.entries(values)));
  }
}

function shown(value: unknown): string {
  if (value === null) return '<nil>';
  if (Array.isArray(value)) return `[${value.map((each) => JSON.stringify(each)).join(' ')}]`;
  if (isObject(value))
    return `map[${Object.entries(value)
      .map(([name, inner]) => `${name}:${shown(inner)}`)
      .join(' ')}]`;
  return value === '' ? 'n/a' : String(value);
}

export function table(
  rows: readonly (readonly [string, unknown])[],
  head: readonly [string, string] = ['Key', 'Value'],
): string {
  const rule = head.map((name) => '-'.repeat(name.length)) as [string, string];
  const lines = [head, rule, ...rows];
  const width = Math.max(...lines.map(([name]) => name.length)) + 4;
  return lines.map(([name, value]) => `${name.padEnd(width)}${shown(value)}\n`).join('');
}

/** A title between equality signs, so that the line is about as long as `width`. */
export function heading(text: string, width: number): string {
  const free = width - text.length - 2;
  const sign = '='.repeat(free <= 0 ? 2 : Math.ceil(free / 2));
  return `${sign} ${text} ${sign}`;
}

export const sorted = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1)));

/** `key=value`, `key=@file` and `-` for JSON on the standard input. */
export async function dataOf({ task }: Client, pairs: readonly string[]): Promise<Values> {
  const values: Record<string, unknown> = {};
  for (const pair of pairs) {
    if (pair === '-') Object.assign(values, JSON.parse(await readAll(task.stdin)));
    const [, name = '', value = ''] = /^([^=]+)=([\s\S]*)$/.exec(pair) ?? [];
    if (name !== '')
      values[name] = value.startsWith('@')
        ? task.fs.read(task.path(value.slice(1)))
        : value === '-'
          ? await readAll(task.stdin)
          : value;
  }
  return values;
}

export const duration = (seconds: number): string =>
  seconds % 3600 === 0 ? `${seconds / 3600}h` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
