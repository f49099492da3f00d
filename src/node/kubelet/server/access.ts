// Decides whether a client may use the kubelet's API. Models pkg/kubelet/server/auth.go and the delegating webhooks of cmd/kubelet/app/auth.go.
import type { SubjectAccessReview, TokenReview, UserInfo } from '../../../api/types.gen.ts';
import type { ClientCertificates } from '../../../lib/x509/client-certificates.ts';
import { MINUTE, SECOND, type Env, type Micros } from '../../../sim/env.ts';
import { RpcFailure, type Exchange } from '../../../sim/net/http.ts';
import type { Kubelet } from '../context.ts';

const TOKEN_TTL = 2 * MINUTE;
const ALLOWED_TTL = 5 * MINUTE;
const DENIED_TTL = 30 * SECOND;
const REMEMBERED = 1024;

const ANONYMOUS: UserInfo = { username: 'system:anonymous', groups: ['system:unauthenticated'] };
const AUTHENTICATED = 'system:authenticated';
const VERBS: Readonly<Record<string, string>> = {
  POST: 'create',
  GET: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

export class Access {
  readonly #kubelet: Kubelet;
  #certificates: ClientCertificates | undefined;
  readonly #tokens: Answers<UserInfo>;
  readonly #verdicts: Answers<boolean>;

  constructor(kubelet: Kubelet) {
    this.#kubelet = kubelet;
    this.#tokens = new Answers(kubelet.env, () => TOKEN_TTL);
    this.#verdicts = new Answers(kubelet.env, (allowed) => (allowed ? ALLOWED_TTL : DENIED_TTL));
  }

  /** Goes on with the request if its client may make it; answers it otherwise. */
  guard(exchange: Exchange, proceed: () => void): void {
    const { anonymousAuth, authorization } = this.#kubelet.config;
    if (anonymousAuth && authorization === 'AlwaysAllow') return proceed();
    this.#kubelet.env.spawn(async () => {
      const refusal = await this.#refusalOf(exchange);
      if (refusal === undefined) proceed();
      else exchange.respond(refusal.status, refusal.text, { 'content-type': 'text/plain; charset=utf-8' });
    });
  }

  async #refusalOf(exchange: Exchange): Promise<{ readonly status: number; readonly text: string } | undefined> {
    const user = await this.#userOf(exchange);
    if (user === undefined) return { status: 401, text: 'Unauthorized' };
    if (this.#kubelet.config.authorization === 'AlwaysAllow') return undefined;
    const { method, path } = exchange.request;
    const verb = VERBS[method] ?? '';
    const subresources = subresourcesOf(path.split('?')[0] ?? '');
    const who = `user=${user.username ?? ''}, verb=${verb}, resource=nodes`;
    for (const subresource of subresources) {
      const allowed = await this.#isAllowed(user, verb, subresource);
      if (allowed === undefined)
        return { status: 500, text: `Authorization error (${who}, subresource=${subresource})` };
      if (allowed) return undefined;
    }
    return { status: 403, text: `Forbidden (${who}, subresource(s)=[${subresources.join(' ')}])\n` };
  }

  /** A certificate first, then a token. Undefined: nothing valid was shown. */
  async #userOf({ certificate, request }: Exchange): Promise<UserInfo | undefined> {
    const header = this.#kubelet.config.tokenWebhook ? request.headers['authorization'] : undefined;
    const token = /^Bearer (.+)$/i.exec(header ?? '')?.[1];
    const certified = certificate === undefined ? undefined : await this.#certifiedUser(certificate);
    if (certified !== undefined) return certified;
    if (token !== undefined) return this.#tokens.get(token, () => this.#reviewToken(token));
    return certificate === undefined && this.#kubelet.config.anonymousAuth ? ANONYMOUS : undefined;
  }

  async #certifiedUser(certificate: string): Promise<UserInfo | undefined> {
    const { env, config } = this.#kubelet;
    const [{ ClientCertificates }, { DerError }] = await env.load(() =>
      Promise.all([import('../../../lib/x509/client-certificates.ts'), import('../../../lib/x509/der.ts')]),
    );
    this.#certificates ??= new ClientCertificates(env.disk.read(config.clientCaFile) ?? '');
    try {
      const user = this.#certificates.userOf(certificate, env.now());
      if (user === undefined) return undefined;
      return { username: user.name, groups: [...user.groups, AUTHENTICATED], extra: user.extra };
    } catch (error) {
      if (error instanceof DerError) return undefined;
      throw error;
    }
  }

  async #reviewToken(token: string): Promise<UserInfo | undefined> {
    const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } };
    const answer = await this.#ask<TokenReview>('/apis/authentication.k8s.io/v1/tokenreviews', review);
    return answer?.status?.authenticated === true ? answer.status.user : undefined;
  }

  /** Undefined: the API server gave no answer. */
  #isAllowed(user: UserInfo, verb: string, subresource: string): Promise<boolean | undefined> {
    const { username, groups, uid, extra } = user;
    const resourceAttributes = {
      verb,
      version: 'v1',
      resource: 'nodes',
      subresource,
      name: this.#kubelet.config.nodeName,
    };
    const spec = { resourceAttributes, user: username, groups, uid, extra };
    const review = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', spec };
    return this.#verdicts.get(JSON.stringify(spec), async () => {
      const answer = await this.#ask<SubjectAccessReview>('/apis/authorization.k8s.io/v1/subjectaccessreviews', review);
      return answer?.status?.allowed;
    });
  }

  async #ask<T>(path: string, review: object): Promise<T | undefined> {
    const request = { method: 'POST', path, headers: { 'content-type': 'application/json' } };
    try {
      const answer = await this.#kubelet.client.raw({ ...request, body: JSON.stringify(review) });
      return answer.status === 201 ? (JSON.parse(answer.body) as T) : undefined;
    } catch (error) {
      if (error instanceof RpcFailure) return undefined;
      throw error;
    }
  }
}

/** Any one of them is enough. Models KubeletFineGrainedAuthz. */
function subresourcesOf(path: string): readonly string[] {
  const under = (...roots: readonly string[]): boolean =>
    roots.some((root) => path === root || path.startsWith(`${root}/`));
  if (under('/pods', '/runningpods')) return ['pods', 'proxy'];
  if (under('/healthz')) return ['healthz', 'proxy'];
  if (under('/configz')) return ['configz', 'proxy'];
  if (under('/stats')) return ['stats'];
  if (under('/metrics')) return ['metrics'];
  if (under('/logs')) return ['log'];
  if (under('/checkpoint')) return ['checkpoint'];
  return ['proxy'];
}

/** Answers of the API server, for as long as they may be used again. A missing answer is asked for again. */
class Answers<T> {
  readonly #env: Env;
  readonly #ttlOf: (answer: T) => Micros;
  readonly #known = new Map<string, { readonly answer: T; readonly until: Micros }>();

  constructor(env: Env, ttlOf: (answer: T) => Micros) {
    this.#env = env;
    this.#ttlOf = ttlOf;
  }

  async get(question: string, ask: () => Promise<T | undefined>): Promise<T | undefined> {
    const known = this.#known.get(question);
    if (known !== undefined && known.until > this.#env.uptime()) return known.answer;
    const answer = await ask();
    if (answer === undefined) return undefined;
    if (this.#known.size >= REMEMBERED) this.#known.clear();
    this.#known.set(question, { answer, until: this.#env.uptime() + this.#ttlOf(answer) });
    return answer;
  }
}
