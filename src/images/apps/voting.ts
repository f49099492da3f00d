import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { html, LostNeighbour, serviceImage, type ServiceSpec } from './service.ts';
import { redis, sql } from './stores.ts';

/** Docker's example: votes go through Redis and a worker to PostgreSQL. */
const DB = { host: 'db', port: '5432', user: 'postgres', password: 'postgres', database: 'postgres' };
const RETRY = SECOND;

const vote: ServiceSpec = {
  port: 80,
  ready: () => ['[INFO] Starting gunicorn 23.0.0', '[INFO] Listening at: http://0.0.0.0:80 (1)'],
  failed: () => html('500 Internal Server Error', '<h1>Internal Server Error</h1>', 500),
  routes: {
    '/': async (visit) => {
      const voter = /voter_id=(\w+)/.exec(visit.headers['cookie'] ?? '')?.[1] ?? visit.task.env.random.hex(16);
      const chosen = visit.value('vote');
      if (visit.method === 'POST')
        await redis(visit.task, 'redis', ['RPUSH', 'votes', JSON.stringify({ voter_id: voter, vote: chosen })]);
      const choice = (value: string, name: string): string =>
        `<button name="vote" value="${value}"${chosen === value ? ' disabled' : ''}>${name}</button>`;
      const page = html(
        'Cats vs Dogs!',
        `<h3>Cats vs Dogs!</h3>\n<form method="POST">${choice('a', 'Cats')} ${choice('b', 'Dogs')}</form>\n<p>Processed by container ID ${visit.task.context.hostname}</p>`,
      );
      return { ...page, headers: { 'set-cookie': `voter_id=${voter}` } };
    },
  },
};

const result: ServiceSpec = {
  port: (task) => Number(task.vars.get('PORT') ?? 80),
  ready: (_, port) => [`App running on port ${port}`],
  failed: (reason) => html('Cats vs Dogs -- Result', `<p>No results: ${reason}</p>`, 503),
  routes: {
    '/': async ({ task }) => {
      const { rows = [] } = await sql(task, DB, 'SELECT vote, COUNT(id) AS count FROM votes GROUP BY vote');
      const votes = (choice: string): number => Number(rows.find(([name]) => name === choice)?.[1] ?? 0);
      const total = votes('a') + votes('b');
      return html(
        'Cats vs Dogs -- Result',
        `<p>Cats: ${votes('a')}</p>\n<p>Dogs: ${votes('b')}</p>\n<p>${total === 0 ? 'No votes yet' : `${total} vote${total === 1 ? '' : 's'}`}</p>`,
      );
    },
  },
};

/** Moves votes from the queue to the database, and waits for both of them. */
const worker: Command = async (task) => {
  const patiently = async (name: string, action: () => Promise<unknown>): Promise<void> => {
    for (;;) {
      try {
        await action();
        return;
      } catch (error) {
        if (!(error instanceof LostNeighbour)) throw error;
        await task.printError(`Waiting for ${name}\n`);
        await task.sleep(RETRY);
      }
    }
  };
  await patiently('db', () =>
    sql(task, DB, 'CREATE TABLE IF NOT EXISTS votes (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)'),
  );
  await task.printError('Connected to db\n');
  await patiently('redis', () => redis(task, 'redis', ['PING']));
  await task.printError('Connected to redis\n');
  for (;;) {
    let item: unknown = null;
    await patiently('redis', async () => (item = await redis(task, 'redis', ['LPOP', 'votes'])));
    if (typeof item !== 'string') {
      await task.sleep(RETRY);
      continue;
    }
    const { voter_id: voter, vote: choice }: { voter_id: string; vote: string } = JSON.parse(item);
    await task.print(`Processing vote for '${choice}' by '${voter}'\n`);
    const safe = choice.replaceAll("'", "''");
    await patiently('db', async () => {
      const changed = await sql(task, DB, `UPDATE votes SET vote = '${safe}' WHERE id = '${voter}'`);
      if (changed.changed === 0) await sql(task, DB, `INSERT INTO votes (id, vote) VALUES ('${voter}', '${safe}')`);
    });
  }
};

export const services: Readonly<Record<string, ImageContent>> = {
  result: serviceImage('node', result, DEBIAN_COMMANDS),
  vote: serviceImage('gunicorn', vote, DEBIAN_COMMANDS),
  worker: serviceImage('dotnet', worker, DEBIAN_COMMANDS),
};
