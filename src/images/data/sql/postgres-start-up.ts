// PostgreSQL's data directory, and the settings that the server reads when it starts.
import { READ_ONLY } from '../../../unix/file-system.ts';
import type { Task } from '../../../unix/task.ts';
import { bindIp } from '../../common/listener.ts';
import { firstMissing, isOfficial, leaveRoot, problemOf } from '../../common/start-up.ts';

export const HOME = '/var/lib/postgresql';
export const SOCKETS = '/var/run/postgresql';

export const versionOf = (task: Task): string => task.vars.get('PG_VERSION') ?? task.context.version ?? '';
export const majorOf = (version: string): string => version.trim().split('.')[0] ?? '';

/** Since version 18, each major version has its own directory. */
export const isNew = (task: Task): boolean => Number(majorOf(versionOf(task))) >= 18;
export const dataOf = (task: Task): string =>
  task.path(task.vars.get('PGDATA') ?? (isNew(task) ? `${HOME}/${majorOf(versionOf(task))}/docker` : `${HOME}/data`));

/** The entrypoint's first step. Returns false after printing why it failed. */
export async function createDirectories(task: Task, data: string): Promise<boolean> {
  const { fs } = task;
  const isStrict = isOfficial(task, 'postgres');
  while (fs.kind(data) === undefined) {
    const missing = isStrict ? firstMissing(fs, data) : data;
    const problem = problemOf(() => fs.makeDirectory(missing));
    if (problem === undefined) continue;
    await task.printError(`mkdir: cannot create directory ‘${missing}’: ${problem}\n`);
    return false;
  }
  if (isStrict) {
    const problem = problemOf(() => fs.change(data, { mode: 0o700 }));
    if (problem !== undefined) await task.printError(`chmod: changing permissions of '${data}': ${problem}\n`);
    if (fs.writeProblem(SOCKETS) === READ_ONLY)
      await task.printError(`chmod: changing permissions of '${SOCKETS}': ${READ_ONLY}\n`);
  }
  return leaveRoot(task, isStrict, 'postgres', [data]);
}

/** The log lines with which the server rejects its data directory. Models checkDataDir. */
export function dataErrors(task: Task): readonly (readonly [level: string, text: string])[] {
  if (!isOfficial(task, 'postgres') || task.fs.user.uid === 0) return [];
  const data = dataOf(task);
  const { uid, mode } = task.fs.status(data);
  if (uid !== task.fs.user.uid)
    return [
      ['FATAL', `data directory "${data}" has wrong ownership`],
      ['HINT', 'The server must be started by the user that owns the data directory.'],
    ];
  if ((mode & 0o027) === 0) return [];
  return [
    ['FATAL', `data directory "${data}" has invalid permissions`],
    ['DETAIL', 'Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).'],
  ];
}

export function saveAuthMethod(task: Task): void {
  const method = task.vars.get('POSTGRES_HOST_AUTH_METHOD') || 'scram-sha-256';
  task.fs.write(`${dataOf(task)}/pg_hba.conf`, `host all all all ${method}\n`);
}

/** The method of the first rule in pg_hba.conf that applies to all clients. */
export function authMethod(task: Task): string | undefined {
  const file = task.path(argument(task, 'hba_file') ?? `${dataOf(task)}/pg_hba.conf`);
  const rules = task.fs.isFile(file) ? task.fs.read(file) : '';
  return /^[ \t]*host\s+all\s+all\s+(?:all|0\.0\.0\.0\/0)\s+(\S+)/m.exec(rules)?.[1];
}

/** The image's own configuration listens on all addresses, but PostgreSQL's default is localhost. */
export function boundIp(task: Task): string {
  const file = isOfficial(task, 'postgres') ? argument(task, 'config_file') : undefined;
  const text = file === undefined ? undefined : task.fs.read(task.path(file));
  const configured = [...(text ?? '').matchAll(/^[ \t]*listen_addresses[ \t=]+'?([^'#\n]*)/gm)].at(-1)?.[1];
  const fallback = text === undefined || /^[ \t]*include/m.test(text) ? '*' : 'localhost';
  return bindIp(task, (argument(task, 'listen_addresses') ?? configured ?? fallback).split(','));
}

/** The value of `-c NAME=VALUE` or `--NAME=VALUE`. */
function argument({ argv }: Task, name: string): string | undefined {
  const settings = argv.map((word) => /^(?:--|-c ?)?([\w-]+)=(.*)$/.exec(word) ?? []);
  return settings.findLast(([, key]) => key?.replaceAll('-', '_') === name)?.[2];
}
