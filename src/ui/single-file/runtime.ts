// Runs the site's unchanged ES modules from blob URLs. Each thread makes its own, because a worker under file:// can't import the page's.
import type { FileRuntime } from '../base/single-file.ts';

export interface Archive {
  readonly data: Blob;
  /** Where each file lies in `data`. */
  readonly ranges: ReadonlyMap<string, readonly [start: number, end: number]>;
  /** The loader's own code, which also starts each worker. */
  readonly loader: string;
}

/** The ways in which built code names a file. The hash in each name keeps ordinary strings from matching one. */
const REFERENCE = /\b(from|import|import\(|new URL\()["`](?:\.\/)?([\w.-]+\.(?:js|png))["`]/g;
const WORKER_SCHEME = 'kubarium:';

function once<T>(create: (name: string) => T): (name: string) => T {
  const created = new Map<string, T>();
  return (name) => {
    const value = created.get(name) ?? create(name);
    created.set(name, value);
    return value;
  };
}

const scriptUrl = (code: string): string => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

export function createRuntime(archive: Archive): FileRuntime {
  const blobOf = (name: string, type?: string): Blob => {
    const range = archive.ranges.get(name);
    if (range === undefined) throw new Error(`This file doesn't contain ${name}.`);
    return archive.data.slice(...range, type);
  };
  const read = (name: string): Promise<string> => blobOf(name).text();

  const link = async ([whole, keyword, name = '']: RegExpExecArray): Promise<string> => {
    if (!archive.ranges.has(name)) return whole;
    if (keyword === 'import(') return `kubariumFile.import("${name}"`;
    if (keyword !== 'new URL(') return `${keyword}"${await moduleUrl(name)}"`;
    return `${keyword}"${name.endsWith('.js') ? WORKER_SCHEME + name : URL.createObjectURL(blobOf(name, 'image/png'))}"`;
  };
  // A module needs the URLs of its imports first, so the build rejects import cycles.
  const moduleUrl = once(async (name) => {
    const code = await read(name);
    const links = await Promise.all([...code.matchAll(REFERENCE)].map(link));
    return scriptUrl(`${code.replace(REFERENCE, () => String(links.shift()))}\n//# sourceURL=${name}`);
  });
  const addStyle = once(async (name) => {
    const style = document.head.appendChild(document.createElement('style'));
    style.textContent = await read(name);
  });
  const loaderUrl = once(scriptUrl);

  return {
    read,
    import: async (name) => import(/* @vite-ignore */ await moduleUrl(name)),
    async addStyles(paths) {
      await Promise.all(paths.filter((path) => path.endsWith('.css')).map((path) => addStyle(path.replace('./', ''))));
    },
    // Under file://, Chromium starts only classic workers from blob URLs.
    Worker: class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(loaderUrl(archive.loader), { ...options, type: 'classic' });
        this.postMessage({ archive, entry: String(url).slice(WORKER_SCHEME.length) } satisfies WorkerStart);
      }
    },
  };
}

interface WorkerStart {
  readonly archive: Archive;
  readonly entry: string;
}

/** Handles a worker's first message. Later ones wait until its entry has added its listeners, as they would for a module worker. */
export async function startWorker({ archive, entry }: WorkerStart): Promise<void> {
  const waiting: MessageEvent[] = [];
  const hold = (event: MessageEvent<unknown>): void => {
    event.stopImmediatePropagation();
    waiting.push(new MessageEvent('message', { data: event.data, ports: [...event.ports] }));
  };
  addEventListener('message', hold);
  const kubariumFile = createRuntime(archive);
  Object.assign(globalThis, { kubariumFile });
  await kubariumFile.import(entry);
  removeEventListener('message', hold);
  for (const event of waiting) dispatchEvent(event);
}
