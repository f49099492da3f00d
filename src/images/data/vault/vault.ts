// One server of HashiCorp's Vault: its seal, its API and its cluster. Models vault/core.go, http/handler.go and physical/raft.
import { checkItems } from '../../../lib/limits.ts';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { isObject, readJson } from '../../../lib/json.ts';
import { formatMicroTime } from '../../../lib/time.ts';
import { uuidText } from '../../../lib/uuid.ts';
import { SECOND } from '../../../sim/env.ts';
import type { HttpRequest, HttpResponse } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { componentEnv, sync } from '../../common/server.ts';
import { readSaved } from '../../common/saved-data.ts';
import { answer, listOf, manage, NOTHING, refuse, secondsOf, textOf, versioned, wordsOf, type Body } from './api.ts';
import { hashOf, isAllowed, mountOf, type Capability, type State } from './state.ts';

const CAPABILITIES: Readonly<Record<string, Capability>> = { DELETE: 'delete', GET: 'read', LIST: 'list' };

export interface Settings {
  /** `raft`, `file` or `inmem`. */
  readonly storage: string;
  /** The folder of its data. Undefined: it keeps them in memory. */
  readonly folder?: string;
  readonly node: string;
  /** The address at which other members reach this one. */
  readonly address: string;
}

export class Vault {
  #state: State | undefined;
  readonly #task: Task;
  readonly #settings: Settings;
  #sealed = true;
  #nonce = '';
  readonly #given = new Set<string>();
  /** The id of the active node. */
  #leader: string;

  constructor(task: Task, settings: Settings) {
    this.#task = task;
    this.#settings = settings;
    this.#leader = settings.node;
    const file = this.#file();
    if (file !== undefined && task.fs.kind(file) === 'file') this.#state = readSaved(task, file);
  }

  get initialized(): boolean {
    return this.#state !== undefined;
  }

  #file(): string | undefined {
    const { folder } = this.#settings;
    return folder === undefined ? undefined : `${folder}/vault.db`;
  }

  /** Creates the first token and the key shares. `token`: the root token of the development mode. */
  async initialize(shares: number, threshold: number, token?: string): Promise<{ keys: string[]; token: string }> {
    const { env } = this.#task;
    checkItems(shares);
    const keys = Array.from({ length: shares }, () => env.random.hex(shares === 1 ? 64 : 66));
    const root = token ?? `hvs.${env.random.hex(24)}`;
    const id = uuidText(env.random.hex(32));
    await this.#save({
      index: 1,
      shares,
      threshold,
      keys: keys.map(hashOf),
      cluster: { name: `vault-cluster-${id.slice(0, 8)}`, id },
      mounts: {
        'cubbyhole/': { type: 'cubbyhole' },
        'identity/': { type: 'identity' },
        'sys/': { type: 'system' },
        ...(token === undefined ? {} : { 'secret/': { type: 'kv', options: { version: '2' } } }),
      },
      auth: { 'token/': { type: 'token' } },
      policies: { default: 'path "auth/token/lookup-self" { capabilities = ["read"] }' },
      tokens: { [root]: { accessor: env.random.hex(24), policies: ['root'], ttl: 0 } },
      versions: {},
      values: {},
      members: { [this.#settings.node]: this.#settings.address },
    });
    return { keys, token: root };
  }

  unseal(key: string): boolean {
    const state = this.#state;
    if (state === undefined) return false;
    const hex = /^[0-9a-f]{64,}$/i.test(key) ? key.toLowerCase() : bytesToHex(decodeBase64(key));
    if (!state.keys.includes(hashOf(hex))) return false;
    if (this.#given.size === 0) this.#nonce = uuidText(this.#task.env.random.hex(32));
    this.#given.add(hex);
    if (this.#given.size < state.threshold) return true;
    this.#sealed = false;
    this.#given.clear();
    return true;
  }

  /** Replaces the state, on this disk and in the cluster. */
  async #save(next: State): Promise<void> {
    this.#state = next;
    const file = this.#file();
    if (file === undefined) return;
    this.#task.fs.write(file, JSON.stringify(next));
    await sync(this.#task);
  }

  #others(): readonly (readonly [string, string])[] {
    return Object.entries(this.#state?.members ?? {}).filter(([id]) => id !== this.#settings.node);
  }

  async #call(address: string, method: string, path: string, body = ''): Promise<HttpResponse | undefined> {
    const [host = '', port = ''] = address.split(':');
    const reply = await ask(this.#task, host, port, { method, path, body }, 2 * SECOND);
    return 'failure' in reply ? undefined : reply;
  }

  /** Other members send these requests to the cluster's port. */
  async answerPeer({ path, body }: HttpRequest): Promise<HttpResponse> {
    if (path === '/append') {
      const next: State = JSON.parse(body);
      if (next.index >= (this.#state?.index ?? 0)) await this.#save(next);
      return answer(200);
    }
    if (path === '/forward') return this.answer(JSON.parse(body));
    return answer(200, { index: this.#state?.index ?? 0, sealed: this.#sealed, leader: this.#leader });
  }

  /** The members choose the first of those with the newest data, if a majority is unsealed. */
  async elect(): Promise<void> {
    const others = this.#others();
    if (others.length === 0 || this.#sealed) return;
    const states = [{ id: this.#settings.node, index: this.#state?.index ?? 0, leader: this.#leader }];
    for (const [id, address] of others) {
      const reply = await this.#call(address, 'GET', '/state');
      const found: { index: number; sealed: boolean; leader: string } | undefined = reply && JSON.parse(reply.body);
      if (found?.sealed === false) states.push({ id, ...found });
    }
    if (states.length * 2 <= others.length + 1) {
      this.#leader = '';
      return;
    }
    const led = states.find(({ id }) => states.some((other) => other.leader === id && other.id === id));
    const [best] = states.sort((a, b) => b.index - a.index || (a.id < b.id ? -1 : 1));
    this.#leader = (led ?? best)?.id ?? '';
  }

  /** Adds this server to the cluster of another one. */
  async join(url: string): Promise<boolean> {
    const { node, address } = this.#settings;
    const target = url.replace(/^https?:\/\//, '').replace(/\/$/, '');
    const body = JSON.stringify({ node, address });
    const reply = await this.#call(target, 'PUT', '/v1/sys/storage/raft/bootstrap', body);
    if (reply?.status !== 200) return false;
    await this.#save(JSON.parse(reply.body));
    this.#leader = '';
    return true;
  }

  #status(): Body {
    const state = this.#state;
    const { storage } = this.#settings;
    return {
      type: 'shamir',
      initialized: state !== undefined,
      sealed: this.#sealed,
      t: state?.threshold ?? 0,
      n: state?.shares ?? 0,
      progress: this.#given.size,
      nonce: this.#given.size === 0 ? '' : this.#nonce,
      version: this.#task.context.version ?? '',
      build_date: '2025-01-01T00:00:00Z',
      ...(this.#sealed || state === undefined
        ? {}
        : { cluster_name: state.cluster.name, cluster_id: state.cluster.id }),
      storage_type: storage,
      ha_enabled: storage === 'raft',
      is_self: this.#leader === this.#settings.node,
      leader_address: state?.members[this.#leader] ?? '',
      raft_index: state?.index ?? 0,
    };
  }

  #manage(state: State, method: string, path: string, body: Body): HttpResponse {
    if (path === 'seal') {
      this.#sealed = true;
      return answer(204);
    }
    if (path === 'storage/raft/configuration') {
      const servers = Object.entries(state.members).map(([id, address]) => ({
        node_id: id,
        address,
        leader: id === this.#leader,
        voter: true,
      }));
      return answer(200, { data: { config: { servers } } });
    }
    return manage(state, method, path, body);
  }

  async answer(request: HttpRequest): Promise<HttpResponse> {
    const { method, headers } = request;
    const [whole = ''] = request.path.split('?');
    const path = whole.replace(/^\/v1\//, '').replace(/\/$/, '');
    const parsed = request.body === '' ? {} : readJson(request.body);
    if (parsed === undefined) return refuse(400, 'error parsing JSON');
    const body: Body = isObject(parsed) ? parsed : {};
    const open = await this.#answerSealed(method, path, body, request.path);
    if (open !== undefined) return open;
    const state = this.#state;
    if (state === undefined || this.#sealed) return refuse(503, 'Vault is sealed');
    if (this.#leader !== this.#settings.node) {
      const [host = ''] = (state.members[this.#leader] ?? '').split(':');
      const reply =
        host === ''
          ? undefined
          : await this.#call(state.members[this.#leader] ?? '', 'PUT', '/forward', JSON.stringify(request));
      return reply ?? refuse(500, 'local node not active but active cluster node not found');
    }
    const login = /^auth\/(.+)\/login(?:\/([^/]+))?$/.exec(path);
    if (login !== null) return this.#login(state, login[1] ?? '', login[2] ?? '', body);
    const token = headers['x-vault-token'] ?? '';
    if (state.tokens[token] === undefined) return refuse(403, 'permission denied');
    const isList = method === 'LIST' || request.path.includes('list=true');
    if (!isAllowed(state, token, path, isList ? 'list' : (CAPABILITIES[method] ?? 'update')))
      return refuse(403, '1 error occurred:\n\t* permission denied\n\n');
    const before = JSON.stringify(state);
    const reply = path.startsWith('sys/')
      ? this.#manage(state, method, path.slice(4), body)
      : this.#secret(state, isList ? 'LIST' : method, path, body, token);
    if (JSON.stringify(state) === before) return reply;
    state.index++;
    await this.#save(state);
    await Promise.all(
      this.#others().map(([, address]) => this.#call(address, 'PUT', '/append', JSON.stringify(state))),
    );
    return reply;
  }

  /** Requests that a sealed Vault answers, too. */
  async #answerSealed(method: string, path: string, body: Body, target: string): Promise<HttpResponse | undefined> {
    const isActive = this.#leader === this.#settings.node;
    switch (path) {
      case 'sys/health': {
        const standby = !isActive && !this.#sealed;
        /** `?sealedcode=204` */
        const code = (name: string, usual: number): number =>
          Number(new RegExp(`[?&]${name}=(\\d+)`).exec(target)?.[1] ?? usual);
        const status =
          this.#state === undefined
            ? code('uninitcode', 501)
            : this.#sealed
              ? code('sealedcode', 503)
              : standby && !/[?&](?:perf)?standbyok=true/.test(target)
                ? code('standbycode', 429)
                : 200;
        return answer(status, {
          initialized: this.initialized,
          sealed: this.#sealed,
          standby,
          version: this.#task.context.version ?? '',
        });
      }
      case 'sys/seal-status':
        return answer(200, this.#status());
      case 'sys/init': {
        if (method === 'GET') return answer(200, { initialized: this.initialized });
        if (this.initialized) return refuse(400, 'Vault is already initialized');
        const [shares, threshold] = [Number(body['secret_shares'] ?? 5), Number(body['secret_threshold'] ?? 3)];
        if (threshold > shares || (threshold === 1 && shares > 1))
          return refuse(400, `invalid seal configuration: threshold cannot be larger than shares`);
        const { keys, token } = await this.initialize(shares, threshold);
        return answer(200, { keys, keys_base64: keys.map(base64Of), root_token: token });
      }
      case 'sys/unseal':
        if (!this.initialized) return refuse(400, 'Vault is not initialized');
        if (this.#sealed && !this.unseal(textOf(body, 'key')))
          return refuse(400, 'failed to decrypt keys from storage: cipher: message authentication failed');
        return answer(200, this.#status());
      case 'sys/storage/raft/join':
        return (await this.join(textOf(body, 'leader_api_addr')))
          ? answer(200, { joined: true })
          : refuse(500, 'failed to join raft cluster: failed to get raft challenge');
      case 'sys/storage/raft/bootstrap': {
        const state = this.#state;
        if (state === undefined || this.#sealed) return refuse(503, 'Vault is sealed');
        state.members[textOf(body, 'node')] = textOf(body, 'address');
        await this.#save({ ...state, index: state.index + 1 });
        return answer(200, this.#state);
      }
      default:
        return undefined;
    }
  }

  #tokenFor(state: State, policies: readonly string[], ttl: number): HttpResponse {
    const token = `hvs.${this.#task.env.random.hex(90)}`;
    const accessor = this.#task.env.random.hex(24);
    const all = policies.includes('root') ? policies : [...new Set(['default', ...policies])].sort();
    state.tokens[token] = { accessor, policies: all, ttl };
    return answer(200, {
      auth: {
        client_token: token,
        accessor,
        policies: all,
        token_policies: all,
        lease_duration: ttl,
        renewable: ttl > 0,
      },
    });
  }

  async #login(state: State, method: string, user: string, body: Body): Promise<HttpResponse> {
    const type = state.auth[`${method}/`]?.type;
    if (type === 'userpass') {
      const known = state.values[`auth/${method}/users/${user}`];
      if (known === undefined || known['password'] !== body['password'])
        return refuse(400, 'invalid username or password');
      return this.#signIn(state, known);
    }
    if (type !== 'kubernetes') return refuse(403, 'permission denied');
    const name = textOf(body, 'role');
    const role = state.values[`auth/${method}/role/${name}`];
    if (role === undefined) return refuse(400, `invalid role name "${name}"`);
    const client = inClusterClient(componentEnv(this.#task), { userAgent: 'vault' });
    const review = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      spec: { token: textOf(body, 'jwt') },
    };
    const path = '/apis/authentication.k8s.io/v1/tokenreviews';
    const reply = await client.raw({
      method: 'POST',
      path,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(review),
    });
    const [, namespace = '', account = ''] =
      /"username":"system:serviceaccount:([^:"]+):([^"]+)"/.exec(reply.body) ?? [];
    if (account === '') return refuse(403, 'permission denied');
    const fits = (names: unknown, wanted: string): boolean =>
      wordsOf(names).some((each) => each === '*' || each === wanted);
    if (!fits(role['bound_service_account_names'], account)) return refuse(403, 'service account name not authorized');
    if (!fits(role['bound_service_account_namespaces'], namespace)) return refuse(403, 'namespace not authorized');
    return this.#signIn(state, role);
  }

  async #signIn(state: State, role: Body): Promise<HttpResponse> {
    const policies = wordsOf(role['policies'] ?? role['token_policies']);
    const reply = this.#tokenFor(
      state,
      policies,
      secondsOf(textOf(role, 'ttl') || textOf(role, 'token_ttl') || '768h'),
    );
    state.index++;
    await this.#save(state);
    return reply;
  }

  #secret(state: State, method: string, path: string, body: Body, token: string): HttpResponse {
    if (path === 'auth/token/lookup-self') {
      const { accessor, policies, ttl } = state.tokens[token] ?? { accessor: '', policies: [], ttl: 0 };
      return answer(200, { data: { accessor, id: token, policies, ttl } });
    }
    if (path === 'auth/token/create')
      return this.#tokenFor(
        state,
        wordsOf(body['policies'] ?? state.tokens[token]?.policies),
        secondsOf(textOf(body, 'ttl') || '768h'),
      );
    const mount = path.startsWith('auth/') ? 'auth/' : mountOf(state.mounts, path);
    if (mount === undefined) return refuse(404, `no handler for route "${path}". route entry not found.`);
    if (state.mounts[mount]?.type === 'kv' && state.mounts[mount].options?.['version'] === '2')
      return versioned(state, formatMicroTime(this.#task.env.now()), method, mount, path.slice(mount.length), body);
    if (method === 'LIST') return listOf(Object.keys(state.values), path);
    if (method === 'DELETE') delete state.values[path];
    const known = state.values[path];
    if (method === 'GET')
      return known === undefined ? NOTHING : answer(200, { lease_duration: 2_764_800, data: known });
    if (method !== 'DELETE') state.values[path] = body;
    return answer(204);
  }
}

const base64Of = (hex: string): string => encodeBase64(hexToBytes(hex));
