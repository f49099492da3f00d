// Commands that add users and groups. BusyBox, Debian's adduser and shadow differ in options, numbers and texts.
import { accountOf, accountsIn } from '../../unix/accounts.ts';
import { refuse } from '../../unix/commands/refuse.ts';
import type { Command, Task } from '../../unix/task.ts';
import { AccountError, dialectOf, readOptions, type Dialect } from './account-dialects.ts';

const FILES = { user: '/etc/passwd', group: '/etc/group' } as const;
type Kind = keyof typeof FILES;

interface Call {
  readonly task: Task;
  readonly dialect: Dialect;
  readonly options: ReadonlyMap<string, string>;
}

/** adduser, addgroup, useradd, groupadd and `usermod -aG`. */
export const addAccount: Command = async (task) => {
  const dialect = dialectOf(task);
  try {
    const { options, operands, lacking } = readOptions(task, dialect);
    if (lacking !== undefined) return await refuse(task, `the option ${lacking}`);
    const call = { task, dialect, options };
    const [name = '', group] = operands;
    if (task.fs.user.uid !== 0) throw new AccountError(dialect.notRoot);
    if (!/^[\w.@$-]+$/.test(name)) throw new AccountError(`invalid name '${name}'`);
    if (task.name === 'usermod') {
      if (!options.has('append')) return await refuse(task, 'changes other than -aG');
      join(call, name, options.get('groups')?.split(',') ?? []);
    } else if (group !== undefined && (task.name === 'addgroup' || options.size === 0)) join(call, name, [group]);
    else if (task.name.includes('group')) addGroup(call, name, options.get('gid'));
    else addUser(call, name);
    return 0;
  } catch (error) {
    if (!(error instanceof AccountError)) throw error;
    await task.printError(`${task.name}: ${error.message}\n`);
    return dialect.name === 'shadow' ? error.shadowCode : 1;
  }
};

const find = ({ task }: Call, kind: Kind, wanted: string): readonly string[] | undefined =>
  accountOf(task.fs.read(FILES[kind]), wanted);

function idOf(call: Call, kind: Kind, name: string): string {
  const nogroup = call.dialect.name === 'busybox' ? '65533' : '65534';
  const id = find(call, kind, name)?.[2] ?? (name === 'nogroup' ? nogroup : undefined);
  if (id === undefined) throw new AccountError(call.dialect.unknown(kind, name), 6);
  return id;
}

/** Checks that the name and a wanted number are free. Without one, it takes a number that `kinds` do not use. */
function newId(call: Call, kinds: readonly [Kind, ...Kind[]], name: string, wanted: string | undefined): string {
  const { task, dialect, options } = call;
  const [kind] = kinds;
  if (find(call, kind, name) !== undefined) throw new AccountError(dialect.nameTaken(kind, name), 9);
  const used = new Set(kinds.flatMap((one) => accountsIn(task.fs.read(FILES[one])).map(([, , id]) => Number(id))));
  if (wanted !== undefined) {
    if (!/^\d{1,10}$/.test(wanted)) throw new AccountError(`invalid ${kind} ID '${wanted}'`, 3);
    if (!used.has(Number(wanted)) || options.has('non-unique')) return wanted;
    if (!options.has('force')) throw new AccountError(dialect.idTaken(kind === 'user' ? 'UID' : 'GID', wanted), 4);
  }
  const isSystem = options.has('system');
  let [id, step] = [isSystem ? 100 : 1000, 1];
  if (dialect.name === 'shadow')
    [id, step] = isSystem ? [999, -1] : [Math.max(id, ...[...used].filter((one) => one < 60_000)), 1];
  while (used.has(id)) id += step;
  return String(id);
}

function addGroup(call: Call, name: string, wanted: string | undefined): string {
  const { task, dialect, options } = call;
  const known = find(call, 'group', name)?.[2];
  if (known !== undefined && (options.has('force') || (dialect.name === 'debian' && options.has('system'))))
    return known;
  const gid = newId(call, ['group'], name, wanted);
  task.fs.append(FILES.group, `${name}:x:${gid}:\n`);
  return gid;
}

function addUser(call: Call, name: string): void {
  const { task, dialect, options } = call;
  const isShadow = dialect.name === 'shadow';
  const isService = options.has('system') && !isShadow;
  const shared = isService && !options.has('group') ? 'nogroup' : options.has('no-user-group') ? 'users' : undefined;
  const group = options.get('ingroup') ?? options.get('gid') ?? shared;
  const uid = newId(
    call,
    group === undefined && !isShadow && !isService ? ['user', 'group'] : ['user'],
    name,
    options.get('uid'),
  );
  if (group === undefined && isShadow && find(call, 'group', name) !== undefined)
    throw new AccountError(`group ${name} exists - if you want to add this user to that group, use -g.`, 9);
  const gid =
    group === undefined ? addGroup(call, name, find(call, 'group', uid) ? undefined : uid) : idOf(call, 'group', group);
  const usualHome = isService && dialect.name === 'debian' ? '/nonexistent' : `/home/${name}`;
  const home = task.path(options.get('home') ?? usualHome);
  const shell = options.get('shell') ?? (isService ? '/sbin/nologin' : '/bin/sh');
  task.fs.append(FILES.user, `${name}:x:${uid}:${gid}:${options.get('comment') ?? ''}:${home}:${shell}\n`);
  join(call, name, options.get(dialect.name === 'busybox' ? 'ingroup' : 'groups')?.split(',') ?? []);
  if (home === '/nonexistent' || (isShadow ? !options.has('create-home') : options.has('no-create-home'))) return;
  // Only BusyBox takes over a home that exists.
  if (task.fs.kind(home) === undefined) task.fs.makeDirectory(home);
  else if (dialect.name !== 'busybox') return;
  task.fs.change(home, { uid: Number(uid), gid: Number(gid) });
}

function join(call: Call, user: string, groups: readonly string[]): void {
  const { fs } = call.task;
  idOf(call, 'user', user);
  const ids = groups.map((group) => idOf(call, 'group', group));
  const lines = accountsIn(fs.read(FILES.group)).map(([name, password, id = '', members = '']) => {
    const all = new Set([...members.split(','), ids.includes(id) ? user : '']);
    return `${name}:${password}:${id}:${[...all].filter((member) => member !== '').join(',')}\n`;
  });
  fs.write(FILES.group, lines.join(''));
}
