// The user behind a request. Models apiserver/pkg/authentication/request.
import { headerValues } from '../../../lib/repeated-headers.ts';
import { ClientCertificates } from '../../../lib/x509/client-certificates.ts';
import { DerError } from '../../../lib/x509/der.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Options } from '../options.ts';
import type { RequestAuthenticator, Server } from '../server.ts';
import type { User } from '../auth.ts';
import { ANONYMOUS, AUTHENTICATED, lacksAuthenticatedGroup } from '../auth.ts';
import { userOfBootstrapToken } from './bootstrap-tokens.ts';
import { accountOfToken } from './service-account-tokens.ts';

/** The user of a request, or why its credentials are not valid. Undefined: it has none of this kind. */
type Found = Pick<User, 'name' | 'groups' | 'uid' | 'extra'> | undefined;

/**
 * Asks each kind of credentials in turn; the first valid ones decide. Credentials of which none is valid are refused,
 * a request without any is anonymous if the server allows that. Models authentication/request/union and pkg/kubeapiserver/authenticator.
 */
export class Authenticator implements RequestAuthenticator {
  readonly #clients: ClientCertificates;
  readonly #proxies: ClientCertificates;
  readonly #proxyNames: readonly string[];
  readonly #authenticated = new WeakMap<object, User>();

  constructor({ clientCa, requestHeaderCa, requestHeaderNames }: Options) {
    this.#clients = new ClientCertificates(clientCa);
    this.#proxies = new ClientCertificates(requestHeaderCa);
    this.#proxyNames = requestHeaderNames;
  }

  authenticate(server: Server, { request: { headers }, certificate }: Exchange): User | undefined {
    const now = server.env.now();
    const { authorization } = headers;
    const token = authorization === undefined ? undefined : /^Bearer (.+)$/i.exec(authorization)?.[1]?.trim();
    const kinds: readonly (() => Found)[] = [
      ...(certificate === undefined
        ? []
        : [() => this.#userOfProxy(certificate, headers, now), () => this.#clients.userOf(certificate, now)]),
      ...(token === undefined ? [] : [() => userOfToken(server, token)]),
    ];
    let refused: string | undefined;
    for (const find of kinds) {
      try {
        const found = find();
        if (found !== undefined) return this.#withGroup(found);
      } catch (error) {
        if (!(error instanceof DerError)) throw error;
        refused = error.message;
      }
    }
    if (refused === undefined && server.options.anonymous === 'allowed') return ANONYMOUS;
    const credential = token !== undefined ? 'token' : certificate !== undefined ? 'certificate' : 'none';
    const client = headers['user-agent']?.split('/', 1)[0] ?? '';
    server.env.trace({ type: 'authentication.failed', client, credential, error: refused ?? '' });
    return undefined;
  }

  /** Models authentication/request/headerrequest: a proxy with a certificate of its own authority names the user. */
  #userOfProxy(certificate: string, headers: Exchange['request']['headers'], now: number): Found {
    const name = headers['x-remote-user'] ?? '';
    if (name === '') return undefined;
    const proxy = this.#proxies.userOf(certificate, now);
    if (proxy === undefined) return undefined;
    if (this.#proxyNames.length > 0 && !this.#proxyNames.includes(proxy.name))
      throw new DerError(`x509: subject with cn=${proxy.name} is not in the allowed list`);
    return { name, groups: headerValues(headers['x-remote-group']) };
  }

  #withGroup(found: User): User {
    if (!lacksAuthenticatedGroup(found)) return found;
    const known = this.#authenticated.get(found);
    if (known !== undefined) return known;
    const user = { ...found, groups: [...found.groups, AUTHENTICATED] };
    this.#authenticated.set(found, user);
    return user;
  }
}

function userOfToken(server: Server, token: string): User {
  const { apiAudiences, bootstrapTokens } = server.options;
  const machine = bootstrapTokens ? userOfBootstrapToken(server, token) : undefined;
  if (machine !== undefined) return machine;
  const account = accountOfToken(server, token, apiAudiences);
  if ('error' in account) throw new DerError(account.error);
  return account.user;
}
