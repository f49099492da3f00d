// The subprotocols in which WebSocket clients and the API server exchange messages. Models apimachinery's
// pkg/util/httpstream/wsstream. A client may also name none.
import type { WebSocket } from 'ws';
import { UNREAD_LIMIT } from './gateway-server.ts';

/** exec and attach. */
export const COMMAND_PROTOCOLS = [
  'v5.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'channel.k8s.io',
  'base64.channel.k8s.io',
];
export const FORWARD_PROTOCOLS = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io'];
/** Logs: one stream of bytes to the client. Upstream offers only the first two. */
export const READ_PROTOCOLS = ['binary.k8s.io', 'base64.binary.k8s.io', 'channel.k8s.io', 'base64.channel.k8s.io'];

const ZERO = '0'.charCodeAt(0);

/** The messages of a WebSocket, in the subprotocol that the client chose. */
export class Channels {
  readonly client: WebSocket;
  readonly #base64: boolean;
  readonly #numbered: boolean;

  /** `numbered`: each message begins with the number of its channel. */
  constructor(client: WebSocket, numbered = true) {
    this.client = client;
    this.#base64 = client.protocol.includes('base64.');
    this.#numbered = numbered;
    client.on('error', () => client.terminate());
  }

  /** False: the client reads too slowly, and its connection ends. */
  send(channel: number, bytes: Uint8Array): boolean {
    if (this.client.bufferedAmount > UNREAD_LIMIT) {
      this.client.terminate();
      return false;
    }
    if (this.#base64) this.client.send(`${this.#numbered ? channel : ''}${Buffer.from(bytes).toString('base64')}`);
    else this.client.send(this.#numbered ? Buffer.concat([Buffer.of(channel), bytes]) : bytes);
    return true;
  }

  /** Messages without a channel are ignored. */
  listen(take: (channel: number, bytes: Uint8Array) => void): void {
    this.client.on('message', (message) => {
      const bytes = asBytes(message);
      const [first] = bytes;
      if (first === undefined) return;
      const rest = bytes.subarray(1);
      if (this.#base64) take(first - ZERO, Buffer.from(Buffer.from(rest).toString('latin1'), 'base64'));
      else take(first, rest);
    });
  }
}

export function asBytes(message: unknown): Uint8Array {
  if (message instanceof Uint8Array) return message;
  if (message instanceof ArrayBuffer) return new Uint8Array(message);
  return Array.isArray(message) ? Buffer.concat(message.map(asBytes)) : new Uint8Array();
}
