import { proxy, wrap, type Remote } from 'comlink';
import type { Session } from '../../sim/session.ts';
import type { Failure, Hub, HubRun, HubWorker, Listener } from './hub.ts';
import { loadAgain } from './load-again.ts';
import { hasModuleWorkers } from './module-workers.ts';

interface HubThread {
  readonly worker: Worker;
  readonly remote: Remote<HubWorker>;
}

/** Starts the hub in its own worker. `lost` is called when the worker dies. */
export function connectHub(lost: (failure: Failure) => unknown): Hub & { terminate(): void } {
  const threads = new Set<HubThread>();
  const start = (): HubThread => {
    const worker = startWorker(lost);
    const thread = { worker, remote: wrap<HubWorker>(worker) };
    threads.add(thread);
    return thread;
  };
  let main = start();
  let withGateway = main;
  const end = (thread: HubThread): void => {
    thread.worker.terminate();
    threads.delete(thread);
  };
  return {
    async open(options, watch, report) {
      const listeners = detachable({ watch, report });
      const thread = options.hasOwnHub ? start() : main;
      const run = asRemote<HubRun>(await thread.remote.open(options, proxy(listeners.watch), proxy(listeners.report)));
      return {
        session: localSession(asRemote<Session>(run.session)),
        observe: () => run.observe(),
        schedule: (inputs) => run.schedule(inputs),
        inject: (action) => run.inject(action),
        closeGateway: () => run.closeGateway(),
        endReplay: () => run.endReplay(),
        async openGateway(offer, tell) {
          if (withGateway !== thread && threads.has(withGateway)) await withGateway.remote.leaveGateway();
          withGateway = thread;
          await run.openGateway(offer, proxy(tell));
        },
        async close() {
          await run.close().finally(listeners.detach);
          if (options.hasOwnHub) end(thread);
        },
      };
    },
    hasWorkers: () => main.remote.hasWorkers(),
    allowWorkers: async (isAllowed) =>
      void (await Promise.all([...threads].map(({ remote }) => remote.allowWorkers(isAllowed)))),
    takeGateway: () => withGateway.remote.takeGateway(),
    terminate: () => threads.forEach(end),
    restart() {
      threads.forEach(end);
      main = withGateway = start();
    },
  };
}

/** The hub's run holds the page's listeners, and they hold the run. No collector frees such a circle across two threads. */
function detachable(listener: Listener | undefined): Listener & { readonly detach: () => void } {
  return {
    watch: async (batch, status) => listener?.watch(batch, status),
    report: (report) => listener?.report(report),
    detach: () => (listener = undefined),
  };
}

function startWorker(lost: (failure: Failure) => unknown): Worker {
  const worker = new Worker(new URL('../../../workers/hub.ts', import.meta.url), { type: 'module', name: 'hub' });
  worker.addEventListener('message', ({ data }: MessageEvent<{ readonly unhandled?: string }>) => {
    if (data.unhandled !== undefined) reportError(new Error(data.unhandled));
  });
  worker.addEventListener('error', (event) => {
    event.preventDefault();
    // A worker that cannot be loaded sends a plain event.
    const isLoaded = event instanceof ErrorEvent;
    if (!isLoaded && loadAgain()) return;
    lost({
      title: 'The simulation stopped',
      text: 'Its thread crashed. Start again with the same seed to reproduce the run.',
      detail: isLoaded ? event.message : 'The thread could not be loaded.',
    });
  });
  return worker;
}

/** The type of an object that `proxy` sent through comlink. */
function asRemote<T>(object: unknown): Remote<T> {
  return object as Remote<T>;
}

/** The page's interface of a session. Callbacks become proxies. */
function localSession(remote: Remote<Session>): Session {
  return {
    status: () => remote.status(),
    workers: () => remote.workers(),
    setSpeed: (speed) => remote.setSpeed(speed),
    pause: () => remote.pause(),
    resume: () => remote.resume(),
    toggle: () => remote.toggle(),
    step: () => remote.step(),
    runUntil: (at) => remote.runUntil(at),
    input: (action) => remote.input(action),
    export: () => remote.export(),
    progress: (known) => remote.progress(known),
    listFiles: (host, withText) => remote.listFiles(host, withText),
    terminateWorker: (worker) => remote.terminateWorker(worker),
    observe: (on, every) => remote.observe(proxy(on), every),
    unobserve: (id) => remote.unobserve(id),
    stop: () => remote.stop(),
  };
}

export function workersSupported(): boolean {
  return hasModuleWorkers() && typeof structuredClone !== 'undefined';
}
