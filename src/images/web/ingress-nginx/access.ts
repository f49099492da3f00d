// Rules that admit or refuse a client: address ranges, rates, passwords and an external service.
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { userOf } from '../../common/basic-auth.ts';
import { ask } from '../../common/client.ts';
import type { Location } from './configuration.ts';
import type { Refusal } from './redirects.ts';
import { admits, hasRange, isTrusted, listOf, numberOf } from './settings.ts';
import { expand, type Visit } from './variables.ts';

/** Undefined: the request goes on. */
export type Access = (task: Task, visit: Visit, location: Location) => Promise<Refusal | undefined>;

export function access(): Access {
  const buckets = new Map<string, Bucket>();
  return async (task, visit, location) => {
    const { settings, passwords, denied } = location;
    if (denied !== undefined) return { status: 503 };
    if (isTooFast(buckets, task.env.uptime(), visit, location))
      return { status: numberOf(settings, 'limit-req-status-code') ?? 503 };
    const isNear = admits(settings, visit.client);
    // `satisfy: any`: an address in the range or a password is enough.
    const isEither = settings['satisfy'] === 'any' && passwords !== undefined && hasRange(settings);
    if (!isNear && !isEither) return { status: 403 };
    const user = passwords === undefined ? '' : userOf(passwords, visit.request.headers);
    if (user === undefined && !(isNear && isEither)) {
      const realm = settings['auth-realm'] ?? '';
      return { status: 401, headers: { 'www-authenticate': `Basic realm="${realm}"` } };
    }
    visit.user = user ?? '';
    return settings['auth-url'] === undefined ? undefined : askService(task, visit, location, settings['auth-url']);
  };
}

/** Requests that have not drained yet, as nginx's leaky bucket counts them. */
interface Bucket {
  level: number;
  at: Micros;
}

function isTooFast(
  buckets: Map<string, Bucket>,
  now: Micros,
  { client }: Visit,
  { settings, namespace, ingress }: Location,
): boolean {
  if (isTrusted(settings, client)) return false;
  const multiplier = numberOf(settings, 'limit-burst-multiplier') ?? 5;
  return (['limit-rps', 'limit-rpm'] as const).some((name) => {
    const rate = numberOf(settings, name) ?? 0;
    if (rate === 0) return false;
    const key = `${name} ${namespace}/${ingress} ${client}`;
    const bucket = buckets.get(key) ?? { level: -1, at: now };
    const drained = ((now - bucket.at) / SECOND) * (name === 'limit-rps' ? rate : rate / 60);
    const level = Math.max(bucket.level - drained, -1) + 1;
    if (level > rate * multiplier) return true;
    buckets.set(key, { level, at: now });
    return false;
  });
}

/** `auth-url`: the service admits the request with a status below 300. */
async function askService(task: Task, visit: Visit, { settings }: Location, url: string): Promise<Refusal | undefined> {
  const [, scheme = 'http', host = '', port, path = '/'] =
    /^(https?):\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(expand(url, visit)) ?? [];
  const { content: _, 'content-length': __, ...headers } = visit.request.headers;
  const site = `${visit.secure ? 'https' : 'http'}://${visit.host}`;
  const answer = await ask(task, host, port ?? (scheme === 'https' ? 443 : 80), {
    method: settings['auth-method'] ?? 'GET',
    path,
    headers: {
      ...headers,
      host,
      'x-original-url': `${site}${visit.request.path}`,
      'x-original-method': visit.request.method,
      'x-real-ip': visit.client,
    },
  });
  if ('failure' in answer) return { status: 500 };
  if (answer.status < 300) {
    const names = listOf(settings['auth-response-headers']).map((name) => name.toLowerCase());
    visit.granted = Object.fromEntries(names.map((name) => [name, answer.headers[name] ?? '']));
    return undefined;
  }
  if (answer.status !== 401 && answer.status !== 403) return { status: 500 };
  const signIn = settings['auth-signin'];
  if (answer.status === 401 && signIn !== undefined) {
    const location = expand(signIn, visit);
    const back = `${location.includes('?') ? '&' : '?'}rd=${site}${encodeURIComponent(visit.request.path)}`;
    return { status: 302, headers: { location: /[?&]rd=/.test(location) ? location : `${location}${back}` } };
  }
  const challenge = answer.headers['www-authenticate'];
  return { status: answer.status, ...(challenge === undefined ? {} : { headers: { 'www-authenticate': challenge } }) };
}
