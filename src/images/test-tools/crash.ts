import { SECOND } from '../../sim/env.ts';
import type { CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';

/** Prints an error and exits with 1, to show restarts and back-off. */
export const crash: ImageFamily = {
  repository: 'docker.io/kubarium/crash',
  program: 'crash',
  config: { entrypoint: ['/crash'] },
  tags: { versions: '1.0', variants: [{ layers: [1_200_000] }] },
};

export const CRASH_COMMANDS: CommandTable = {
  '/crash': async (task) => {
    await task.print('starting\n');
    await task.sleep(SECOND);
    await task.printError('panic: required setting DATABASE_URL is not set\n');
    return 1;
  },
};
