// Requests that test defaults and validation: the listed cases as they are, and with one field changed at random.
import { deepClone, isObject } from '../../lib/json.ts';
import { parseYaml } from '../../lib/yaml/index.ts';
import type { Random } from '../../sim/env.ts';
import { pick, type ScenarioGenerator, type Step } from './steps.testing.ts';
import { VALIDATION_CASES } from './validation-cases.testing.ts';

const CONTAINER = '{name: c, image: i}';
const WORKLOAD = `{spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [${CONTAINER}]}}}}`;
const FLOW_CONTROL = '/apis/flowcontrol.apiserver.k8s.io/v1';

/** A collection in which NS stands for the namespace, an object that a case adds to, and the path to where it adds. */
const SHAPES: Readonly<Record<string, readonly [collection: string, base?: string, at?: string]>> = {
  container: ['/api/v1/NS/pods', `{spec: {containers: [${CONTAINER}]}}`, 'spec.containers.0'],
  daemonset: ['/apis/apps/v1/NS/daemonsets', WORKLOAD],
  deployment: ['/apis/apps/v1/NS/deployments', WORKLOAD],
  flowschema: [`${FLOW_CONTROL}/flowschemas`],
  hpa: [
    '/apis/autoscaling/v2/NS/horizontalpodautoscalers',
    '{spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}',
  ],
  ingress: ['/apis/networking.k8s.io/v1/NS/ingresses'],
  ingressclass: ['/apis/networking.k8s.io/v1/ingressclasses'],
  limitrange: ['/api/v1/NS/limitranges'],
  networkpolicy: ['/apis/networking.k8s.io/v1/NS/networkpolicies'],
  node: ['/api/v1/nodes'],
  pod: ['/api/v1/NS/pods', `{spec: {containers: [${CONTAINER}]}}`],
  prioritylevel: [`${FLOW_CONTROL}/prioritylevelconfigurations`],
  pv: ['/api/v1/persistentvolumes', '{spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1}}}', 'spec'],
  pvc: [
    '/api/v1/NS/persistentvolumeclaims',
    '{spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}',
  ],
  quota: ['/api/v1/NS/resourcequotas'],
  runtimeclass: ['/apis/node.k8s.io/v1/runtimeclasses'],
  secret: ['/api/v1/NS/secrets'],
  service: ['/api/v1/NS/services', '{spec: {ports: [{port: 80}]}}'],
  slice: ['/apis/discovery.k8s.io/v1/NS/endpointslices'],
  statefulset: ['/apis/apps/v1/NS/statefulsets', WORKLOAD],
  storageclass: ['/apis/storage.k8s.io/v1/storageclasses'],
  template: ['/api/v1/NS/podtemplates', '{template: {spec: {}}}', 'template.spec'],
  volume: ['/api/v1/NS/pods', `{spec: {containers: [${CONTAINER}], volumes: [{name: v}]}}`, 'spec.volumes.0'],
};

type Fields = Record<string, unknown>;

const CASES = VALIDATION_CASES.trim().split('\n');

function addFields(target: Fields, fields: Fields): void {
  for (const [key, value] of Object.entries(fields)) {
    if (isObject(value) && isObject(target[key])) addFields(target[key], value);
    else target[key] = value;
  }
}

function stepsOf(line: string, namespace: string, name: string, change = (body: Fields) => body): Step[] {
  const [, shape = '', fields = '', patch] = /^(\w+) (.*?)(?: => (.*))?$/.exec(line) ?? [];
  const [collection = '', base = '{}', at] = SHAPES[shape] ?? [];
  const path = collection.replace('NS', `namespaces/${namespace}`);
  const body: Fields = { metadata: { name }, ...(parseYaml(base) as Fields) };
  const target = (at?.split('.') ?? []).reduce((parent, key) => parent[key] as Fields, body);
  addFields(target, parseYaml(fields) as Fields);
  if (patch === undefined) return [{ method: 'POST', path: `${path}?dryRun=All`, body: change(body) }];
  return [
    { setup: true, method: 'POST', path, body },
    { method: 'PATCH', path: `${path}/${name}?dryRun=All`, body: change(parseYaml(patch) as Fields) },
  ];
}

function namespaceSteps(name: string): Step[] {
  const accounts = `/api/v1/namespaces/${name}/serviceaccounts`;
  return [
    { setup: true, method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } },
    // The token's volume has a random name, which could appear in an error.
    {
      setup: true,
      method: 'POST',
      path: accounts,
      body: { metadata: { name: 'default' }, automountServiceAccountToken: false },
    },
  ];
}

export const validationCasesScenario: ScenarioGenerator = (_random, id) => [
  ...namespaceSteps(id),
  ...CASES.flatMap((line, i) => stepsOf(line, id, `${id}-${i}`)),
];

function otherValues(value: unknown): unknown[] {
  if (typeof value === 'string') return ['', 'Wrong_Value', 'other', `${value} `, 'x'.repeat(70), '../up', '*', '-1'];
  if (typeof value === 'number') return [0, -1, value + 1, 70_000];
  if (typeof value === 'boolean') return [!value];
  return Array.isArray(value) ? [[], [...value, ...value]] : [{}];
}

function placesIn(parent: unknown): (readonly [parent: Fields, key: string])[] {
  if (typeof parent !== 'object' || parent === null) return [];
  return Object.entries(parent).flatMap(([key, child]) => [[parent as Fields, key] as const, ...placesIn(child)]);
}

function withRandomChange(random: Random, body: Fields): Fields {
  const changed = deepClone(body);
  const [parent, key] = pick(random, placesIn(changed));
  if (!Array.isArray(parent) && random.below(4) === 0) delete parent[key];
  else parent[key] = pick(random, otherValues(parent[key]));
  return changed;
}

const REQUESTS_PER_SCENARIO = 50;

export const validationScenario: ScenarioGenerator = (random, id) => {
  const requests = Array.from({ length: REQUESTS_PER_SCENARIO }, (_, i) =>
    stepsOf(pick(random, CASES), id, `${id}-${i}`, (body) => withRandomChange(random, body)),
  ).flat();
  // The real server needs a pause after setup, so all of it comes first.
  return [...namespaceSteps(id), ...requests.filter(({ setup }) => setup), ...requests.filter(({ setup }) => !setup)];
};
