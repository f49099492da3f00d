import { textToBase64 } from '../../../lib/base64.ts';
import { limitText, MEBIBYTE } from '../../../lib/limits.ts';
import type { FailureResult, LoadFailure } from '../../../sim/browser-notes.ts';
import { continueUnder } from '../../../sim/continue-under.ts';
import { SECOND, SYSTEM_AUTHORITIES } from '../../../sim/env.ts';
import { RpcFailure, type HttpResponse } from '../../../sim/net/http.ts';
import { fetchUrl, redirectOf } from '../../../unix/commands/fetch.ts';
import { findHost, loopbackFor } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import { formatAddress, originOf, resolve, type Address } from './address.ts';
import { MAX_PAGE_SIZE, MAX_REDIRECTS } from './limits.ts';

const CONNECT_TIMEOUT = 5 * SECOND;
const RESPONSE_TIMEOUT = 30 * SECOND;
const USER_AGENT = 'Mozilla/5.0 (X11; Linux x86_64) Kubarium';
const ACCEPT = {
  page: 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8',
  style: 'text/css,*/*;q=0.1',
  image: 'image/webp,image/svg+xml,image/*,*/*;q=0.8',
};

export type Destination = keyof typeof ACCEPT;

export interface PageRequest {
  readonly address: Address;
  /** The encoded fields of a POST request. */
  readonly form?: string;
}

export interface Failure extends FailureResult {
  /** The certificate that the user may decide to trust. */
  readonly rejected?: { readonly host: string; readonly pem: string };
}

/** The last request of a chain of redirects. Header names are in lower case. */
export interface Fetched {
  readonly request: PageRequest;
  readonly cause: string;
  readonly response: HttpResponse | Failure;
}

export const failure = (reason: LoadFailure, detail?: string): Failure => ({
  kind: 'failure',
  reason,
  ...(detail !== undefined && { detail }),
});

/** What the browser remembers between loads. */
export class Profile {
  /** `user:password` by origin. */
  readonly logins = new Map<string, string>();
  /** The certificate that the user has accepted, by host. */
  readonly trusted = new Map<string, string>();
}

/** Sends the requests of one load, each over a new connection and under a cause of its own. */
export class Client {
  readonly task: Task;
  readonly #profile: Profile;
  /** What started the load. */
  readonly #trigger: string | undefined;

  constructor(task: Task, profile: Profile, trigger: string | undefined) {
    this.task = task;
    this.#profile = profile;
    this.#trigger = trigger;
  }

  /** Follows redirects. `cause` is that of the first request. */
  async fetch(
    first: PageRequest,
    destination: Destination,
    cause = this.step(formatAddress(first.address)),
  ): Promise<Fetched> {
    let request = first;
    for (let redirects = 0; ; redirects++) {
      await continueUnder(this.task.env, cause);
      this.task.checkAlive();
      const response = await this.#send(request, destination);
      const location = 'kind' in response ? undefined : redirectOf(response);
      if ('kind' in response || location === undefined) return { request, cause, response };
      const address = resolve(location, request.address);
      if (address === undefined) return { request, cause, response: failure('invalid-url') };
      if (redirects === MAX_REDIRECTS) return { request, cause, response: failure('too-many-redirects') };
      // Only 307 and 308 repeat a POST.
      request = response.status >= 307 ? { ...request, address } : { address };
      cause = this.step(formatAddress(address));
    }
  }

  /** Records a request as a cause. */
  step(url: string): string {
    const { env } = this.task;
    return env.because(this.#trigger, () => env.step({ by: 'visitor', url, browser: true }));
  }

  async #send(request: PageRequest, destination: Destination): Promise<HttpResponse | Failure> {
    const { address, form } = request;
    let reason: LoadFailure = 'unknown-name';
    const ip =
      loopbackFor(address.host) ?? (await findHost(this.task, address.host, undefined, () => (reason = 'dns-timeout')));
    if (ip === undefined) return failure(reason);
    try {
      const response = await fetchUrl(this.task, {
        method: form === undefined ? 'GET' : 'POST',
        url: address,
        ip,
        headers: this.#headers(request, destination),
        body: form ?? '',
        timeout: RESPONSE_TIMEOUT,
        connectTimeout: CONNECT_TIMEOUT,
        tls: { authorities: SYSTEM_AUTHORITIES },
      });
      if (response.body.length > MAX_PAGE_SIZE)
        return failure('too-large', `${limitText(`${MAX_PAGE_SIZE / MEBIBYTE} MiB for a page`)}.`);
      const headers = Object.entries(response.headers).map(([name, value]) => [name.toLowerCase(), value] as const);
      return { ...response, headers: Object.fromEntries(headers) };
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      return failure(reasonOf(error));
    }
  }

  #headers({ address, form }: PageRequest, destination: Destination): Record<string, string> {
    const { logins } = this.#profile;
    if (address.login !== undefined) logins.set(originOf(address), address.login);
    const login = logins.get(originOf(address));
    return {
      'user-agent': USER_AGENT,
      accept: ACCEPT[destination],
      ...(login !== undefined && { authorization: `Basic ${textToBase64(login)}` }),
      ...(form !== undefined && {
        'content-type': 'application/x-www-form-urlencoded',
        'content-length': String(form.length),
      }),
    };
  }
}

function reasonOf({ reason, definite, tls }: RpcFailure): LoadFailure {
  if (tls !== undefined) return 'tls';
  if (reason === 'timeout') return definite ? 'connect-timeout' : 'response-timeout';
  return reason === 'cancelled' ? 'reset' : reason;
}
