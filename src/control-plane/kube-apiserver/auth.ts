import type { ApiError } from '../../api/status.ts';
import type { FieldSelector } from '../../api/field-selector.ts';
import { groupResource } from '../../api/group-names.ts';
import { failure, quote } from '../../api/status.ts';

export interface User {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** The action to authorize. A RequestInfo has these fields. */
export interface Attributes {
  readonly isResourceRequest: boolean;
  readonly path: string;
  readonly verb: string;
  readonly group: string;
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** Of a list, a watch or the deletion of a collection. */
  readonly fieldSelector?: FieldSelector;
}

export interface AccessDecision {
  readonly allowed: boolean;
  /** Part of the answer. */
  readonly reason?: string;
}

export interface Authorizer {
  authorize(user: User, attributes: Attributes): AccessDecision;
}

export const MASTERS = 'system:masters';
export const AUTHENTICATED = 'system:authenticated';
export const UNAUTHENTICATED = 'system:unauthenticated';
export const ANONYMOUS: User = { name: 'system:anonymous', groups: [UNAUTHENTICATED] };
const KUBELET_PREFIX = 'system:node:';

/** Models AuthenticatedGroupAdder: a user is in `system:authenticated` unless something says otherwise. */
export const lacksAuthenticatedGroup = ({ name, groups }: User): boolean =>
  name !== ANONYMOUS.name && !groups.includes(AUTHENTICATED) && !groups.includes(UNAUTHENTICATED);

/** The node that a kubelet's credentials name, or undefined for any other user. */
export const nodeOfKubelet = ({ name, groups }: User): string | undefined =>
  name.startsWith(KUBELET_PREFIX) && groups.includes('system:nodes') ? name.slice(KUBELET_PREFIX.length) : undefined;

/** Models apiserver/pkg/endpoints/handlers/responsewriters/errors.go. */
export function forbiddenByAuthorizer(user: User, info: Attributes, reason = ''): ApiError {
  const why = reason === '' ? '' : `: ${reason}`;
  if (!info.isResourceRequest) {
    return failure(
      403,
      'Forbidden',
      `forbidden: User ${quote(user.name)} cannot ${info.verb} path ${quote(info.path)}${why}`,
      {},
    );
  }
  const resource = info.subresource === '' ? info.resource : `${info.resource}/${info.subresource}`;
  const scope = info.namespace === '' ? 'at the cluster scope' : `in the namespace ${quote(info.namespace)}`;
  const what = groupResource({ group: info.group, plural: info.resource });
  const named = info.name === '' ? what : `${what} ${quote(info.name)}`;
  return failure(
    403,
    'Forbidden',
    `${named} is forbidden: User ${quote(user.name)} cannot ${info.verb} resource ${quote(resource)} in API group ${quote(info.group)} ${scope}${why}`,
    {
      ...(info.name === '' ? {} : { name: info.name }),
      ...(info.group === '' ? {} : { group: info.group }),
      kind: info.resource,
    },
  );
}

export type AuthorizationMode = 'AlwaysAllow' | 'AlwaysDeny' | 'Node' | 'RBAC';

/** The node of the Pod whose service account token the user has. */
export const nodeOfUser = ({ name, extra }: User): string | undefined =>
  name.startsWith('system:serviceaccount:') ? extra?.['authentication.kubernetes.io/node-name']?.[0] : undefined;
