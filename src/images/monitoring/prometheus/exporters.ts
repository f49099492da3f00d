// Exporters of servers that speak other protocols: they say whether the server answers.
import { metricsText } from '../../../lib/metrics-text.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { html, webService, type ServiceSpec } from '../../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { reach } from '../../common/client.ts';
import { flag } from '../../common/server.ts';

interface Exporter {
  readonly port: number;
  readonly metric: string;
  /** The server's address without other settings. */
  readonly server: string;
  readonly flag: string;
  readonly variable: string;
}

/** By the name of their program. */
const EXPORTERS: Readonly<Record<string, Exporter>> = {
  kafka_exporter: {
    port: 9308,
    metric: 'kafka_brokers',
    server: 'kafka:9092',
    flag: 'kafka.server',
    variable: 'KAFKA_SERVER',
  },
  memcached_exporter: {
    port: 9150,
    metric: 'memcached_up',
    server: 'localhost:11211',
    flag: 'memcached.address',
    variable: '',
  },
  mongodb_exporter: {
    port: 9216,
    metric: 'mongodb_up',
    server: 'localhost:27017',
    flag: 'mongodb.uri',
    variable: 'MONGODB_URI',
  },
  mysqld_exporter: {
    port: 9104,
    metric: 'mysql_up',
    server: 'localhost:3306',
    flag: 'mysqld.address',
    variable: 'DATA_SOURCE_NAME',
  },
  'nginx-prometheus-exporter': {
    port: 9113,
    metric: 'nginx_up',
    server: '127.0.0.1:8080',
    flag: 'nginx.scrape-uri',
    variable: 'SCRAPE_URI',
  },
  postgres_exporter: {
    port: 9187,
    metric: 'pg_up',
    server: 'localhost:5432',
    flag: '',
    variable: 'DATA_SOURCE_NAME',
  },
  redis_exporter: {
    port: 9121,
    metric: 'redis_up',
    server: 'localhost:6379',
    flag: 'redis.addr',
    variable: 'REDIS_ADDR',
  },
};

/** Finds `host:port` in a URL or in a data source name such as `user:password@(host:3306)/`. */
function addressIn(text: string, fallback: string): readonly [host: string, port: string] {
  const rest = text.slice(text.lastIndexOf('@') + 1).replace(/^\w+:\/\//, '');
  const [, host = '', port = ''] = /^(?:tcp)?\(?([\w.-]+)(?::(\d+))?/.exec(rest) ?? [];
  const [usual = '', usualPort = ''] = fallback.split(':');
  return [host || usual, port || usualPort];
}

async function metricsOf(task: Task, exporter: Exporter): Promise<string> {
  const { metric, server, variable } = exporter;
  const [host, port] = addressIn(flag(task, exporter.flag, task.vars.get(variable) ?? server), server);
  const value = (await reach(task, host, port)) === undefined ? 1 : 0;
  return metricsText([{ name: metric, help: 'Whether the server answers.', type: 'gauge', samples: [{ value }] }]);
}

const command =
  (name: string, exporter: Exporter): Command =>
  (task) => {
    const spec: ServiceSpec = {
      port: Number(flag(task, 'web.listen-address', `:${exporter.port}`).split(':').at(-1)),
      routes: {
        '/': () => html(name, `<h1>${name}</h1>\n<a href="/metrics">Metrics</a>`),
        '/metrics': () => metricsOf(task, exporter),
      },
    };
    return webService(spec)(task);
  };

export const content: ImageContent = {
  commands: {
    ...BUSYBOX_COMMANDS,
    ...Object.fromEntries(
      Object.entries(EXPORTERS).map(([name, exporter]) => [`/bin/${name}`, command(name, exporter)]),
    ),
  },
};
