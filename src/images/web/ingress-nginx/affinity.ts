// Which endpoint a session keeps. Models lua/balancer/{sticky,chash}.lua.
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { formatHttpDate } from '../../../lib/time.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import { hash32 } from '../../../sim/random.ts';
import { cookieOf } from '../../common/web-server.ts';
import type { Backend, Location } from './configuration.ts';
import { isOn, numberOf } from './settings.ts';
import { expand, type Visit } from './variables.ts';

export interface Session {
  readonly key: string;
  /** The client has no valid cookie yet. */
  readonly isNew: boolean;
}

/** Undefined: each request may go to any endpoint. */
export function sessionOf(env: Env, visit: Visit, { settings }: Location, backend: Backend): Session | undefined {
  const hashBy = settings['upstream-hash-by'];
  if (hashBy !== undefined) return { key: expand(hashBy, visit), isNew: false };
  if (settings['affinity'] !== 'cookie') return undefined;
  const [key = '', owner] = (cookieOf(visit.request.headers, settings['session-cookie-name'] ?? '') ?? '').split('|');
  if (key !== '' && owner === ownerOf(backend)) return { key, isNew: false };
  const now = (env.now() / SECOND).toFixed(3);
  return { key: `${now}.${30 + env.random.below(4)}.${env.random.below(1_000_000)}`, isNew: true };
}

/** The cookie names its backend, so that a canary's sessions stay with the canary. */
const ownerOf = ({ name }: Backend): string => {
  const hash = (text: string): string => bytesToHex(md5(utf8ToBytes(text)));
  return hash(hash(name) + name);
};

export function sessionCookie(env: Env, visit: Visit, location: Location, backend: Backend, key: string): string {
  const { settings } = location;
  const [expires, age] = [numberOf(settings, 'session-cookie-expires'), numberOf(settings, 'session-cookie-max-age')];
  const sameSite = settings['session-cookie-samesite'];
  const domain = settings['session-cookie-domain'];
  return [
    `${settings['session-cookie-name'] ?? ''}=${key}|${ownerOf(backend)}`,
    ...(expires === undefined ? [] : [`Expires=${formatHttpDate(env.now() + expires * SECOND)}`]),
    ...(age === undefined ? [] : [`Max-Age=${age}`]),
    ...(domain === undefined ? [] : [`Domain=${domain}`]),
    `Path=${settings['session-cookie-path'] ?? (location.path === '/' ? '/' : location.path.replace(/\/$/, ''))}`,
    ...(visit.secure || isOn(settings, 'session-cookie-secure') ? ['Secure'] : []),
    'HttpOnly',
    ...(sameSite === undefined ? [] : [`SameSite=${sameSite}`]),
  ].join('; ');
}

/** Each session prefers one endpoint. Without it, the session moves, and no other one does. */
export function preferred(endpoints: readonly string[], key: string): string {
  const weight = (endpoint: string): number => hash32(0, `${key} ${endpoint}`, 0) >>> 0;
  return endpoints.reduce((best, each) => (weight(each) > weight(best) ? each : best), endpoints[0] ?? '');
}
