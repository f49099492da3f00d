import { LATEST_VERSION, RELEASES } from '../../api/releases.ts';
import type { CacheEntry, KubectlIo } from '../../cli/kubectl/io.ts';
import { MILLISECOND } from '../../lib/time.ts';
import type { Deferred } from '../../sim/env.ts';
import { download } from '../base/save-file.ts';
import type { Cluster } from './cluster.ts';

export interface Running {
  /** Resolves to the exit code. */
  readonly ended: Promise<number>;
  cancel(): void;
}

/** Discovery of each cluster, as in ~/.kube/cache. */
const caches = new WeakMap<Cluster, Map<string, CacheEntry>>();

export function cacheOf(cluster: Cluster): Map<string, CacheEntry> {
  const cache = caches.get(cluster) ?? new Map<string, CacheEntry>();
  caches.set(cluster, cache);
  return cache;
}

/**
 * Runs kubectl in the page. The dashboard does everything that a command can do with this command, so both behave the same. Users see the
 * command and can learn it.
 */
export function runKubectl(
  cluster: Cluster,
  argv: readonly string[],
  print: (text: string) => void,
  input = '',
): Running {
  const cancels = new Set<() => void>();
  const onInterrupt: KubectlIo['onInterrupt'] = (cancel) => {
    cancels.add(cancel);
    return () => void cancels.delete(cancel);
  };
  const io = ioOf(cluster, print, onInterrupt, input);
  const run = async (): Promise<number> => {
    const { kubectl } = await import('../../cli/kubectl/kubectl.ts');
    return kubectl(argv, io);
  };
  return {
    ended: run(),
    cancel() {
      for (const cancel of cancels) cancel();
    },
  };
}

export function ioOf(
  cluster: Cluster,
  print: (text: string) => void,
  onInterrupt: KubectlIo['onInterrupt'],
  input = '',
): KubectlIo {
  const { client, server } = cluster;
  const config = {
    currentContext: 'dashboard',
    contexts: { dashboard: { cluster: 'dashboard' } },
    clusters: { dashboard: { server } },
    users: {},
  };
  const unavailable = (): never => {
    throw new Error('a dashboard cannot listen');
  };
  // kubectl keeps an edit that it couldn't save in a file, and the dashboard has no disk.
  const write = (path: string, text: string): void => {
    const name = path.slice(path.lastIndexOf('/') + 1);
    download(name, text, 'application/yaml');
    print(`The dashboard has no /tmp, so your browser has downloaded ${name}.\n`);
  };
  const io: KubectlIo = {
    release: RELEASES[cluster.version ?? LATEST_VERSION],
    client,
    server,
    stdout: print,
    stderr: print,
    stdin: {
      isTerminal: false,
      readAll: () => Promise.resolve(input),
      connect: () => ({ receive: () => undefined, close: () => undefined }),
    },
    files: { workingDirectory: '/', read: () => undefined, list: () => undefined, write },
    config: () => ({ path: '', load: () => config, save: () => undefined }),
    cache: cacheOf(cluster),
    now: () => cluster.now(),
    sleep: (delay) => new Promise((resolve) => setTimeout(resolve, delay / MILLISECOND)),
    deferred,
    pick: (bound) => Math.floor(Math.random() * bound),
    download: () => Promise.resolve(undefined),
    edit: (path, text) => cluster.edit(path, text),
    connect: () => io,
    network: { listen: unavailable, serve: unavailable },
    onInterrupt,
  };
  return io;
}

function deferred<T>(): Deferred<T> {
  let settle: Omit<Deferred<T>, 'promise'> | undefined;
  const promise = new Promise<T>((resolve, reject) => (settle = { resolve, reject }));
  return { promise, resolve: (value) => settle?.resolve(value), reject: (error) => settle?.reject(error) };
}
