// The page's real workers, such as the hub, in the test's thread. Only a worker's entry file is evaluated anew. The engine behind it keeps
// no state in modules, so all workers of all tests share one copy, which stays optimized.
import { clock, timersOf, type Realm } from './clock.ts';
import { createLoader, type Scope } from './modules.ts';
import { connect, FinalizationRegistry, MessageChannel, Port } from './ports.ts';

/** The hub reads the time once per window, and only yields when some has passed. */
const WINDOW_MS = 0.05;

class WorkerRealm implements Realm {
  isAlive = true;
  readonly port = new Port();
  readonly name: string;
  readonly page: PageRealm;

  constructor(name: string, page: PageRealm) {
    this.name = name;
    this.page = page;
    this.port.realm = this;
  }

  reportError(error: unknown): void {
    this.page.reportError(error);
  }
}

export interface PageRealm extends Realm {
  readonly workers: Set<Realm>;
  /** The hub connects to the gateway with the page's `WebSocket`. */
  openSocket(url: string, protocols: string[]): unknown;
}

function currentWorker(): WorkerRealm {
  if (clock.current instanceof WorkerRealm) return clock.current;
  throw new Error("A worker's code ran outside its tasks. Pass work that is really asynchronous through clock.hold.");
}

const scope: Scope = {
  ...timersOf(currentWorker),
  performance: { now: () => (clock.now += WINDOW_MS) },
  navigator: { hardwareConcurrency: 1, userAgent: '' },
  crossOriginIsolated: false,
  MessageChannel,
  FinalizationRegistry,
  WebAssembly: Object.create(WebAssembly, {
    compile: { value: async (bytes: BufferSource) => new WebAssembly.Module(bytes) },
    instantiate: { value: async (code: WebAssembly.Module, imports: never) => new WebAssembly.Instance(code, imports) },
  }),
  WebSocket: function (url: string, protocols: string[]) {
    return currentWorker().page.openSocket(url, protocols);
  },
  Worker: function (_file: string, { type }: WorkerOptions) {
    throw new Error(`The hub can't start ${type} workers in a page test. Use one thread, or a browser test.`);
  },
  postMessage: (message: unknown, transfer?: unknown[]) => currentWorker().port.postMessage(message, transfer),
  addEventListener: (type: string, listener: () => void) => currentWorker().port.addEventListener(type, listener),
};
const self = Object.create(globalThis, {
  ...Object.getOwnPropertyDescriptors(scope),
  name: { get: () => currentWorker().name },
});
Object.assign(scope, { self, globalThis: self });

const load = createLoader(Object.keys(scope));
const modules = new Map<string, object>();

/** The `Worker` class of a page. */
export function workerClassOf(page: PageRealm): unknown {
  return class extends Port {
    readonly #worker: WorkerRealm;

    constructor(file: string, { name = '', type }: WorkerOptions = {}) {
      super();
      if (type !== 'module') throw new Error('A page test only has module workers.');
      this.realm = page;
      this.#worker = new WorkerRealm(name, page);
      connect(this, this.#worker.port);
      page.workers.add(this.#worker);
      clock.after(this.#worker, 0, () => load(file, scope, modules));
    }

    terminate(): void {
      this.#worker.isAlive = false;
      page.workers.delete(this.#worker);
    }
  };
}
