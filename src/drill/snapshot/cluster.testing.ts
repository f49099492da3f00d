import type { JsonObject } from '../../lib/json.ts';
import { listOf, node, object, ownedBy, pod, podSpec, workload } from '../../snapshot/dump.testing.ts';

/** Its Pods leave a lost node after a second, which keeps the runs short. */
function replicas(name: string, nodes: readonly string[]): JsonObject[] {
  const labels = { app: name };
  const tolerations = [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 1 },
  ];
  const spec = { tolerations };
  const template = { metadata: { labels }, spec: podSpec(spec) };
  return [
    workload('ReplicaSet', name, labels, { replicas: nodes.length, template }),
    ...nodes.map((nodeName) =>
      pod(`${name}-${nodeName}`, { labels, ...ownedBy('ReplicaSet', name) }, { ...spec, nodeName }),
    ),
  ];
}

const OBJECTS = [
  ...['spare', 'single', 'operated', 'bare'].map((name) => node(name, 'east-1')),
  node('guarded', 'east-2'),
  ...replicas('solo', ['single']),
  ...replicas('ledger', ['guarded']),
  pod('kafka-0', ownedBy('PodSet', 'kafka', 'kafka.example/v1'), { nodeName: 'operated' }),
  pod('debug', {}, { nodeName: 'bare' }),
];
const BUDGET = object('policy/v1', 'PodDisruptionBudget', 'ledger', {
  spec: { selector: { matchLabels: { app: 'ledger' } }, minAvailable: 1 },
});

/** Each node is named after what its loss or its drain runs into. */
export const SMALL_DUMP = listOf(...OBJECTS, BUDGET);
export const DUMP_WITHOUT_BUDGETS = listOf(...OBJECTS);
