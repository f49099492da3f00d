// WebSockets whose server runs in the test's process. Their messages travel through the test's clock.
import { EventEmitter } from 'node:events';
import { clock, timersOf, type Realm } from './clock.ts';

const [CONNECTING, OPEN, CLOSED] = [0, 1, 3];
const LATENCY_MS = 1;
/** How soon a server notices that a page has gone. */
const LIVENESS_INTERVAL_MS = 100;

/** Runs a Node server's code with the test's timers in the place of the real ones. */
export class ServerProcess implements Realm {
  isAlive = true;
  readonly reportError: (error: unknown) => void;
  readonly #globals: object;

  constructor(reportError: (error: unknown) => void) {
    this.reportError = reportError;
    const timers = timersOf(() => this);
    const nodeTimer = (start: typeof timers.setInterval) => (task: () => void, ms: number) => {
      const id = start(() => this.run(task), ms);
      return { unref: () => id };
    };
    this.#globals = {
      performance: { now: () => clock.now },
      setTimeout: nodeTimer(timers.setTimeout),
      setInterval: nodeTimer(timers.setInterval),
    };
  }

  /** Only what `task` does synchronously sees the test's timers. */
  run<T>(task: () => T): T {
    const real = { performance, setTimeout, setInterval };
    Object.assign(globalThis, this.#globals);
    try {
      return task();
    } finally {
      Object.assign(globalThis, real);
    }
  }
}

/** The client's end, with the parts of the browser's `WebSocket` that the page uses. */
export class ClientSocket {
  readyState = CONNECTING;
  onopen: (() => void) | null = null;
  onmessage: ((event: { readonly data: string }) => void) | null = null;
  onclose: (() => void) | null = null;
  /** Everything that the client has sent. */
  readonly sent: string[] = [];
  readonly #realm: Realm | undefined;
  readonly #server: ServerProcess;
  readonly #peer = new ServerSocket(this);

  /** Without `accept`, the connection fails. */
  constructor(realm: Realm | undefined, server: ServerProcess, accept?: (socket: ServerSocket) => void) {
    this.#realm = realm;
    this.#server = server;
    if (accept === undefined || !server.isAlive) {
      this.close();
      return;
    }
    this.#toClient(() => {
      if (this.readyState !== CONNECTING) return;
      this.readyState = OPEN;
      this.onopen?.();
    });
    this.#toServer(() => accept(this.#peer));
    this.#closeWithEitherEnd();
  }

  send(text: string): void {
    if (this.readyState !== OPEN) return;
    this.sent.push(text);
    this.#toServer(() => this.#peer.emit('message', text, false));
  }

  receive(data: string): void {
    this.#toClient(() => this.onmessage?.({ data }));
  }

  close(): void {
    if (this.readyState === CLOSED) return;
    this.readyState = CLOSED;
    this.#peer.readyState = CLOSED;
    this.#toClient(() => this.onclose?.());
    this.#toServer(() => this.#peer.emit('close'));
  }

  #closeWithEitherEnd(): void {
    if (this.#realm?.isAlive === false || !this.#server.isAlive) this.close();
    if (this.readyState !== CLOSED) clock.after(undefined, LIVENESS_INTERVAL_MS, () => this.#closeWithEitherEnd());
  }

  #toClient(task: () => void): void {
    clock.after(this.#realm, LATENCY_MS, task);
  }

  #toServer(task: () => void): void {
    clock.after(this.#server, LATENCY_MS, () => this.#server.run(task));
  }
}

/** The server's end, with the parts of the `ws` package's `WebSocket` that the relay uses. */
export class ServerSocket extends EventEmitter {
  readonly OPEN = OPEN;
  readonly bufferedAmount = 0;
  readyState = OPEN;
  readonly #client: ClientSocket;

  constructor(client: ClientSocket) {
    super();
    this.#client = client;
  }

  send(data: string | Buffer): void {
    if (this.readyState === OPEN) this.#client.receive(String(data));
  }

  close(): void {
    this.#client.close();
  }

  terminate(): void {
    this.#client.close();
  }
}
