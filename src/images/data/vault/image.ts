import type { ImageFamily } from '../../../oci/image.ts';
import { family } from '../../common/families.ts';

/** HashiCorp's store of secrets. */
export const vault: readonly ImageFamily[] = ['vault', 'hashicorp/vault'].map((name) =>
  family(name, 'vault', '0.* 1.* 2.* latest', {
    run: 'docker-entrypoint.sh -- server -dev',
    memory: 60,
    env: { VAULT_ADDR: 'http://127.0.0.1:8200' },
  }),
);
