// A small application for tests. It survives every failure, and each option can take a strength away.
import type { DrillFiles } from './result.ts';

export interface ShopOptions {
  readonly name?: string;
  readonly kind?: string;
  readonly labels?: object;
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
  readonly sidecars?: readonly object[];
  readonly service?: object | false;
  readonly budget?: object | false;
}

/** A drill file for a cluster that is smaller than the default one. */
export const withWorkers = (workers: number): DrillFiles => ({
  'drill.yaml': JSON.stringify({ format: 'kubarium-drill/1', machines: { workers } }),
});

export function shopFiles({
  name = 'shop',
  kind = 'Deployment',
  budget = { maxUnavailable: 1 },
  ...given
}: ShopOptions = {}): DrillFiles {
  const labels = { app: name, ...given.labels };
  const metadata = { name, labels };
  const selector = { matchLabels: labels };
  const container = {
    name,
    image: `registry.example.com/${name}:1`,
    ports: [{ containerPort: 80 }],
    readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
    ...given.container,
  };
  const spread = {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: selector,
  };
  const pod = { containers: [container, ...(given.sidecars ?? [])], topologySpreadConstraints: [spread], ...given.pod };
  const spec = { replicas: 3, selector, template: { metadata: { labels }, spec: pod }, ...given.spec };
  const objects = [
    kind === 'Pod' ? { apiVersion: 'v1', kind, metadata, spec: pod } : { apiVersion: 'apps/v1', kind, metadata, spec },
    given.service !== false && {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 80 }], ...given.service },
    },
    ...(budget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...budget } }]
      : []),
  ];
  return {
    [`${name}.yaml`]: objects
      .filter(Boolean)
      .map((object) => JSON.stringify(object))
      .join('\n---\n'),
  };
}
