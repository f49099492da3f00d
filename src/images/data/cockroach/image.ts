import type { ImageFamily } from '../../../oci/image.ts';
import { family } from '../../common/families.ts';

/** The distributed database CockroachDB. */
export const cockroach: ImageFamily = family('cockroachdb/cockroach', 'cockroach', 'v1.* v2*.* v19.* latest', {
  run: '/cockroach/cockroach.sh',
  memory: 150,
  volume: '/cockroach/cockroach-data',
});
