// The settings of the controller's ConfigMap and of annotations. Both use the same names. Models internal/ingress/controller/config.
import type { Ingress } from '../../../api/types.gen.ts';
import { schemeOf, type Scheme } from '../../../sim/net/http.ts';
import { inCidr } from '../../../sim/net/netfilter.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';

export type Settings = Readonly<Record<string, string>>;

const PREFIX = 'nginx.ingress.kubernetes.io/';

export const DEFAULTS: Settings = {
  'annotations-risk-level': 'High',
  'auth-type': '',
  'cors-allow-credentials': 'true',
  'cors-allow-headers':
    'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
  'cors-allow-methods': 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
  'cors-allow-origin': '*',
  'cors-max-age': '1728000',
  'force-ssl-redirect': 'false',
  hsts: 'true',
  'hsts-include-subdomains': 'true',
  'hsts-max-age': '31536000',
  'http-redirect-code': '308',
  'limit-burst-multiplier': '5',
  'limit-req-status-code': '503',
  'log-format-upstream':
    '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" $request_length $request_time [$proxy_upstream_name] [$proxy_alternative_upstream_name] $upstream_addr $upstream_response_length $upstream_response_time $upstream_status $req_id',
  'proxy-body-size': '1m',
  'proxy-connect-timeout': '5',
  'proxy-next-upstream-tries': '3',
  'proxy-read-timeout': '60',
  'server-tokens': 'false',
  'session-cookie-name': 'INGRESSCOOKIE',
  'ssl-redirect': 'true',
  'use-forwarded-headers': 'false',
};

/** Annotations with a piece of nginx's configuration have an effect only if the ConfigMap allows them. */
const SNIPPETS = new Set(['configuration-snippet', 'server-snippet']);
/** These settings exist only in the ConfigMap. */
const GLOBAL = new Set([
  'allow-snippet-annotations',
  'annotations-risk-level',
  'log-format-upstream',
  'retry-non-idempotent',
  'server-tokens',
  'use-forwarded-headers',
]);

export function annotationsOf({ metadata }: Ingress): Settings {
  const own = Object.entries(metadata.annotations ?? {}).filter(([name]) => name.startsWith(PREFIX));
  return Object.fromEntries(own.map(([name, value]) => [name.slice(PREFIX.length), value]));
}

/** The settings for the locations of an Ingress. */
export function settingsOf(ingress: Ingress, global: Settings): Settings {
  const allowed = Object.entries(annotationsOf(ingress)).filter(
    ([name]) => !GLOBAL.has(name) && (!SNIPPETS.has(name) || global['allow-snippet-annotations'] === 'true'),
  );
  return { ...global, ...Object.fromEntries(allowed) };
}

export const isOn = (settings: Settings, name: string): boolean => settings[name] === 'true';

/** An invalid value means HTTP. */
export function backendProtocolOf(settings: Settings): string {
  const protocol = (settings['backend-protocol'] ?? '').trim().toUpperCase();
  return ['AUTO_HTTP', 'FCGI', 'GRPC', 'GRPCS', 'HTTPS'].includes(protocol) ? protocol : 'HTTP';
}

/** What the controller speaks to a backend. Undefined: either, because the model has neither FastCGI nor TLS passthrough. */
export function backendSchemeOf(settings: Settings, clientIsSecure: boolean): Scheme | undefined {
  const protocol = backendProtocolOf(settings);
  // Drills set this on the Ingresses of other controllers.
  if (isOn(settings, 'kubarium-any-scheme')) return undefined;
  if (protocol === 'FCGI' || (clientIsSecure && isOn(settings, 'ssl-passthrough'))) return undefined;
  return schemeOf({ secure: protocol === 'AUTO_HTTP' ? clientIsSecure : protocol.endsWith('S') });
}

/** Undefined: there is no valid number. */
export function numberOf(settings: Settings, name: string): number | undefined {
  const text = settings[name] ?? '';
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

export const secondsOf = (settings: Settings, name: string): Micros =>
  (numberOf(settings, name) ?? numberOf(DEFAULTS, name) ?? 0) * SECOND;

const UNITS: Readonly<Record<string, number>> = { '': 1, k: 1024, m: 1_048_576, g: 1_073_741_824 };

/** nginx's sizes: `8m`. Zero means no limit. */
export function bytesOf(text = ''): number {
  const [, number = '0', unit = ''] = /^(\d+)([kmg]?)$/i.exec(text) ?? [];
  return Number(number) * (UNITS[unit.toLowerCase()] ?? 1) || Infinity;
}

export const listOf = (text = ''): readonly string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

export const hasRange = (settings: Settings): boolean =>
  listOf(settings['allowlist-source-range'] ?? settings['whitelist-source-range']).length > 0;

/** The annotations that admit or exclude clients by their address. */
export function admits(settings: Settings, client: string): boolean {
  const isIn = (name: string): boolean | undefined => {
    const ranges = listOf(settings[name]);
    return ranges.length === 0 ? undefined : ranges.some((range) => inCidr(range, client));
  };
  const allowed = isIn('allowlist-source-range') ?? isIn('whitelist-source-range') ?? true;
  return allowed && isIn('denylist-source-range') !== true;
}

/** Rates do not limit these clients. */
export function isTrusted(settings: Settings, client: string): boolean {
  const ranges = listOf(settings['limit-allowlist'] ?? settings['limit-whitelist']);
  return ranges.some((range) => inCidr(range, client));
}

export interface Directive {
  readonly name: string;
  readonly words: readonly string[];
}

/** The directives of a snippet. */
export function directivesOf(snippet = ''): readonly Directive[] {
  return [...snippet.matchAll(/^\s*(\w+)\s+((?:"[^"]*"|'[^']*'|[^;"'])*);/gm)].map(([, name = '', rest = '']) => ({
    name,
    words: [...rest.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, a, b, c]) => a ?? b ?? c ?? ''),
  }));
}
