import { formatMicroTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command } from '../../../unix/task.ts';
import { missingInterface } from '../../apps/service.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { bitnami, entrypoint, serveBeside, serveUntilStopped } from '../../common/server.ts';
import { isOfficial, leaveRoot, ownedDirectory } from '../../common/start-up.ts';
import { Broker } from './broker.ts';
import { control, plugins } from './control.ts';
import { discover, type Log } from './discovery.ts';
import { PORT } from './node.ts';

const DATA = '/var/lib/rabbitmq';
const MANAGEMENT_PAGE = missingInterface('RabbitMQ Management', '\n<a href="/api/queues">List the queues</a>');

const server: Command = async (task) => {
  const version = task.vars.get('RABBITMQ_VERSION') ?? task.context.version ?? '';
  const log: Log = (text, level = 'info') => {
    const time = formatMicroTime(task.env.now()).slice(0, 26).replace('T', ' ');
    return task.print(`${time}+00:00 [${level}] <0.${task.pid + 208}.0> ${text}\n`);
  };
  const broker = new Broker(task);
  await log(`Starting RabbitMQ ${version} on Erlang 27.3.4 [jit]`);
  await task.print(
    `\n  ##  ##      RabbitMQ ${version}\n  ##  ##\n  ##########  Copyright (c) 2007-2025 Broadcom Inc and/or its subsidiaries\n  ######  ##\n  ##########  Licensed under the MPL 2.0. Website: https://rabbitmq.com\n\n`,
  );
  await task.work(2 * SECOND);
  if (isOfficial(task, 'rabbitmq')) {
    task.fs.makeDirectory(`${DATA}/mnesia`);
    // The first start creates the default user, so later changes to its variables have no effect.
    await broker.save();
  }
  if (!(await discover(task, broker, version, log))) {
    await task.printError('\nBOOT FAILED\n===========\nException during startup:\n\nerror:{badmatch,ok}\n');
    return 1;
  }
  await log(`started TCP listener on [::]:${PORT}`);
  await log('Server startup complete; 0 plugins started.');
  // All tags behave as those with `-management`.
  serveBeside(task, 15672, (exchange) => {
    const queues = exchange.request.path.startsWith('/api/queues');
    exchange.respond(200, queues ? broker.list() : MANAGEMENT_PAGE.text, {
      'content-type': queues ? 'application/json' : 'text/html',
    });
  });
  return serveUntilStopped(task, Number(PORT), (exchange) => task.env.spawn(() => broker.answer(exchange)));
};

export const content: ImageContent = {
  account: 'rabbitmq:999',
  files: ownedDirectory(DATA, 999, 0o1777),
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami('rabbitmq', 'rabbitmq-server', {
      RABBITMQ_USERNAME: 'RABBITMQ_DEFAULT_USER',
      RABBITMQ_PASSWORD: 'RABBITMQ_DEFAULT_PASS',
    }),
    'docker-entrypoint.sh': entrypoint('rabbitmq-server', async (task) =>
      (await leaveRoot(task, isOfficial(task, 'rabbitmq'), 'rabbitmq', [DATA])) ? undefined : 1,
    ),
    'rabbitmq-diagnostics': control,
    'rabbitmq-plugins': plugins,
    'rabbitmq-server': server,
    rabbitmqctl: control,
  },
};
