import { GatewayHost, parseGatewayInput } from '../../api/protocols/gateway.ts';
import { GatewayNames, parseToPage, type GatewayPki, type FromPage } from '../../api/protocols/page-gateway.ts';
import type { Input, Session } from '../../sim/session.ts';
import type { GatewayLinkState } from './gateway.ts';

export interface GatewaySocket {
  send(text: string): void;
  close(): void;
}

export interface GatewaySocketHandlers {
  open(): void;
  message(text: string): void;
  /** The connection has ended or failed. */
  close(): void;
}

export interface GatewayLinkOptions {
  readonly connect: (handlers: GatewaySocketHandlers) => GatewaySocket;
  readonly tell: (state: GatewayLinkState) => void;
}

/** Connects to the server that made the offer. */
export function connectGateway(url: string, token: string, handlers: GatewaySocketHandlers): GatewaySocket {
  const socket = new WebSocket(url, [GatewayNames.protocol, token]);
  socket.onopen = () => handlers.open();
  socket.onmessage = ({ data }) => {
    if (typeof data === 'string') handlers.message(data);
  };
  socket.onclose = () => handlers.close();
  return socket;
}

/**
 * Connects real clients with the open run. The server's messages become inputs, and the output of the host `door` returns. It runs in the
 * hub's worker, because browsers slow down hidden pages.
 */
export class GatewayLink {
  readonly #options: GatewayLinkOptions;
  #socket: GatewaySocket | undefined;
  #connected = false;
  #run: { readonly session: Session; readonly above: number; readonly pki: GatewayPki } | undefined;
  #state: GatewayLinkState = { kind: 'connecting' };

  constructor(options: GatewayLinkOptions) {
    this.#options = options;
  }

  /** Clients reach this run from now on. `inputs`: its first inputs. */
  open(session: Session, inputs: readonly Input[], pki: GatewayPki): void {
    this.#run = { session, above: highestNumber(inputs, GatewayHost.process), pki };
    if (this.#connected) this.#announce();
    else if (this.#socket === undefined) this.#connect();
    else this.#show(this.#state);
  }

  /** The run has ended. Another one may follow. */
  shut(): void {
    if (this.#run === undefined) return;
    this.#run = undefined;
    this.#say({ page: 'shut' });
  }

  /** Gives the gateway up. */
  leave(): void {
    this.#run = undefined;
    this.#socket?.close();
  }

  /** Takes the gateway from another page. Connects again if the connection was lost. */
  take(): void {
    if (this.#socket === undefined) this.#connect();
    else this.#say({ page: 'take' });
  }

  /** Output of the open run's host `door`. */
  hear(text: string): void {
    if (this.#connected && this.#run !== undefined) this.#socket?.send(text);
  }

  #connect(): void {
    this.#show({ kind: 'connecting' });
    const socket = this.#options.connect({
      open: () => {
        this.#connected = true;
        this.#announce();
      },
      message: (text) => this.#receive(text),
      close: () => {
        if (this.#socket !== socket) return;
        this.#socket = undefined;
        this.#connected = false;
        if (this.#run !== undefined) this.#show({ kind: 'lost' });
      },
    });
    this.#socket = socket;
  }

  #announce(): void {
    if (this.#run !== undefined) this.#say({ page: 'open', above: this.#run.above, pki: this.#run.pki });
    this.#show(this.#state);
  }

  #receive(text: string): void {
    const message = parseToPage(text);
    if (message === undefined) {
      void this.#run?.session.input({ kind: 'text', process: GatewayHost.process, text });
      return;
    }
    if (message.door !== 'clients') {
      const { door: kind, address, file, kubeconfig } = message;
      return this.#show({ kind, address, file, kubeconfig, clients: 0, asked: 0 });
    }
    const { clients, asked } = message;
    if (this.#state.kind === 'yours') this.#show({ ...this.#state, clients, asked });
  }

  #say(message: FromPage): void {
    if (this.#connected) this.#socket?.send(JSON.stringify(message));
  }

  #show(state: GatewayLinkState): void {
    this.#state = state;
    this.#options.tell(state);
  }
}

/** The highest number that a process's clients used in a recording. */
export function highestNumber(inputs: readonly Input[], process: string): number {
  let highest = 0;
  for (const input of inputs) {
    if (input.kind !== 'text' || input.process !== process) continue;
    const message = parseGatewayInput(input.text);
    if (message === undefined) continue;
    if ('id' in message) highest = Math.max(highest, message.id);
    if ('conn' in message) highest = Math.max(highest, message.conn);
  }
  return highest;
}
