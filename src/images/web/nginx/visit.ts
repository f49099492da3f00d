import type { Match } from '../../../lib/regexp.ts';
import { queryValue, unescapeUrl } from '../../../lib/url.ts';
import { formatTime } from '../../../lib/time.ts';
import { SECOND, type Env, type Micros } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { cookieOf, logTime } from '../../common/web-server.ts';
import { subjectName, verifyClient } from './client-certificate.ts';
import type { Location, Server } from './configuration.ts';

const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;
const seconds = (micros: Micros): string => (micros / SECOND).toFixed(3);

/** A request on its way through nginx, with its variables. */
export class Visit {
  readonly exchange: Exchange;
  readonly secure: boolean;
  readonly port: number;
  readonly startedAt: Micros;
  /** The decoded path. Rewrites change it. */
  uri: string;
  args: string;
  server: Server | undefined;
  location: Location | undefined;
  /** Rewrites have changed the path since the last search for a location. */
  isRewritten = false;
  user = '';
  /** The result of the check of the client's certificate. Empty: nginx has not asked for one. */
  verified = '';
  status = 0;
  bytes = 0;
  upstream: { readonly address: string; readonly status: number; readonly took: Micros } | undefined;
  /** Values of `set` and of groups in patterns. */
  readonly own = new Map<string, string>();
  readonly #env: Env;
  readonly #hostname: string;

  constructor(env: Env, hostname: string, exchange: Exchange, port: number, secure: boolean) {
    const [path = '', ...query] = exchange.request.path.split('?');
    this.#env = env;
    this.#hostname = hostname;
    this.exchange = exchange;
    this.secure = secure;
    this.port = port;
    this.startedAt = env.uptime();
    this.uri = unescapeUrl(path);
    this.args = query.join('?');
  }

  get host(): string {
    const header = (this.exchange.request.headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '');
    return header === '' ? (this.server?.names[0] ?? '') : header;
  }

  get client(): string {
    return this.exchange.peer.slice(0, this.exchange.peer.lastIndexOf(':'));
  }

  verifyClient(authorities: string): void {
    this.verified = verifyClient(this.exchange.certificate, authorities, this.#env.now());
  }

  /** Remembers the groups of a match as $1, $2 and by their names. */
  capture(match: Match): void {
    for (const [index, text] of match.entries()) this.own.set(String(index), text ?? '');
    for (const [name, text] of Object.entries(match.groups)) this.own.set(name, text ?? '');
  }

  expand(text: string): string {
    return text.replace(VARIABLE, (_, braced?: string, bare?: string) => this.#value(braced ?? bare ?? ''));
  }

  /** A line of the access log. */
  line(format: string): string {
    return format.replace(VARIABLE, (_, braced?: string, bare?: string) => this.#value(braced ?? bare ?? '') || '-');
  }

  #value(name: string): string {
    const own = this.own.get(name);
    if (own !== undefined) return own;
    const { method, path, headers, body } = this.exchange.request;
    if (name.startsWith('http_')) return headers[name.slice(5).replaceAll('_', '-')] ?? '';
    if (name.startsWith('cookie_')) return cookieOf(headers, name.slice(7)) ?? '';
    if (name.startsWith('arg_')) return queryValue(this.args, name.slice(4)) ?? '';
    switch (name) {
      case 'args':
      case 'query_string':
        return this.args;
      case 'is_args':
        return this.args === '' ? '' : '?';
      case 'uri':
      case 'document_uri':
      case 'fastcgi_script_name':
        return this.uri;
      case 'request_uri':
        return path;
      case 'request':
        return `${method} ${path} HTTP/1.1`;
      case 'request_method':
        return method;
      case 'request_body':
        return body;
      case 'request_id':
        return this.#env.random.hex(32);
      case 'content_type':
        return headers['content-type'] ?? '';
      case 'content_length':
        return headers['content-length'] ?? '';
      case 'host':
        return this.host;
      case 'hostname':
        return this.#hostname;
      case 'server_name':
        return this.server?.names[0] ?? '';
      case 'server_addr':
        return this.#env.ip;
      case 'server_port':
        return String(this.port);
      case 'server_protocol':
        return 'HTTP/1.1';
      case 'scheme':
        return this.secure ? 'https' : 'http';
      case 'remote_addr':
      case 'realip_remote_addr':
        return this.client;
      case 'remote_port':
        return this.exchange.peer.split(':').at(-1) ?? '';
      case 'remote_user':
        return this.user;
      case 'ssl_client_verify':
        return this.verified;
      case 'ssl_client_s_dn':
        return this.verified === '' ? '' : subjectName(this.exchange.certificate);
      case 'ssl_client_escaped_cert':
        return this.verified === '' ? '' : encodeURIComponent(this.exchange.certificate ?? '');
      case 'proxy_add_x_forwarded_for':
        return [headers['x-forwarded-for'], this.client].filter((each) => each !== undefined).join(', ');
      case 'time_local':
        return logTime(this.#env.now());
      case 'time_iso8601':
        return formatTime(this.#env.now()).replace('Z', '+00:00');
      case 'msec':
        return seconds(this.#env.now());
      case 'status':
        return String(this.status);
      case 'body_bytes_sent':
      case 'bytes_sent':
        return String(this.bytes);
      case 'request_time':
        return seconds(this.#env.uptime() - this.startedAt);
      case 'upstream_addr':
        return this.upstream?.address ?? '';
      case 'upstream_status':
        return this.upstream === undefined ? '' : String(this.upstream.status);
      case 'upstream_response_time':
        return this.upstream === undefined ? '' : seconds(this.upstream.took);
      default:
        return '';
    }
  }
}
