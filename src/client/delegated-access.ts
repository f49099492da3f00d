// Decides who may use an API server behind kube-apiserver, which passes requests on and names the user. Models apiserver's delegating
// authentication and authorization.
import { headerValues } from '../lib/repeated-headers.ts';
import type { ConfigMap, SubjectAccessReview } from '../api/types.gen.ts';
import { SECOND, type Env, type Micros } from '../sim/env.ts';
import { RpcFailure, type Exchange } from '../sim/net/http.ts';
import { ApiError, type Client } from './client.ts';
import { ConfigMaps } from './resources.ts';

const TRUST = 'extension-apiserver-authentication';
const ANSWER_TTL = 10 * SECOND;
const REMEMBERED = 1024;

interface Asked {
  readonly verb: string;
  readonly path: string;
  /** Absent: the path is not a resource. */
  readonly resource?: { readonly plural: string; readonly namespace: string; readonly name: string };
}

export class DelegatedAccess {
  readonly #env: Env;
  readonly #client: Client;
  readonly #group: string;
  readonly #version: string;
  #trust: ConfigMap | undefined;
  readonly #answers = new Map<string, { readonly allowed: boolean; readonly until: Micros }>();

  /** `groupVersion`: of the server's resources. */
  constructor(env: Env, client: Client, groupVersion: string) {
    this.#env = env;
    this.#client = client;
    [this.#group = '', this.#version = ''] = groupVersion.split('/');
  }

  /** Undefined: the request may go on. */
  async refusalOf(
    exchange: Exchange,
    asked: Asked,
  ): Promise<{ readonly code: number; readonly text: string } | undefined> {
    const user = exchange.request.headers['x-remote-user'] ?? '';
    if (user === '' || !(await this.#isProxy(exchange.certificate))) return { code: 401, text: 'Unauthorized' };
    const groups = headerValues(exchange.request.headers['x-remote-group']);
    if (groups.includes('system:masters') || (await this.#isAllowed(user, groups, asked))) return undefined;
    return { code: 403, text: `forbidden: User "${user}" cannot ${asked.verb} path "${asked.path}"` };
  }

  async #isProxy(certificate: string | undefined): Promise<boolean> {
    if (certificate === undefined) return false;
    const trust = await this.#trusted();
    const [{ ClientCertificates }, { DerError }] = await this.#env.load(() =>
      Promise.all([import('../lib/x509/client-certificates.ts'), import('../lib/x509/der.ts')]),
    );
    try {
      const authorities = new ClientCertificates(trust?.data?.['requestheader-client-ca-file'] ?? '');
      const names = JSON.parse(trust?.data?.['requestheader-allowed-names'] ?? '[]') as readonly string[];
      const proxy = authorities.userOf(certificate, this.#env.now());
      return proxy !== undefined && (names.length === 0 || names.includes(proxy.name));
    } catch (error) {
      if (error instanceof DerError) return false;
      throw error;
    }
  }

  async #trusted(): Promise<ConfigMap | undefined> {
    try {
      this.#trust ??= await this.#client.get(ConfigMaps, TRUST, 'kube-system');
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    }
    return this.#trust;
  }

  async #isAllowed(user: string, groups: readonly string[], { verb, path, resource }: Asked): Promise<boolean> {
    const what =
      resource === undefined
        ? { nonResourceAttributes: { verb, path } }
        : {
            resourceAttributes: {
              group: this.#group,
              version: this.#version,
              verb,
              resource: resource.plural,
              namespace: resource.namespace,
              name: resource.name,
            },
          };
    const spec = { user, groups, ...what };
    const question = JSON.stringify(spec);
    const known = this.#answers.get(question);
    if (known !== undefined && known.until > this.#env.uptime()) return known.allowed;
    const review = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', spec };
    const answer = await this.#client.raw({
      method: 'POST',
      path: '/apis/authorization.k8s.io/v1/subjectaccessreviews',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(review),
    });
    if (answer.status !== 201) return false;
    const allowed = (JSON.parse(answer.body) as SubjectAccessReview).status?.allowed === true;
    if (this.#answers.size >= REMEMBERED) this.#answers.clear();
    this.#answers.set(question, { allowed, until: this.#env.uptime() + ANSWER_TTL });
    return allowed;
  }
}
