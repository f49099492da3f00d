import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { reach } from '../../common/client.ts';
import { bitnami, entrypoint } from '../../common/server.ts';
import { isOfficial, leaveRoot, ownedDirectory } from '../../common/start-up.ts';
import { initializing, mongod, rootUsers } from './server.ts';
import { runInitFiles } from '../init-files.ts';
import { setting } from '../sql/server.ts';
import { command, mongosh, runFile } from './shell.ts';

const DATA = ['/data/configdb', '/data/db'];
const INCOMPLETE_ROOT = `error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'
       both must be specified for a user to be created
`;

/** Scripts run once, when the new server answers. One that fails stops the server, and the container exits with its code. */
const start: Command = async (task) => {
  let failure: number | undefined;
  const code = await entrypoint('mongod', async () => {
    if (!(await leaveRoot(task, isOfficial(task, 'mongo'), 'mongodb', DATA))) return 1;
    const [user, pwd] = [setting(task, 'MONGO_INITDB_ROOT_USERNAME'), setting(task, 'MONGO_INITDB_ROOT_PASSWORD')];
    if (isOfficial(task, 'mongo') && (user === '') !== (pwd === '')) {
      await task.printError(INCOMPLETE_ROOT);
      return 1;
    }
    // Bitnami's image has a default for the name.
    if (pwd !== '') rootUsers.set(task, { user: user || 'root', pwd });
    if (task.fs.kind('/data/db/journal') !== undefined || task.argv.includes('--replSet')) return undefined;
    task.env.spawn(async () => {
      failure = await initialize(task);
      if (failure !== undefined) task.signal('TERM');
    });
    return undefined;
  })(task);
  return failure ?? code;
};

async function initialize(task: Task): Promise<number | undefined> {
  const database = setting(task, 'MONGO_INITDB_DATABASE') || 'test';
  const session = { host: '127.0.0.1', port: '27017', headers: {}, database };
  while ((await reach(task, session.host, session.port)) !== undefined) await task.sleep(SECOND / 10);
  initializing.add(task);
  const failure = await runInitFiles(task, {
    extension: '.js',
    run: (text) => runFile(task, session, text),
    log: (line) => task.print(`\n${line}\n`),
    prelude: 'mongo=(mongosh --quiet); export MONGO_INITDB_DATABASE=${MONGO_INITDB_DATABASE:-test}',
    alwaysSources: true,
  });
  initializing.delete(task);
  return failure;
}

/** Bitnami's image forms its replica set by itself: the primary begins, and the others add themselves to it. */
function replicaSetOf(task: Task): readonly string[] {
  const { vars, context } = task;
  const mode = vars.get('MONGODB_REPLICA_SET_MODE') ?? '';
  if (mode === '') return [];
  const name = vars.get('MONGODB_REPLICA_SET_NAME') ?? 'replicaset';
  const host = `${vars.get('MONGODB_ADVERTISED_HOSTNAME') || context.hostname}:27017`;
  const isPrimary = mode === 'primary';
  const password = vars.get('MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD') ?? setting(task, 'MONGODB_ROOT_PASSWORD');
  const user = vars.get('MONGODB_ROOT_USER') ?? 'root';
  const headers: Readonly<Record<string, string>> = password === '' ? {} : { user, password };
  if (password !== '') vars.set('MONGO_INITDB_ROOT_USERNAME', user).set('MONGO_INITDB_ROOT_PASSWORD', password);
  const primary = isPrimary ? '127.0.0.1' : (vars.get('MONGODB_INITIAL_PRIMARY_HOST') ?? '');
  const operation = isPrimary
    ? { name: 'replSetInitiate', args: [{ _id: name, members: [{ _id: 0, host }] }] }
    : { name: 'replSetAdd', args: [host] };
  if (task.fs.kind('/data/db/replset.json') === undefined)
    task.env.spawn(async () => {
      while ((await reach(task, '127.0.0.1', 27017)) !== undefined) await task.sleep(SECOND / 10);
      for (;;) {
        const place = { host: primary, port: '27017', headers };
        const reply = await command(task, place, { ...operation, database: 'admin', collection: '' });
        if ('value' in reply) return;
        await task.sleep(SECOND);
      }
    });
  return ['--replSet', name];
}

export const content: ImageContent = {
  account: 'mongodb:999',
  files: Object.fromEntries(DATA.flatMap((path) => Object.entries(ownedDirectory(path, 999)))),
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami(
      'mongodb',
      'mongod',
      {
        MONGODB_ROOT_USER: 'MONGO_INITDB_ROOT_USERNAME',
        MONGODB_ROOT_PASSWORD: 'MONGO_INITDB_ROOT_PASSWORD',
      },
      replicaSetOf,
    ),
    'docker-entrypoint.sh': start,
    mongo: mongosh,
    mongod,
    mongosh,
  },
};
