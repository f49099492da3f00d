import type { ImageFamily } from '../../oci/image.ts';

/** The documentation's driver of simulated devices. Its program is in src/addons. */
export const draExampleDriver: ImageFamily = {
  repository: 'registry.k8s.io/dra-example-driver/dra-example-driver',
  program: 'dra-example-driver',
  config: { entrypoint: ['dra-example-kubeletplugin'] },
  ownWorker: false,
  usage: { memory: 18 },
  tags: { versions: 'v0.1.0 v0.2.0 v0.2.1', exact: true, variants: [{ layers: [31_200_000] }] },
};
