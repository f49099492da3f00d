import { textToBase64 } from '../../lib/base64.ts';
import { followUrl, formatUrl, hostHeader, parseUrl, resolvedBy, type Url } from '../../lib/url.ts';
import { SECOND, SYSTEM_AUTHORITIES, type Micros } from '../../sim/env.ts';
import { RpcFailure, type HttpResponse } from '../../sim/net/http.ts';
import { readAll, Pipe } from '../pipe.ts';
import type { Command, Task } from '../task.ts';
import { cipherOf, fetchUrl, headerLines, headText, redirectOf, tellOfMissingFile, type Fetch } from './fetch.ts';
import { findSite, loopbackFor } from './find-host.ts';
import { parseOptions, withLetters, type Options } from './options.ts';
import { givenHeaders } from './wget.ts';
import { checked } from './usage/checked.ts';

/** Long options without a letter in curl get a sign. */
const LETTERS: Readonly<Record<string, string>> = {
  'fail-with-body': 'f',
  'no-progress-meter': '#',
  'data-ascii': 'd',
  'tlsv1.0': '0',
  'tlsv1.1': '1',
  'tlsv1.2': '2',
  'tlsv1.3': '3',
  'tls-max': '_',
  'connect-timeout': '5',
  'data-raw': '7',
  'data-binary': '8',
  'data-urlencode': '9',
  cacert: '@',
  key: '%',
  resolve: '&',
  interface: ',',
  retry: '=',
  'retry-delay': '+',
  'retry-connrefused': '^',
  'retry-all-errors': '!',
  url: '~',
};
const FLAGS = 'sSfiIkLvVGO#0123^!';
const WITH_VALUE = 'moXHdFTuAebcDwE5789@%&,=+_~';
/** By their minor numbers. */
const TLS_VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'];

/** Linux gives up a connection after six more SYN packets. */
const SYN_TIMEOUT: Micros = 127 * SECOND;
const MOST_REDIRECTIONS = 50;
/** Answers after which `--retry` tries again. */
const TEMPORARY: readonly number[] = [408, 429, 500, 502, 503, 504];

class CurlError extends Error {
  readonly code: number;
  constructor(code: number, text: string) {
    super(text);
    this.code = code;
  }
}

/** The lines of `curl -v` about a certificate. */
type Describe = (certificate: string) => Promise<readonly string[]>;

export const curlWith = (describe?: Describe): Command =>
  checked('curl', async (task) => {
    const options = parseOptions(withLetters(task.argv.slice(1), LETTERS), FLAGS, WITH_VALUE);
    if (!/^(?:1\.[0-3]|default)$/.test(options.values.get('_') ?? 'default') || offeredVersions(options).length === 0) {
      await task.printError(
        `curl: option --tls-max: is badly used here\ncurl: try 'curl --help' or 'curl --manual' for more information\n`,
      );
      return 2;
    }
    if (options.flags.has('V')) {
      await task.print(
        'curl 8.14.1 (x86_64-pc-linux-gnu) libcurl/8.14.1 OpenSSL/3.5.1 zlib/1.3.1\nRelease-Date: 2025-06-04\n',
      );
      return 0;
    }
    const addresses = [...(options.repeated.get('~') ?? []), ...options.operands];
    if (addresses.length === 0) {
      await task.printError("curl: (2) no URL specified\ncurl: try 'curl --help' for more information\n");
      return 2;
    }
    let code = 0;
    for (const [index, address] of addresses.entries())
      code = await new Transfer(task, options, index, describe).run(address);
    return code;
  });

export const curl = curlWith();

/** `--tlsv1.2` names the oldest version, and `--tls-max` the newest. */
function offeredVersions({ flags, values }: Options): readonly string[] {
  const oldest = [...flags].findLast((flag) => '0123'.includes(flag)) ?? 0;
  return TLS_VERSIONS.slice(Number(oldest), Number(values.get('_')?.split('.')[1] ?? 3) + 1);
}

/** One address with its redirections and repetitions. */
class Transfer {
  readonly #task: Task;
  readonly #options: Options;
  readonly #index: number;
  readonly #certificateLines: Describe | undefined;
  readonly #startedAt: Micros;
  /** Facts for `--write-out`. */
  #url = '';
  #ip = '';
  #port = 0;
  #redirections = 0;
  #answer: HttpResponse | undefined;
  #sent = 0;
  /** Between the parts of a form. */
  #boundary = '';

  constructor(task: Task, options: Options, index: number, describe: Describe | undefined) {
    this.#certificateLines = describe;
    this.#task = task;
    this.#options = options;
    this.#index = index;
    this.#startedAt = task.env.uptime();
  }

  async run(address: string): Promise<number> {
    let code = 0;
    try {
      await this.#meter();
      const answer = (this.#answer = await this.#patiently(address));
      const isMissing = await tellOfMissingFile(this.#task, answer, this.#hasMeter ? '\n' : '');
      if (isMissing || (this.#options.flags.has('f') && answer.status >= 400))
        throw new CurlError(22, `The requested URL returned error: ${answer.status}`);
      await this.#save(answer);
    } catch (error) {
      if (!(error instanceof CurlError)) throw error;
      code = error.code;
      await this.#meter(0);
      if (!this.#has('s') || this.#has('S')) await this.#task.printError(`curl: (${code}) ${error.message}\n`);
    }
    const text = this.#writeOut(this.#options.values.get('w') ?? '');
    if (text !== '') await this.#task.print(text);
    return code;
  }

  #has(flag: string): boolean {
    return this.#options.flags.has(flag);
  }

  get #toTerminal(): boolean {
    return this.#task.tty && !(this.#task.stdout instanceof Pipe) && this.#file === undefined;
  }

  /** A terminal that shows the answer has no place for numbers. */
  get #hasMeter(): boolean {
    return !this.#has('s') && !this.#toTerminal;
  }

  get #file(): string | undefined {
    if (!this.#has('O')) return this.#options.repeated.get('o')?.[this.#index];
    return this.#url
      .replace(/[?#].*$/, '')
      .split('/')
      .at(-1);
  }

  async #meter(received?: number): Promise<void> {
    if (!this.#hasMeter) return;
    if (received === undefined)
      return this.#task.printError(
        '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
          '                                 Dload  Upload   Total   Spent    Left  Speed\n' +
          meterLine(0, 0, 0),
      );
    await this.#task.printError(`${meterLine(received, this.#sent, this.#took)}\n`);
  }

  get #took(): Micros {
    return this.#task.env.uptime() - this.#startedAt;
  }

  /** `--retry` repeats after a temporary problem. The pause doubles each time. */
  async #patiently(address: string): Promise<HttpResponse> {
    let left = Number(this.#options.values.get('=') ?? 0);
    const delay = Number(this.#options.values.get('+') ?? 0);
    for (let pause = delay || 1; ; pause = delay || pause * 2) {
      let problem: string;
      try {
        const answer = await this.#follow(address);
        if (left === 0 || !TEMPORARY.includes(answer.status)) return answer;
        problem = 'HTTP error';
      } catch (error) {
        if (!(error instanceof CurlError) || left === 0) throw error;
        if (error.code === 28) problem = 'timeout';
        else if (error.code === 7 && this.#has('^')) problem = '(connection refused)';
        else if (this.#has('!')) problem = '(retrying all errors)';
        else throw error;
      }
      const [seconds, retries] = [pause === 1 ? 'second' : 'seconds', left === 1 ? 'retry' : 'retries'];
      if (!this.#has('s'))
        await this.#task.printError(
          `Warning: Problem: ${problem}. Will retry in ${pause} ${seconds}. ${left} ${retries} left.\n`,
        );
      left--;
      await this.#task.sleep(pause * SECOND);
    }
  }

  async #follow(address: string): Promise<HttpResponse> {
    const first = parseUrl(address);
    if (first === undefined) throw new CurlError(3, 'URL rejected: Malformed input to a URL function');
    let url: Url = first;
    let body = await this.#body();
    if (this.#has('G') && body !== undefined) {
      url = { ...url, path: `${url.path}${url.path.includes('?') ? '&' : '?'}${body}` };
      body = undefined;
    }
    const upload = this.#options.values.has('T') ? 'PUT' : body === undefined ? 'GET' : 'POST';
    let method = this.#options.values.get('X') ?? (this.#has('I') ? 'HEAD' : upload);
    for (;;) {
      const answer = await this.#request(url, method, body);
      const link = redirectOf(answer);
      const next: Url | undefined = link === undefined ? undefined : followUrl(url, link);
      if (!this.#has('L') || next === undefined) return answer;
      if (this.#redirections++ === MOST_REDIRECTIONS)
        throw new CurlError(47, `Maximum (${MOST_REDIRECTIONS}) redirects followed`);
      if (this.#has('i') || this.#has('I')) await this.#task.print(headText(answer));
      await this.#say(`* Issue another request to this URL: '${formatUrl(next)}'`);
      if (method === 'POST' && answer.status < 307) [method, body] = ['GET', undefined];
      url = next;
    }
  }

  async #body(): Promise<string | undefined> {
    const { repeated, values } = this.#options;
    const file = values.get('T');
    if (file !== undefined) return this.#read(file);
    const parts: string[] = [];
    for (const text of repeated.get('d') ?? [])
      parts.push(text.startsWith('@') ? (await this.#read(text.slice(1))).replace(/[\r\n]/g, '') : text);
    for (const text of repeated.get('8') ?? [])
      parts.push(text.startsWith('@') ? await this.#read(text.slice(1)) : text);
    parts.push(...(repeated.get('7') ?? []));
    for (const text of repeated.get('9') ?? []) {
      const [, name = '', value = ''] = /^(?:([^=]*)=)?([\s\S]*)$/.exec(text) ?? [];
      parts.push(`${name === '' ? '' : `${name}=`}${encodeURIComponent(value)}`);
    }
    if (repeated.has('F')) return this.#form(repeated.get('F') ?? []);
    return parts.length === 0 ? undefined : parts.join('&');
  }

  /** `-F name=value` and `-F name=@file` */
  async #form(fields: readonly string[]): Promise<string> {
    this.#boundary = `------------------------${this.#task.env.random.hex(22)}`;
    let text = '';
    for (const field of fields) {
      const [, name = '', at = '', value = ''] = /^([^=]*)=(@?)([\s\S]*)$/.exec(field) ?? [];
      const file = at === '' ? '' : `; filename="${value.split('/').at(-1) ?? ''}"`;
      const content = at === '' ? value : await this.#read(value);
      text += `--${this.#boundary}\r\nContent-Disposition: form-data; name="${name}"${file}\r\n\r\n${content}\r\n`;
    }
    return `${text}--${this.#boundary}--\r\n`;
  }

  async #read(file: string): Promise<string> {
    if (file === '-') return readAll(this.#task.stdin);
    const path = this.#task.path(file);
    if (this.#task.fs.kind(path) !== 'file') throw new CurlError(26, `Failed to open ${file}`);
    return this.#task.fs.read(path);
  }

  async #request(url: Url, method: string, body: string | undefined): Promise<HttpResponse> {
    const { values, repeated } = this.#options;
    const given = (repeated.get('&') ?? []).flatMap((option) => resolvedBy(option, url) ?? []);
    const ip = given.at(-1) ?? loopbackFor(url.host) ?? (await findSite(this.#task, url.host));
    if (ip === undefined) throw new CurlError(6, `Could not resolve host: ${url.host}`);
    [this.#url, this.#ip, this.#port, this.#sent] = [formatUrl(url), ip, url.port, body?.length ?? 0];
    const headers = this.#headers(body);
    if (ip !== url.host) await this.#say(`* Host ${url.host}:${url.port} was resolved.\n* IPv6: (none)\n* IPv4: ${ip}`);
    await this.#say(`*   Trying ${ip}:${url.port}...`);
    const dialledAt = this.#task.env.uptime();
    let certificate: string | undefined;
    const [most, setup] = [values.get('m'), values.get('5')].map((text) =>
      text === undefined ? undefined : Number(text) * SECOND,
    );
    try {
      const answer = await fetchUrl(this.#task, {
        method,
        url,
        ip,
        headers,
        body: body ?? '',
        timeout: most ?? 24 * 3600 * SECOND,
        connectTimeout: Math.min(most ?? SYN_TIMEOUT, setup ?? SYN_TIMEOUT),
        tls: this.#tls(),
        from: values.get(','),
        seen: (shown) => (certificate = shown),
      });
      if (this.#has('v') && url.secure) await this.#describeTls(certificate);
      await this.#describe(url, ip, method, headers, answer);
      this.#keepCookies(answer, url);
      return answer;
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      const failure = failureOf(error, url, this.#task.env.uptime() - dialledAt, most ?? setup);
      if (this.#has('v') && error.reason === 'refused') {
        const port = 32_768 + this.#task.env.random.below(28_000);
        const from = `from ${this.#task.env.ip} port ${port}`;
        await this.#say(`* connect to ${ip} port ${url.port} ${from} failed: Connection refused`);
      }
      await this.#say(`* ${failure.message}\n* closing connection #0`);
      throw failure;
    }
  }

  #headers(body: string | undefined): Readonly<Record<string, string>> {
    const { values, repeated } = this.#options;
    const [user, cookies, referer] = [values.get('u'), this.#cookies(), values.get('e')];
    const type =
      this.#boundary === '' ? 'application/x-www-form-urlencoded' : `multipart/form-data; boundary=${this.#boundary}`;
    const all = {
      ...(user === undefined ? {} : { authorization: `Basic ${textToBase64(user)}` }),
      'user-agent': values.get('A') ?? 'curl/8.14.1',
      accept: '*/*',
      ...(referer === undefined ? {} : { referer }),
      ...(cookies === undefined ? {} : { cookie: cookies }),
      ...(body === undefined ? {} : { 'content-length': String(body.length) }),
      ...(body === undefined || values.has('T') ? {} : { 'content-type': type }),
      ...givenHeaders(repeated.get('H')),
    };
    // `-H 'Accept:'` removes a header.
    return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
  }

  /** `-b` names the file of `-c` or gives the cookies themselves. */
  #cookies(): string | undefined {
    const text = this.#options.values.get('b');
    const { fs } = this.#task;
    if (text === undefined || text.includes('=')) return text;
    if (fs.kind(this.#task.path(text)) !== 'file') return undefined;
    const lines = fs.read(this.#task.path(text)).split('\n');
    const pairs = lines.filter((line) => !/^(# |$)/.test(line)).map((line) => line.split('\t').slice(5).join('='));
    return pairs.length === 0 ? undefined : pairs.join('; ');
  }

  #keepCookies({ headers }: HttpResponse, url: Url): void {
    const file = this.#options.values.get('c');
    const cookie = Object.entries(headers).find(([name]) => name.toLowerCase() === 'set-cookie')?.[1];
    if (file === undefined || cookie === undefined) return;
    const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(cookie) ?? [];
    const row = [url.host, 'FALSE', /path=([^;]+)/i.exec(cookie)?.[1] ?? '/', 'FALSE', '0', name, value].join('\t');
    this.#task.fs.write(this.#task.path(file), `# Netscape HTTP Cookie File\n${row}\n`);
  }

  #tls(): Fetch['tls'] {
    const { values } = this.#options;
    const pem = (option: string): string | undefined => {
      const file = values.get(option);
      if (file === undefined) return undefined;
      const path = this.#task.path(file);
      if (this.#task.fs.kind(path) === 'file') return this.#task.fs.read(path);
      if (option === '@')
        throw new CurlError(77, `error setting certificate verify locations:  CAfile: ${file} CApath: none`);
      throw new CurlError(
        58,
        `could not load PEM client certificate from ${file}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`,
      );
    };
    const [certificate, authorities] = [pem('E'), pem('@') ?? SYSTEM_AUTHORITIES];
    const tlsVersions = offeredVersions(this.#options);
    return {
      ...(tlsVersions.length === TLS_VERSIONS.length ? {} : { tlsVersions }),
      ...(this.#has('k') ? {} : { authorities, openssl: true }),
      ...(certificate === undefined ? {} : { credentials: { certificate, key: pem('%') ?? certificate } }),
    };
  }

  async #say(text: string): Promise<void> {
    if (this.#has('v')) await this.#task.printError(`${text}\n`);
  }

  async #describeTls(certificate: string | undefined): Promise<void> {
    const lines = certificate === undefined ? undefined : await this.#certificateLines?.(certificate);
    const version = offeredVersions(this.#options).at(-1) ?? '';
    const result = this.#has('k') ? `result: ${lines?.at(-1) ?? ''}, continuing anyway` : 'ok';
    await this.#say(
      [
        `* SSL connection using ${version} / ${cipherOf(version)} / x25519 / id-ecPublicKey`,
        '* ALPN: server accepted http/1.1',
        ...(lines === undefined
          ? []
          : ['* Server certificate:', ...lines.slice(0, -1), `*  SSL certificate verify ${result}.`]),
      ].join('\n'),
    );
  }

  async #describe(
    url: Url,
    ip: string,
    method: string,
    headers: Readonly<Record<string, string>>,
    answer: HttpResponse,
  ): Promise<void> {
    if (!this.#has('v')) return;
    const sent = headerLines({ host: hostHeader(url), ...headers });
    const lines = (text: string, mark: string): string => text.replace(/\r/g, '').trimEnd().replace(/^/gm, `${mark} `);
    await this.#say(
      [
        `* Connected to ${url.host} (${ip}) port ${url.port}`,
        '* using HTTP/1.x',
        `> ${method} ${url.path} HTTP/1.1`,
        lines(sent, '>'),
        '> ',
        ...(this.#sent === 0 || this.#toTerminal ? [] : [`} [${this.#sent} bytes data]`]),
        this.#sent === 0 ? '* Request completely sent off' : `* upload completely sent off: ${this.#sent} bytes`,
        lines(headText(answer), '<'),
        '< ',
        ...(answer.body === '' || this.#toTerminal ? [] : [`{ [${answer.body.length} bytes data]`]),
      ].join('\n'),
    );
  }

  async #save(answer: HttpResponse): Promise<void> {
    const isHead = this.#has('I');
    const text = (isHead || this.#has('i') ? headText(answer) : '') + (isHead ? '' : answer.body);
    const dump = this.#options.values.get('D');
    if (dump === '-') await this.#task.print(headText(answer));
    else if (dump !== undefined) this.#task.fs.write(this.#task.path(dump), headText(answer));
    const file = this.#file;
    if (file === undefined) await this.#task.print(text);
    else if (this.#task.path(file) !== '/dev/null') this.#task.fs.write(this.#task.path(file), text);
    await this.#meter(isHead ? 0 : answer.body.length);
    await this.#say(`* Connection #0 to host ${parseUrl(this.#url)?.host ?? ''} left intact`);
  }

  #writeOut(format: string): string {
    const seconds = (this.#took / SECOND).toFixed(6);
    const status = String(this.#answer?.status ?? 0).padStart(3, '0');
    const body = this.#answer?.body.length ?? 0;
    const headers = Object.entries(this.#answer?.headers ?? {});
    const known: Readonly<Record<string, string>> = {
      http_code: status,
      response_code: status,
      http_version: '1.1',
      content_type: headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '',
      size_download: String(this.#has('I') ? 0 : body),
      size_upload: String(this.#sent),
      time_total: seconds,
      time_starttransfer: seconds,
      remote_ip: this.#ip,
      remote_port: String(this.#port),
      local_ip: this.#task.env.ip,
      url_effective: this.#url,
      url: this.#url,
      num_redirects: String(this.#redirections),
      redirect_url: this.#answer === undefined ? '' : (redirectOf(this.#answer) ?? ''),
    };
    return format
      .replace(/%\{(\w+)\}/g, (_, name: string) => known[name] ?? '')
      .replace(/\\([nrt])/g, (_, letter: string) => ({ n: '\n', r: '\r', t: '\t' })[letter] ?? '')
      .replace(/%%/g, '%');
  }
}

/** A line of the progress meter. Times under a second have no place in it. */
function meterLine(received: number, sent: number, took: Micros): string {
  const speed = (bytes: number): string => fiveLetters(took === 0 ? 0 : Math.floor((bytes * SECOND) / took));
  const part = (bytes: number): string => `${bytes === 0 ? '  0' : '100'} ${fiveLetters(bytes)}`;
  const seconds = Math.floor(took / SECOND);
  const spent =
    seconds === 0 ? '--:--:--' : `${Math.floor(seconds / 3600)}:${two(seconds / 60)}:${two(seconds)}`.padStart(8);
  return `\r${part(received + sent)}  ${part(received)}  ${part(sent)}  ${speed(received)}  ${speed(sent)} --:--:-- ${spent} --:--:-- ${speed(received)}`;
}

const two = (value: number): string => String(Math.floor(value) % 60).padStart(2, '0');

function fiveLetters(bytes: number): string {
  if (bytes < 100_000) return String(bytes).padStart(5);
  if (bytes < 10_000 * 1024) return `${Math.floor(bytes / 1024)}k`.padStart(5);
  return `${(bytes / 1024 / 1024).toFixed(1)}M`.padStart(5);
}

/** The failure in curl's words. */
function failureOf(
  { reason, tls, definite }: RpcFailure,
  { host, port }: Url,
  took: Micros,
  limit: Micros | undefined,
): CurlError {
  if (tls !== undefined) return handshakeFailure(tls);
  const ms = Math.floor(took / 1000);
  if (reason === 'reset') return new CurlError(56, 'Recv failure: Connection reset by peer');
  if (reason === 'timeout' && limit !== undefined)
    return new CurlError(
      28,
      definite
        ? `Connection timed out after ${ms} milliseconds`
        : `Operation timed out after ${ms} milliseconds with 0 bytes received`,
    );
  const code = reason === 'timeout' ? 28 : 7;
  return new CurlError(code, `Failed to connect to ${host} port ${port} after ${ms} ms: Could not connect to server`);
}

const EXPLANATION = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`;

function handshakeFailure(tls: string): CurlError {
  if (tls.includes('protocol version'))
    return new CurlError(35, 'TLS connect error: error:0A00042E:SSL routines::tlsv1 alert protocol version');
  if (tls.startsWith('remote error:')) {
    const [number, alert] = /certificate required/.test(tls)
      ? ['0A00045C', 'tlsv13 alert certificate required']
      : ['0A000412', 'ssl/tls alert bad certificate'];
    return new CurlError(56, `OpenSSL SSL_read: error:${number}:SSL routines::${alert}, errno 0`);
  }
  if (tls.includes('first record'))
    return new CurlError(35, 'TLS connect error: error:0A00010B:SSL routines::wrong version number');
  return new CurlError(60, `${tls}${EXPLANATION}`);
}
