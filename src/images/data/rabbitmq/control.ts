import type { Command, Task } from '../../../unix/task.ts';
import { flag } from '../../common/server.ts';
import { nodeOf, PORT, request, type Definitions } from './node.ts';

interface Action {
  /** The first line that the tool prints. */
  readonly head: string;
  /** A change of the broker's definitions, or lines to print. */
  run(definitions: Definitions, args: readonly string[]): readonly string[] | void;
}

const list = (head: string, columns: string, rows: (definitions: Definitions) => readonly string[]): Action => ({
  head: `Listing ${head} ...`,
  run: (definitions) => [columns, ...rows(definitions)],
});

/** Commands that read or change definitions. $1 is the first argument. */
const ACTIONS: Readonly<Record<string, Action>> = {
  add_user: {
    head: 'Adding user "$1" ...',
    run: ({ users }, [name = '', password = '']) => {
      users[name] = { password, tags: [] };
      return [
        "Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.",
      ];
    },
  },
  add_vhost: { head: 'Adding vhost "$1" ...', run: ({ vhosts }, [name = '']) => void vhosts.push(name) },
  change_password: {
    head: 'Changing password for user "$1" ...',
    run: ({ users }, [name = '', password = '']) => {
      users[name] = { tags: users[name]?.tags ?? [], password };
    },
  },
  delete_user: {
    head: 'Deleting user "$1" ...',
    run: ({ users }, [name = '']) => {
      Reflect.deleteProperty(users, name);
    },
  },
  list_policies: list(
    'policies for vhost "/"',
    'vhost\tname\tpattern\tapply-to\tdefinition\tpriority',
    ({ policies }) => policies,
  ),
  list_users: list('users', 'user\ttags', ({ users }) =>
    Object.entries(users).map(([name, { tags }]) => `${name}\t[${tags.join(', ')}]`),
  ),
  list_vhosts: list('vhosts', 'name', ({ vhosts }) => vhosts),
  set_permissions: { head: 'Setting permissions for user "$1" in vhost "/" ...', run: () => {} },
  set_policy: {
    head: 'Setting policy "$1" for pattern "$2" to "$3" with priority "0" for vhost "/" ...',
    run: ({ policies }, [name = '', pattern = '', definition = '']) =>
      void policies.push(`/\t${name}\t${pattern}\tall\t${definition}\t0`),
  },
  set_user_tags: {
    head: 'Setting tags for user "$1" to [$2] ...',
    run: ({ users }, [name = '', ...tags]) => {
      users[name] = { password: users[name]?.password ?? '', tags };
    },
  },
};

/** Models rabbitmqctl's cluster_status. */
async function clusterStatus(task: Task, members: readonly string[]): Promise<string> {
  const version = task.vars.get('RABBITMQ_VERSION') ?? task.context.version ?? '';
  const running: string[] = [];
  for (const node of members)
    if ((await request(task, node.split('@')[1] ?? '', 'members', [])) !== undefined) running.push(node);
  const ports = [
    ['25672', 'clustering', 'inter-node and CLI tool communication'],
    ['15672', 'http', 'HTTP API'],
    [PORT, 'amqp', 'AMQP 0-9-1 and AMQP 1.0'],
  ];
  const listeners = running.flatMap((node) =>
    ports.map(
      ([port, protocol, purpose]) =>
        `Node: ${node}, interface: [::], port: ${port}, protocol: ${protocol}, purpose: ${purpose}`,
    ),
  );
  const parts: readonly (readonly [string, readonly string[]])[] = [
    ['Basics', [`Cluster name: ${members[0] ?? ''}`]],
    ['Disk Nodes', members],
    ['Running Nodes', running],
    ['Versions', running.map((node) => `${node}: RabbitMQ ${version} on Erlang 27.3.4`)],
    ['Alarms', ['(none)']],
    ['Network Partitions', ['(none)']],
    ['Listeners', listeners],
  ];
  return `Cluster status of node ${nodeOf(task)} ...\n${parts.map(([title, lines]) => `${title}\n\n${lines.join('\n')}\n`).join('\n')}`;
}

const PLUGINS = ['rabbitmq_management', 'rabbitmq_management_agent', 'rabbitmq_prometheus', 'rabbitmq_web_dispatch'];

/** `rabbitmq-plugins`: all images behave as if these plugins ran. */
export const plugins: Command = async (task) => {
  const [action = '', ...names] = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  const node = nodeOf(task);
  if (action === 'list') {
    await task.print(
      `Listing plugins with pattern ".*" ...\n Configured: E = explicitly enabled; e = implicitly enabled\n | Status: * = running on ${node}\n |/\n`,
    );
    for (const name of PLUGINS)
      await task.print(`[E*] ${name.padEnd(33)} ${task.vars.get('RABBITMQ_VERSION') ?? task.context.version ?? ''}\n`);
    return 0;
  }
  await task.print(
    `${action === 'disable' ? 'Disabling' : 'Enabling'} plugins on node ${node}:\n${names.join('\n')}\nThe following plugins have been configured:\n${names.map((name) => `  ${name}\n`).join('')}Applying plugin configuration to ${node}...\nPlugin configuration unchanged.\n`,
  );
  return 0;
};

/** `rabbitmqctl` and `rabbitmq-diagnostics`, the usual probes. */
export const control: Command = async (task) => {
  const vhost = flag(task, 'p', '');
  const [action = '', ...args] = task.argv.slice(1).filter((word) => !word.startsWith('-') && word !== vhost);
  const quiet = task.argv.some((word) => word === '-q' || word === '--quiet');
  const node = nodeOf(task);
  const say = async (text: string): Promise<void> => (quiet ? undefined : task.print(`${text}\n`));
  const known = await request(task, '127.0.0.1', 'definitions', {});
  if (known === undefined) {
    await task.printError(
      `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
    );
    return 69;
  }
  const definitions = known as Definitions;
  const own = Object.hasOwn(ACTIONS, action) ? ACTIONS[action] : undefined;
  if (own !== undefined) {
    await say(
      own.head
        .replace('$1', args[0] ?? '')
        .replace('$2', args.slice(1).join(', '))
        .replace('$3', args[2] ?? ''),
    );
    const lines = own.run(definitions, args) ?? [];
    for (const line of lines) await task.print(`${line}\n`);
    if (!action.startsWith('list')) await request(task, '127.0.0.1', 'change', definitions);
    return 0;
  }
  switch (action) {
    case 'list_queues': {
      await say('Timeout: 60.0 seconds ...\nListing queues for vhost / ...');
      const queues = (await request(task, '127.0.0.1', 'queues', {})) as readonly { name: string; messages: number }[];
      if (queues.length > 0) await task.print('name\tmessages\n');
      for (const { name, messages } of queues) await task.print(`${name}\t${messages}\n`);
      return 0;
    }
    case 'ping':
      await say(
        `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.`,
      );
      await task.print('Ping succeeded\n');
      return 0;
    case 'check_local_alarms':
    case 'check_port_connectivity':
    case 'check_running':
    case 'status':
      await task.print(
        `Status of node ${node} ...\nRabbitMQ version: ${task.vars.get('RABBITMQ_VERSION') ?? task.context.version ?? ''}\n`,
      );
      return 0;
    case 'await_startup':
      return 0;
    case 'cluster_status':
      await task.print(await clusterStatus(task, definitions.members));
      return 0;
    case 'join_cluster': {
      const other = args[0] ?? '';
      await say(`Clustering node ${node} with ${other}`);
      const joined = await request(task, '127.0.0.1', 'join', other);
      if (joined === true) return 0;
      await task.printError(`Error:\n{:inconsistent_cluster, "Node ${other} does not answer"}\n`);
      return 70;
    }
    case 'reset':
      await say(`Resetting node ${node} ...`);
      return 0;
    case 'start_app':
      await say(`Starting node ${node} ...`);
      return 0;
    case 'stop_app':
      await say(`Stopping rabbit application on node ${node} ...`);
      return 0;
    default:
      await task.printError(`Command '${action}' not found. \n`);
      return 64;
  }
};
