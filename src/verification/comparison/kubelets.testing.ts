// Generates Pods on two nodes, then requests with a kubelet's identity, for the Node authorizer and NodeRestriction.
import type { Random } from '../../sim/env.ts';
import { create, pick, some, type ScenarioGenerator, type Step } from './steps.testing.ts';

const VERBS = ['get', 'get', 'get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
/** `group/resource/subresource`. */
const NAMESPACED =
  `/secrets /secrets /secrets/status /configmaps /configmaps /pods /pods /pods/status /pods/eviction /pods/log
  /pods/binding /persistentvolumeclaims /persistentvolumeclaims/status /serviceaccounts /serviceaccounts/token /services
  /endpoints /events coordination.k8s.io/leases resource.k8s.io/resourceclaims apps/deployments`.split(/\s+/);
const CLUSTER_SCOPED = `/nodes /nodes /nodes/status /nodes/proxy /persistentvolumes /namespaces storage.k8s.io/csinodes
  storage.k8s.io/csinodes/status storage.k8s.io/volumeattachments storage.k8s.io/csidrivers resource.k8s.io/resourceslices
  resource.k8s.io/resourceslices/status certificates.k8s.io/certificatesigningrequests`.split(/\s+/);
const LABELS =
  `a node-role.kubernetes.io/worker node-role.kubernetes.io/control-plane kubernetes.io/os node.kubernetes.io/pool
  node-restriction.kubernetes.io/a topology.kubernetes.io/zone k8s.io/a example.com/a`.split(/\s+/);

/** Each way in which a Pod can refer to another object. */
function references(name: string): object[] {
  const container = (fields: object): object[] => [{ name: 'init', image: 'a', ...fields }];
  const volume = (source: object): object => ({ volumes: [{ name: 'data', ...source }] });
  return [
    { imagePullSecrets: [{ name }] },
    { serviceAccountName: name },
    { resourceClaims: [{ name: 'gpu', resourceClaimName: name }] },
    { initContainers: container({ envFrom: [{ secretRef: { name } }] }) },
    { initContainers: container({ env: [{ name: 'A', valueFrom: { configMapKeyRef: { name, key: 'a' } } }] }) },
    volume({ secret: { secretName: name } }),
    volume({ configMap: { name } }),
    volume({ projected: { sources: [{ secret: { name } }, { configMap: { name } }] } }),
    volume({ csi: { driver: 'example.com', nodePublishSecretRef: { name } } }),
    volume({ iscsi: { targetPortal: 'a', iqn: 'iqn.2001-04.com.example:a', lun: 0, secretRef: { name } } }),
    volume({ persistentVolumeClaim: { claimName: name } }),
  ];
}

const podSpec = (random: Random, names: readonly string[]): object =>
  Object.assign({ containers: [{ name: 'app', image: 'a' }] }, ...some(random, references(pick(random, names)), 4));

const sliceOf = (nodeName: string): object => ({
  spec: { nodeName, driver: 'example.com', pool: { name: 'a', generation: 1, resourceSliceCount: 1 } },
});

/** There is one Node, Pod, claim and so on for each name, which is also the name of a kubelet. */
function setup(random: Random, id: string, names: readonly string[]): Step[] {
  const core = `/api/v1/namespaces/${id}`;
  const size = { storage: '1Gi' };
  const accessModes = ['ReadWriteOnce'];
  const objects = names.flatMap((name) => {
    const secret = pick(random, ['nodeStageSecretRef', 'nodePublishSecretRef', 'controllerPublishSecretRef']);
    const csi = { driver: 'example.com', volumeHandle: name, [secret]: { namespace: id, name: pick(random, names) } };
    const attachment = {
      attacher: 'example.com',
      nodeName: pick(random, names),
      source: { persistentVolumeName: name },
    };
    return [
      create('/api/v1/nodes', name),
      create(`${core}/serviceaccounts`, name),
      create(`${core}/persistentvolumeclaims`, name, { spec: { accessModes, resources: { requests: size } } }),
      create('/api/v1/persistentvolumes', name, {
        spec: { accessModes, capacity: size, csi, claimRef: { namespace: id, name: pick(random, names) } },
      }),
      create('/apis/storage.k8s.io/v1/volumeattachments', name, { spec: attachment }),
      create('/apis/resource.k8s.io/v1/resourceslices', name, sliceOf(pick(random, names))),
    ];
  });
  const pods = names.map((name) =>
    create(`${core}/pods`, name, { spec: { ...podSpec(random, names), nodeName: pick(random, names) } }),
  );
  return [create('/api/v1/namespaces', id), create(`${core}/serviceaccounts`, 'default'), ...objects, ...pods];
}

function review(random: Random, id: string, names: readonly string[]): Step {
  const isNamespaced = random.chance(2, 3);
  const [group, resource, subresource] = pick(random, isNamespaced ? NAMESPACED : CLUSTER_SCOPED).split('/');
  const namespace = isNamespaced ? pick(random, [id, id, id, id, 'kube-node-lease', '']) : '';
  const [verb, name] = [pick(random, VERBS), pick(random, [...names, ...names, ''])];
  const values = some(random, names, 2);
  const requirements = [{ key: 'spec.nodeName', operator: pick(random, ['In', 'In', 'NotIn']), values }];
  const fieldSelector = pick(random, [undefined, { requirements }, { rawSelector: `spec.nodeName=${values[0]}` }]);
  return {
    method: 'POST',
    path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    body: { spec: { resourceAttributes: { group, resource, subresource, namespace, verb, name, fieldSelector } } },
    fields: ['status.allowed', 'status.reason'],
  };
}

function read(random: Random, id: string, names: readonly string[]): Step {
  const name = pick(random, names);
  const collection = pick(random, ['nodes', 'pods', `namespaces/${id}/pods`, `namespaces/${id}/secrets`]);
  const field = pick(random, ['spec.nodeName=', 'spec.nodeName==', 'spec.nodeName!=', 'metadata.name=']);
  const target = pick(random, ['', `?fieldSelector=${field}${name}`, ...(collection === 'pods' ? [] : [`/${name}`])]);
  return { method: 'GET', path: `/api/v1/${collection}${target}` };
}

function write(random: Random, id: string, names: readonly string[]): Step {
  const name = pick(random, [...names, ...names, `${id}-new`]);
  const core = `/api/v1/namespaces/${id}`;
  const labels = { [pick(random, LABELS)]: 'a' };
  const nodeChange = pick(random, [
    { metadata: { labels } },
    { spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] } },
    { spec: { unschedulable: true } },
  ]);
  const claimStatus = { status: { resourceClaimStatuses: [{ name: 'gpu', resourceClaimName: 'other' }] } };
  const annotations = random.chance(3, 4) ? { 'kubernetes.io/config.mirror': 'a' } : {};
  // A right owner needs the Node's UID, which differs between the servers.
  const ownerReferences = some(random, [{ apiVersion: 'v1', kind: 'Node', name, uid: '1' }], 1);
  const spec = { containers: [{ name: 'app', image: 'a' }], nodeName: name };
  const boundObjectRef = pick(random, [undefined, { name }, { name: 'missing', uid: '1' }]);
  const token = { boundObjectRef: boundObjectRef && { apiVersion: 'v1', kind: 'Pod', ...boundObjectRef } };
  const leases = `/apis/coordination.k8s.io/v1/namespaces/${pick(random, ['kube-node-lease', id])}/leases`;
  const [method, path, body] = pick<[string, string, object?]>(random, [
    ['POST', '/api/v1/nodes', { metadata: { name, labels } }],
    ['PATCH', `/api/v1/nodes/${name}${pick(random, ['', '/status'])}`, nodeChange],
    ['DELETE', `/api/v1/nodes/${name}`],
    ['POST', `${core}/pods`, { metadata: { name: 'mirror', annotations, ownerReferences }, spec }],
    ['PATCH', `${core}/pods/${name}/status`, pick(random, [{ metadata: { labels } }, { status: {} }, claimStatus])],
    ['DELETE', `${core}/pods/${name}`],
    ['POST', `${core}/pods/${name}/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }],
    ['POST', `${core}/serviceaccounts/${pick(random, [name, 'default'])}/token`, { spec: token }],
    ['PATCH', `${core}/persistentvolumeclaims/${name}/status`, { status: { capacity: { storage: '2Gi' } } }],
    ['POST', leases, { metadata: { name } }],
    ['POST', '/apis/storage.k8s.io/v1/csinodes', { metadata: { name }, spec: { drivers: [] } }],
    ['POST', '/apis/resource.k8s.io/v1/resourceslices', { metadata: { name: 'new' }, ...sliceOf(name) }],
    ['DELETE', `/apis/resource.k8s.io/v1/resourceslices/${name}`],
  ]);
  return { method, path: `${path}?dryRun=All`, body };
}

export const kubeletsScenario: ScenarioGenerator = (random, id) => {
  const names = [`${id}-a`, `${id}-b`];
  const requests = Array.from({ length: 80 }, () => {
    const name = `system:node:${random.chance(1, 30) ? '' : pick(random, names)}`;
    const user = { name, groups: random.chance(1, 30) ? [] : ['system:nodes'] };
    return { ...pick(random, [review, review, review, read, write, write])(random, id, names), user };
  });
  return [...setup(random, id, names), ...requests];
};
