// Answers that need no backend: redirects, and the headers for requests from other origins.
import type { Location, Server } from './configuration.ts';
import { isOn, listOf, numberOf, type Settings } from './settings.ts';
import { expand, type Visit } from './variables.ts';

export interface Refusal {
  readonly status: number;
  readonly headers?: Settings;
}

/** Undefined: the request goes on. */
export function redirect(visit: Visit, { settings, tls }: Location): Refusal | undefined {
  const { host, secure, request } = visit;
  const to = (status: number, location: string): Refusal => ({ status, headers: { location } });
  const wantsTls = (tls && isOn(settings, 'ssl-redirect')) || isOn(settings, 'force-ssl-redirect');
  const [plain = '', ...query] = request.path.split('?');
  const path = isOn(settings, 'preserve-trailing-slash') ? request.path : [withoutSlash(plain), ...query].join('?');
  if (wantsTls && !secure) return to(numberOf(settings, 'http-redirect-code') ?? 308, `https://${host}${path}`);
  const { 'permanent-redirect': permanent, 'temporal-redirect': temporal, 'app-root': root } = settings;
  if (permanent !== undefined)
    return to(numberOf(settings, 'permanent-redirect-code') ?? 301, expand(permanent, visit));
  if (temporal !== undefined) return to(numberOf(settings, 'temporal-redirect-code') ?? 302, expand(temporal, visit));
  if (root !== undefined && plain === '/') return to(302, `${secure ? 'https' : 'http'}://${host}${root}`);
  return undefined;
}

/** `from-to-www-redirect` */
export function toOtherHost({ secure, request }: Visit, { redirectTo }: Server): Refusal | undefined {
  if (redirectTo === undefined) return undefined;
  const location = `${secure ? 'https' : 'http'}://${redirectTo}${request.path.replace(/\/$/, '')}`;
  return { status: 308, headers: { location } };
}

const withoutSlash = (path: string): string => (path.length > 1 ? path.replace(/\/$/, '') : path);

/** Undefined: the Ingress does not enable CORS, or not for this origin. */
export function corsHeaders({ request }: Visit, { settings }: Location): Settings | undefined {
  if (!isOn(settings, 'enable-cors')) return undefined;
  const { origin } = request.headers;
  const allowed = listOf(settings['cors-allow-origin']);
  const accepts = (pattern: string): boolean => {
    const [start = '', end] = pattern.split('*');
    if (end === undefined || origin === undefined) return pattern === '*' || pattern === origin;
    const label = origin.slice(start.length, origin.length - end.length);
    return pattern === '*' || (origin === start + label + end && /^[A-Za-z0-9-]+$/.test(label));
  };
  if (!allowed.some(accepts)) return undefined;
  const preflight = { 'content-type': 'text/plain charset=UTF-8', 'content-length': '0' };
  return {
    'access-control-allow-origin': allowed.includes('*') ? '*' : (origin ?? ''),
    ...(isOn(settings, 'cors-allow-credentials') ? { 'access-control-allow-credentials': 'true' } : {}),
    'access-control-allow-methods': settings['cors-allow-methods'] ?? '',
    'access-control-allow-headers': settings['cors-allow-headers'] ?? '',
    ...(settings['cors-expose-headers'] === undefined
      ? {}
      : { 'access-control-expose-headers': settings['cors-expose-headers'] }),
    'access-control-max-age': settings['cors-max-age'] ?? '',
    ...(request.method === 'OPTIONS' ? preflight : {}),
  };
}
