import { formatMicroTime } from '../../lib/time.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command } from '../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { ask } from '../common/client.ts';
import { content as mongoServer } from '../data/mongo/mongo.ts';
import { flag, untilSignalled } from '../common/server.ts';
import { mysql as mysqlServer } from '../data/sql/mysql.ts';
import {
  html,
  json,
  LostNeighbour,
  redirect,
  serviceImage,
  webService,
  type ServiceSpec,
  type Visit,
} from './service.ts';
import { documentsOf, mongo, redis, sql } from './stores.ts';

/** Weaveworks' microservices demo. */
const CATALOGUE_DB = {
  host: 'catalogue-db',
  port: '3306',
  user: 'catalogue_user',
  password: 'default_password',
  database: 'socksdb',
};
const JAVA = 4 * SECOND;

/** A service's health and that of its store. */
const health =
  (name: string, check?: (visit: Visit) => Promise<unknown>) =>
  async (visit: Visit): Promise<ReturnType<typeof json>> => {
    const time = formatMicroTime(visit.task.env.now());
    const services = [{ service: name, status: 'OK', time }];
    if (check !== undefined) {
      let status = 'OK';
      try {
        await check(visit);
      } catch (error) {
        if (!(error instanceof LostNeighbour)) throw error;
        status = 'err';
      }
      services.push({ service: `${name}-db`, status, time });
    }
    return json({ health: services });
  };

const javaPort = (task: Parameters<Command>[0]): number => Number(flag(task, 'port', '80'));
const java = (name: string, routes: ServiceSpec['routes']): ServiceSpec => ({
  port: javaPort,
  startup: JAVA,
  ready: (_, port) => [`Tomcat started on port(s): ${port} (http)`, `Started ${name}Application`],
  routes,
});

const frontEnd: ServiceSpec = {
  port: 8079,
  startup: SECOND / 2,
  ready: (task, port) => [
    task.vars.get('SESSION_REDIS') === undefined
      ? 'Using local session manager'
      : 'Using the redis based session manager',
    `App now running in development mode on port ${port}`,
  ],
  failed: (reason) => json({ message: 'Unable to contact a service', error: reason }, 500),
  log: ({ method, path }, status) => `${method} ${path} ${status}`,
  routes: {
    '/': () => html('WeaveSocks', '<h1>WeaveSocks</h1>\n<a href="/category.html">Catalogue</a>'),
    '/category.html': async (visit) => {
      const socks: { name: string; price: number }[] = JSON.parse(await visit.call('catalogue', '/catalogue'));
      return html('WeaveSocks', `<ul>${socks.map((sock) => `<li>${sock.name}: $${sock.price}</li>`).join('')}</ul>`);
    },
    '/catalogue': async (visit) => ({ type: 'application/json', text: await visit.call('catalogue', '/catalogue') }),
    '/catalogue/': async (visit) => ({ type: 'application/json', text: await visit.call('catalogue', visit.path) }),
    '/tags': async (visit) => ({ type: 'application/json', text: await visit.call('catalogue', '/tags') }),
    '/login': async (visit) => {
      const user = visit.value('user') || 'user';
      await visit.call('user', `/login?user=${user}`);
      if (visit.task.vars.get('SESSION_REDIS') !== undefined)
        await redis(visit.task, 'session-db', ['SET', `sess:${user}`, 'logged in']);
      return 'Cookie is set';
    },
    '/cart': async (visit) => {
      const id = visit.method === 'POST' ? visit.value('id') : '';
      if (id !== '') await visit.call('carts', '/carts/guest/items', `itemId=${id}`);
      return { type: 'application/json', text: await visit.call('carts', '/carts/guest/items') };
    },
    '/orders': async (visit) => ({
      type: 'application/json',
      text: await visit.call('orders', '/orders', visit.method === 'POST' ? 'customer=guest' : undefined),
    }),
  },
};

const socksOf = async (visit: Visit, where = ''): Promise<readonly object[]> => {
  const { columns = [], rows = [] } = await sql(visit.task, CATALOGUE_DB, `SELECT * FROM sock ${where}`);
  return rows.map((row) => Object.fromEntries(columns.map((name, i) => [name === 'sock_id' ? 'id' : name, row[i]])));
};

const catalogue: ServiceSpec = {
  port: javaPort,
  ready: (_, port) => [`caller=main.go transport=HTTP port=${port}`],
  routes: {
    '/catalogue': async (visit) => json(await socksOf(visit)),
    '/catalogue/size': async (visit) => json({ size: (await socksOf(visit)).length, err: null }),
    '/catalogue/': async (visit) => {
      const [sock] = await socksOf(
        visit,
        `WHERE sock_id = '${visit.path.slice('/catalogue/'.length).replace(/[^\w-]/g, '')}'`,
      );
      return sock === undefined ? json({ error: 'not found', status_code: 404 }, 404) : json(sock);
    },
    '/tags': () => json({ tags: ['brown', 'formal', 'sport'], err: null }),
    '/health': health('catalogue', (visit) => sql(visit.task, CATALOGUE_DB, '')),
  },
};

const place = (database: string, collection: string): { database: string; collection: string } => ({
  database,
  collection,
});

const user: ServiceSpec = {
  port: javaPort,
  ready: (_, port) => [`caller=main.go transport=HTTP port=${port}`],
  routes: {
    '/login': async (visit) => {
      const { task } = visit;
      const name = visit.value('user') || 'user';
      const host = task.vars.get('mongo') ?? 'user-db:27017';
      const found = await mongo(task, host, place('users', 'customers'), 'findOne', { username: name });
      return found === null ? json({ error: 'Unauthorized' }, 401) : json({ user: found });
    },
    '/customers': async ({ task }) =>
      json({
        _embedded: {
          customer: await mongo(task, task.vars.get('mongo') ?? 'user-db', place('users', 'customers'), 'find', {}),
        },
      }),
    '/health': health('user', ({ task }) =>
      mongo(task, task.vars.get('mongo') ?? 'user-db:27017', place('users', 'customers'), 'ping'),
    ),
  },
};

const carts = java('Cart', {
  '/carts/': async (visit) => {
    const customer = visit.path.split('/')[2] ?? '';
    const itemId = visit.value('itemId');
    if (visit.method === 'POST')
      await mongo(visit.task, 'carts-db', place('data', 'item'), 'insertOne', { customer, itemId, quantity: 1 });
    return json(documentsOf(await mongo(visit.task, 'carts-db', place('data', 'item'), 'find', { customer })));
  },
  '/health': health('carts', ({ task }) => mongo(task, 'carts-db', place('data', 'item'), 'ping')),
});

/** An order asks for the payment and starts a shipment. */
const orders = java('Order', {
  '/orders': async (visit) => {
    const { task } = visit;
    if (visit.method === 'POST') {
      const items: unknown[] = JSON.parse(await visit.call('carts', '/carts/guest/items'));
      await visit.call('payment', '/paymentAuth', '{"amount":4.99}');
      await visit.call('shipping', '/shipping', '{"name":"guest"}');
      await mongo(task, 'orders-db', place('data', 'customerOrder'), 'insertOne', {
        customer: 'guest',
        items: items.length,
      });
    }
    return json(documentsOf(await mongo(task, 'orders-db', place('data', 'customerOrder'), 'find', {})));
  },
  '/health': health('orders', ({ task }) => mongo(task, 'orders-db', place('data', 'customerOrder'), 'ping')),
});

const payment: ServiceSpec = {
  port: javaPort,
  ready: (_, port) => [`caller=main.go transport=HTTP port=${port}`],
  routes: {
    '/paymentAuth': () => json({ authorised: true, message: 'Payment authorised' }),
    '/health': health('payment'),
  },
};

const BROKER = 'rabbitmq';
const QUEUE = 'shipping-task';

const shipping = java('Shipping', {
  '/shipping': async ({ task, body }) => {
    const answer = await ask(task, BROKER, 5672, { method: 'PUBLISH', path: QUEUE, body });
    if ('failure' in answer) throw new LostNeighbour(`Unable to add to queue. ${answer.text}`);
    return json({ id: task.env.random.hex(8), name: 'guest' }, 201);
  },
  '/health': health('shipping'),
});

const queueMaster: ServiceSpec = {
  ...java('QueueMaster', { '/health': health('queue-master') }),
  /** Takes shipments from the queue. */
  background: async (task) => {
    for (;;) {
      const answer = await ask(task, BROKER, 5672, { method: 'GET', path: QUEUE });
      if ('failure' in answer) await task.printError(`Connection failure. Reconnect: ${answer.text}\n`);
      else if (answer.status === 200) await task.print(`Received shipment task: ${answer.body}\n`);
      await task.sleep(5 * SECOND);
    }
  },
};

const exporter: ServiceSpec = {
  port: (task) => Number(task.vars.get('PUBLISH_PORT') ?? 9419),
  ready: (_, port) => [`level=info msg="Starting RabbitMQ exporter" PUBLISH_PORT=${port}`],
  routes: {
    '/': () => redirect('/metrics'),
    '/metrics': async ({ task }) => {
      const answer = await ask(task, '127.0.0.1', 15672, { method: 'GET', path: '/api/queues' });
      return `# TYPE rabbitmq_up gauge\nrabbitmq_up ${'failure' in answer ? 0 : 1}\n`;
    },
  },
};

const SOCKS = `CREATE USER 'catalogue_user'@'%' IDENTIFIED BY 'default_password';
GRANT ALL ON socksdb.* TO 'catalogue_user'@'%';
CREATE TABLE IF NOT EXISTS sock (sock_id varchar(40) NOT NULL PRIMARY KEY, name varchar(20), description varchar(200), price float, count int);
INSERT INTO sock VALUES ('03fef6ac', 'Colourful', 'Socks in all colours', 18, 438), ('3395a43e', 'Classic', 'Keep it simple', 12, 127),
  ('510a0d7e', 'Nerd leg', 'For all those leg lovers out there', 7.99, 115), ('a0a4f044', 'Holy', 'Socks fit for a Messiah', 99.99, 1);
`;

/** A MongoDB server that has the demo's customer from the start. */
const userDb: Command = async (task) => {
  const server = mongoServer.commands['mongod'];
  task.env.spawn(async () => {
    const customer = { _id: 'demo', username: 'user', firstName: 'User', lastName: 'Name' };
    for (;;) {
      await task.sleep(SECOND);
      const found = await ask(task, '127.0.0.1', 27017, {
        method: 'insertOne',
        path: 'users.customers',
        body: JSON.stringify({ ...place('users', 'customers'), name: 'insertOne', args: [customer] }),
      });
      if (!('failure' in found)) return;
    }
  });
  return server === undefined ? untilSignalled(task) : server(task);
};

export const services: Readonly<Record<string, ImageContent>> = {
  carts: serviceImage('/usr/local/bin/java.sh java', webService(carts), BUSYBOX_COMMANDS),
  catalogue: serviceImage('/app', catalogue, BUSYBOX_COMMANDS),
  'catalogue-db': { ...mysqlServer, files: { '/docker-entrypoint-initdb.d/dump.sql': SOCKS } },
  'front-end': serviceImage('npm', frontEnd, BUSYBOX_COMMANDS),
  orders: serviceImage('/usr/local/bin/java.sh java', orders, BUSYBOX_COMMANDS),
  payment: serviceImage('/app', payment, BUSYBOX_COMMANDS),
  'queue-master': serviceImage('/usr/local/bin/java.sh java', queueMaster, BUSYBOX_COMMANDS),
  'rabbitmq-exporter': serviceImage('/rabbitmq_exporter', exporter),
  shipping: serviceImage('/usr/local/bin/java.sh java', shipping, BUSYBOX_COMMANDS),
  user: serviceImage('/user', user, BUSYBOX_COMMANDS),
  'user-db': { commands: { ...mongoServer.commands, mongod: userDb } },
};
