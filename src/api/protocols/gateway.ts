import { standsForBytes } from '../../lib/byte-text.ts';
import { isObject } from '../../lib/json.ts';

/** The gateway's host and process in the simulated network, and what runs there. Recordings and traces hold these names. */
export const GatewayHost = { host: 'door', ip: '10.0.0.3', process: 'door/door', program: 'door' } as const;

/** The page's dashboard asks the API server through this process of the laptop. Its inputs and outputs are those of the gateway. */
export const Dashboard = { process: 'laptop/dashboard', program: 'dashboard' } as const;

type Headers = Readonly<Record<string, string>>;

/**
 * The actions of real clients, as inputs of the run. `id` names an exchange, `conn` the client's connection. Strings stand for bytes as in
 * byte-text.ts. Each message is a line of JSON. A body follows it as it is.
 */
export type GatewayInput =
  | {
      readonly t: 'request';
      readonly id: number;
      readonly conn: number;
      /** PEM. Only in the first request of a connection, if its client has a certificate. TLS has proved that it has the key. */
      readonly certificate?: string;
      readonly method: string;
      readonly path: string;
      readonly headers: Headers;
      readonly body: string;
    }
  /** More from the client on a channel of an upgraded exchange, and its end. */
  | { readonly t: 'data'; readonly id: number; readonly channel: number; readonly data: string }
  | { readonly t: 'end'; readonly id: number }
  /** The client gave this exchange up, or was cut off; `why` is for the reader of the recording. */
  | { readonly t: 'cancel'; readonly id: number; readonly why: string }
  /** The client's connection is gone, with all that was going on over it. */
  | { readonly t: 'gone'; readonly conn: number };

/** The gateway prints these messages for the world outside, in the same form. */
export type GatewayOutput =
  /** The process started (again): whatever was going on before is lost. */
  | { readonly t: 'started' }
  | {
      readonly t: 'answer';
      readonly id: number;
      readonly status: number;
      readonly headers: Headers;
      readonly body: string;
    }
  | { readonly t: 'head'; readonly id: number; readonly status: number; readonly headers: Headers }
  | { readonly t: 'data'; readonly id: number; readonly channel: number; readonly data: string }
  | { readonly t: 'end'; readonly id: number }
  /** The cluster could not be reached, or went away. `definite`: the request had no effect. */
  | { readonly t: 'fail'; readonly id: number; readonly definite: boolean; readonly text: string };

export function gatewayInputText(input: GatewayInput): string {
  if (input.t !== 'request') return JSON.stringify(input);
  const { body, ...head } = input;
  return withBody(head, body);
}

export function gatewayOutputText(output: GatewayOutput): string {
  if (output.t !== 'answer') return JSON.stringify(output);
  const { body, ...head } = output;
  return withBody(head, body);
}

/** A WebSocket does not keep the lone surrogates that stand for bytes, so JSON escapes them. */
function withBody(head: object, body: string): string {
  if (body === '') return JSON.stringify(head);
  return standsForBytes(body) ? JSON.stringify({ ...head, body }) : `${JSON.stringify(head)}\n${body}`;
}

/** Reads an input of the gateway; undefined when it is none (a recording may hold anything). */
export function parseGatewayInput(text: string): GatewayInput | undefined {
  const { line, rest } = split(text);
  const value = parseObject(line);
  if (value === undefined) return undefined;
  const number = (name: string): number | undefined => {
    const found = value[name];
    return typeof found === 'number' && Number.isSafeInteger(found) ? found : undefined;
  };
  const string = (name: string): string | undefined => {
    const found = value[name];
    return typeof found === 'string' ? found : undefined;
  };
  const [id, conn] = [number('id'), number('conn')];
  switch (value['t']) {
    case 'request': {
      const [method, path, headers] = [string('method'), string('path'), headersOf(value['headers'])];
      if (id === undefined || conn === undefined || method === undefined || path === undefined) return undefined;
      const certificate = string('certificate');
      return {
        t: 'request',
        id,
        conn,
        ...(certificate === undefined ? {} : { certificate }),
        method,
        path,
        headers,
        body: string('body') ?? rest,
      };
    }
    case 'data':
      return id === undefined
        ? undefined
        : { t: 'data', id, channel: number('channel') ?? 0, data: string('data') ?? '' };
    case 'end':
      return id === undefined ? undefined : { t: 'end', id };
    case 'cancel':
      return id === undefined ? undefined : { t: 'cancel', id, why: string('why') ?? '' };
    case 'gone':
      return conn === undefined ? undefined : { t: 'gone', conn };
    default:
      return undefined;
  }
}

/** Reads a message that the process printed. Our own program wrote it, so only its shape as JSON is checked. */
export function parseGatewayOutput(text: string): GatewayOutput | undefined {
  const { line, rest } = split(text);
  const value = parseObject(line);
  if (value === undefined || typeof value['t'] !== 'string') return undefined;
  return (value['t'] === 'answer' ? { body: rest, ...value } : value) as GatewayOutput;
}

function split(text: string): { readonly line: string; readonly rest: string } {
  const end = text.indexOf('\n');
  return end < 0 ? { line: text, rest: '' } : { line: text.slice(0, end), rest: text.slice(end + 1) };
}

function parseObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function headersOf(value: unknown): Headers {
  if (!isObject(value)) return {};
  const headers: Record<string, string> = {};
  for (const [name, text] of Object.entries(value)) if (typeof text === 'string') headers[name] = text;
  return headers;
}
