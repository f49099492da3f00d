import type { CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { untilSignalled } from '../common/server.ts';

export const pause: ImageFamily = {
  repository: 'registry.k8s.io/pause',
  program: 'pause',
  config: { entrypoint: ['/pause'] },
  preloaded: (release) => ['3.9', '3.10', release.pause],
  tags: {
    versions: '0.8.0 1.0 2.0 3.0..3 3.4.1 3.5..9 3.10 3.10.1..2',
    names: { latest: '3.9' },
    exact: true,
    variants: [{ layers: [319_824] }],
  },
};

export const PAUSE_COMMANDS: CommandTable = {
  async '/pause'(task) {
    if (!task.argv.includes('-v')) return untilSignalled(task);
    await task.print(`pause.c v${task.context.version ?? ''}\n`);
    return 0;
  },
};
