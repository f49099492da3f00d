// nginx's variables, as log formats, headers and redirects use them.
import { queryValue } from '../../../lib/url.ts';
import { compareStrings } from '../../../lib/order.ts';
import { formatTime } from '../../../lib/time.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { HttpRequest } from '../../../sim/net/http.ts';
import { subjectName } from '../nginx/client-certificate.ts';
import { cookieOf, logTime } from '../../common/web-server.ts';
import type { Location, Server } from './configuration.ts';

/** One attempt to get an answer from an endpoint. */
export interface Try {
  readonly address: string;
  readonly length: number;
  readonly took: Micros;
  readonly status: number;
}

/** A request on its way through nginx. */
export interface Visit {
  readonly request: HttpRequest;
  readonly secure: boolean;
  readonly id: string;
  readonly started: Micros;
  /** Without its port. */
  readonly host: string;
  readonly client: string;
  readonly server?: Server;
  readonly location?: Location;
  /** The client's certificate. */
  readonly certificate: string | undefined;
  readonly tries: Try[];
  /** Headers of the service that admitted the request. */
  granted: Readonly<Record<string, string>>;
  backend: string;
  alternative: string;
  user: string;
}

export interface Answered {
  readonly status: number;
  readonly bytes: number;
  readonly now: Micros;
  readonly took: Micros;
}

const seconds = (micros: Micros): string => (micros / SECOND).toFixed(3);

function requestLength({ method, path, headers, body }: HttpRequest): number {
  const head = Object.entries(headers).sort(([a], [b]) => compareStrings(a, b));
  const line = `${method} ${path} HTTP/1.1`;
  return head.reduce((sum, [name, value]) => sum + name.length + value.length + 4, line.length + 4) + body.length;
}

function valueOf(name: string, visit: Visit, answered: Answered | undefined): string {
  const { request, secure, host, client, location, tries } = visit;
  const { method, path, headers } = request;
  const [plain = '', query = ''] = path.split('?');
  const upstream = (of: (one: Try) => string): string => tries.map(of).join(', ');
  if (name.startsWith('http_')) return headers[name.slice(5).replaceAll('_', '-')] ?? '';
  if (name.startsWith('arg_')) return queryValue(query, name.slice(4)) ?? '';
  if (name.startsWith('cookie_')) return cookieOf(headers, name.slice(7)) ?? '';
  switch (name) {
    case 'ssl_client_s_dn':
      return subjectName(visit.certificate);
    case 'remote_addr':
    case 'the_real_ip':
      return client;
    case 'remote_user':
      return visit.user;
    case 'request':
      return `${method} ${path} HTTP/1.1`;
    case 'request_method':
      return method;
    case 'request_uri':
      return path;
    case 'uri':
      return plain;
    case 'args':
    case 'query_string':
      return query;
    case 'host':
    case 'best_http_host':
      return host;
    case 'scheme':
    case 'pass_access_scheme':
      return secure ? 'https' : 'http';
    case 'server_port':
      return secure ? '443' : '80';
    case 'server_protocol':
      return 'HTTP/1.1';
    case 'req_id':
    case 'request_id':
      return visit.id;
    case 'request_length':
      return String(requestLength(request));
    case 'namespace':
      return location?.namespace ?? '';
    case 'ingress_name':
      return location?.ingress ?? '';
    case 'service_name':
      return location?.service ?? '';
    case 'service_port':
      return location?.port ?? '';
    case 'proxy_upstream_name':
      return visit.backend;
    case 'proxy_alternative_upstream_name':
      return visit.alternative;
    case 'upstream_addr':
      return upstream(({ address }) => address);
    case 'upstream_response_length':
      return upstream(({ length }) => String(length));
    case 'upstream_response_time':
      return upstream(({ took }) => seconds(took));
    case 'upstream_status':
      return upstream(({ status }) => String(status));
    default:
      return answered === undefined ? '' : valueAfter(name, answered);
  }
}

function valueAfter(name: string, { status, bytes, now, took }: Answered): string {
  switch (name) {
    case 'status':
      return String(status);
    case 'body_bytes_sent':
    case 'bytes_sent':
      return String(bytes);
    case 'request_time':
      return seconds(took);
    case 'time_local':
      return logTime(now);
    case 'time_iso8601':
      return formatTime(now).replace('Z', '+00:00');
    case 'msec':
      return seconds(now);
    default:
      return '';
  }
}

const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;

/** Replaces the variables in a text: `$host` and `${host}`. */
export function expand(text: string, visit: Visit): string {
  return text.replace(VARIABLE, (_, braced?: string, bare?: string) => valueOf(braced ?? bare ?? '', visit, undefined));
}

/** A line of the access log. A variable without a value becomes a dash, except in JSON. */
export function logLine(format: string, json: boolean, visit: Visit, answered: Answered): string {
  const maybeEmpty = new Set(['proxy_upstream_name', 'proxy_alternative_upstream_name']);
  return format.replace(VARIABLE, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    const value = valueOf(name, visit, answered);
    if (json) return JSON.stringify(value).slice(1, -1);
    return value === '' && !maybeEmpty.has(name) ? '-' : value;
  });
}
