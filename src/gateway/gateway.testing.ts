import { connect, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { gatewayOutputText, type GatewayInput, type GatewayOutput } from '../api/protocols/gateway.ts';
import { GatewayServer, type GatewayLimits } from './gateway-server.ts';
import { HttpsClient, type AskOptions } from './https-client.testing.ts';
import { kubeconfigOf } from './kubeconfig.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import { newSecret } from './guard.ts';
import { listenLocally } from './listen.ts';
import { Upgrades } from './upgrade.ts';

const pki = gatewayPkiOf({ secret: newSecret() }, 0, Date.now() * 1_000);

export interface RawReply {
  readonly status: number;
  readonly body: string;
}

/** A gateway without a cluster. A test sees every input, and answers in the cluster's place. */
export class BareGateway {
  readonly inputs: GatewayInput[] = [];
  readonly server: GatewayServer;
  port = 0;
  client = new HttpsClient('');
  backlog = 0;
  /** The immediate answer to a request. Undefined: the request waits. */
  answers: (input: Extract<GatewayInput, { t: 'request' }>) => GatewayOutput | undefined = ({ id, path }) =>
    path.startsWith('/now') ? { t: 'answer', id, status: 200, headers: {}, body: path } : undefined;
  readonly #seen = new Set<() => void>();

  constructor(limits: Partial<GatewayLimits> = {}) {
    this.server = new GatewayServer(
      { send: (input) => this.#take(input), closed: () => undefined, backlog: () => this.backlog },
      limits,
    );
    this.server.serve(pki);
    new Upgrades(this.server);
  }

  static async open(limits?: Partial<GatewayLimits>): Promise<BareGateway> {
    const gateway = new BareGateway(limits);
    gateway.port = await listenLocally(gateway.server.server, 0);
    gateway.client = new HttpsClient(kubeconfigOf(`https://127.0.0.1:${gateway.port}`, pki));
    return gateway;
  }

  say(output: GatewayOutput): void {
    this.server.hear(gatewayOutputText(output));
  }

  /** Resolves with the first input that matches, past or future. */
  async input<T extends GatewayInput['t']>(
    kind: T,
    wanted: (input: Extract<GatewayInput, { t: T }>) => boolean = () => true,
  ): Promise<Extract<GatewayInput, { t: T }>> {
    const isKind = (input: GatewayInput): input is Extract<GatewayInput, { t: T }> => input.t === kind;
    for (;;) {
      const found = this.inputs.filter(isKind).find(wanted);
      if (found !== undefined) return found;
      await new Promise<void>((resolve) => this.#seen.add(resolve));
    }
  }

  async count(kind: GatewayInput['t'], count: number): Promise<void> {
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

  #take(input: GatewayInput): void {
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
