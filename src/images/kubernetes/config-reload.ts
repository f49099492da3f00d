// Helpers beside a server that tell it about changed files. Models jimmidyson/configmap-reload and weaveworks/watch.
import { parseUrl } from '../../lib/url.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import { CURL_COMMANDS } from '../../unix/commands/network.ts';
import type { Command, Task } from '../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { askUrl } from '../common/client.ts';
import { execInPlace, flag, logLine } from '../common/server.ts';

const INTERVAL = 5 * SECOND;

/** Calls `changed` each time when the kubelet has replaced the files of one of the folders. */
async function watchFolders(task: Task, folders: readonly string[], changed: () => Promise<void>): Promise<number> {
  const state = (): string => folders.map((folder) => task.fs.linkTarget(`${task.path(folder)}/..data`) ?? '').join();
  for (let before = state(); ;) {
    await task.sleep(INTERVAL);
    if (state() === before) continue;
    before = state();
    await changed();
  }
}

const values = ({ argv }: Task, name: string): readonly string[] =>
  argv.flatMap((word) => new RegExp(`^--?${name}=(.*)$`).exec(word)?.[1] ?? []);

const configmapReload: Command = async (task) => {
  const folders = values(task, 'volume-dir');
  for (const folder of folders) await logLine(task, `Watching directory: "${folder}"`);
  return watchFolders(task, folders, async () => {
    await logLine(task, 'config map updated');
    for (const text of values(task, 'webhook-url')) {
      const url = parseUrl(text);
      if (url === undefined) continue;
      const method = flag(task, 'webhook-method', 'POST');
      const answer = await askUrl(task, url, { method });
      const problem = 'failure' in answer ? answer.text : answer.status === 200 ? '' : String(answer.status);
      await logLine(
        task,
        problem === '' ? 'successfully triggered reload' : `error: Received response code ${problem}`,
      );
    }
  });
};

/** `watch -v -t -p=/etc/prometheus curl -X POST http://localhost:9090/-/reload` */
const watch: Command = async (task) => {
  const folders = values(task, 'p');
  const first = task.argv.findIndex((word, index) => index > 0 && !word.startsWith('-'));
  const command = task.argv.slice(first);
  return watchFolders(task, folders, async () => void (await execInPlace(task, command)));
};

export const content: ImageContent = {
  commands: { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, '/configmap-reload': configmapReload, '/watch': watch },
};
