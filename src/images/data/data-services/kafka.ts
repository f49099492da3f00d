import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import type { Command, Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';
import { askZooKeeper, zkCli } from '../../apps/zookeeper-client.ts';
import { ask, parseList } from '../../common/client.ts';
import { askPeers, isCopy, replicate } from './peers.ts';
import type { Protocol } from './protocol.ts';

/** A broker with topics of one partition. The client's requests are `PUT`, `GET`, `POST` and `DELETE` of `/topics/NAME`. */

const folderOf = ({ vars }: Task): string =>
  vars.get('KAFKA_LOG_DIRS') ?? vars.get('KAFKA_CFG_LOG_DIRS') ?? '/tmp/kafka-logs';

const isLog = (name: string): boolean => name.endsWith('-0');

const PORT = 9092;

/** Brokers that have asked the others for their topics. */
const joined = new WeakSet<Task>();

/** After its start, a broker copies the logs that are longer than its own. */
async function join(task: Task, folder: string): Promise<void> {
  joined.add(task);
  const lists = await askPeers(task, PORT, '/topics');
  for (const topic of new Set(lists.flatMap((list): readonly string[] => JSON.parse(list)))) {
    const file = `${folder}/${topic}-0/00000000000000000000.log`;
    const own = task.fs.kind(file) === 'file' ? task.fs.read(file) : undefined;
    const logs = await askPeers(task, PORT, `/topics/${topic}`);
    const longest = logs.reduce((best, log) => (log.length > best.length ? log : best), own ?? '');
    if (longest === own) continue;
    task.fs.makeDirectory(`${folder}/${topic}-0`);
    task.fs.write(file, longest);
  }
}

/** All brokers of a cluster have all messages. */
async function answer(visit: Visit): Promise<Page | string> {
  const { task, method } = visit;
  const folder = folderOf(task);
  if (task.fs.kind(folder) === undefined) task.fs.makeDirectory(folder);
  if (!joined.has(task) && !isCopy(visit)) await join(task, folder);
  const reply = store(visit, folder);
  if (method !== 'GET' && typeof reply === 'string') await replicate(visit, PORT);
  return reply;
}

function store({ task, method, path, body }: Visit, folder: string): Page | string {
  const { fs } = task;
  const topic = path.split('/')[2] ?? '';
  if (topic === '')
    return JSON.stringify(
      fs
        .list(folder)
        .filter(isLog)
        .map((name) => name.replace(/-0$/, '')),
    );
  const file = `${folder}/${topic}-0/00000000000000000000.log`;
  const exists = fs.kind(file) === 'file';
  if (method === 'PUT' && exists) return { status: 409, text: '' };
  if (method === 'PUT' || (method === 'POST' && !exists)) {
    fs.makeDirectory(`${folder}/${topic}-0`);
    fs.write(file, '');
  } else if (!exists) return { status: 404, text: '' };
  if (method === 'POST') fs.append(file, `${body}\n`);
  if (method === 'DELETE') fs.remove(`${folder}/${topic}-0`);
  return method === 'GET' ? fs.read(file) : '';
}

/** Signs of life for ZooKeeper: a third of the session's time-out. */
const HEARTBEAT = 6 * SECOND;

const setting = ({ vars }: Task, name: string): string | undefined =>
  vars.get(`KAFKA_${name}`) ?? vars.get(`KAFKA_CFG_${name}`);

/** Registers the broker in ZooKeeper, if it has one. Models kafka.zk.KafkaZkClient. */
async function register(task: Task): Promise<void> {
  const servers = setting(task, 'ZOOKEEPER_CONNECT') ?? '';
  if (servers === '') return;
  const session = task.env.random.hex(16);
  /** Returns the answer's status: 409 means that the node exists. */
  const create = async (path: string, data = '', isEphemeral = false): Promise<number | undefined> => {
    const headers: Readonly<Record<string, string>> = isEphemeral ? { session } : {};
    return (await askZooKeeper(task, servers, { method: 'create', path, body: data, headers }))?.status;
  };
  const timestamp = String(Math.floor(task.env.now() / MILLISECOND));
  const [listener = ''] = (setting(task, 'ADVERTISED_LISTENERS') ?? '').split(',');
  const [, host = task.context.hostname, port = String(PORT)] = /\/\/([^:]*):(\d+)/.exec(listener) ?? [];
  const broker = JSON.stringify({
    listener_security_protocol_map: { PLAINTEXT: 'PLAINTEXT' },
    endpoints: [`PLAINTEXT://${host}:${port}`],
    jmx_port: -1,
    port: Number(port),
    host,
    version: 5,
    timestamp,
  });
  const given = Number(setting(task, 'BROKER_ID') ?? setting(task, 'NODE_ID') ?? -1);
  // Without an id, a broker takes the next free one above 1000.
  let id = given < 0 ? 1001 : given;
  for (const path of ['/brokers', '/brokers/ids', '/brokers/topics', '/config']) await create(path);
  while (given < 0 && (await create(`/brokers/ids/${id}`, broker, true)) === 409) id++;
  for (;;) {
    await create(`/brokers/ids/${id}`, broker, true);
    await create('/controller', JSON.stringify({ version: 1, brokerid: id, timestamp }), true);
    await askZooKeeper(task, servers, { method: 'ping', path: '/', headers: { session } });
    await task.sleep(HEARTBEAT);
  }
}

/** Options such as `--topic a`, and words without a value such as `--list`. */
function optionsOf(task: Task): Readonly<Record<string, string>> {
  const options: Record<string, string> = {};
  task.argv.forEach((word, i) => {
    const [, name, value] = /^--([\w-]+)(?:=(.*))?$/.exec(word) ?? [];
    const next = task.argv[i + 1] ?? '';
    if (name !== undefined) options[name] = value ?? (next.startsWith('--') ? '' : next);
  });
  return options;
}

interface Answer {
  readonly status: number;
  readonly body: string;
}

/** Sends a request to the first server of `--bootstrap-server`. Fails as the client library does. */
async function call(task: Task, method: string, path: string, body = ''): Promise<Answer | undefined> {
  const options = optionsOf(task);
  const servers = options['bootstrap-server'] ?? options['broker-list'] ?? (options['zookeeper'] && 'localhost');
  if (servers === undefined || servers === '') {
    await task.printError('Missing required argument "[bootstrap-server]"\n');
    return undefined;
  }
  const [host = '', port = '9092'] = (servers.split(',')[0] ?? '').split(':');
  const reply = await ask(task, host, port, { method, path, body, headers: { host } });
  if (!('failure' in reply)) return reply;
  const address = `${host}:${port}`;
  await task.printError(
    reply.failure === 'unknown host'
      ? `WARN Couldn't resolve server ${address} from bootstrap.servers as DNS resolution failed for ${host} (org.apache.kafka.clients.ClientUtils)\norg.apache.kafka.common.KafkaException: Failed to create new KafkaAdminClient\n`
      : `WARN [AdminClient clientId=adminclient-1] Connection to node -1 (${address}) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)\n`,
  );
  return undefined;
}

async function refuse(task: Task, kind: string, text: string): Promise<number> {
  await task.print(`Error while executing topic command : ${text}\n`);
  await task.printError(
    `ERROR org.apache.kafka.common.errors.${kind}: ${text}\n (org.apache.kafka.tools.TopicCommand)\n`,
  );
  return 1;
}

async function notSimulated(task: Task, what: string): Promise<number> {
  await task.printError(`Kubarium does not simulate ${what}.\n`);
  return 1;
}

const topics: Command = async (task) => {
  const options = optionsOf(task);
  const { topic = '' } = options;
  if (options['alter'] !== undefined) return notSimulated(task, '--alter');
  if (options['create'] !== undefined) {
    if (Number(options['partitions'] ?? 1) !== 1 || options['config'] !== undefined)
      await task.printError(
        'Kubarium ignores --partitions and --config: each topic has one partition and no settings.\n',
      );
    const reply = await call(task, 'PUT', `/topics/${topic}`);
    if (reply === undefined) return 1;
    if (reply.status === 409) return refuse(task, 'TopicExistsException', `Topic '${topic}' already exists.`);
    await task.print(`Created topic ${topic}.\n`);
    return 0;
  }
  if (options['delete'] !== undefined) {
    const reply = await call(task, 'DELETE', `/topics/${topic}`);
    if (reply?.status === 404)
      return refuse(task, 'UnknownTopicOrPartitionException', `Topic '${topic}' does not exist as expected`);
    return reply === undefined ? 1 : 0;
  }
  const reply = await call(task, 'GET', '/topics');
  if (reply === undefined) return 1;
  const names = parseList<string>(reply.body);
  if (options['list'] !== undefined) {
    await task.print(names.map((name) => `${name}\n`).join(''));
    return 0;
  }
  const chosen = names.filter((name) => topic === '' || name === topic);
  if (topic !== '' && chosen.length === 0)
    return refuse(task, 'UnknownTopicOrPartitionException', `Topic '${topic}' does not exist as expected`);
  for (const name of chosen)
    await task.print(
      `Topic: ${name}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\tTopic: ${name}\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n`,
    );
  return 0;
};

const producer: Command = async (task) => {
  const { topic = '' } = optionsOf(task);
  for (;;) {
    if (task.isInteractive) await task.print('>');
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined) return 0;
    if ((await call(task, 'POST', `/topics/${topic}`, line.replace(/\n$/, ''))) === undefined) return 1;
  }
};

const consumer: Command = async (task) => {
  const options = optionsOf(task);
  if (['group', 'offset'].some((name) => name in options)) return notSimulated(task, 'consumer groups and offsets');
  const most = Number(options['max-messages'] ?? Infinity);
  const patience = Number(options['timeout-ms'] ?? Infinity) * MILLISECOND;
  const read = async (): Promise<readonly string[] | undefined> => {
    const reply = await call(task, 'GET', `/topics/${options['topic'] ?? ''}`);
    return reply?.status === 200 ? reply.body.split('\n').slice(0, -1) : reply && [];
  };
  let seen = options['from-beginning'] === undefined ? ((await read())?.length ?? 0) : 0;
  let count = 0;
  let last = task.env.uptime();
  while (count < most && task.env.uptime() - last < patience) {
    const messages = await read();
    if (messages === undefined) return 1;
    for (const message of messages.slice(seen, seen + most - count)) {
      await task.print(`${message}\n`);
      count++;
      last = task.env.uptime();
    }
    seen = messages.length;
    if (count < most) await task.sleep(SECOND / 2);
  }
  await task.printError(`Processed a total of ${count} messages\n`);
  return 0;
};

const versions: Command = async (task) => {
  const reply = await call(task, 'GET', '/topics');
  if (reply === undefined) return 1;
  await task.print(`${task.context.hostname}:9092 (id: 1 rack: null) -> (\n\tProduce(0): 0 to 11 [usable: 11]\n)\n`);
  return 0;
};

const groups: Command = (task) => notSimulated(task, 'consumer groups');

const FOLDERS = ['', '/opt/kafka/bin/', '/opt/bitnami/kafka/bin/', '/usr/bin/'];
const TOOLS = {
  'kafka-broker-api-versions': versions,
  'kafka-console-consumer': consumer,
  'kafka-console-producer': producer,
  'kafka-consumer-groups': groups,
  'kafka-topics': topics,
  'zookeeper-shell': zkCli,
};

export const kafka: Protocol = {
  answer,
  begin: register,
  commands: Object.fromEntries(
    Object.entries(TOOLS).flatMap(([name, command]) =>
      FOLDERS.flatMap((folder) => ['', '.sh'].map((end) => [`${folder}${name}${end}`, command] as const)),
    ),
  ),
};
