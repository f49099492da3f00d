import type { CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';

/** A program with the set-user-id bit of root. It prints whether the bit has an effect. */
export const nonewprivs: ImageFamily = {
  repository: 'registry.k8s.io/e2e-test-images/nonewprivs',
  program: 'nonewprivs',
  config: { entrypoint: ['/nnp'] },
  tags: { versions: '1.0..4', exact: true, variants: [{ layers: [2_700_000, 1_100_000] }] },
};

export const NONEWPRIVS_COMMANDS: CommandTable = {
  '/nnp': async (task) => {
    await task.print(`Effective uid: ${task.context.noNewPrivs === true ? task.fs.user.uid : 0}\n`);
    return 0;
  },
};
