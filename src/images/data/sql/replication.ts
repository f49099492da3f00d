import { SECOND } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import { readSaved } from '../../common/saved-data.ts';
import type { SqlServer } from './server.ts';
import type { Result } from './store.ts';

/** Connection data of a replica, as MySQL keeps them in master.info. */
interface Source {
  readonly host: string;
  readonly user: string;
  readonly password: string;
  /** Number of statements that the replica has. */
  readonly position: number;
  readonly running: boolean;
  /** Seconds between attempts to connect. */
  readonly retry: number;
}

const NOTHING: Source = { host: '', user: '', password: '', position: 0, running: false, retry: 60 };

/** A MySQL replica repeats the statements in the binary log of its source. */
export class Replication {
  readonly #task: Task;
  readonly #server: SqlServer;
  readonly #file: string;
  #source: Source;
  #connected = false;
  #stop: () => void = () => {};

  constructor(task: Task, server: SqlServer, data: string) {
    this.#task = task;
    this.#server = server;
    this.#file = `${data}/master.info`;
    this.#source = task.fs.kind(this.#file) === 'file' ? readSaved(task, this.#file) : NOTHING;
    if (this.#source.running) this.#follow();
  }

  /** Answers a statement about replication. */
  answer(sql: string): Result | undefined {
    const [, words = ''] = /^\s*(\w+(?:\s+\w+)*)/.exec(sql) ?? [];
    const command = words
      .toUpperCase()
      .replace(/\s+/g, ' ')
      .replace('REPLICATION SOURCE', 'MASTER')
      .replace('REPLICA', 'SLAVE');
    if (command.startsWith('CHANGE MASTER TO')) return this.#change(sql);
    if (command === 'START SLAVE' || command === 'STOP SLAVE') {
      this.#save({ ...this.#source, running: command === 'START SLAVE' });
      this.#stop();
      if (this.#source.running) this.#follow();
      return { tag: 'OK' };
    }
    if (command === 'SHOW SLAVE STATUS') return this.#status();
    if (command === 'SHOW MASTER STATUS' || command === 'SHOW BINARY LOG STATUS')
      return { tag: 'SHOW', columns: ['File', 'Position'], rows: [[this.#server.log, this.#server.position]] };
    return undefined;
  }

  #save(source: Source): void {
    this.#source = source;
    this.#task.fs.write(this.#file, JSON.stringify(source));
  }

  #change(sql: string): Result {
    const value = (name: string): string | undefined =>
      new RegExp(`(?:MASTER|SOURCE)_${name}\\s*=\\s*(?:'([^']*)'|(\\d+))`, 'i')
        .exec(sql)
        ?.slice(1)
        .find((text) => text !== undefined);
    const { host, user, password, position, retry } = this.#source;
    this.#save({
      host: value('HOST') ?? host,
      user: value('USER') ?? user,
      password: value('PASSWORD') ?? password,
      position: Number(value('LOG_POS') ?? position),
      retry: Number(value('CONNECT_RETRY') ?? retry),
      running: false,
    });
    return { tag: 'OK' };
  }

  #status(): Result {
    const { host, user, position, running } = this.#source;
    if (host === '') return { tag: 'SHOW', columns: ['Slave_IO_State'], rows: [] };
    const io = running ? (this.#connected ? 'Yes' : 'Connecting') : 'No';
    const columns = ['Master_Host', 'Master_User', 'Read_Master_Log_Pos', 'Slave_IO_Running', 'Slave_SQL_Running'];
    return { tag: 'SHOW', columns, rows: [[host, user, position, io, running ? 'Yes' : 'No']] };
  }

  #follow(): void {
    const { env } = this.#task;
    let stopped = false;
    let close = (): void => {};
    this.#stop = () => {
      stopped = true;
      close();
    };
    const again = (): void => {
      this.#connected = false;
      close();
      if (!stopped) env.after(this.#source.retry * SECOND, () => !stopped && this.#follow());
    };
    env.spawn(async () => {
      const { host, user, password, position } = this.#source;
      const ip = await findHost(this.#task, host);
      if (ip === undefined) return again();
      const client = createHttpClient(env, `${ip}:3306`, { protocol: 'pod' });
      close = () => client.close();
      client.stream(
        { method: 'BINLOG', path: '', headers: { user, password }, body: String(position) },
        {
          data: (line) => {
            this.#connected = true;
            if (line !== '') this.#server.repeat(line);
            this.#save({ ...this.#source, position: this.#source.position + (line === '' ? 0 : 1) });
          },
          end: again,
          fail: again,
        },
      );
    });
  }
}
