import type { ImageFamily } from '../../oci/image.ts';

/** The documentation's example of an image volume. It contains only files. */
export const artifact: ImageFamily = {
  repository: 'quay.io/crio/artifact',
  program: 'pause',
  config: { files: { '/dir/file': '1\n', '/file': '2\n' } },
  tags: { versions: 'v1 v2', exact: true, variants: [{ layers: [187] }] },
};
