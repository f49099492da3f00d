import { createHttpClient } from '../../../sim/net/http-client.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import type { Reply } from './database.ts';

export interface Server {
  readonly host: string;
  readonly port: string;
  readonly password: string | undefined;
}

/** Receives the messages of channels until the connection ends. Returns a function that closes it. */
export async function subscribe(
  task: Task,
  { host, port, password }: Server,
  channels: readonly string[],
  on: (message: Reply) => void,
  lost: () => void,
): Promise<() => void> {
  const ip = await findHost(task, host);
  if (ip === undefined) {
    lost();
    return () => {};
  }
  const client = createHttpClient(task.env, `${ip}:${port}`, { protocol: 'pod' });
  client.stream(
    {
      method: 'SUBSCRIBE',
      path: '',
      body: JSON.stringify(['SUBSCRIBE', ...channels]),
      headers: password === undefined ? {} : { password },
    },
    { data: (text) => on(JSON.parse(text)), end: lost, fail: lost },
  );
  return () => client.close();
}
