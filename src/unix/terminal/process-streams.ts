// Connects a container's processes with the runtime: through pipes, or through a terminal.
import type { Env } from '../../sim/env.ts';
import type { Exchange, HttpStream } from '../../sim/net/http.ts';
import { PacedOutput, SCREEN_BURST } from '../paced-output.ts';
import { Pipe } from '../pipe.ts';
import type { TaskStart } from '../task.ts';
import { CONTROL_CHANNEL, CTRL_C, CTRL_D, type TerminalEvent } from './messages.ts';
import { Terminal } from './terminal.ts';

/** On the container's socket, a stream to the terminal of its first process. */
export const ATTACH_PATH = '/attach';

interface Wanted {
  readonly stdin: boolean;
  readonly tty: boolean;
}

interface Options extends Wanted {
  readonly send: (text: string, channel: number) => void;
  /** The client is a process that has only moved to other namespaces, so it sends input on request and keeps stderr apart. */
  readonly isRelayed?: boolean | undefined;
  readonly onEvent?: (event: TerminalEvent) => void;
  readonly onInterrupt: () => void;
}

interface ProcessStreams {
  readonly terminal: Terminal | undefined;
  readonly streams: Pick<TaskStart, 'stdin' | 'stdout' | 'stderr' | 'tty' | 'terminal'>;
  readonly receive: (text: string, channel: number) => void;
  readonly end: () => void;
}

export function processStreams(env: Env, output: PacedOutput, options: Options): ProcessStreams {
  const { stdin, tty, isRelayed, send, onEvent, onInterrupt } = options;
  const stdout = output.sink((text) => send(text, 1));
  const stderr = tty && !isRelayed ? stdout : output.sink((text) => send(text, 2));
  if (!tty || !stdin) {
    const pipe = new Pipe(env);
    if (!stdin) pipe.close();
    if (isRelayed) pipe.onStarved = () => send(JSON.stringify({ kind: 'read' }), CONTROL_CHANNEL);
    return {
      terminal: undefined,
      streams: { stdin: pipe, stdout, stderr, tty },
      receive: (text, channel) => (channel === 0 ? env.spawn(() => pipe.write(text).catch(() => {})) : undefined),
      // Runs as a task too, so that it follows earlier writes.
      end: () => env.spawn(async () => pipe.close()),
    };
  }
  const terminal = new Terminal(env, (event) =>
    output.afterwards(() => {
      onEvent?.(event);
      send(JSON.stringify(event), CONTROL_CHANNEL);
    }),
  );
  return {
    terminal,
    streams: { stdin: terminal.foreground(onInterrupt), stdout, stderr, tty, terminal },
    receive(text, channel) {
      if (channel === 0 && text.includes(CTRL_C)) output.discard();
      terminal.receive(text, channel);
    },
    end: () => terminal.hangUp(),
  };
}

/** The first process writes to the container's log, and to the clients that are attached to its terminal. */
export function primaryStreams(env: Env, { stdin, tty }: Wanted, onInterrupt: () => void) {
  const output = new PacedOutput(env, SCREEN_BURST);
  const clients = new Set<HttpStream>();
  let logged: TerminalEvent | undefined;
  const { terminal, streams, receive, end } = processStreams(env, output, {
    stdin,
    tty,
    onInterrupt,
    send(text, channel) {
      if (channel !== CONTROL_CHANNEL) env.print(text, channel === 2 ? 'stderr' : 'stdout');
      for (const client of clients) client.send(text, channel);
    },
    onEvent(event) {
      // A client that attaches later gets the same prompt again.
      if (event.kind !== 'prompt' || event === logged) return;
      logged = event;
      env.print(event.text);
    },
  });
  env.onInput((text) => (text === CTRL_D && terminal === undefined ? end() : receive(text, 0)));
  const attach = (exchange: Exchange): void => {
    const client = exchange.start(200);
    clients.add(client);
    exchange.on({ data: receive, end: () => receive(CTRL_D, 0), closed: () => clients.delete(client) });
    terminal?.greet();
  };
  return { streams, output, attach };
}
