import type { ImageFamily } from '../../../oci/image.ts';

/** The documentation's task "Autoscale the DNS Service in a Cluster" uses it. */
export const proportionalAutoscaler: ImageFamily = {
  repository: 'registry.k8s.io/cpa/cluster-proportional-autoscaler',
  program: 'proportional-autoscaler',
  usage: { memory: 12 },
  config: { entrypoint: ['/cluster-proportional-autoscaler'], user: '65532' },
  tags: {
    versions: '1.8.4..9 v1.8.4..9 v1.9.0 v1.10.0..2',
    exact: true,
    variants: [{ layers: [104_000, 13_500_000] }],
  },
};
