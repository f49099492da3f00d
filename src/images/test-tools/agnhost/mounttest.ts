import { SECOND } from '../../../sim/env.ts';
import { modeText } from '../../../unix/commands/owner.ts';
import { FileError } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { flag } from '../../common/server.ts';

const NEW_CONTENT = 'mount-tester new file\n';
const RETRY: number = 2 * SECOND;

/** Magic numbers of statfs, as older versions print them. */
const TYPES = { ext4: '61267', overlay: '2035054128', tmpfs: 'tmpfs' } as const;

/** Creates files and prints facts about them, in a fixed order. Models test/images/agnhost/mounttest. */
export const mounttest: Command = async (task) => {
  let failed = false;
  /** Runs a step if its flag names a path. `prefix` begins the message about a failure. */
  const step = async (
    name: string,
    prefix: (path: string) => string,
    action: (path: string) => Promise<void> | void,
  ): Promise<void> => {
    const path = flag(task, name, '');
    if (path === '') return;
    try {
      await action(path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      failed = true;
      await task.print(`${prefix(path)}: ${goError(error)}\n`);
    }
  };
  const status = (path: string): ReturnType<Task['fs']['status']> => task.fs.status(task.path(path));
  const statOf = (path: string): string => `error from Stat("${path}"): stat ${path}`;

  await step(
    'fs_type',
    (path) => `error from statfs("${path}")`,
    (path) => task.print(`mount type of "${path}": ${TYPES[task.fs.typeOf(task.path(path))]}\n`),
  );
  for (const mode of ['0644', '0666', '0660', '0777'])
    await step(
      `new_file_${mode}`,
      (path) => `error writing new file "${path}": open ${path}`,
      async (path) => {
        const isNew = task.fs.kind(task.path(path)) === undefined;
        task.fs.write(task.path(path), NEW_CONTENT);
        if (isNew) task.fs.change(task.path(path), { mode: Number.parseInt(mode, 8) });
        await printContent(task, path);
      },
    );
  await step('file_mode', statOf, (path) => task.print(`mode of file "${path}": ${goMode(status(path))}\n`));
  await step('file_perm', statOf, (path) => {
    const permissions = modeText({ kind: 'file', mode: status(path).mode & 0o777 });
    return task.print(`perms of file "${path}": ${permissions}\n`);
  });
  await step(
    'file_owner',
    (path) => `error from stat("${path}")`,
    (path) => {
      const { uid, gid } = status(path);
      return task.print(`owner UID of "${path}": ${uid}\nowner GID of "${path}": ${gid}\n`);
    },
  );
  await step(
    'file_content',
    (path) => `error reading file content for "${path}": open ${path}`,
    (path) => printContent(task, path),
  );
  const looped = flag(task, 'file_content_in_loop', '');
  if (looped !== '' && !(await readInLoop(task, looped))) failed = true;
  return failed ? 1 : 0;
};

async function printContent(task: Task, path: string): Promise<void> {
  await task.print(`content of file "${path}": ${task.fs.read(task.path(path))}\n`);
}

/** Returns whether the last attempt could read the file. */
async function readInLoop(task: Task, path: string): Promise<boolean> {
  const end = task.env.uptime() + Number(flag(task, 'retry_time', '180')) * SECOND;
  const stops = flag(task, 'break_on_expected_content', 'true') === 'true';
  let readable = true;
  while (task.env.uptime() < end) {
    try {
      const text = task.fs.read(task.path(path));
      readable = true;
      await task.print(`content of file "${path}": ${text}\n`);
      if (stops && text === NEW_CONTENT) return true;
      if (stops) await task.print(`Unexpected content. Expected: ${NEW_CONTENT}. Retrying\n`);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      readable = false;
      await task.print(`Error reading file ${path}: open ${path}: ${goError(error)}, retrying\n`);
    }
    await task.sleep(RETRY);
  }
  return readable;
}

/** Go prints the C library's messages in lower case. */
function goError({ message }: FileError): string {
  return message.slice(0, 1).toLowerCase() + message.slice(1);
}

/** `dgtrwxrwxrwx`: Go's os.FileMode puts special bits before the permissions. */
function goMode({ kind, mode }: { readonly kind: 'file' | 'directory'; readonly mode: number }): string {
  const special = [
    kind === 'directory' ? 'd' : '',
    (mode & 0o4000) === 0 ? '' : 'u',
    (mode & 0o2000) === 0 ? '' : 'g',
    (mode & 0o1000) === 0 ? '' : 't',
  ].join('');
  return `${special === '' ? '-' : special}${modeText({ kind: 'file', mode: mode & 0o777 }).slice(1)}`;
}
