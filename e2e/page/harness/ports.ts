// Message ports that deliver through the test's clock. They copy each message, so a page and its hub share no objects.
import { clock, type Realm } from './clock.ts';

type Listener = (event: { readonly data: unknown; readonly origin: string }) => void;

export class Port {
  other: Port | undefined;
  /** The realm that listens on this port. */
  realm: Realm | undefined;
  onmessage: Listener | undefined;
  readonly #listeners = new Set<Listener>();

  postMessage(message: unknown, transfer: readonly unknown[] = []): void {
    const data = transfer.length === 0 ? structuredClone(message) : copyAroundPorts(message);
    clock.after(undefined, 0, () => this.other?.deliver(data));
  }

  deliver(data: unknown): void {
    if (this.realm?.isAlive === false) return;
    clock.current = this.realm;
    try {
      for (const listener of [this.onmessage, ...this.#listeners]) listener?.({ data, origin: '' });
    } catch (error) {
      if (this.realm === undefined) throw error;
      this.realm.reportError(error);
    }
  }

  addEventListener(type: string, listener: Listener): void {
    this.realm ??= clock.current;
    if (type === 'message') this.#listeners.add(listener);
  }

  removeEventListener(_type: string, listener: Listener): void {
    this.#listeners.delete(listener);
  }

  start(): void {}

  close(): void {
    this.other = undefined;
  }
}

export function connect(port1: Port, port2: Port): void {
  port1.other = port2;
  port2.other = port1;
}

export class MessageChannel {
  readonly port1 = new Port();
  readonly port2 = new Port();

  constructor() {
    connect(this.port1, this.port2);
  }
}

/** With the real one, the garbage collector would decide when comlink sends some of its messages. */
export class FinalizationRegistry {
  register(): void {}
  unregister(): void {}
}

function copyAroundPorts(value: unknown): unknown {
  if (value instanceof Port) return value;
  if (Array.isArray(value)) return value.map(copyAroundPorts);
  if (value?.constructor !== Object) return structuredClone(value);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyAroundPorts(item)]));
}

/** The `BroadcastChannel` of one page. `channels` holds those of all pages of a browser profile. */
export function broadcastChannelOf(realm: Realm, channels: Map<Port, string>): unknown {
  return class extends Port {
    constructor(name: string) {
      super();
      this.realm = realm;
      channels.set(this, name);
    }

    override postMessage(message: unknown): void {
      const data = structuredClone(message);
      for (const [port, name] of channels)
        if (port !== this && name === channels.get(this)) clock.after(port.realm, 0, () => port.deliver(data));
    }

    override close(): void {
      channels.delete(this);
    }
  };
}
