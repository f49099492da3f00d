import { stress as command } from '../../unix/commands/stress.ts';
import type { CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';

/** The documentation's examples for memory limits use it. */
export const stress: ImageFamily = {
  repository: 'docker.io/polinux/stress',
  program: 'stress',
  config: { cmd: ['/usr/bin/stress'] },
  tags: { versions: '1.0.4', variants: [{ layers: [2_800_000, 1_100_000] }] },
};

export const progriumStress: ImageFamily = {
  ...stress,
  repository: 'docker.io/progrium/stress',
  config: { entrypoint: ['/usr/bin/stress', '--verbose'] },
};

export const stressNg: readonly ImageFamily[] = ['alexeiled/stress-ng', 'colinianking/stress-ng'].map((name) => ({
  ...stress,
  repository: `docker.io/${name}`,
  config: { entrypoint: ['/usr/bin/stress-ng'], cmd: ['--help'] },
  tags: { versions: '0.* latest', exact: true, variants: [{ layers: [5_100_000] }] },
}));

export const STRESS_COMMANDS: CommandTable = { stress: command, 'stress-ng': command };
