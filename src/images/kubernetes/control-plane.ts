import { RELEASES, type KubernetesRelease } from '../../api/releases.ts';
import type { ImageFamily, ImageUsage } from '../../oci/image.ts';

const component = (
  name: string,
  size: number,
  usage: ImageUsage,
  more: Partial<ImageFamily> = {},
  tagOf = (release: KubernetesRelease) => release.gitVersion,
  older = '',
): ImageFamily => ({
  repository: `registry.k8s.io/${name}`,
  program: name,
  config: { entrypoint: [name] },
  preloaded: (release) => [tagOf(release)],
  ownWorker: true,
  usage,
  tags: {
    versions: [older, ...new Set(Object.values(RELEASES).map(tagOf))].join(' ').trim(),
    exact: true,
    variants: [{ layers: [size] }],
  },
  ...more,
});

/** Components of the cluster. kubeadm pulls most of them before it starts. Their programs are in src/control-plane and src/node. */
export const controlPlane: readonly ImageFamily[] = [
  component(
    'autoscaling/cluster-autoscaler',
    41_208_000,
    { cpu: 5, memory: 42 },
    {
      program: 'cluster-autoscaler',
      ownWorker: false,
      config: { entrypoint: ['./cluster-autoscaler'] },
      preloaded: () => [],
    },
    ({ version }) => `v${version}.0`,
  ),
  component('cloud-controller-manager', 21_484_000, { cpu: 3, memory: 24 }, { ownWorker: false }),
  component(
    'coredns/coredns',
    23_553_139,
    { cpu: 2, memory: 14 },
    { program: 'coredns', ownWorker: false },
    ({ coreDns }) => `v${coreDns}`,
    'v1.8.0 v1.8.3..6 v1.9.3..4 v1.10.0..1 v1.11.0..4 v1.12.0..4 v1.13.0 v1.13.2 v1.14.0..1',
  ),
  component(
    'dns/k8s-dns-node-cache',
    30_590_000,
    { cpu: 1, memory: 12 },
    { program: 'node-cache', ownWorker: false, config: { entrypoint: ['/node-cache'] }, preloaded: () => [] },
    () => '1.26.4',
    '1.21.1 1.22.13 1.22.20 1.22.28 1.23.0 1.23.1 1.24.0 1.25.0 1.26.0',
  ),
  {
    ...component(
      '',
      43_214_000,
      { cpu: 1, memory: 14 },
      { program: 'kindnet', ownWorker: false },
      () => 'v20251212-v0.29.0-alpha-105-g20ccfc88',
    ),
    repository: 'docker.io/kindest/kindnetd',
    config: { entrypoint: ['/bin/kindnetd'] },
  },
  component('etcd', 62_502_000, { cpu: 21, memory: 58 }, {}, ({ etcd }) => `${etcd}-0`, '3.5.1-0'),
  component('kube-apiserver', 27_671_000, { cpu: 42, memory: 246 }),
  component('kube-controller-manager', 23_121_000, { cpu: 14, memory: 52 }),
  component('kube-proxy', 25_786_000, { memory: 17 }, { ownWorker: false }),
  component('kube-scheduler', 17_228_000, { cpu: 5, memory: 22 }),
  component(
    'metrics-server/metrics-server',
    22_472_000,
    { cpu: 3, memory: 19 },
    { program: 'metrics-server', ownWorker: false, config: { entrypoint: ['/metrics-server'] } },
    () => 'v0.8.0',
    'v0.5.0..2 v0.6.0..4 v0.7.0..2',
  ),
];
