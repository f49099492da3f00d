// Pods and claims that ask for resources, and updates that change how much they ask for.
import type { Random } from '../../../sim/env.ts';
import { pick, type Step } from '../steps.testing.ts';
import { container, containers, dryRun, dryRunPatch, oneIn, pathIn, pod, someOf, store } from './parts.testing.ts';

/** In rising order. */
export const AMOUNTS: Readonly<Record<string, readonly string[]>> = {
  cpu: ['0', '50m', '0.25', '500m', '1', '1500m', '2'],
  memory: ['0', '64Mi', '100M', '256Mi', '0.5Gi', '1G', '2Gi'],
  'ephemeral-storage': ['0', '1e6', '100Mi', '500M', '1Gi', '2G', '4Gi'],
  storage: ['1500m', '100Mi', '500M', '1Gi', '1.5Gi', '2G', '5Gi'],
};
const WHOLE_AMOUNTS = { 'example.com/gpu': ['1', '2'], 'hugepages-2Mi': ['2Mi', '8Mi'] };
const DEFAULTED = [
  'metadata.annotations',
  'spec.resources',
  'spec.overhead',
  'status.qosClass',
  ...['containers.0', 'containers.1', 'initContainers.0', 'initContainers.1'].map((each) => `spec.${each}.resources`),
];

function requirements(random: Random, isComplete: boolean): object {
  const requests: Record<string, string | undefined> = {};
  const limits: Record<string, string | undefined> = {};
  for (const name of ['cpu', 'memory', ...someOf(random, ['ephemeral-storage'], 4)]) {
    const [low = 0, high = 0] = [random.below(6), random.below(7)].sort();
    requests[name] = random.chance(2, 3) ? AMOUNTS[name]?.[low] : undefined;
    limits[name] = oneIn(random, isComplete ? 1 : 2, AMOUNTS[name]?.[high]);
  }
  for (const [name, amounts] of someOf(random, isComplete ? Object.entries(WHOLE_AMOUNTS) : [], 5))
    limits[name] = pick(random, amounts);
  return { requests, limits };
}

/** Mostly large enough for the generated containers. */
function podLevelRequirements(random: Random): object {
  const list = (cpu: string, memory: string) => ({ cpu: oneIn(random, 2, cpu), memory: oneIn(random, 2, memory) });
  const limits = { ...list('8', '8Gi'), memory: '8Gi', 'hugepages-2Mi': oneIn(random, 5, '64Mi') };
  return pick(random, [
    { requests: list('6', '6Gi') },
    { limits },
    { requests: list('6', '6G'), limits },
    { [pick(random, ['requests', 'limits'])]: list('1', '1Gi') },
    {},
  ]);
}

export function newPod(random: Random, namespace: string, fields: object = {}): Step {
  const style = pick(random, ['none', 'some', 'some', 'complete', 'complete', 'complete']);
  const spec = {
    ...containers(random, () => (style === 'none' ? {} : { resources: requirements(random, style === 'complete') })),
    resources: oneIn(random, 4, podLevelRequirements(random)),
    runtimeClassName: oneIn(random, 4, namespace),
    ...fields,
  };
  return dryRun('POST', pathIn(namespace, 'pods'), pod('new', spec), DEFAULTED);
}

const claim = (name: string, storage: string, spec: object, metadata: object = {}): object => ({
  metadata: { name, ...metadata },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, ...spec },
});

export function newClaim(random: Random, namespace: string): Step {
  const storageClassName = pick(random, [undefined, '', 'slow', namespace, namespace]);
  const spec = { storageClassName, volumeAttributesClassName: pick(random, [undefined, 'gold', 'silver']) };
  const body = claim('new', pick(random, AMOUNTS['storage'] ?? []), spec);
  return dryRun('POST', pathIn(namespace, 'persistentvolumeclaims'), body);
}

const sized = (cpu: string, memory: string) => ({ requests: { cpu, memory }, limits: { cpu: '2', memory: '2Gi' } });

/** A RuntimeClass and a StorageClass with the namespace's name, a Pod that may be in a resize, and two claims. */
export function existingObjects(random: Random, namespace: string): Step[] {
  const metadata = { name: namespace };
  const claims = pathIn(namespace, 'persistentvolumeclaims');
  const resources = sized('500m', '256Mi');
  const statusOf = (name: string): object => {
    const actual = sized(pick(random, ['250m', '500m', '1']), pick(random, ['128Mi', '256Mi', '1Gi']));
    return { name, resources: actual, allocatedResources: pick(random, [actual, resources]).requests };
  };
  const status = {
    containerStatuses: [statusOf('web')],
    initContainerStatuses: [statusOf('proxy')],
    conditions: oneIn(random, 4, [{ type: 'PodResizePending', status: 'True', reason: 'Infeasible' }]),
  };
  const spec = {
    containers: [container('web', { resources })],
    initContainers: [
      container('proxy', { restartPolicy: 'Always', resources }),
      container('setup', { resources: sized('50m', '64Mi') }),
    ],
  };
  const overhead = { podFixed: { cpu: '250m', memory: '120Mi' } };
  const storageClass = { metadata, provisioner: 'example.com/disk', allowVolumeExpansion: random.chance(5, 6) };
  return [
    store('/apis/node.k8s.io/v1/runtimeclasses', { metadata, handler: 'sandbox', overhead }),
    store('/apis/storage.k8s.io/v1/storageclasses', storageClass),
    store(pathIn(namespace, 'pods'), pod('old', spec)),
    store(pathIn(namespace, 'pods/old/status'), { status: oneIn(random, 2, status) }, 'PATCH'),
    store(claims, claim('old', '1Gi', { storageClassName: namespace, volumeName: 'disk' })),
    store(`${claims}/old/status`, { status: { phase: 'Bound', capacity: { storage: '500Mi' } } }, 'PATCH'),
    store(claims, claim('deleted', '1Gi', {}, { finalizers: ['example.com/hold'] })),
    store(`${claims}/deleted`, undefined, 'DELETE'),
  ];
}

export function podUpdate(random: Random, namespace: string): Step {
  const path = pathIn(namespace, 'pods/old');
  const resources = sized(pick(random, ['50m', '500m', '1', '2']), pick(random, ['64Mi', '256Mi', '1G']));
  const resize = (spec: object): Step => dryRunPatch(`${path}/resize`, { spec }, DEFAULTED);
  return pick(random, [
    resize({ containers: [{ name: 'web', resources }] }),
    resize({ containers: [{ name: 'web', resources: { limits: { cpu: pick(random, ['1', '3']) } } }] }),
    resize({ initContainers: [{ name: pick(random, ['proxy', 'proxy', 'setup']), resources }] }),
    dryRunPatch(path, { spec: { activeDeadlineSeconds: 60 } }, DEFAULTED),
    dryRunPatch(path, { spec: { containers: [container('web', { image: 'nginx:1.28' })] } }, DEFAULTED),
    dryRunPatch(`${path}/ephemeralcontainers`, { spec: { ephemeralContainers: [container('debugger')] } }),
  ]);
}

export function claimUpdate(random: Random, namespace: string): Step {
  const path = pathIn(namespace, 'persistentvolumeclaims');
  const storage = pick(random, ['800Mi', '1.5Gi', '2G', '5Gi']);
  return pick(random, [
    dryRunPatch(`${path}/old`, { spec: { resources: { requests: { storage } } } }),
    dryRunPatch(`${path}/old`, { spec: { volumeAttributesClassName: 'gold' } }),
    dryRunPatch(`${path}/old`, { metadata: { labels: { changed: 'yes' } } }),
    dryRunPatch(`${path}/old/status`, { status: { allocatedResources: { storage } } }),
    dryRunPatch(`${path}/deleted`, { metadata: { labels: { changed: 'yes' } } }),
    dryRun('DELETE', `${path}/old`, undefined),
  ]);
}
