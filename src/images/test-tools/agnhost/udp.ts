import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { logLine } from '../../common/server.ts';

/** Answers `hostname`, `echo TEXT` and `clientip`. Returns a function that stops the server. */
export function serveDatagrams(task: Task, port: number): () => void {
  const log = (text: string): void => task.env.spawn(() => logLine(task, text));
  const socket = task.env.datagrams(
    {
      message(payload, from) {
        const text = payload.trim().toLowerCase();
        const [command = '', ...words] = text.split(' ');
        const answer =
          text === 'hostname'
            ? task.context.hostname
            : text === 'clientip'
              ? from
              : command === 'echo'
                ? words.join(' ')
                : undefined;
        if (answer === undefined) log(`Unknown UDP command received from ${from}: ${text}`);
        else socket.send(from, answer, { protocol: 'pod', summary: answer.slice(0, 40), shape: 'answer' });
      },
    },
    `${task.env.ip}:${port}`,
  );
  log('Started UDP server');
  return () => socket.close();
}

/** Sends one datagram and waits five seconds for the answer. */
export async function askDatagram(
  task: Task,
  address: string,
  request: string,
  timeout = 5 * SECOND,
): Promise<{ readonly answer: string } | { readonly failure: 'refused' | 'timeout' }> {
  const done = task.env.deferred<{ answer: string } | { failure: 'refused' | 'timeout' }>();
  const cancel = task.env.after(timeout, () => done.resolve({ failure: 'timeout' }));
  const socket = task.env.datagrams({
    message: (answer) => done.resolve({ answer }),
    refused: () => done.resolve({ failure: 'refused' }),
  });
  socket.send(address, request, { protocol: 'pod', summary: request.slice(0, 40), shape: 'request' });
  try {
    return await task.wait(done.promise);
  } finally {
    cancel();
    socket.close();
  }
}
