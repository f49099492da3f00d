// Starts the models of Elasticsearch, Kafka, MinIO, etcd and Consul. The other files of this folder answer their requests.
import { formatMicroTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { lookUp, type Command, type Task } from '../../../unix/task.ts';
import { json, reasonOf, webService, type ServiceSpec, type Page, type Visit } from '../../apps/service.ts';
import { reach } from '../../common/client.ts';
import { execInPlace } from '../../common/server.ts';
import { expandVariables, portsOf } from '../../stand-in/ports.ts';
import { standInPage } from '../../stand-in/page.ts';
import { isMainProcess, SHELL_TOOLS, unknownProgram } from '../../stand-in/program.ts';
import type { Protocol } from './protocol.ts';
import { PROTOCOLS } from './protocols.ts';

interface Server {
  readonly protocol: Protocol;
  /** `${PORT:-8080} 9000` */
  readonly ports: string;
  readonly routes: ServiceSpec['routes'];
  /** Seconds until it listens. */
  readonly startup?: number;
  readonly log?: (task: Task) => string;
  /** Variables without which it does not start. `A|B`: one of them. */
  readonly required?: readonly string[];
  /** The address of a server without which it does not start. */
  readonly needs?: string;
  /** The real program turns TLS on without any setting. */
  readonly anyScheme?: true;
}

/** How long a program tries to reach the server that it needs. */
const CONNECT_TIMEOUT = 30 * SECOND;

/** Waits for the first server of a list such as `zk-0:2181,zk-1:2181`. Returns the reason if it stays away. */
async function waitFor(task: Task, needs: string): Promise<string | undefined> {
  const [, host = '', port = '2181'] = /^([^/:,]*)(?::(\d+))?/.exec(expandVariables(task, needs)) ?? [];
  const end = task.env.uptime() + CONNECT_TIMEOUT;
  for (;;) {
    const failure = host === '' ? undefined : await reach(task, host, port, 5 * SECOND);
    const reason = failure && reasonOf(`${host}:${port}`, failure);
    if (reason === undefined || task.env.uptime() >= end) return reason;
    await task.printError(`${reason}, retrying\n`);
    await task.sleep(3 * SECOND);
  }
}

async function serve(task: Task, server: Server): Promise<number> {
  const { protocol, required = [], needs = '', log } = server;
  const unset = required.map((names) => names.split('|')).find((names) => !names.some((one) => task.vars.has(one)));
  const reason = unset === undefined ? await waitFor(task, needs) : `environment variable ${unset[0]} is not set`;
  if (reason !== undefined) {
    await task.printError(`fatal: ${reason}\n`);
    return 1;
  }
  await task.sleep((server.startup ?? 0) * SECOND);
  if (log !== undefined) await task.print(`${log(task)}\n`);
  task.env.spawn(async () => protocol.begin?.(task));
  const listen = (port: number): Promise<number> =>
    webService({
      port,
      ...(server.anyScheme && { anyScheme: true }),
      routes: { ...server.routes, '*': protocol.answer },
    })(task);
  const [first = 80, ...others] = portsOf(task, server.ports);
  for (const port of others) task.env.spawn(async () => void (await listen(port)));
  return listen(first);
}

/** Manifests start these servers through many scripts and paths. */
const STARTERS =
  /consul|dumb-init|elasticsearch|entrypoint|etcd|kafka|minio|opensearch|redpanda|rpk|run|supervisord|tini/;

function contentOf(server: Server): ImageContent {
  const start: Command = (task) => {
    if (!isMainProcess(task) || !STARTERS.test(task.name)) return unknownProgram(task);
    // An entry point script runs a command in its arguments: `docker-entrypoint.sh bash -c …`.
    const found = lookUp(task.context.commands, task.fs, task.argv[1] ?? '-', task.cwd);
    return 'command' in found && found.command !== start ? execInPlace(task, task.argv.slice(1)) : serve(task, server);
  };
  // `consul agent` is the server, and `consul members` a client.
  const tools = Object.entries(server.protocol.commands).map(([name, tool]): [string, Command] => [
    name,
    (task) => (task.argv[1] === 'agent' ? serve(task, server) : tool(task)),
  ]);
  return { commands: { ...SHELL_TOOLS, ...Object.fromEntries(tools), '*': start } };
}

const noConsole = ({ task, headers }: Visit): Page =>
  standInPage(task, 'Kubarium does not simulate the web console of this server. This page is a stand-in.', headers);
const now = ({ env }: Task): string => formatMicroTime(env.now());

const about = ({ task }: Visit): object => ({
  name: task.vars.get('node.name') ?? task.context.hostname,
  cluster_name: task.vars.get('cluster.name') ?? 'docker-cluster',
  version: { number: task.context.version ?? '' },
  tagline: 'You Know, for Search',
});

const kafka: Server = {
  protocol: PROTOCOLS.kafka,
  // The variables have values such as `PLAINTEXT://:9092,CONTROLLER://:9093`.
  ports:
    '${KAFKA_LISTENERS:-${KAFKA_CFG_LISTENERS:-${KAFKA_ADVERTISED_LISTENERS:-${KAFKA_PORT_NUMBER:-9092}}}} 9092 9093',
  routes: { '/': '' },
  startup: 7,
  needs: '${KAFKA_ZOOKEEPER_CONNECT:-${KAFKA_CFG_ZOOKEEPER_CONNECT}}',
  log: (task) => `[${now(task)}] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)`,
};

export const services: Readonly<Record<string, ImageContent>> = {
  confluent: contentOf({
    ...kafka,
    required: ['KAFKA_ZOOKEEPER_CONNECT|KAFKA_PROCESS_ROLES', 'KAFKA_ADVERTISED_LISTENERS'],
  }),
  consul: contentOf({
    protocol: PROTOCOLS.consul,
    ports: '8500 8600 8300 8301',
    routes: { '/': noConsole, '/ui/': noConsole, '/v1/status/leader': ({ task }) => json(`${task.env.ip}:8300`) },
  }),
  elasticsearch: contentOf({
    protocol: PROTOCOLS.elasticsearch,
    anyScheme: true,
    ports: '${http.port:-9200} 9300',
    routes: {
      '/': (visit) => ({ type: 'application/json; charset=UTF-8', text: `${JSON.stringify(about(visit), null, 2)}\n` }),
    },
    startup: 12,
    log: (task) =>
      `{"type": "server", "timestamp": "${now(task)}", "level": "INFO", "component": "o.e.n.Node", "message": "started" }`,
  }),
  etcd: contentOf({
    protocol: PROTOCOLS.etcd,
    ports: '2379 2380',
    routes: {
      '/': () => ({ status: 404, text: '404 page not found\n' }),
      '/health': () => json({ health: 'true' }),
      '/livez': 'ok\n',
      '/readyz': 'ok\n',
      '/version': ({ task }) => json({ etcdserver: task.context.version?.replace(/^v/, '') }),
    },
  }),
  kafka: contentOf(kafka),
  minio: contentOf({
    protocol: PROTOCOLS.minio,
    ports: '9000 9001',
    routes: {
      '/': (visit) => (visit.headers['authorization'] === undefined ? noConsole(visit) : PROTOCOLS.minio.answer(visit)),
      '/login': noConsole,
      '/minio/health/': '',
    },
    log: ({ context: { hostname } }) =>
      `MinIO Object Storage Server\n\nAPI: http://${hostname}:9000  http://127.0.0.1:9000\nWebUI: http://${hostname}:9001 http://127.0.0.1:9001`,
  }),
  wurstmeister: contentOf({ ...kafka, required: ['KAFKA_ZOOKEEPER_CONNECT'] }),
};
