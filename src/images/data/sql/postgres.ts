import { formatMicroTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { accountFiles } from '../../../unix/accounts.ts';
import { READ_ONLY } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { bitnami, entrypoint, flag, serveUntilStopped } from '../../common/server.ts';
import { hasSetting, isOfficial, NOT_PERMITTED, ownedDirectory, problemOf, RUN_LINK } from '../../common/start-up.ts';
import { runInitFiles, withTemporaryServer } from '../init-files.ts';
import type { Refusal } from './client.ts';
import { SqlError } from './cursor.ts';
import { withoutCopies } from './dump.ts';
import {
  authMethod,
  boundIp,
  createDirectories,
  dataErrors,
  dataOf,
  HOME,
  isNew,
  majorOf,
  saveAuthMethod,
  SOCKETS,
  versionOf,
} from './postgres-start-up.ts';
import { changeDatabases, databaseOf, pgDumpClient, pgIsReady, psql, typeName } from './psql.ts';
import { statementsOf } from './script.ts';
import { setting, SqlServer } from './server.ts';

const NO_PASSWORD = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`;

const TEXTS: Readonly<Record<SqlError['problem'], (subject: string, detail: string) => string>> = {
  'column count': () => 'INSERT has more target columns than expressions',
  'database exists': (name) => `database "${name}" already exists`,
  'division by zero': () => 'division by zero',
  'out of range': () => 'bigint out of range',
  'duplicate key': (key, place) => {
    const [, name = '', constraint = ''] = place.split('.');
    return `duplicate key value violates unique constraint "${constraint}"\nDETAIL:  Key (${name})=(${key}) already exists.`;
  },
  'no column': (name) => `column "${name}" does not exist`,
  'no database': (name) => `database "${name}" does not exist`,
  'no database selected': () => 'no database selected',
  'no table': (name) => `relation "${name}" does not exist`,
  'no user': (name) => `role "${name}" does not exist`,
  'not simulated': (what) => `Kubarium does not simulate ${what}`,
  'read only': () => 'cannot execute statement in a read-only transaction',
  'null value': (name, table) => `null value in column "${name}" of relation "${table}" violates not-null constraint`,
  refused: (text) => text,
  syntax: (rest, word) => (rest === '' ? 'syntax error at end of input' : `syntax error at or near "${word}"`),
  'table exists': (name) => `relation "${name}" already exists`,
  'too long': (_, type) => `value too long for type ${type.replace('varchar', 'character varying')}`,
  'user exists': (name) => `role "${name}" already exists`,
  'wrong value': (value, column) =>
    `invalid input syntax for type ${typeName(column.replace(/^\S+ /, ''))}: "${value}"`,
};

/** Points at the wrong word as psql does. */
function describe({ problem, subject, detail }: SqlError, sql: string): Refusal {
  const text = TEXTS[problem](subject, detail);
  const known = problem === 'no column' || (problem === 'no table' && !/^\s*drop/i.test(sql));
  const at = problem === 'syntax' ? sql.length - subject.length : known ? sql.indexOf(subject) : -1;
  if (at < 0) return { code: 'ERROR', text };
  const before = sql.slice(0, at).split('\n');
  const start = `LINE ${before.length}: `;
  const pointer = `${' '.repeat(start.length + (before.at(-1)?.length ?? 0))}^`;
  return { code: 'ERROR', text: `${text}\n${start}${sql.split('\n')[before.length - 1] ?? ''}\n${pointer}` };
}

/** Explains why a volume of an earlier layout is useless. */
const oldLayout = (
  place: string,
): string => `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).  This better reflects how
       PostgreSQL itself works, and how upgrades are to be performed.

       See also https://github.com/docker-library/postgres/pull/1259

       Counter to that, there appears to be PostgreSQL data in:
         ${place}

       This is usually the result of upgrading the Docker image without
       upgrading the underlying database using "pg_upgrade" (which requires both
       versions).

       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql which will then place PostgreSQL data in a
       subdirectory, allowing usage of "pg_upgrade --link" without mount point
       boundary issues.

       See https://github.com/docker-library/postgres/issues/37 for a (long)
       discussion around this process, and suggestions for how to do so.
`;

function serverOf(task: Task): SqlServer {
  const trusts = authMethod(task) === 'trust';
  return new SqlServer(task, {
    journal: `${dataOf(task)}/pg_wal/000000010000000000000001`,
    version: `PostgreSQL ${versionOf(task)} on x86_64-pc-linux-gnu, compiled by gcc, 64-bit`,
    standard: true,
    describe,
    refuse(store, { user, password, database, ip }) {
      const account = store.users.get(user);
      // The image trusts connections inside the container.
      const trusted = trusts || ip === '127.0.0.1';
      if (!trusted && (password === '' || account?.password !== password))
        return {
          code: 'FATAL',
          text: password === '' ? 'no password supplied' : `password authentication failed for user "${user}"`,
        };
      if (account === undefined) return { code: 'FATAL', text: `role "${user}" does not exist` };
      if (!store.databases.has(database)) return { code: 'FATAL', text: `database "${database}" does not exist` };
      return undefined;
    },
  });
}

/** Creates the data of a new volume. Models docker-library's docker-entrypoint.sh. */
async function prepare(task: Task): Promise<number | undefined> {
  const data = dataOf(task);
  if (!(await createDirectories(task, data))) return 1;
  const accessProblem = problemOf(() => task.fs.list(data));
  const isBitnami = task.fs.kind('/opt/bitnami') === 'directory';
  if (accessProblem === undefined && task.fs.kind(`${data}/PG_VERSION`) === 'file') {
    // Bitnami's entrypoint writes pg_hba.conf at every start.
    if (isBitnami) saveAuthMethod(task);
    await task.print('\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n');
    return undefined;
  }
  if (isNew(task) && !task.vars.has('PGDATA')) {
    const old = [HOME, `${HOME}/data`].find((place) => task.fs.kind(`${place}/PG_VERSION`) === 'file');
    const unused = task.fs.mounts.some((mount) => mount.containerPath === `${HOME}/data`);
    const place = old ?? (unused ? `${HOME}/data (unused mount/volume)` : undefined);
    if (place !== undefined) {
      await task.printError(oldLayout(place));
      return 1;
    }
  }
  const password = setting(task, 'POSTGRES_PASSWORD');
  if (password === '' && task.vars.get('POSTGRES_HOST_AUTH_METHOD') !== 'trust') {
    await task.printError(NO_PASSWORD);
    return 1;
  }
  const user = setting(task, 'POSTGRES_USER') || 'postgres';
  const database = setting(task, 'POSTGRES_DB') || user;
  await task.print(
    `The files belonging to this database system will be owned by user "postgres".\nThis user must also own the server process.\n\n`,
  );
  if (accessProblem !== undefined) {
    await task.printError(`initdb: error: could not access directory "${data}": ${accessProblem}\n`);
    return 1;
  }
  if (task.fs.list(data).length > 0) {
    const advice = task.fs.list(data).every((name) => name === 'lost+found')
      ? 'initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.'
      : `initdb: hint: If you want to create a new database system, either remove or empty the directory "${data}" or run initdb with an argument other than "${data}".`;
    await task.printError(`initdb: error: directory "${data}" exists but is not empty\n${advice}\n`);
    return 1;
  }
  if (isOfficial(task, 'postgres') && task.fs.status(data).uid !== task.fs.user.uid) {
    await task.print(`fixing permissions on existing directory ${data} ... `);
    await task.printError(`initdb: error: could not change permissions of directory "${data}": ${NOT_PERMITTED}\n`);
    return 1;
  }
  await task.print(`fixing permissions on existing directory ${data} ... ok\n`);
  await task.work(SECOND);
  if (isOfficial(task, 'postgres')) task.fs.change(data, { mode: 0o700 });
  task.fs.makeDirectory(`${data}/pg_wal`);
  task.fs.write(`${data}/PG_VERSION`, `${majorOf(versionOf(task))}\n`);
  saveAuthMethod(task);
  await task.print('running bootstrap script ... ok\nsyncing data to disk ... ok\n\n');
  const server = serverOf(task);
  const createUser = (name: string, secret: string): Promise<unknown> =>
    server.run(user, '', `CREATE USER ${quoteName(name)} WITH PASSWORD '${secret.replaceAll("'", "''")}'`);
  try {
    // initdb reads only the first line of the password.
    await createUser(user, isBitnami ? password : password.replace(/\r*\n[^]*/, ''));
    // Bitnami's image has an administrator beside the application's user.
    const admin = setting(task, 'POSTGRES_POSTGRES_PASSWORD', 'POSTGRESQL_POSTGRES_PASSWORD');
    if (admin !== '' && user !== 'postgres') await createUser('postgres', admin);
    for (const name of new Set(['postgres', 'template0', 'template1', database]))
      await server.run(user, '', `CREATE DATABASE ${quoteName(name)}`);
    const failure = await initialize(task, server, { user, password, database });
    if (failure !== undefined) return failure;
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    await task.printError(`psql: ERROR:  ${TEXTS[error.problem](error.subject, error.detail)}\n`);
    return 3;
  }
  await task.print('\nPostgreSQL init process complete; ready for start up.\n\n');
  return undefined;
}

const quoteName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

const PRELUDE =
  'docker_process_sql() { psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" "$@"; }; psql=(docker_process_sql)';

function initialize(
  task: Task,
  server: SqlServer,
  { user, password, database }: Record<'user' | 'password' | 'database', string>,
): Promise<number | undefined> {
  task.vars.set('POSTGRES_USER', user).set('POSTGRES_PASSWORD', password).set('POSTGRES_DB', database);
  // The real entrypoint runs its scripts as this user, while the model runs them as root.
  if (!task.vars.has('PGUSER')) task.vars.set('PGUSER', 'postgres');
  const steps = {
    extension: '.sql',
    run: (script: string) => runScript(task, server, user, database, script),
    log: (line: string) => task.print(`${line}\n`),
    prelude: PRELUDE,
  };
  return withTemporaryServer(
    task,
    5432,
    (exchange) => server.answer(exchange),
    () => runInitFiles(task, steps),
  );
}

/** Runs an init script as psql does. */
async function runScript(task: Task, server: SqlServer, user: string, first: string, script: string): Promise<void> {
  let [database, connection] = [first, server.connect()];
  for (const sql of statementsOf(withoutCopies(script), true)) {
    const [, command, argument = ''] = /^\\(\w*)\s*(.*)/.exec(sql) ?? [];
    if (command === undefined) await task.print(`${(await server.run(user, database, sql, connection)).tag}\n`);
    else if (command === 'c' || command === 'connect')
      [database, connection] = [databaseOf(argument), server.connect()];
    else if (command === 'echo') await task.print(`${argument}\n`);
    else if (!/^\\(?:(?:un)?restrict|set ON_ERROR_STOP)\b/.test(sql))
      throw new SqlError('not simulated', `\\${command}`);
  }
  await task.print('\n\n');
}

const serve: Command = async (task) => {
  const version = versionOf(task);
  const port = flag(task, 'p', '5432');
  const log = (text: string, level = 'LOG'): Promise<void> => {
    const time = formatMicroTime(task.env.now()).slice(0, 23).replace('T', ' ');
    return task.printError(`${time} UTC [${task.pid}] ${level}:  ${text}\n`);
  };
  if (task.fs.kind(`${dataOf(task)}/PG_VERSION`) !== 'file') {
    await task.printError(
      `postgres: could not access the server configuration file "${dataOf(task)}/postgresql.conf": No such file or directory\n`,
    );
    return 2;
  }
  const errors = dataErrors(task);
  for (const [level, text] of errors) await log(text, level);
  if (errors.length > 0) return 1;
  const written = majorOf(task.fs.read(`${dataOf(task)}/PG_VERSION`));
  if (written !== majorOf(version)) {
    await log('database files are incompatible with server', 'FATAL');
    await log(
      `The data directory was initialized by PostgreSQL version ${written}, which is not compatible with this version ${version}.`,
      'DETAIL',
    );
    return 1;
  }
  await log(`starting PostgreSQL ${version} on x86_64-pc-linux-gnu, compiled by gcc, 64-bit`);
  const ip = boundIp(task);
  await log(`listening on IPv4 address "${ip === task.env.ip ? '0.0.0.0' : ip}", port ${port}`);
  const hasOtherSocket = (): boolean =>
    hasSetting(task, /^-k|config[-_]file|unix[-_]socket[-_]director/, [`${dataOf(task)}/postgresql.conf`]);
  if (isOfficial(task, 'postgres') && task.fs.writeProblem(SOCKETS) === READ_ONLY && !hasOtherSocket()) {
    await log(`could not create lock file "${SOCKETS}/.s.PGSQL.${port}.lock": ${READ_ONLY}`, 'FATAL');
    await log('database system is shut down');
    return 1;
  }
  await log(`listening on Unix socket "/var/run/postgresql/.s.PGSQL.${port}"`);
  const server = serverOf(task);
  server.load();
  await log('database system is ready to accept connections');
  return serveUntilStopped(
    task,
    Number(port),
    (exchange) => task.env.spawn(() => server.answer(exchange)),
    async () => {
      await log('received fast shutdown request');
      await log('database system is shut down');
    },
    { ip },
  );
};

export const content: ImageContent = {
  account: 'postgres:999',
  files: RUN_LINK,
  variantFiles(_origin, version, distribution) {
    const uid = distribution === 'alpine' ? 70 : 999;
    return {
      ...(distribution === 'alpine' && accountFiles(`postgres:${uid}`, 'ID=alpine')),
      ...ownedDirectory(HOME, uid, 0o1777),
      ...(Number(majorOf(version)) >= 18 ? {} : ownedDirectory(`${HOME}/data`, uid, 0o1777)),
    };
  },
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami(
      'postgresql',
      'postgres',
      {
        POSTGRESQL_PASSWORD: 'POSTGRES_PASSWORD',
        POSTGRESQL_POSTGRES_PASSWORD: 'POSTGRES_PASSWORD',
        POSTGRESQL_USERNAME: 'POSTGRES_USER',
        POSTGRESQL_DATABASE: 'POSTGRES_DB',
        POSTGRES_DATABASE: 'POSTGRES_DB',
      },
      ({ vars }) => {
        if (vars.get('ALLOW_EMPTY_PASSWORD') === 'yes') vars.set('POSTGRES_HOST_AUTH_METHOD', 'trust');
        return [];
      },
    ),
    'docker-entrypoint.sh': entrypoint('postgres', prepare),
    createdb: changeDatabases('CREATE'),
    dropdb: changeDatabases('DROP'),
    pg_dump: pgDumpClient,
    pg_isready: pgIsReady,
    postgres: serve,
    psql,
  },
};
