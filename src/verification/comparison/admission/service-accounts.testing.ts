// Pods that refer to Secrets, under a ServiceAccount that may limit them. Sometimes their namespace is being deleted.
import type { Random } from '../../../sim/env.ts';
import { pick, type ScenarioGenerator, type Step } from '../steps.testing.ts';
import { container, containers, dryRun, dryRunPatch, newNamespace, oneIn } from './parts.testing.ts';
import { pathIn, pod, someOf, store, times } from './parts.testing.ts';

const SECRETS = ['listed', 'listed', 'registry', 'other'];
const DEFAULTED = [
  'spec.serviceAccountName',
  'spec.imagePullSecrets',
  'spec.containers.0.volumeMounts.0.mountPath',
  'spec.tolerations',
];
const TOLERATIONS = [
  { operator: 'Exists' },
  { key: 'gpu', operator: 'Exists' },
  { key: 'gpu', operator: 'Equal', value: 'a', effect: 'NoSchedule' },
  { key: 'gpu', value: 'a' },
  { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 600 },
];

export const serviceAccountScenario: ScenarioGenerator = (random, id) => {
  const enforce = pick(random, ['true', 'true', 'True', '1', 'false', 'yes', undefined]);
  const account = {
    metadata: { name: 'app', annotations: { 'kubernetes.io/enforce-mountable-secrets': enforce } },
    secrets: [{ name: 'listed' }],
    imagePullSecrets: oneIn(random, 2, [{ name: 'registry' }]),
    automountServiceAccountToken: pick(random, [undefined, true, false]),
  };
  const runtimeClass = {
    metadata: { name: id },
    handler: 'sandbox',
    scheduling: { tolerations: someOf(random, TOLERATIONS, 3) },
  };
  const deletions = [pathIn(id, 'serviceaccounts/app'), `/api/v1/namespaces/${id}`];
  return [
    ...newNamespace(id),
    store('/apis/node.k8s.io/v1/runtimeclasses', runtimeClass),
    store(pathIn(id, 'serviceaccounts'), account),
    store(pathIn(id, 'pods'), pod('old', { serviceAccountName: 'app' })),
    ...someOf(random, deletions, 7).map((path) => store(path, undefined, 'DELETE')),
    ...times(12, () => pick(random, [newPod, newPod, newPod, subresource])(random, id)),
  ];
};

function secretReferences(random: Random): object {
  return {
    env: oneIn(random, 5, [{ name: 'KEY', valueFrom: { secretKeyRef: { name: pick(random, SECRETS), key: 'key' } } }]),
    envFrom: oneIn(random, 5, [{ secretRef: { name: pick(random, SECRETS) } }]),
  };
}

function newPod(random: Random, namespace: string): Step {
  const isMirror = random.chance(1, 5);
  const name = pick(random, SECRETS);
  const source = pick(random, [
    { secret: { secretName: name } },
    { projected: { sources: [pick(random, [{ secret: { name } }, { serviceAccountToken: { path: 'token' } }])] } },
    { csi: { driver: 'example.com', nodePublishSecretRef: { name } } },
  ]);
  const spec = {
    ...containers(random, () => secretReferences(random)),
    serviceAccountName: pick(random, isMirror ? ['', '', 'app'] : [...times(6, () => 'app'), '', 'missing']),
    automountServiceAccountToken: pick(random, [undefined, true, false]),
    volumes: oneIn(random, 2, [{ name: 'data', ...source }]),
    imagePullSecrets: oneIn(random, 4, [{ name: 'registry' }, ...someOf(random, [{ name: 'listed' }])]),
    nodeName: isMirror ? 'worker' : undefined,
    runtimeClassName: oneIn(random, 3, namespace),
    tolerations: someOf(random, TOLERATIONS, 5),
  };
  const annotations = isMirror ? { 'kubernetes.io/config.mirror': 'hash' } : undefined;
  return dryRun('POST', pathIn(namespace, 'pods'), pod('new', spec, { annotations }), DEFAULTED);
}

function subresource(random: Random, namespace: string): Step {
  const path = pathIn(namespace, 'pods/old');
  const metadata = { name: 'old' };
  const ephemeralContainers = [container('debugger', secretReferences(random))];
  return pick(random, [
    ...times(3, () => dryRunPatch(`${path}/ephemeralcontainers`, { spec: { ephemeralContainers } })),
    dryRun('POST', `${path}/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction', metadata }),
    dryRun('POST', `${path}/binding`, { metadata, target: { kind: 'Node', name: 'worker' } }),
    dryRun('POST', pathIn(namespace, 'serviceaccounts/default/token'), { spec: {} }),
  ]);
}
