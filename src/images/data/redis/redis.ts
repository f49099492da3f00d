import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { bitnami, entrypoint, execInPlace } from '../../common/server.ts';
import { isOfficial, leaveRoot, missingToSwitch, ownedDirectory } from '../../common/start-up.ts';
import { cli } from './cli.ts';
import { sentinel } from './sentinel.ts';
import { server } from './server.ts';

/** The entrypoint of version 8 stays root if it lacks the capabilities to switch. */
async function prepare(task: Task): Promise<number | undefined> {
  const isOld = Number.parseInt(task.context.version ?? '', 10) < 8;
  if (!isOld && missingToSwitch(task) !== undefined) return undefined;
  return (await leaveRoot(task, isOld && isOfficial(task, 'redis'), 'redis', ['.'])) ? undefined : 1;
}

/** Like a flag, a configuration file as the first argument is meant for the server. */
const start: Command = (task) => {
  if (task.argv[1]?.endsWith('.conf') === true) task.argv = task.argv.toSpliced(1, 0, 'redis-server');
  return entrypoint('redis-server', prepare)(task);
};

export const content: ImageContent = {
  account: 'redis:999',
  variantFiles: (origin) => (origin === 'docker.io/library/redis' ? ownedDirectory('/data', 999) : {}),
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami('redis', 'redis-server', {}, ({ vars }) => {
      // Bitnami's script removes these characters from every setting.
      const password = (vars.get('REDIS_PASSWORD') ?? '').replace(/[\t\n\r]/g, '');
      const primary = vars.get('REDIS_MASTER_HOST') ?? '';
      return [
        ...(password === '' ? [] : ['--requirepass', password]),
        ...(primary === '' ? [] : ['--replicaof', primary, vars.get('REDIS_MASTER_PORT_NUMBER') ?? '6379']),
      ];
    }),
    'docker-entrypoint.sh': start,
    /** The guestbook's replica knows its primary by name. Models the sample's run.sh. */
    '/run.sh': (task) => {
      const [name = '', port = '6379'] = task.argv.slice(1);
      const variable = `${name.toUpperCase().replace('-', '_')}_SERVICE_HOST`;
      const host = task.vars.get('GET_HOSTS_FROM') === 'env' ? (task.vars.get(variable) ?? name) : name;
      return execInPlace(task, ['redis-server', '--replicaof', host, port]);
    },
    'redis-cli': cli,
    'redis-sentinel': sentinel,
    'redis-server': server,
    'valkey-cli': cli,
    'valkey-sentinel': sentinel,
    'valkey-server': server,
  },
};
