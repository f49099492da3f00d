// Models Kubernetes' library for permissions: `authorizer.group('').resource('pods').check('create').allowed()`.
import { dns1123Label, dns1123Subdomain } from '../../names.ts';
import { spend } from '../cost.ts';
import { CelError, Opaque, type Functions, type Value } from '../values.ts';

/** A request for a resource, or for a `path`. */
export interface AuthorizerQuery {
  readonly user: { readonly username: string; readonly uid?: string; readonly groups: readonly string[] };
  readonly verb: string;
  readonly path?: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly fieldSelector?: string;
  readonly labelSelector?: string;
}

export interface Decision {
  readonly allowed: boolean;
  readonly reason: string;
}

interface Draft {
  readonly authorize: (query: AuthorizerQuery) => Decision;
  readonly query: Omit<AuthorizerQuery, 'verb'>;
  /** The request that is being admitted. */
  readonly request: Omit<AuthorizerQuery, 'verb'>;
}
type Check = Opaque<Draft>;

export const AUTHORIZER = 'kubernetes.authorization.Authorizer';
export const RESOURCE_CHECK = 'kubernetes.authorization.ResourceCheck';
const PATH_CHECK = 'kubernetes.authorization.PathCheck';
const GROUP_CHECK = 'kubernetes.authorization.GroupCheck';
const DECISION = 'kubernetes.authorization.Decision';
export const AUTHORIZER_TYPES = [AUTHORIZER, RESOURCE_CHECK, PATH_CHECK, GROUP_CHECK, DECISION];

/** An expression can afford two checks. */
const CHECK_COST = 350_000;

export function authorizerOf(authorize: Draft['authorize'], request: Draft['request']): Check {
  return new Opaque(AUTHORIZER, { authorize, request, query: { user: request.user } }, '');
}

const isAuthorizer = (value: Value): value is Check => value instanceof Opaque && value.type === AUTHORIZER;

/** `authorizer.requestResource`. */
export function requestResourceOf(value: Value): Check | undefined {
  return isAuthorizer(value) ? next(RESOURCE_CHECK, value, value.data.request) : undefined;
}

function next(type: string, { data }: Check, change: Partial<AuthorizerQuery>): Check {
  return new Opaque(type, { ...data, query: { ...data.query, ...change } }, '');
}

function filled(name: string, text: string): string {
  if (text.trim() === '') throw new CelError(`${name} must not be empty`);
  return text;
}

function serviceAccount(from: Check, namespace: string, name: string): Check {
  if (dns1123Subdomain(name).length > 0) throw new CelError('Invalid service account name');
  if (dns1123Label(namespace).length > 0) throw new CelError('Invalid service account namespace');
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  return next(AUTHORIZER, from, { user: { username: `system:serviceaccount:${namespace}:${name}`, groups } });
}

function check({ data }: Check, verb: string): Opaque<Decision> {
  spend(CHECK_COST);
  const decision = data.authorize({ ...data.query, verb });
  return new Opaque(DECISION, decision, `${decision.allowed} ${decision.reason}`);
}

export const AUTHORIZER_FUNCTIONS: Functions = {
  [`${AUTHORIZER}.path(string): ${PATH_CHECK}`]: (from: Check, path: string) =>
    next(PATH_CHECK, from, { path: filled('path', path) }),
  [`${AUTHORIZER}.group(string): ${GROUP_CHECK}`]: (from: Check, group: string) => next(GROUP_CHECK, from, { group }),
  [`${AUTHORIZER}.serviceAccount(string, string): ${AUTHORIZER}`]: serviceAccount,
  [`${GROUP_CHECK}.resource(string): ${RESOURCE_CHECK}`]: (from: Check, resource: string) =>
    next(RESOURCE_CHECK, from, { resource: filled('resource', resource) }),
  ...Object.fromEntries(
    ['subresource', 'namespace', 'name', 'fieldSelector', 'labelSelector'].map((part) => [
      `${RESOURCE_CHECK}.${part}(string): ${RESOURCE_CHECK}`,
      (from: Check, text: string) => next(RESOURCE_CHECK, from, { [part]: text }),
    ]),
  ),
  [`${PATH_CHECK}.check(string): ${DECISION}`]: check,
  [`${RESOURCE_CHECK}.check(string): ${DECISION}`]: check,
  [`${DECISION}.allowed(): bool`]: ({ data }: Opaque<Decision>) => data.allowed,
  [`${DECISION}.reason(): string`]: ({ data }: Opaque<Decision>) => data.reason,
  // The server's authorizers read only their caches, so they cannot fail.
  [`${DECISION}.errored(): bool`]: () => false,
  [`${DECISION}.error(): string`]: () => '',
};
