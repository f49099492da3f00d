// Models apiserver/pkg/endpoints/filters/impersonation.
import { unescapeUrl } from '../../../lib/url.ts';
import { headerValues } from '../../../lib/repeated-headers.ts';
import { dns1123Label, dns1123Subdomain } from '../../../api/names.ts';
import { badRequest, type ApiError } from '../../../api/status.ts';
import type { Attributes, User } from '../auth.ts';
import {
  ANONYMOUS,
  AUTHENTICATED,
  forbiddenByAuthorizer,
  lacksAuthenticatedGroup,
  MASTERS,
  nodeOfUser,
  UNAUTHENTICATED,
} from '../auth.ts';
import { accountUser } from './service-account-tokens.ts';
import { hasFeature } from '../../../api/features.ts';
import type { Server } from '../server.ts';

type Headers = Readonly<Record<string, string>>;

const AUTHENTICATION = 'authentication.k8s.io';
const EXTRA = 'impersonate-extra-';

/** Returns the impersonated user, or undefined if the request names none. Throws ApiError if the user may not do this. */
export function impersonated(server: Server, user: User, headers: Headers, request: Attributes): User | undefined {
  if (!Object.keys(headers).some((header) => header.startsWith('impersonate-'))) return undefined;
  const name = headers['impersonate-user'] ?? '';
  const groups = headerValues(headers['impersonate-group']);
  const uid = headers['impersonate-uid'] ?? '';
  const extra = extraOf(headers);
  if (name === '') {
    if (groups.length === 0 && uid === '' && extra.length === 0) return undefined;
    throw badRequest(asked(groups, extra, uid));
  }
  const [, namespace = '', accountName = ''] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(name) ?? [];
  const isAccount = dns1123Label(namespace).length === 0 && dns1123Subdomain(accountName).length === 0;
  const identity = isAccount
    ? { ...attributesOf('', 'serviceaccounts', accountName), namespace }
    : attributesOf('', 'users', name);
  const details = [
    ...groups.map((group) => attributesOf('', 'groups', group)),
    ...extra.flatMap(([key, values]) =>
      values.map((value) => ({ ...attributesOf(AUTHENTICATION, 'userextras', value), subresource: key })),
    ),
    ...(uid === '' ? [] : [attributesOf(AUTHENTICATION, 'uids', uid)]),
  ];
  const wanted = {
    name,
    groups: completed(name, groups, isAccount ? accountUser(namespace, accountName).groups : []),
    ...(uid === '' ? {} : { uid }),
    ...(extra.length === 0 ? {} : { extra: Object.fromEntries(extra) }),
  };
  const isConstrained = hasFeature(server.release, 'ConstrainedImpersonation') && !groups.includes(MASTERS);
  let firstDenial: ApiError | undefined;
  for (const [mode, target] of isConstrained ? constrainedModes(user, identity, details.length > 0) : []) {
    const denial = denialOf(server, user, [
      { ...request, verb: `impersonate-on:${mode}:${request.verb}` },
      ...[target, ...details].map((part) => ({ ...part, group: AUTHENTICATION, verb: `impersonate:${mode}` })),
    ]);
    if (denial === undefined)
      return target.resource === 'nodes' ? { name, groups: ['system:nodes', AUTHENTICATED] } : wanted;
    firstDenial ??= denial;
  }
  const denial = denialOf(server, user, [identity, ...details]);
  if (denial !== undefined) throw firstDenial ?? denial;
  return wanted;
}

/** The modes of constrained impersonation that fit an identity, each with the resource that it authorizes. */
function constrainedModes(user: User, identity: Attributes, hasDetails: boolean): [string, Attributes][] {
  const node = /^system:node:(.+)$/.exec(identity.name)?.[1];
  if (node === undefined && identity.resource === 'users') return [['user-info', identity]];
  if (hasDetails) return [];
  if (node === undefined) return [['serviceaccount', identity]];
  const arbitrary: [string, Attributes] = ['arbitrary-node', attributesOf('', 'nodes', node)];
  return node === nodeOfUser(user) ? [['associated-node', attributesOf('', 'nodes', '*')], arbitrary] : [arbitrary];
}

function denialOf({ authorizer }: Server, user: User, needed: readonly Attributes[]): ApiError | undefined {
  for (const attributes of needed) {
    const { allowed, reason } = authorizer.authorize(user, attributes);
    if (!allowed) return forbiddenByAuthorizer(user, attributes, reason);
  }
  return undefined;
}

/** Go's text for the requested references without a user. */
function asked(groups: readonly string[], extra: readonly [string, string[]][], uid: string): string {
  const references = [
    ...groups.map((group) => `{Group  ${group}    }`),
    ...extra.flatMap(([key, values]) =>
      values.map((value) => `{UserExtra  ${value}  authentication.k8s.io/v1  ${key}}`),
    ),
    ...(uid === '' ? [] : [`{UID  ${uid}  authentication.k8s.io/v1  }`]),
  ];
  return `requested [${references.join(' ')}] without impersonating a user`;
}

function attributesOf(group: string, resource: string, name: string): Attributes {
  return {
    isResourceRequest: true,
    path: '',
    verb: 'impersonate',
    group,
    namespace: '',
    resource,
    subresource: '',
    name,
  };
}

/** Adds the default groups of this kind of user, unless the request names others. */
function completed(name: string, groups: readonly string[], own: readonly string[]): string[] {
  const base = groups.length === 0 ? [...own] : [...groups];
  if (name === ANONYMOUS.name) return base.includes(UNAUTHENTICATED) ? base : [...base, UNAUTHENTICATED];
  return lacksAuthenticatedGroup({ name, groups: base }) ? [...base, AUTHENTICATED] : base;
}

function extraOf(headers: Headers): [string, string[]][] {
  return Object.entries(headers)
    .filter(([name]) => name.startsWith(EXTRA))
    .map(([name, value]) => [unescapeUrl(name.slice(EXTRA.length)), headerValues(value)]);
}
