import type { Command, CommandTable, Task } from '../../../unix/task.ts';

function read(task: Task, path: string): string {
  return task.fs.kind(path) === 'file' ? task.fs.read(path) : '';
}

/** Words after a keyword in /etc/resolv.conf. */
function resolverWords(task: Task, keyword: string): string {
  return read(task, '/etc/resolv.conf')
    .split('\n')
    .map((line) => line.split(/\s+/))
    .filter(([first]) => first === keyword)
    .flatMap((words) => words.slice(1))
    .join(',');
}

const print =
  (text: (task: Task) => string): Command =>
  async (task) => {
    await task.print(`${text(task)}\n`);
    return 0;
  };

/** Subcommands that print a fact about their container. */
export const PRINTERS: CommandTable = {
  'dns-server-list': print((task) => resolverWords(task, 'nameserver')),
  'dns-suffix': print((task) => resolverWords(task, 'search')),
  'entrypoint-tester': print((task) => `[${task.argv.join(' ')}]`),
  'etc-hosts': print((task) => read(task, '/etc/hosts')),
  nonewprivs: print((task) => `Effective uid: ${task.fs.user.uid}`),
};
