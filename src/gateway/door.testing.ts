import { connect, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { doorOutputText, type DoorInput, type DoorOutput } from '../api/protocols/door.ts';
import { DoorServer, type DoorLimits } from './door-server.ts';
import { HttpsClient, type AskOptions } from './https-client.testing.ts';
import { kubeconfigOf } from './kubeconfig.ts';
import { doorPki } from '../cluster/provision.ts';
import { newSecret } from './guard.ts';
import { listenLocally } from './listen.ts';
import { Upgrades } from './upgrade.ts';

const pki = doorPki({ secret: newSecret() }, 0, Date.now() * 1_000);

export interface RawReply {
  readonly status: number;
  readonly body: string;
}

/** A door without a cluster. A test sees every input, and answers in the cluster's place. */
export class BareDoor {
  readonly inputs: DoorInput[] = [];
  readonly server: DoorServer;
  port = 0;
  client = new HttpsClient('');
  backlog = 0;
  /** The immediate answer to a request. Undefined: the request waits. */
  answers: (input: Extract<DoorInput, { t: 'request' }>) => DoorOutput | undefined = ({ id, path }) =>
    path.startsWith('/now') ? { t: 'answer', id, status: 200, headers: {}, body: path } : undefined;
  readonly #seen = new Set<() => void>();

  constructor(limits: Partial<DoorLimits> = {}) {
    this.server = new DoorServer(
      { send: (input) => this.#take(input), closed: () => undefined, backlog: () => this.backlog },
      limits,
    );
    this.server.serve(pki);
    new Upgrades(this.server);
  }

  static async open(limits?: Partial<DoorLimits>): Promise<BareDoor> {
    const door = new BareDoor(limits);
    door.port = await listenLocally(door.server.server, 0);
    door.client = new HttpsClient(kubeconfigOf(`https://127.0.0.1:${door.port}`, pki));
    return door;
  }

  say(output: DoorOutput): void {
    this.server.hear(doorOutputText(output));
  }

  /** Resolves with the first input that matches, past or future. */
  async input<T extends DoorInput['t']>(
    kind: T,
    wanted: (input: Extract<DoorInput, { t: T }>) => boolean = () => true,
  ): Promise<Extract<DoorInput, { t: T }>> {
    const isKind = (input: DoorInput): input is Extract<DoorInput, { t: T }> => input.t === kind;
    for (;;) {
      const found = this.inputs.filter(isKind).find(wanted);
      if (found !== undefined) return found;
      await new Promise<void>((resolve) => this.#seen.add(resolve));
    }
  }

  async count(kind: DoorInput['t'], count: number): Promise<void> {
    while (this.inputs.filter(({ t }) => t === kind).length < count)
      await new Promise<void>((resolve) => this.#seen.add(resolve));
  }

  /** A whole exchange, on a connection of its own. */
  async ask(path: string, options?: AskOptions): Promise<RawReply> {
    const response = await this.client.fetch(path, options);
    return { status: response.status, body: await response.text() };
  }

  /** A TLS connection on which a test sends any text, and does not read. */
  raw(text = ''): TLSSocket {
    const socket = connectTls({ host: '127.0.0.1', port: this.port, ...this.client.options });
    socket.on('error', () => socket.destroy());
    socket.pause();
    if (text !== '') socket.write(text);
    return socket;
  }

  /** A TCP connection that has not begun with TLS. */
  tcp(): Socket {
    const socket = connect(this.port, '127.0.0.1');
    return socket.on('error', () => socket.destroy()).resume();
  }

  /** A request's head up to its empty line. */
  head(line: string, ...headers: string[]): string {
    const [method, path] = line.split(' ');
    return [`${method} ${path} HTTP/1.1`, 'host: localhost', ...headers, '', ''].join('\r\n');
  }

  url(path: string): string {
    return `wss://127.0.0.1:${this.port}${path}`;
  }

  close(): Promise<void> {
    return this.server.close();
  }

  #take(input: DoorInput): void {
    this.inputs.push(input);
    const answer = input.t === 'request' ? this.answers(input) : undefined;
    // As from a cluster: not before the request is known to be under way.
    if (answer !== undefined) setImmediate(() => this.say(answer));
    for (const seen of this.#seen) seen();
    this.#seen.clear();
  }
}

export function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    if (socket.destroyed) resolve();
    socket.once('close', () => resolve());
  });
}
