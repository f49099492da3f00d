// Lets a kubelet use only its own Node and the objects that its Pods need. Models plugin/pkg/auth/authorizer/node.
import { groupResource } from '../../../api/group-names.ts';
import type { Kind } from '../../../api/kind.ts';
import { quote } from '../../../api/status.ts';
import type { AccessDecision, Attributes, Authorizer, User } from '../auth.ts';
import { nodeOfKubelet } from '../auth.ts';
import { CLUSTER_ROLES } from '../bootstrap/cluster-roles.ts';
import { parseRule } from '../bootstrap/policy.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { isUsedByNode } from './node-relations.ts';
import { allows } from './rbac.ts';

interface Request extends Attributes {
  readonly node: string;
  /** Allows the request if the named object belongs to the node or to one of its Pods. */
  ifRelated(): AccessDecision;
}

const ALLOWED = { allowed: true };
const DENIED = { allowed: false };
const denied = (reason: string): AccessDecision => ({ allowed: false, reason });

const READ = ['get', 'list', 'watch'];
const UPDATE = ['update', 'patch'];
const SINGLE_OBJECT = ['get', 'create', 'update', 'patch', 'delete'];
/** For all other resources. These rules are built in, so editing the ClusterRole doesn't change them. */
const OTHER_RULES = (CLUSTER_ROLES['system:node'] ?? []).map(parseRule);

const BY_RESOURCE = new Map<string, (request: Request) => AccessDecision>([
  ['configmaps', readRelated],
  ['csinodes.storage.k8s.io', csiNodes],
  ['leases.coordination.k8s.io', leases],
  ['nodes', nodes],
  ['persistentvolumeclaims', claims],
  ['persistentvolumes', getRelated],
  ['pods', pods],
  ['resourceclaims.resource.k8s.io', getRelated],
  ['resourceslices.resource.k8s.io', resourceSlices],
  ['secrets', readRelated],
  ['serviceaccounts', serviceAccounts],
  ['volumeattachments.storage.k8s.io', getRelated],
]);

export function nodeAuthorizer(cacheOf: (kind: Kind) => WatchCache): Authorizer {
  return {
    authorize(user: User, attributes: Attributes): AccessDecision {
      const node = nodeOfKubelet(user);
      if (node === undefined) return DENIED;
      if (node === '') return denied(`unknown node for user ${quote(user.name)}`);
      const decide = BY_RESOURCE.get(groupResource({ group: attributes.group, plural: attributes.resource }));
      if (decide === undefined) return OTHER_RULES.some((rule) => allows(rule, attributes)) ? ALLOWED : DENIED;
      const ifRelated = (): AccessDecision => {
        if (attributes.name === '') return denied('No Object name found');
        if (isUsedByNode(cacheOf, node, attributes)) return ALLOWED;
        return denied(`no relationship found between node '${node}' and this object`);
      };
      return decide({ ...attributes, node, ifRelated });
    },
  };
}

function getRelated({ verb, subresource, ifRelated }: Request): AccessDecision {
  if (verb !== 'get') return denied('can only get individual resources of this type');
  return subresource === '' ? ifRelated() : denied('cannot get subresource');
}

function readRelated({ verb, subresource, namespace, ifRelated }: Request): AccessDecision {
  if (!READ.includes(verb)) return denied('can only read resources of this type');
  if (subresource !== '') return denied('cannot read subresource');
  return namespace === '' ? denied('can only read namespaced object of this type') : ifRelated();
}

function claims(request: Request): AccessDecision {
  if (request.subresource !== 'status') return getRelated(request);
  return UPDATE.includes(request.verb) ? request.ifRelated() : denied('can only get/update/patch this type');
}

function serviceAccounts(request: Request): AccessDecision {
  const { verb, subresource, name } = request;
  if (verb === 'get' && subresource === '') return readRelated(request);
  if (verb !== 'create' || name === '') return denied('can only create tokens for individual service accounts');
  return subresource === 'token' ? request.ifRelated() : denied('can only create token subresource of serviceaccount');
}

function leases({ verb, namespace, name, node }: Request): AccessDecision {
  if (!SINGLE_OBJECT.includes(verb)) return denied('can only get, create, update, patch, or delete a node lease');
  if (namespace !== 'kube-node-lease')
    return denied('can only access leases in the "kube-node-lease" system namespace');
  if (verb === 'create' || name === node) return ALLOWED;
  return denied('can only access node lease with the same name as the requesting node');
}

function csiNodes({ verb, subresource, name, node }: Request): AccessDecision {
  if (!SINGLE_OBJECT.includes(verb)) return denied('can only get, create, update, patch, or delete a CSINode');
  if (subresource !== '') return denied('cannot authorize CSINode subresources');
  if (verb === 'create' || name === node) return ALLOWED;
  return denied('can only access CSINode with the same name as the requesting node');
}

function selectsOwnNode({ fieldSelector = [], node }: Request): boolean {
  return fieldSelector.some(
    ({ field, operator, value }) => field === 'spec.nodeName' && operator === '=' && value === node,
  );
}

function resourceSlices(request: Request): AccessDecision {
  const { verb, subresource } = request;
  if (subresource !== '') return denied('cannot authorize ResourceSlice subresources');
  if (verb === 'create') return ALLOWED;
  if (SINGLE_OBJECT.includes(verb)) return request.ifRelated();
  if (!['list', 'watch', 'deletecollection'].includes(verb))
    return denied(
      'only the following verbs are allowed for a ResourceSlice: get, watch, list, create, update, patch, delete, deletecollection',
    );
  if (selectsOwnNode(request)) return ALLOWED;
  return denied('can only list/watch/deletecollection resourceslices with nodeName field selector');
}

/** NodeRestriction limits the writes that this allows. */
function nodes({ verb, subresource, name, node }: Request): AccessDecision {
  if (subresource !== '') return { allowed: subresource === 'status' && UPDATE.includes(verb) };
  if (!READ.includes(verb)) return { allowed: verb === 'create' || UPDATE.includes(verb) };
  if (name === node) return ALLOWED;
  return denied(`node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`);
}

/** NodeRestriction limits the writes that this allows. */
function pods(request: Request): AccessDecision {
  const { verb, subresource, name } = request;
  if (subresource === 'eviction') return { allowed: verb === 'create' };
  if (subresource !== '') return { allowed: subresource === 'status' && UPDATE.includes(verb) };
  if (!READ.includes(verb)) return { allowed: verb === 'create' || verb === 'delete' };
  if (verb !== 'get' && selectsOwnNode(request)) return ALLOWED;
  if (verb === 'get' || name !== '') return request.ifRelated();
  return denied('can only list/watch pods with spec.nodeName field selector');
}
