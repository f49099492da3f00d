// Lets a kubelet change only its own node and that node's pods. Models plugin/pkg/admission/noderestriction.
import type { Kind } from '../../../api/kind.ts';
import { CSI_NODE, LEASE, NODE, PERSISTENT_VOLUME_CLAIM, POD, SERVICE_ACCOUNT } from '../../../api/kinds/index.ts';
import { isMirrorPod } from '../../../api/pods.ts';
import { keyOf } from '../../../api/scheme.ts';
import { forbidden, quote } from '../../../api/status.ts';
import type { KubeObject, Node, PersistentVolumeClaim, Pod, TokenRequest } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { namesIn } from '../auth/pod-references.ts';
import { asPod } from '../resources/pod.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';

interface Request {
  readonly server: Server;
  readonly attributes: AdmissionAttributes;
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
  /** The kubelet's own node. */
  readonly node: string;
}

/** Returns why the kubelet may not do this. */
type Rule = (request: Request) => string | undefined;

const USER = 'system:node:';
const LEASES = 'kube-node-lease';

const RULES: ReadonlyMap<Kind, Rule> = new Map<Kind, Rule>([
  [CSI_NODE, ownName('can only access CSINode with the same name as the requesting node')],
  [LEASE, leaseRule],
  [NODE, nodeRule],
  [PERSISTENT_VOLUME_CLAIM, claimRule],
  [POD, podRule],
  [SERVICE_ACCOUNT, tokenRule],
]);

export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  validate(server, attributes, object, old) {
    const { user, kind, name } = attributes;
    if (!user.name.startsWith(USER) || !user.groups.includes('system:nodes')) return;
    const node = user.name.slice(USER.length);
    const problem = RULES.get(kind)?.({ server, attributes, object, old, node });
    if (problem !== undefined) throw forbidden(kind, name, problem);
  },
};

function ownName(problem: string): Rule {
  return ({ attributes, object, node }) => ((object?.metadata.name ?? attributes.name) === node ? undefined : problem);
}

function leaseRule(request: Request): string | undefined {
  if (request.attributes.namespace !== LEASES) return `can only access leases in the ${quote(LEASES)} system namespace`;
  return ownName('can only access node lease with the same name as the requesting node')(request);
}

function claimRule({ attributes: { subresource }, object, old, node }: Request): string | undefined {
  if (subresource !== 'status') return 'may only update PVC status';
  // A kubelet reports only the size of a volume.
  const rest = (claim: KubeObject | undefined): unknown => {
    const { metadata, status, spec } = claim as PersistentVolumeClaim;
    const {
      capacity: _,
      conditions: __,
      allocatedResources: ___,
      allocatedResourceStatuses: ____,
      ...others
    } = status ?? {};
    return [{ ...metadata, resourceVersion: undefined, managedFields: undefined }, spec, others];
  };
  if (deepEqual(rest(object), rest(old))) return undefined;
  return `node ${quote(node)} is not allowed to update fields other than status.quantity and status.conditions`;
}

function nodeRule({ attributes: { name, operation }, object, old, node }: Request): string | undefined {
  const requested = object?.metadata.name ?? name;
  if (requested !== node) return `node ${quote(node)} is not allowed to modify node ${quote(requested)}`;
  if (object === undefined) return undefined;
  const [next, before] = [object as Node, old as Node | undefined];
  const labels = forbiddenLabels(next.metadata.labels ?? {}, before?.metadata.labels ?? {});
  if (operation === 'CREATE') {
    const wrong = labels.filter((label) => label !== ROLE);
    if (wrong.length === 0) return undefined;
    return `node ${quote(node)} is not allowed to set the following labels: ${wrong.join(', ')}`;
  }
  if (!deepEqual(next.spec.taints, before?.spec.taints)) return `node ${quote(node)} is not allowed to modify taints`;
  if (!deepEqual(next.metadata.ownerReferences, before?.metadata.ownerReferences))
    return `node ${quote(node)} is not allowed to modify ownerReferences`;
  return labels.length === 0 ? undefined : `is not allowed to modify labels: ${labels.join(', ')}`;
}

/** The machines of the control plane register with their role, because no kubeadm labels them later. */
const ROLE = 'node-role.kubernetes.io/control-plane';
const KUBELET_LABELS: ReadonlySet<string> = new Set([
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'beta.kubernetes.io/os',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'kubernetes.io/arch',
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
]);

function forbiddenLabels(next: Readonly<Record<string, string>>, before: Readonly<Record<string, string>>): string[] {
  if (next === before) return [];
  const changed = Object.keys({ ...before, ...next }).filter((label) => next[label] !== before[label]);
  return sortedStrings(
    changed.filter((label) => {
      const domain = label.includes('/') ? (label.split('/')[0] ?? '') : '';
      const isIn = (parent: string): boolean => domain === parent || domain.endsWith(`.${parent}`);
      if (isIn('node-restriction.kubernetes.io')) return true;
      const isAllowed = KUBELET_LABELS.has(label) || isIn('kubelet.kubernetes.io') || isIn('node.kubernetes.io');
      return (isIn('kubernetes.io') || isIn('k8s.io')) && !isAllowed;
    }),
  );
}

function podRule({ server, attributes: { subresource, operation }, object, old, node }: Request): string | undefined {
  const me = `node ${quote(node)}`;
  const before = old === undefined ? undefined : asPod(old);
  if (operation === 'DELETE')
    return before?.spec.nodeName === node ? undefined : `${me} can only delete pods with spec.nodeName set to itself`;
  if (subresource === 'status') {
    if (before?.spec.nodeName !== node)
      return `${me} can only update pod status for pods with spec.nodeName set to itself`;
    const isSame = deepEqual(object?.metadata.labels ?? {}, before.metadata.labels ?? {});
    return isSame ? undefined : `${me} cannot update labels through pod status`;
  }
  if (subresource !== '')
    return `unexpected pod subresource ${quote(subresource)}, only 'status' and 'eviction' are allowed`;
  if (operation !== 'CREATE' || object === undefined)
    return `unexpected operation ${quote(operation)}, ${me} can only create and delete mirror pods`;
  return mirrorProblem(server, asPod(object), node);
}

function mirrorProblem(server: Server, pod: Pod, node: string): string | undefined {
  const me = `node ${quote(node)}`;
  const { ownerReferences = [] } = pod.metadata;
  const [owner] = ownerReferences;
  if (!isMirrorPod(pod))
    return `pod does not have ${quote('kubernetes.io/config.mirror')} annotation, ${me} can only create mirror pods`;
  if (pod.spec.nodeName !== node) return `${me} can only create pods with spec.nodeName set to itself`;
  if (ownerReferences.length > 1) return `${me} can only create pods with a single owner reference set to itself`;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return `${me} can only create pods with an owner reference set to itself`;
  if (owner.controller !== true) return `${me} can only create pods with a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion === true) return `${me} must not set blockOwnerDeletion on an owner reference`;
  const { uid } = server.storage(NODE).cache.get(keyOf(NODE, '', node))?.metadata ?? {};
  if (uid !== undefined && owner.uid !== uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
  if ((pod.spec.serviceAccountName ?? '') !== '') return `${me} can not create pods that reference a service account`;
  for (const resource of ['secrets', 'configmaps'] as const)
    if (namesIn(pod, resource).length > 0) return `${me} can not create pods that reference ${resource}`;
  const hasClaim = (pod.spec.volumes ?? []).some((volume) => volume.persistentVolumeClaim !== undefined);
  return hasClaim ? `${me} can not create pods that reference persistentvolumeclaims` : undefined;
}

function tokenRule({ server, attributes, object, node }: Request): string | undefined {
  if (attributes.subresource !== 'token') return undefined;
  const { apiVersion, kind, name = '', uid = '' } = (object as TokenRequest | undefined)?.spec.boundObjectRef ?? {};
  if (apiVersion !== 'v1' || kind !== 'Pod' || name === '') return 'node requested token not bound to a pod';
  if (uid === '') return 'node requested token with a pod binding without a uid';
  const pod = server.storage(POD).cache.get(keyOf(POD, attributes.namespace, name));
  if (pod !== undefined && uid !== pod.metadata.uid)
    return `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  if (pod !== undefined && asPod(pod).spec.nodeName !== node)
    return 'node requested token bound to a pod scheduled on a different node';
  return undefined;
}
