// Objects under a ResourceQuota. A namespace gets only one, because a real server checks several in random order.
import type { Random } from '../../../sim/env.ts';
import { pick, type ScenarioGenerator, type Step } from '../steps.testing.ts';
import { container, dryRun, newNamespace, oneIn, pathIn, someOf, store, times } from './parts.testing.ts';
import { claimUpdate, existingObjects, newClaim, newPod, podUpdate } from './resources.testing.ts';

const COMPUTE = ['pods', 'cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory'];
const STORAGE = ['persistentvolumeclaims', 'requests.storage'];
const UNSCOPED = [
  ...['ephemeral-storage', 'requests.ephemeral-storage', 'limits.ephemeral-storage', 'count/pods'],
  ...['requests.example.com/gpu', 'hugepages-2Mi', 'requests.hugepages-2Mi', 'configmaps', 'count/configmaps'],
  ...['services', 'services.nodeports', 'services.loadbalancers', 'count/resourceclaims.resource.k8s.io'],
  ...['secrets', 'count/jobs.batch'],
];
const CLASSES = { PriorityClass: 'system-cluster-critical', VolumeAttributesClass: 'gold' };

export const quotaScenario: ScenarioGenerator = (random, id) => {
  const { resources, ...scope } = scopeOf(random, id);
  const names = [pick(random, resources), ...someOf(random, resources, 3)];
  const hard = Object.fromEntries(names.map((name) => [name, amountOf(name, pick(random, [1, 2, 4, 16]))]));
  const used = Object.fromEntries(names.map((name) => [name, amountOf(name, pick(random, [0, 0, 0, 1, 2]))]));
  const quota = pathIn(id, 'resourcequotas/team');
  const requests = [
    ...times(5, () => scopedPod),
    podUpdate,
    podUpdate,
    newClaim,
    claimUpdate,
    otherObject,
    serviceUpdate,
  ];
  // The last requests are stored under a roomy quota, which shows what they are charged.
  const roomy = Object.fromEntries(names.map((name) => [name, amountOf(name, 1000)]));
  const stored = [newClaim(random, id), otherObject(random, id), podResize(random, id)];
  const usage = { method: 'GET', path: quota, fields: ['status.used'] };
  return [
    ...newNamespace(id),
    ...existingObjects(random, id),
    store(pathIn(id, 'services'), { metadata: { name: 'old' }, spec: serviceSpec(random) }),
    store(pathIn(id, 'resourcequotas'), { metadata: { name: 'team' }, spec: { hard, ...scope } }),
    store(`${quota}/status`, { status: { hard, used: random.chance(1, 20) ? {} : used } }, 'PATCH'),
    ...times(20, () => pick(random, requests)(random, id)),
    store(`${quota}/status`, { status: { hard: roomy, used } }, 'PATCH'),
    usage,
    ...stored.map((step): Step => ({ ...step, setup: true, path: step.path.replace('?dryRun=All', '') })),
    usage,
  ];
};

function amountOf(resource: string, units: number): string {
  if (resource.includes('hugepages')) return `${2 * units}Mi`;
  return /(memory|storage)$/.test(resource) ? `${units}Gi` : String(units);
}

/** A quota's scopes, and the resources that it may limit with them. */
function scopeOf(
  random: Random,
  id: string,
): { resources: readonly string[]; scopes?: string[]; scopeSelector?: object } {
  const selector = (scopeName: keyof typeof CLASSES): object => {
    const operator = pick(random, ['In', 'NotIn', 'Exists', 'DoesNotExist']);
    const values = operator.endsWith('In') ? [CLASSES[scopeName]] : undefined;
    return { matchExpressions: [{ scopeName, operator, values }] };
  };
  const ofClasses = [
    ...STORAGE.map((name) => `${id}.storageclass.storage.k8s.io/${name}`),
    'gpu.deviceclass.resource.k8s.io/devices',
  ];
  const scope = pick(random, ['Terminating', 'NotTerminating', 'NotBestEffort', 'CrossNamespacePodAffinity']);
  return pick(random, [
    { resources: [...COMPUTE, ...STORAGE, ...UNSCOPED, ...ofClasses] },
    { resources: [...COMPUTE, ...STORAGE, ...UNSCOPED, ...ofClasses] },
    { resources: [...STORAGE, ...UNSCOPED, ...ofClasses] },
    { resources: COMPUTE },
    { resources: COMPUTE, scopes: [scope] },
    { resources: COMPUTE, scopes: ['Terminating', ...someOf(random, ['NotBestEffort'])] },
    { resources: ['pods'], scopes: ['BestEffort'] },
    { resources: COMPUTE, scopes: someOf(random, [scope], 3), scopeSelector: selector('PriorityClass') },
    { resources: STORAGE, scopeSelector: selector('VolumeAttributesClass') },
  ]);
}

function scopedPod(random: Random, namespace: string): Step {
  const reach = pick(random, [{}, { namespaces: ['other'] }, { namespaceSelector: {} }]);
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: {}, ...reach };
  const rule = pick(random, [
    { requiredDuringSchedulingIgnoredDuringExecution: [term] },
    { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] },
  ]);
  return newPod(random, namespace, {
    activeDeadlineSeconds: oneIn(random, 2, 60),
    priorityClassName: pick(random, [undefined, CLASSES.PriorityClass, 'system-node-critical']),
    affinity: oneIn(random, 3, { [pick(random, ['podAffinity', 'podAntiAffinity'])]: rule }),
  });
}

function podResize(random: Random, namespace: string): Step {
  const value = { cpu: pick(random, ['50m', '2']), memory: pick(random, ['64Mi', '1G']) };
  const body = [{ op: 'replace', path: '/spec/containers/0/resources/requests', value }];
  const headers = { 'content-type': 'application/json-patch+json' };
  return { ...dryRun('PATCH', pathIn(namespace, 'pods/old/resize'), body), headers };
}

function serviceSpec(random: Random): object {
  const type = pick(random, ['ClusterIP', 'NodePort', 'LoadBalancer']);
  const ports = times(1 + random.below(3), (index) => ({ name: `port-${index}`, port: 80 + index }));
  const allocateLoadBalancerNodePorts = type === 'LoadBalancer' ? random.chance(1, 2) : undefined;
  return { type, ports, allocateLoadBalancerNodePorts };
}

function serviceUpdate(random: Random, namespace: string): Step {
  return dryRun('PATCH', pathIn(namespace, 'services/old'), { spec: serviceSpec(random) });
}

function otherObject(random: Random, namespace: string): Step {
  const metadata = { name: 'new' };
  const template = { spec: { restartPolicy: 'Never', containers: [container('web')] } };
  const devices = () => ({
    deviceClassName: pick(random, ['gpu', 'gpu', 'nic']),
    ...pick(random, [{}, { count: 3 }, { allocationMode: 'All' }]),
  });
  const requests = times(1 + random.below(2), (index) => ({
    name: `request-${index}`,
    ...pick(random, [{ exactly: devices() }, { firstAvailable: ['a', 'b'].map((name) => ({ name, ...devices() })) }]),
  }));
  return pick(random, [
    dryRun('POST', pathIn(namespace, pick(random, ['configmaps', 'secrets'])), { metadata }),
    dryRun('POST', `/apis/batch/v1/namespaces/${namespace}/jobs`, { metadata, spec: { template } }),
    dryRun('POST', pathIn(namespace, 'services'), { metadata, spec: serviceSpec(random) }),
    dryRun('POST', `/apis/resource.k8s.io/v1/namespaces/${namespace}/resourceclaims`, {
      metadata,
      spec: { devices: { requests } },
    }),
  ]);
}
