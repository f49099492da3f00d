import { textToBase64 } from '../../../lib/base64.ts';
import type { FailureResult, LoadFailure } from '../../../sim/browser-notes.ts';
import { continueUnder } from '../../../sim/continue-under.ts';
import { SECOND, SYSTEM_AUTHORITIES } from '../../../sim/env.ts';
import { NO_TLS, RpcFailure, type HttpResponse } from '../../../sim/net/http.ts';
import { fetchUrl, redirectOf } from '../../../unix/commands/fetch.ts';
import { findHost, loopbackFor, unknownSiteHint } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import { formatAddress, originOf, resolve, type Address } from './address.ts';
import { describeUntrusted, fetchCertificate } from './certificate.ts';
import { CookieJar } from './cookies.ts';
import { MAX_PAGE_SIZE, MAX_REDIRECTS, PAGE_TOO_LARGE } from './limits.ts';

const CONNECT_TIMEOUT = 5 * SECOND;
const RESPONSE_TIMEOUT = 30 * SECOND;
const USER_AGENT = 'Mozilla/5.0 (X11; Linux x86_64) Kubarium';
const ACCEPT = {
  page: 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8',
  style: 'text/css,*/*;q=0.1',
  image: 'image/webp,image/svg+xml,image/*,*/*;q=0.8',
};

type Destination = keyof typeof ACCEPT;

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
  /** The certificates that the user has accepted, by host. */
  readonly trusted = new Map<string, readonly string[]>();
  readonly cookies = new CookieJar();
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
  async request(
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
      if (redirects === MAX_REDIRECTS)
        return {
          request,
          cause,
          response: failure('too-many-redirects', `The browser follows at most ${MAX_REDIRECTS} redirects.`),
        };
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
    const { address } = request;
    const { host } = address;
    let unresolved = failure('unknown-name', unknownSiteHint(this.task, host));
    const onTimeout = (): void => void (unresolved = failure('dns-timeout'));
    const ip = loopbackFor(host) ?? (await findHost(this.task, host, undefined, onTimeout));
    if (ip === undefined) return unresolved;
    try {
      return await this.#exchange(request, ip, destination);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      if (error.tls === undefined || !address.secure) return failure(reasonOf(error));
      const pem = error.tls === NO_TLS ? undefined : await fetchCertificate(this.task, address, ip, CONNECT_TIMEOUT);
      return this.#reject(host, pem) ?? failure('tls');
    }
  }

  async #exchange(request: PageRequest, ip: string, destination: Destination): Promise<HttpResponse | Failure> {
    const { address, form } = request;
    const { trusted, cookies } = this.#profile;
    let certificate: string | undefined;
    const response = await fetchUrl(this.task, {
      method: form === undefined ? 'GET' : 'POST',
      url: address,
      ip,
      headers: this.#headers(request, destination),
      body: form ?? '',
      timeout: RESPONSE_TIMEOUT,
      connectTimeout: CONNECT_TIMEOUT,
      // The transport knows no exceptions, so the browser checks the certificate of such a host itself.
      tls: trusted.has(address.host) ? {} : { authorities: SYSTEM_AUTHORITIES },
      seen: (shown) => (certificate = shown),
    });
    const rejection = address.secure && trusted.has(address.host) ? this.#reject(address.host, certificate) : undefined;
    if (rejection !== undefined) return rejection;
    if (response.body.length > MAX_PAGE_SIZE) return failure('too-large', `${PAGE_TOO_LARGE}.`);
    const headers = Object.fromEntries(
      Object.entries(response.headers).map(([name, value]) => [name.toLowerCase(), value]),
    );
    cookies.store(headers['set-cookie'] ?? '', address, this.task.env.now());
    return { ...response, headers };
  }

  /** Returns undefined if the certificate is valid, or if the user has accepted it. */
  #reject(host: string, pem: string | undefined): Failure | undefined {
    if (pem === undefined || this.#profile.trusted.get(host)?.includes(pem)) return undefined;
    const certificate = describeUntrusted(pem, host, this.task.env.now());
    return certificate && { ...failure('certificate'), certificate, rejected: { host, pem } };
  }

  #headers({ address, form }: PageRequest, destination: Destination): Record<string, string> {
    const { logins, cookies } = this.#profile;
    const cookie = cookies.headerFor(address, this.task.env.now());
    if (address.login !== undefined) logins.set(originOf(address), address.login);
    const login = logins.get(originOf(address));
    return {
      'user-agent': USER_AGENT,
      accept: ACCEPT[destination],
      ...(cookie !== '' && { cookie }),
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
