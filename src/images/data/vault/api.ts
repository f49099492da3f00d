// Answers of Vault's API that depend only on its state. Models vault/logical_system.go and the secrets engine kv.
import { isObject } from '../../../lib/json.ts';
import type { HttpResponse } from '../../../sim/net/http.ts';
import { mountOf, type Mount, type State, type Version } from './state.ts';

export type Body = Readonly<Record<string, unknown>>;

export const textOf = (body: Body, name: string): string => String(body[name] ?? '');
export const wordsOf = (value: unknown): readonly string[] =>
  Array.isArray(value)
    ? value.map(String)
    : String(value ?? '')
        .split(',')
        .filter(Boolean);

export function answer(status: number, value?: unknown): HttpResponse {
  const headers = { 'content-type': 'application/json', 'cache-control': 'no-store' };
  return { status, headers, body: value === undefined ? '' : `${JSON.stringify(value)}\n` };
}

export const refuse = (status: number, ...errors: readonly string[]): HttpResponse => answer(status, { errors });
export const NOTHING = refuse(404);

export function manage(state: State, method: string, path: string, body: Body): HttpResponse {
  const [kind = '', ...rest] = path.split('/');
  const name = rest.join('/');
  if (path.startsWith('internal/ui/mounts/')) {
    const wanted = path.slice('internal/ui/mounts/'.length);
    const mount = mountOf(state.mounts, wanted);
    return mount === undefined
      ? refuse(
          403,
          `preflight capability check returned 403, please ensure client's policies grant access to path "${wanted}/"`,
        )
      : answer(200, { data: { path: mount, ...state.mounts[mount] } });
  }
  if (kind === 'mounts' || kind === 'auth') {
    const all = kind === 'mounts' ? state.mounts : state.auth;
    if (method === 'GET') return answer(200, { data: all });
    if (method === 'DELETE') delete all[`${name}/`];
    else if (all[`${name}/`] !== undefined) return refuse(400, `path is already in use at ${name}/`);
    else all[`${name}/`] = mountFrom(body);
    return answer(204);
  }
  if (kind === 'policies' || kind === 'policy') {
    const policy = name.replace(/^acl\/?/, '');
    if (policy === '') return answer(200, { data: { keys: [...Object.keys(state.policies), 'root'].sort() } });
    if (method === 'GET')
      return state.policies[policy] === undefined
        ? NOTHING
        : answer(200, { data: { name: policy, policy: state.policies[policy] } });
    if (method === 'DELETE') delete state.policies[policy];
    else state.policies[policy] = textOf(body, 'policy');
    return answer(204);
  }
  return NOTHING;
}

/** The secrets engine with versions. `path` begins below its mount. */
export function versioned(
  state: State,
  now: string,
  method: string,
  mount: string,
  path: string,
  body: Body,
): HttpResponse {
  const [kind = '', ...rest] = path.split('/');
  const key = `${mount}${rest.join('/')}`;
  if (method === 'LIST') return listOf(Object.keys(state.versions), key);
  const versions = state.versions[key] ?? [];
  const about = (version: Version, number: number): Body => ({
    created_time: version.created,
    custom_metadata: null,
    deletion_time: version.deleted,
    destroyed: false,
    version: number,
  });
  if (method === 'DELETE') {
    const last = versions.at(-1);
    if (kind === 'metadata') delete state.versions[key];
    else if (last !== undefined)
      state.versions[key] = [...versions.slice(0, -1), { ...last, data: null, deleted: now }];
    return answer(204);
  }
  if (method === 'GET') {
    const last = versions.at(-1);
    if (last === undefined) return NOTHING;
    const found = { data: last.data, metadata: about(last, versions.length) };
    return answer(last.data === null ? 404 : 200, { data: found });
  }
  const data = body['data'];
  if (!isObject(data)) return refuse(400, 'no data provided');
  const version: Version = { data, created: now, deleted: '' };
  state.versions[key] = [...versions, version];
  return answer(200, { data: about(version, versions.length + 1) });
}

function mountFrom(body: Body): Mount {
  const type = textOf(body, 'type');
  const given = isObject(body['options']) ? body['options'] : {};
  const version = type === 'kv-v2' ? '2' : String(given['version'] ?? '1');
  return { type: type.replace(/-v[12]$/, ''), options: type.startsWith('kv') ? { version } : null };
}

/** Names directly below a folder. */
export function listOf(paths: readonly string[], folder: string): HttpResponse {
  const prefix = `${folder.replace(/\/$/, '')}/`;
  const names = paths
    .filter((path) => path.startsWith(prefix))
    .map((path) => path.slice(prefix.length).replace(/\/.*/, '/'));
  return names.length === 0 ? NOTHING : answer(200, { data: { keys: [...new Set(names)].sort() } });
}

/** `24h`, `30m`, `3600` */
export function secondsOf(text: string): number {
  const [, count = '0', unit = 's'] = /^(\d+)([smhd]?)$/.exec(text) ?? [];
  return Number(count) * ({ m: 60, h: 3600, d: 86_400 }[unit] ?? 1);
}
