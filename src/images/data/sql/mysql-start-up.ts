// The log lines of MySQL and MariaDB when their files or options keep them from starting. The server then exits with code 1.
import { ROOT_USER } from '../../../unix/attributes.ts';
import { READ_ONLY } from '../../../unix/file-system.ts';
import type { Task } from '../../../unix/task.ts';
import { errnoOf, hasSetting, isOfficial } from '../../common/start-up.ts';

const OPTION_FILES = ['/etc/my.cnf', '/etc/my.cnf.d', '/etc/mysql'];
const SOCKET = '/run/mysqld/mysqld.sock';

export const DATA = '/var/lib/mysql';
/** The model keeps the version of the last server in this file. */
const TABLESPACE = `${DATA}/ibdata1`;
const MIB = 1024 * 1024;

export const versionOf = (task: Task): string =>
  task.vars.get('MARIADB_VERSION') ?? task.vars.get('MYSQL_VERSION') ?? task.context.version ?? '';

/** 8.4.7 is 80407. */
function versionId(version: string): number {
  const [major = NaN, minor = 0, patch = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  return major * 10_000 + minor * 100 + patch;
}

const isModern = (task: Task): boolean => versionId(versionOf(task)) >= 80_000;

/** Error lines have a code since version 8. */
const errorLine = (task: Task, code: string, text: string): string =>
  isModern(task) ? `0 [ERROR] [MY-${code}] [Server] ${text}` : `0 [ERROR] ${text}`;
const aborting = (task: Task): string => errorLine(task, '010119', 'Aborting');

interface Option {
  readonly value: string;
  /** As the user spelled it. */
  readonly name: string;
}

/** The settings in the option files and on the command line, with underscores in their names. */
export function optionsOf(task: Task): ReadonlyMap<string, Option> {
  const fs = task.fs.as(ROOT_USER);
  const folder = '/etc/mysql/conf.d';
  const included = fs.kind(folder) === 'directory' ? fs.list(folder).map((name) => `${folder}/${name}`) : [];
  const files = ['/etc/my.cnf', ...included, '/etc/mysql/my.cnf'].filter(
    (path) => path.endsWith('.cnf') && fs.isFile(path),
  );
  const flags = task.argv.filter((word) => word.startsWith('--')).map((word) => word.slice(2));
  const following = (flag: string): string | undefined => task.argv[task.argv.indexOf(`--${flag}`) + 1];
  const lines = [
    ...files.flatMap((path) => fs.read(path).split('\n')),
    ...flags.map((flag) =>
      flag.includes('=') || (following(flag) ?? '-').startsWith('-') ? flag : `${flag}=${following(flag)}`,
    ),
  ];
  return new Map(
    lines.flatMap((line): [string, Option][] => {
      const [, name = '', value = '1'] = /^\s*([\w-]+)\s*(?:=\s*(.*?)\s*)?$/.exec(line) ?? [];
      return name === '' ? [] : [[name.replaceAll('-', '_'), { name, value }]];
    }),
  );
}

/** Options that older guides use, with the first version that rejects them. */
const REMOVED_OPTIONS = {
  ignore_db_dir: 80_000,
  query_cache_size: 80_000,
  query_cache_type: 80_000,
  default_authentication_plugin: 80_400,
  mysql_native_password: 90_000,
};

export function optionErrors(task: Task): readonly string[] | undefined {
  if (!isOfficial(task, 'mysql')) return undefined;
  const options = optionsOf(task);
  const [removed] = Object.entries(REMOVED_OPTIONS).flatMap(([name, since]) =>
    versionId(versionOf(task)) >= since ? (options.get(name) ?? []) : [],
  );
  return removed && [errorLine(task, '000067', `unknown variable '${removed.name}=${removed.value}'.`), aborting(task)];
}

/** The kernel kills MySQL if its limit is too low for the default buffers. Without the Performance Schema, it needs far less. */
export function claimMemory(task: Task): void {
  const { group } = task.context;
  const needed = (isModern(task) ? 300 : 160) * MIB;
  const isTooLow = (group?.limits.memory ?? Infinity) < needed;
  if (isTooLow && usesDefault(task, /performance[-_]schema/)) task.memory(needed - (group?.usage.memory ?? 0));
}

const usesDefault = (task: Task, option: RegExp): boolean =>
  !hasSetting(task, /^--defaults/) && !hasSetting(task, option, OPTION_FILES);

export function tempFileErrors(task: Task): readonly string[] | undefined {
  const problem = task.fs.writeProblem('/tmp');
  if (problem === undefined || task.vars.has('TMPDIR') || !usesDefault(task, /tmpdir|^-t/)) return undefined;
  const errno = errnoOf(problem);
  if (isOfficial(task, 'mysql'))
    return [
      `1 [ERROR] [MY-012576] [InnoDB] Unable to create temporary file inside "/tmp"; errno: ${errno}`,
      '0 [ERROR] [MY-010020] [Server] Data Dictionary initialization failed.',
      '0 [ERROR] [MY-010119] [Server] Aborting',
    ];
  if (!isOfficial(task, 'mariadb')) return undefined;
  return [
    `0 [ERROR] mariadbd: Can't create/write to file '/tmp/ib${task.env.random.hex(6)}' (Errcode: ${errno} "${problem}")`,
    `0 [ERROR] InnoDB: Unable to create temporary file; errno: ${errno}`,
    '0 [ERROR] Unknown/unsupported storage engine: InnoDB',
    '0 [ERROR] Aborting',
  ];
}

/** Every user may write to the socket's directory, unless it is read-only. */
export function socketErrors(task: Task): readonly string[] | undefined {
  if (task.fs.writeProblem(SOCKET) !== READ_ONLY || !usesDefault(task, /socket/)) return undefined;
  if (isOfficial(task, 'mysql'))
    return [
      `0 [ERROR] [MY-010273] [Server] Could not create unix socket lock file /var${SOCKET}.lock.`,
      '0 [ERROR] [MY-010268] [Server] Unable to setup unix socket lock file.',
      '0 [ERROR] [MY-010119] [Server] Aborting',
    ];
  if (!isOfficial(task, 'mariadb')) return undefined;
  return [
    `0 [ERROR] Can't start server : Bind on unix socket: ${READ_ONLY}`,
    `0 [ERROR] Do you already have another server running on socket: ${SOCKET} ?`,
    '0 [ERROR] Aborting',
  ];
}

/** Why `mysqld --initialize` rejects the data directory. */
export function newDataErrors(task: Task): readonly string[] | undefined {
  if (!isOfficial(task, 'mysql')) return undefined;
  if (hasForeignFiles(task))
    return [
      errorLine(task, '010457', '--initialize specified but the data directory has files in it. Aborting.'),
      aborting(task),
    ];
  const problem = task.fs.writeProblem(DATA);
  if (problem === undefined) return undefined;
  return [
    `mysqld: Can't create/write to file '${DATA}/is_writable' (OS errno ${errnoOf(problem)} - ${problem})`,
    errorLine(task, '010460', '--initialize specified but the data directory exists and is not writable. Aborting.'),
    aborting(task),
  ];
}

/** Versions before 5.7 don't check, and later ones ignore lost+found by themselves. */
function hasForeignFiles(task: Task): boolean {
  if (versionId(versionOf(task)) < 50_700 || !usesDefault(task, /datadir|ignore[-_]db[-_]dir/)) return false;
  return task.fs.list(DATA).some((name) => !name.startsWith('.') && !(isModern(task) && name === 'lost+found'));
}

export function saveVersion(task: Task): void {
  task.fs.write(TABLESPACE, versionOf(task));
}

const MYSQL_DATA_ERRORS = [
  '0 [ERROR] InnoDB: MySQL-8.0 tablespace in ./ibdata1',
  '0 [ERROR] InnoDB: Restart in MySQL for migration/recovery.',
  '0 [ERROR] Aborting',
];

/** Why the server can't use the data of an earlier one. */
export function oldDataErrors(task: Task): readonly string[] | undefined {
  if (!task.fs.isFile(TABLESPACE)) return undefined;
  if (isOfficial(task, 'mariadb')) return /^[89]\./.test(task.fs.read(TABLESPACE)) ? MYSQL_DATA_ERRORS : undefined;
  if (!isOfficial(task, 'mysql')) return undefined;
  const isWritable = task.fs.writeProblem(TABLESPACE) === undefined;
  const readOnly = "The innodb_system data file 'ibdata1' must be writable";
  const written = isWritable ? versionId(task.fs.read(TABLESPACE)) : NaN;
  if (!isModern(task)) {
    if (!isWritable) return [`0 [ERROR] InnoDB: ${readOnly}`, aborting(task)];
    const flags = 'Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!';
    return written >= 80_000 ? [`0 [ERROR] [FATAL] InnoDB: ${flags}`] : undefined;
  }
  const error = isWritable ? versionError(written, versionId(versionOf(task))) : `[MY-012271] [InnoDB] ${readOnly}`;
  if (error === undefined) return undefined;
  return [`1 [ERROR] ${error}`, errorLine(task, '010020', 'Data Dictionary initialization failed.'), aborting(task)];
}

function versionError(from: number, to: number): string | undefined {
  const [oldSeries, newSeries] = [Math.floor(from / 100), Math.floor(to / 100)];
  if (oldSeries > newSeries)
    return `[MY-014061] [InnoDB] Invalid MySQL server downgrade: Cannot downgrade from ${from} to ${to}. Downgrade is only permitted between patch releases.`;
  // An upgrade can't skip a long-term series.
  const skipsSeries = [507, 800, 804, 907].some((series) => oldSeries < series && series < newSeries);
  return skipsSeries
    ? `[MY-014060] [Server] Invalid MySQL server upgrade: Cannot upgrade from ${from} to ${to}. Upgrade to next major version is only allowed from the last LTS release, which version ${from} is not.`
    : undefined;
}
