// Starts Web Workers from the loader's own code. Each gets a port on which the page sends it the modules that it asks for.
import { blobImporter, blobUrl, dataImporter, dataUrl, WORKER_SCHEME, type Files } from './modules.ts';

interface Setup extends Pick<Files, 'names'> {
  readonly loader: string;
}

interface FirstMessage extends Setup {
  readonly entry: string;
  readonly port: MessagePort;
}

/** A worker sends either a file's name, or the port of a worker that it has started. */
export function serveFiles(files: Files, port: MessagePort): void {
  port.onmessage = async ({ data }: MessageEvent<string | MessagePort>) => {
    if (typeof data === 'string') port.postMessage([data, await files.read(data)]);
    else serveFiles(files, data);
  };
}

export function workerClass(setup: Setup, loaderUrl: string, connect: (port: MessagePort) => void): typeof Worker {
  return class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      // Under file://, Chromium starts only classic workers from blob URLs.
      super(loaderUrl, { ...options, type: 'classic' });
      const { port1, port2: port } = new MessageChannel();
      connect(port1);
      this.postMessage({ ...setup, port, entry: String(url).slice(WORKER_SCHEME.length) } satisfies FirstMessage, [
        port,
      ]);
    }
  };
}

/** A thread reads each module only once, so the name identifies the response. */
function readerOf(port: MessagePort): Files['read'] {
  const pending = new Map<string, (text: string) => void>();
  port.onmessage = ({ data: [name, text] }: MessageEvent<[string, string]>) => {
    pending.get(name)?.(text);
    pending.delete(name);
  };
  return (name) => {
    port.postMessage(name);
    return new Promise((resolve) => pending.set(name, resolve));
  };
}

/** Later messages wait until the entry has added its listeners, as they would for a module worker. */
export async function startWorker({ entry, port, ...setup }: FirstMessage): Promise<void> {
  const waiting: MessageEvent[] = [];
  const hold = (event: MessageEvent<unknown>): void => {
    event.stopImmediatePropagation();
    waiting.push(new MessageEvent('message', { data: event.data, ports: [...event.ports] }));
  };
  addEventListener('message', hold);
  const hasBlobs = await new Blob(['test']).text().then(Boolean, () => false);
  const kubariumFile = {
    import: (hasBlobs ? blobImporter : dataImporter)({ names: setup.names, read: readerOf(port) }),
    Worker: workerClass(setup, (hasBlobs ? blobUrl : dataUrl)(setup.loader), (child) =>
      port.postMessage(child, [child]),
    ),
  };
  Object.assign(globalThis, { kubariumFile });
  await kubariumFile.import(entry);
  removeEventListener('message', hold);
  for (const event of waiting) dispatchEvent(event);
}
