// The cluster behind `#example=production`. It has four weaknesses, and every other workload survives the loss of any node or zone.

export const REGION = 'eu-west-1';
export const ZONES = ['eu-west-1a', 'eu-west-1b', 'eu-west-1c'];

export const GPU = 'nvidia.com/gpu';

export interface Pool {
  readonly name: string;
  /** In each zone. */
  readonly nodes: number;
  readonly allocatable: Readonly<Record<string, string>>;
}

export const POOLS: readonly Pool[] = [
  { name: 'general', nodes: 5, allocatable: { cpu: '7910m', memory: '30Gi', pods: '58' } },
  { name: 'gpu', nodes: 1, allocatable: { cpu: '3920m', memory: '15Gi', pods: '29', [GPU]: '2' } },
];

export interface Workload {
  /** `NAMESPACE/NAME` */
  readonly id: string;
  readonly replicas: number;
  /** Each Pod's request in millicores. */
  readonly cpu: number;
  readonly gpu?: true;
  /** A StatefulSet with a zonal volume for each Pod. */
  readonly volume?: true;
  /** The Pods happen to run in this zone, and nothing spreads them. */
  readonly zone?: string;
  readonly budget?: { readonly minAvailable: number } | { readonly maxUnavailable: number };
}

const ONE_AT_A_TIME = { budget: { maxUnavailable: 1 } };

const WEAKNESSES: readonly Workload[] = [
  // Its only volume can't leave the zone.
  { id: 'shop/postgres', replicas: 1, cpu: 1000, volume: true, zone: 'eu-west-1b' },
  // One zone has both replicas.
  { id: 'shop/cart', replicas: 2, cpu: 250, zone: 'eu-west-1b' },
  // The cluster has plenty of free CPU, but no single node has enough for one of these.
  { id: 'search/indexer', replicas: 6, cpu: 3000 },
  // The budget allows no eviction.
  { id: 'payments/ledger', replicas: 3, cpu: 250, budget: { minAvailable: 3 } },
];

/** Replicas and millicores by name. */
const deployments = (namespace: string, sizes: Readonly<Record<string, readonly [number, number]>>): Workload[] =>
  Object.entries(sizes).map(([name, [replicas, cpu]]) => ({ id: `${namespace}/${name}`, replicas, cpu }));

export const WORKLOADS: readonly Workload[] = [
  ...WEAKNESSES,
  { id: 'shop/checkout', replicas: 12, cpu: 250, ...ONE_AT_A_TIME },
  { id: 'payments/gateway', replicas: 9, cpu: 200, ...ONE_AT_A_TIME },
  { id: 'batch/trainer', replicas: 3, cpu: 1500, gpu: true },
  ...deployments('shop', { frontend: [30, 200], catalog: [24, 200], images: [18, 150], orders: [15, 200] }),
  ...deployments('shop', { reviews: [12, 100], accounts: [12, 150], shipping: [9, 150], email: [6, 100] }),
  ...deployments('search', { api: [24, 250], suggest: [18, 150], ranker: [12, 250], crawler: [12, 100] }),
  ...deployments('payments', { fraud: [12, 250], invoices: [9, 100], webhooks: [6, 100] }),
  ...deployments('batch', { worker: [36, 150], thumbnails: [18, 150], reports: [12, 100], exports: [9, 100] }),
  ...deployments('monitoring', { collector: [12, 200], dashboards: [3, 100], alerts: [3, 50] }),
  ...deployments('kube-system', { coredns: [3, 100], ingress: [3, 250], 'metrics-server': [2, 100] }),
];

/** Millicores by `NAMESPACE/NAME`. */
export const DAEMON_SETS = { 'kube-system/kube-proxy': 100, 'monitoring/node-exporter': 50, 'monitoring/logs': 100 };
