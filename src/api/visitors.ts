import { isObject } from '../lib/json.ts';
import { parseUrl, type Url } from '../lib/url.ts';

/** The machine of all visitors. The laptop manages them through its port. The machine also resolves names for the others. */
export const Internet = { host: 'internet', ip: '203.0.113.10', process: 'internet/internet', port: 8089 } as const;

/** Somebody on the internet opens an address, once or regularly. */
export interface Visit {
  /** With `tcp://HOST:PORT`, the visitor only connects. */
  readonly url: string;
  /** Milliseconds from one visit to the next. Without it, there is only one. */
  readonly every?: number;
  /** `HOST:PORT:ADDRESS`, as curl's option of this name: the address of a name that no name server knows. */
  readonly resolve?: string;
  /** Milliseconds after which the visitor gives up an attempt. */
  readonly timeout?: number;
  /** Further attempts after a failure. Each begins at once. */
  readonly retries?: number;
  /** The address of a node that forwards the packets. The visitor then asks the cluster's DNS for names. */
  readonly via?: string;
}

/** `stop`: the URL of regular visits, or `all`. */
export type VisitorsInput = Visit | { readonly stop: string };

/** The answer to `GET /visitors`. */
export interface VisitorState extends Visit {
  readonly answered: number;
  readonly failed: number;
  /** These count as answered too. */
  readonly slow: number;
  /** The result of the last visit: `200 in 11 ms`. */
  readonly last?: string;
}

interface Ending {
  readonly status?: number;
  readonly connected?: true;
}

/** A server's error is no answer for a visitor. */
export function isAnswered({ status, connected }: Ending): boolean {
  return connected ?? (status !== undefined && status < 500);
}

const TCP = 'tcp://';

export const onlyConnects = (url: string): boolean => url.startsWith(TCP);

export function parseVisitUrl(url: string): Url | undefined {
  return parseUrl(onlyConnects(url) ? (/^[^/?]+:\d+$/.exec(url.slice(TCP.length))?.[0] ?? '') : url);
}

/** Visits a second to one address, and to all together. */
export const MAX_RATE = 200;
export const MAX_TOTAL_RATE = 400;
export const MAX_WAITING_VISITS = 10_000;
export const MAX_RETRIES = 10;
/** Milliseconds. */
export const MAX_TIMEOUT = 60_000;
export const DEFAULT_TIMEOUT = 10_000;
export const MOST_VISITORS = 100;

/** Undefined: not an input for visitors. */
export function parseVisitorsInput(text: string): VisitorsInput | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isObject(value)) return undefined;
  const { url, every, resolve, timeout, retries, via, stop } = value;
  if (typeof stop === 'string') return { stop };
  if (typeof url !== 'string') return undefined;
  return {
    url,
    ...(typeof every === 'number' ? { every } : {}),
    ...(typeof resolve === 'string' && resolve !== '' ? { resolve } : {}),
    ...(typeof timeout === 'number' ? { timeout } : {}),
    ...(typeof retries === 'number' ? { retries } : {}),
    ...(typeof via === 'string' ? { via } : {}),
  };
}

/** The words of the command `visit` after the URL, each with a space before it. */
export function optionsText({ every, timeout, retries, via }: Visit): string {
  const option = (name: string, value?: number | string, unit = ''): string =>
    value ? ` ${name} ${value}${unit}` : '';
  const limit =
    timeout && timeout % 1000 === 0 ? option('timeout', timeout / 1000, 's') : option('timeout', timeout, 'ms');
  return option('every', every, 'ms') + limit + option('retries', retries) + option('via', via);
}

const isOutside = (value: number | undefined, least: number, most: number): boolean =>
  value !== undefined && !(Number.isSafeInteger(value) && value >= least && value <= most);

/** Returns the mistake in a visit, or undefined if the visit is valid. */
export function mistakeIn({ url, every, resolve, timeout, retries, via }: Visit): string | undefined {
  if (parseVisitUrl(url) === undefined)
    return `URL rejected: ${JSON.stringify(url)} is no address such as ${onlyConnects(url) ? 'tcp://10.0.0.21:30080' : 'http://10.0.0.21:30080/'}`;
  if (isOutside(every, 1000 / MAX_RATE, Infinity))
    return `the interval must be at least ${1000 / MAX_RATE}ms, which is ${MAX_RATE} visits a second`;
  if (isOutside(timeout, 1, MAX_TIMEOUT)) return `the timeout must be between 1ms and ${MAX_TIMEOUT / 1000}s`;
  if (isOutside(retries, 0, MAX_RETRIES)) return `the number of retries must be between 0 and ${MAX_RETRIES}`;
  if (resolve !== undefined && !/^[^:\s]+:\d+:\d+\.\d+\.\d+\.\d+$/.test(resolve))
    return `${JSON.stringify(resolve)} is not HOST:PORT:ADDRESS`;
  if (via !== undefined && !/^\d+\.\d+\.\d+\.\d+$/.test(via))
    return `"via" needs the address of a node such as 10.0.0.21, not ${JSON.stringify(via)}`;
  return undefined;
}

/** Microseconds. An answer that takes longer is slow. */
export const SLOW_AFTER = 1_000_000;

export type VisitOutcome = 'served' | 'slow' | 'failed';

/** The rule by which drills and lessons grade a request: any status below 500 counts as an answer. Texts use `resultOf`. */
export function outcomeOf(visit: Ending & { readonly took: number }): VisitOutcome {
  if (!isAnswered(visit)) return 'failed';
  return visit.took > SLOW_AFTER ? 'slow' : 'served';
}

export const isClientError = ({ status = 0 }: Ending): boolean => status >= 400 && status < 500;

/** Visitors don't follow redirects, so nobody knows whether the page behind one works. */
export const isRedirect = ({ status = 0 }: Ending): boolean => status >= 300 && status < 400;

/** `rejected`: the server answered in time, but with a 4xx status. That may be an outage, or just what the address is meant to do. */
export type RequestResult = VisitOutcome | 'rejected';

export function resultOf(visit: Ending & { readonly took: number }): RequestResult {
  const outcome = outcomeOf(visit);
  return outcome === 'served' && isClientError(visit) ? 'rejected' : outcome;
}
