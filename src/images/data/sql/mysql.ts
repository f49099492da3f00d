import { formatMicroTime, formatTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { bitnami, entrypoint, flag, serveUntilStopped } from '../../common/server.ts';
import { bindIp, listenIp } from '../../common/listener.ts';
import { giveFiles, isOfficial, leaveRoot, ownedDirectory, RUN_LINK } from '../../common/start-up.ts';
import { runInitFiles, withTemporaryServer } from '../init-files.ts';
import { admits } from './accounts.ts';
import type { Refusal } from './client.ts';
import { SqlError } from './cursor.ts';
import { mysqlClient, mysqladmin, mysqldumpClient } from './mysql-client.ts';
import {
  claimMemory,
  DATA,
  newDataErrors,
  oldDataErrors,
  optionErrors,
  optionsOf,
  saveVersion,
  socketErrors,
  tempFileErrors,
  versionOf,
} from './mysql-start-up.ts';
import { Replication } from './replication.ts';
import { statementsOf } from './script.ts';
import { setting, SqlServer } from './server.ts';
import type { Result } from './store.ts';

/** The differences between MySQL and MariaDB. */
interface Flavour {
  readonly server: string;
  /** Name in the entry point's messages. */
  readonly title: (version: string) => string;
  /** Beginnings of variables: `MARIADB_DATABASE`. */
  readonly prefixes: readonly string[];
  readonly missingPassword: string;
  readonly ready: (version: string, port: string) => readonly string[];
  readonly stopped: (version: string) => string;
}

const MYSQL: Flavour = {
  server: 'mysqld',
  title: (version) => `MySQL Server ${version}-1.el9`,
  prefixes: ['MYSQL'],
  missingPassword:
    '    You need to specify one of the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD',
  ready: (version, port) => [
    `0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  MySQL Community Server - GPL.`,
  ],
  stopped: (version) =>
    `0 [System] [MY-010910] [Server] /usr/sbin/mysqld: Shutdown complete (mysqld ${version})  MySQL Community Server - GPL.`,
};

const MARIADB: Flavour = {
  server: 'mariadbd',
  title: (version) => `MariaDB Server 1:${version}+maria~ubu2404`,
  prefixes: ['MARIADB', 'MYSQL'],
  missingPassword:
    '\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD',
  ready: (version, port) => [
    `0 [Note] Server socket created on IP: '0.0.0.0', port: '${port}'.`,
    '0 [Note] mariadbd: ready for connections.',
    `Version: '${version}-MariaDB-ubu2404'  socket: '/run/mysqld/mysqld.sock'  port: ${port}  mariadb.org binary distribution`,
  ],
  stopped: () => '0 [Note] mariadbd: Shutdown complete',
};

const TEXTS: Readonly<Record<SqlError['problem'], (subject: string, detail: string) => readonly [string, string]>> = {
  'column count': () => ['1136 (21S01)', "Column count doesn't match value count at row 1"],
  'database exists': (name) => ['1007 (HY000)', `Can't create database '${name}'; database exists`],
  'division by zero': () => ['1365 (22012)', 'Division by 0'],
  'out of range': (expression) => ['1690 (22003)', `BIGINT value is out of range in '${expression}'`],
  'duplicate key': (key, place) => {
    const [table = '', , constraint = ''] = place.split('.');
    return ['1062 (23000)', `Duplicate entry '${key}' for key '${table}.${constraint}'`];
  },
  'no column': (name) => ['1054 (42S22)', `Unknown column '${name}' in 'field list'`],
  'no database': (name) => ['1049 (42000)', `Unknown database '${name}'`],
  'no database selected': () => ['1046 (3D000)', 'No database selected'],
  'no table': (name, database) => ['1146 (42S02)', `Table '${database}.${name}' doesn't exist`],
  'read only': () => [
    '1290 (HY000)',
    'The MySQL server is running with the --super-read-only option so it cannot execute this statement',
  ],
  'no user': () => ['1410 (42000)', 'You are not allowed to create a user with GRANT'],
  'not simulated': (what) => ['1235 (42000)', `Kubarium does not simulate ${what}`],
  'null value': (name) => ['1048 (23000)', `Column '${name}' cannot be null`],
  refused: (text, code) => [code, text],
  syntax: (rest) => [
    '1064 (42000)',
    `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${rest}' at line 1`,
  ],
  'table exists': (name) => ['1050 (42S01)', `Table '${name}' already exists`],
  'too long': (name) => ['1406 (22001)', `Data too long for column '${name}' at row 1`],
  'user exists': (name, host) => ['1396 (HY000)', `Operation CREATE USER failed for '${name}'@'${host}'`],
  'wrong value': (value, column) => {
    const [name, type = ''] = column.split(/[ (]/);
    const kind = type.includes('int') ? 'integer' : type;
    return kind === 'integer' && /^-?[\d.]+$/.test(value)
      ? ['1264 (22003)', `Out of range value for column '${name}' at row 1`]
      : ['1366 (HY000)', `Incorrect ${kind} value: '${value}' for column '${name}' at row 1`];
  },
};

function describe({ problem, subject, detail }: SqlError): Refusal {
  const [code, text] = TEXTS[problem](subject, detail);
  return { code, text };
}

const WRITES = /^\s*(?:INSERT|UPDATE|DELETE|CREATE|DROP|ALTER|GRANT|TRUNCATE)\b/i;

function serverOf(task: Task, administer?: (sql: string) => Result | undefined): SqlServer {
  const options = optionsOf(task);
  const isReadOnly = /^(?:1|on|true)$/i.test(options.get('super_read_only')?.value ?? '');
  return new SqlServer(task, {
    variables: { server_id: options.get('server_id')?.value ?? '1', hostname: task.context.hostname },
    administer(sql) {
      if (administer !== undefined && isReadOnly && WRITES.test(sql)) throw new SqlError('read only');
      return administer?.(sql);
    },
    journal: `${DATA}/binlog.000001`,
    version: versionOf(task),
    standard: false,
    describe,
    refuse(store, { user, password, database, ip }) {
      const account = store.users.get(user);
      const host = ip === '127.0.0.1' ? 'localhost' : ip;
      const name = `'${user}'@'${host}'`;
      if (account === undefined || !admits(account, ip, password))
        return {
          code: '1045 (28000)',
          text: `Access denied for user ${name} (using password: ${password === '' ? 'NO' : 'YES'})`,
        };
      if (database === '') return undefined;
      if (!account.granted.includes('*') && !account.granted.includes(database))
        return { code: '1044 (42000)', text: `Access denied for user ${name} to database '${database}'` };
      return store.databases.has(database) ? undefined : describe(new SqlError('no database', database));
    },
  });
}

const imageOf = (flavour: Flavour): string => (flavour === MARIADB ? 'mariadb' : 'mysql');

function serverLog(task: Task, flavour: Flavour, text: string): Promise<void> {
  if (!/^\d/.test(text)) return task.printError(`${text}\n`);
  const time = formatMicroTime(task.env.now());
  return task.printError(`${flavour === MYSQL ? time : time.slice(0, 19).replace('T', ' ')} ${text}\n`);
}

async function aborts(task: Task, flavour: Flavour, errors: readonly string[] | undefined): Promise<boolean> {
  for (const line of errors ?? []) await serverLog(task, flavour, line);
  return errors !== undefined;
}

/** The entry point script creates the data of a new volume. Models docker-library's docker-entrypoint.sh. */
const prepare =
  (flavour: Flavour) =>
  async (task: Task): Promise<number | undefined> => {
    const version = versionOf(task);
    const log = (text: string, level = 'Note'): Promise<void> =>
      task[level === 'Note' ? 'print' : 'printError'](
        `${formatTime(task.env.now()).slice(0, 19).replace('T', ' ')}+00:00 [${level}] [Entrypoint]: ${text}\n`,
      );
    const variable = (name: string): string => setting(task, ...flavour.prefixes.map((prefix) => `${prefix}_${name}`));
    await log(`Entrypoint script for ${flavour.title(version)} started.`);
    if (task.fs.user.uid === 0) await log("Switching to dedicated user 'mysql'");
    // MariaDB's entrypoint continues if it cannot change the owner.
    if (flavour === MARIADB && task.fs.user.uid === 0) giveFiles(task, 'mysql', [DATA]);
    if (!(await leaveRoot(task, isOfficial(task, imageOf(flavour)), 'mysql', flavour === MYSQL ? [DATA] : [])))
      return 1;
    if (task.fs.kind(`${DATA}/mysql`) === 'directory') return undefined;
    let password = variable('ROOT_PASSWORD');
    const anyPassword = ['ALLOW_EMPTY_PASSWORD', 'ALLOW_EMPTY_ROOT_PASSWORD', 'RANDOM_ROOT_PASSWORD'].some(
      (name) => variable(name) !== '',
    );
    if (password === '' && !anyPassword) {
      await log(`Database is uninitialized and password option is not specified\n${flavour.missingPassword}`, 'ERROR');
      return 1;
    }
    const [database, user, userPassword] = [variable('DATABASE'), variable('USER'), variable('PASSWORD')];
    if (flavour === MYSQL && !(await checkUser(user, userPassword, log))) return 1;
    await log('Initializing database files');
    if (await aborts(task, flavour, newDataErrors(task) ?? tempFileErrors(task) ?? optionErrors(task))) return 1;
    if (flavour === MYSQL) claimMemory(task);
    await task.work(3 * SECOND);
    task.fs.makeDirectory(`${DATA}/mysql`);
    task.fs.write(`${DATA}/mysql/general_log.CSV`, '');
    saveVersion(task);
    await log('Database files initialized');
    if (variable('RANDOM_ROOT_PASSWORD') !== '') {
      password = task.env.random.hex(32);
      await log(`GENERATED ROOT PASSWORD: ${password}`);
    }
    const server = serverOf(task);
    const settings = { flavour, password, database, user, userPassword, log };
    try {
      const failure = (await createAccounts(task, server, settings)) ?? (await initialize(task, server, settings));
      if (failure !== undefined) return failure;
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const { code, text } = describe(error);
      await task.printError(`ERROR ${code} at line 1: ${text}\n`);
      return 1;
    }
    await log(`${flavour === MYSQL ? 'MySQL' : 'MariaDB'} init process done. Ready for start up.`);
    return undefined;
  };

interface NewDatabase {
  readonly flavour: Flavour;
  readonly password: string;
  readonly database: string;
  readonly user: string;
  readonly userPassword: string;
  readonly log: (text: string, level?: string) => Promise<void>;
}

const ROOT_AS_USER = `MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user
    Remove MYSQL_USER="root" and use one of the following to control the root user password:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD`;

/** Returns whether the entrypoint continues. */
async function checkUser(user: string, password: string, log: NewDatabase['log']): Promise<boolean> {
  if (user === 'root') await log(ROOT_AS_USER, 'ERROR');
  else if (user !== '' && password === '')
    await log('MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created', 'Warn');
  else if (user === '' && password !== '')
    await log('MYSQL_PASSWORD specified, but missing MYSQL_USER; MYSQL_PASSWORD will be ignored', 'Warn');
  return user !== 'root';
}

/** Returns an exit code if the entrypoint stops. Throws SqlError. */
async function createAccounts(
  task: Task,
  server: SqlServer,
  { flavour, password, database, user, userPassword, log }: NewDatabase,
): Promise<number | undefined> {
  const run = (sql: string): Promise<unknown> => server.run('root', '', sql);
  for (const name of ['information_schema', 'mysql', 'performance_schema', 'sys']) await run(`CREATE DATABASE ${name}`);
  await run(`CREATE USER 'root'@'%' IDENTIFIED BY ${quote(password)}`);
  await run(`GRANT ALL ON *.* TO 'root'@'%'`);
  // The script writes the root password between quotes into an option file. After a final newline, the closing quote is an option.
  const failedClient = async (program: string): Promise<number> => {
    // Since version 9, mysql skips that line, and sends a password that starts with the opening quote.
    const isDenied = program === 'mysql' && parseInt(versionOf(task)) >= 9;
    const denied = "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)";
    await task.printError(`${isDenied ? denied : `${program}: [ERROR] unknown option '--"'.`}\n`);
    return isDenied ? 1 : 2;
  };
  const breaksClients = flavour === MYSQL && password.endsWith('\n') && task.fs.kind('/opt/bitnami') !== 'directory';
  if (database !== '') {
    await log(`Creating database ${database}`);
    if (breaksClients) return failedClient('mysql');
    await run(`CREATE DATABASE IF NOT EXISTS \`${database}\``);
  }
  if (user !== '' && userPassword !== '') {
    await log(`Creating user ${user}`);
    if (breaksClients) return failedClient('mysql');
    await run(`CREATE USER ${quote(user)}@'%' IDENTIFIED BY ${quote(userPassword)}`);
    if (database !== '') {
      await log(`Giving user ${user} access to schema ${database}`);
      await run(`GRANT ALL ON \`${database}\`.* TO ${quote(user)}@'%'`);
    }
  }
  if (breaksClients) {
    await log('Stopping temporary server');
    await failedClient('mysqladmin');
    await log('Unable to shut down server.', 'ERROR');
    return 1;
  }
  return undefined;
}

function initialize(
  task: Task,
  server: SqlServer,
  { flavour, password, database, log }: NewDatabase,
): Promise<number | undefined> {
  for (const prefix of flavour.prefixes)
    task.vars.set(`${prefix}_ROOT_PASSWORD`, password).set(`${prefix}_DATABASE`, database);
  const run = async (script: string): Promise<void> => {
    let used = database;
    const connection = server.connect();
    for (const sql of statementsOf(script)) {
      const next = /^use\s+`?([\w-]+)`?$/i.exec(sql)?.[1];
      if (next === undefined) await server.run('root', used, sql, connection);
      else used = next;
    }
  };
  const client = `${flavour === MYSQL ? 'mysql' : 'mariadb'} -uroot \${MYSQL_ROOT_PASSWORD:+"-p$MYSQL_ROOT_PASSWORD"} $MYSQL_DATABASE`;
  const prelude = `docker_process_sql() { ${client} "$@"; }; mysql=(docker_process_sql); mysql_note() { echo "$@"; }`;
  const steps = { extension: '.sql', run, log, prelude };
  return withTemporaryServer(
    task,
    3306,
    (exchange) => server.answer(exchange),
    () => runInitFiles(task, steps),
  );
}

function quote(text: string): string {
  return `'${text.replace(/[\\']/g, '\\$&')}'`;
}

const serve =
  (flavour: Flavour): Command =>
  async (task) => {
    const version = versionOf(task);
    const port = flag(task, 'port', '3306');
    const server: SqlServer = serverOf(task, (sql) => replication.answer(sql));
    const log = (text: string): Promise<void> => serverLog(task, flavour, text);
    if (flavour === MYSQL)
      await log(`0 [System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld ${version}) starting as process ${task.pid}`);
    else await log(`0 [Note] Starting MariaDB ${version}-MariaDB-ubu2404 server_uid as process ${task.pid}`);
    if (flavour === MYSQL) claimMemory(task);
    await task.work(SECOND / 2);
    const errors = tempFileErrors(task) ?? oldDataErrors(task) ?? optionErrors(task) ?? socketErrors(task);
    if (await aborts(task, flavour, errors)) return 1;
    if (task.fs.isFile(`${DATA}/ibdata1`)) saveVersion(task);
    server.load();
    const replication = new Replication(task, server, DATA);
    for (const line of flavour.ready(version, port)) await log(line);
    const addresses = optionsOf(task).get('bind_address')?.value;
    return serveUntilStopped(
      task,
      Number(port),
      (exchange) => task.env.spawn(() => server.answer(exchange)),
      () => log(flavour.stopped(version)),
      { ip: addresses === undefined ? listenIp(task, Number(port)) : bindIp(task, addresses.split(',')) },
    );
  };

const contentOf = (flavour: Flavour): ImageContent => ({
  account: 'mysql:999',
  files: { ...RUN_LINK, ...ownedDirectory(DATA, 999, flavour === MYSQL ? 0o1777 : 0o755) },
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami(imageOf(flavour), flavour.server, {
      ALLOW_EMPTY_PASSWORD: 'MYSQL_ALLOW_EMPTY_PASSWORD',
    }),
    'docker-entrypoint.sh': entrypoint(flavour.server, prepare(flavour)),
    [flavour.server]: serve(flavour),
    mysqld: serve(flavour),
    ...(flavour === MARIADB
      ? {
          mariadb: mysqlClient,
          'mariadb-admin': mysqladmin,
          'mariadb-dump': mysqldumpClient,
          /** The image's own check of its server. */
          'healthcheck.sh': (task) => {
            task.argv = ['mysqladmin', 'ping'];
            return mysqladmin(task);
          },
        }
      : {}),
    mysql: mysqlClient,
    mysqladmin,
    mysqldump: mysqldumpClient,
  },
});

export const mysql = contentOf(MYSQL);
export const mariadb = contentOf(MARIADB);
