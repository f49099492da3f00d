// The page's service worker: after the first visit Kubarium opens without a network.
// Where service workers aren't allowed, an exam runs this script as an ordinary worker, which fills the browser's HTTP cache.
import type { Step, StepResult } from '../src/ui/saved-work/offline.ts';

// It is a classic script, so it imports no code: vite.config.ts writes these in front of it.
/** Every file of this build but the page. */
declare const FILES: readonly string[];
/** Names this build. */
declare const BUILD: string;

interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}
interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface MessageEvent extends ExtendableEvent {
  /** A tab of an older version sends only the loaded files, and expects only the state. */
  readonly data: Step | Step['loaded'];
  readonly ports: readonly MessagePort[];
}
interface ServiceWorker {
  readonly registration?: { readonly scope: string };
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: { type: 'window'; includeUncontrolled: true }): Promise<readonly { readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listen: (event: ExtendableEvent) => void): void;
  addEventListener(type: 'fetch', listen: (event: FetchEvent) => void): void;
  addEventListener(type: 'message', listen: (event: MessageEvent) => void): void;
}
declare const self: ServiceWorker;

const scope = self.registration?.scope ?? new URL('.', location.href).href;
/** Other copies of Kubarium may live under other paths of the same origin. */
const OURS = `kubarium ${scope} `;
const CACHE = `${OURS}${BUILD}`;
/** Number of files that are copied at the same time. The page may need the network itself. */
const AT_ONCE = 4;
/** A cache has this entry until it holds its whole build. */
const PARTIAL = `${scope}partial`;
const URLS = new Set(FILES.map((file) => new URL(file, scope).href));
/** The name of an asset changes with its content, so every copy of it is right. */
const isAsset = (url: string): boolean => url.startsWith(`${scope}assets/`);

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
/** Pages wait in line, so that no file is copied twice. */
let keeping = Promise.resolve();
self.addEventListener('message', (event) => {
  keeping = keeping.then(() => keepForPage(event));
  if (self.registration) event.waitUntil(keeping);
});
self.addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET' || !url.startsWith(scope)) return;
  event.respondWith(mode === 'navigate' ? newestPage(event.request) : keptFile(event));
});

/** It downloads only the page. An older whole build serves offline visits until this one is whole. */
async function install(): Promise<void> {
  const page = await load(scope);
  const cache = await caches.open(CACHE);
  await cache.put(PARTIAL, new Response());
  await cache.put(scope, page);
  await self.skipWaiting();
}

async function keepForPage({ data, ports: [page] }: MessageEvent): Promise<void> {
  const take = self.registration ? takeStep : fillBrowserCache;
  const result = await take('bytes' in data ? data : { loaded: data, bytes: 0 }).catch(
    // The server does not answer, or the storage is full. The page says so, and tries again later.
    (error: Error): StepResult => ({ state: 'failed', bytes: 0, part: 0, cause: causeOf(error) }),
  );
  page?.postMessage('bytes' in data ? result : result.state);
}

function causeOf({ name, message }: Error): string {
  if (name === 'QuotaExceededError') return "The browser's storage is full.";
  return name === 'TypeError' ? "The server isn't responding." : message;
}

const unfetched = [...URLS];

async function fillBrowserCache({ bytes: maxBytes }: Step): Promise<StepResult> {
  let bytes = 0;
  const download = async (): Promise<void> => {
    for (let url; bytes < maxBytes && (url = unfetched.pop()) !== undefined;) {
      const { byteLength } = await (await load(url)).arrayBuffer();
      bytes += byteLength;
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, download));
  return { state: unfetched.length === 0 ? 'whole' : 'loaded', bytes, part: 1 - unfetched.length / URLS.size };
}

async function takeStep({ loaded, bytes: maxBytes }: Step): Promise<StepResult> {
  // After a forced reload, the page bypasses this worker. One that is still waiting can't claim it, but does so when it activates.
  await self.clients.claim().catch(() => undefined);
  const unkept = await lacking(loaded.filter((url) => URLS.has(url)));
  if (unkept.length > 0) {
    // The page began without this worker. It does not know which files its own workers have loaded, but the browser's cache does.
    if (await canAskBrowserCache()) await keep(await lacking([...URLS].filter(isAsset)), loadFromBrowserCache);
    await keep(await lacking(unkept), load);
  }
  const missing = await lacking([...URLS]);
  let bytes = 0;
  const loadAndCount = async (url: string): Promise<Response> => {
    const response = await load(url);
    const { size } = await response.clone().blob();
    bytes += size;
    return response;
  };
  await keep(missing, loadAndCount, () => bytes >= maxBytes);
  if (missing.length === 0) await (await caches.open(CACHE)).delete(PARTIAL);
  if (loaded.filter(isAsset).every((url) => URLS.has(url))) await dropOldBuilds();
  return { state: missing.length === 0 ? 'whole' : 'loaded', bytes, part: 1 - missing.length / URLS.size };
}

/** Takes the addresses out of `missing`. An asset that another build has costs no download. */
async function keep(
  missing: string[],
  read: (url: string) => Promise<Response | undefined>,
  isEnough = (): boolean => false,
): Promise<void> {
  const cache = await caches.open(CACHE);
  const isUpdate = (await caches.keys()).length > 1;
  const next = (): string | undefined => (isEnough() ? undefined : missing.pop());
  const copy = async (): Promise<void> => {
    for (let url = next(); url !== undefined; url = next()) {
      const response = (isUpdate && isAsset(url) ? await caches.match(url) : undefined) ?? (await read(url));
      if (response !== undefined) await cache.put(url, response);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, copy));
}

async function lacking(urls: readonly string[]): Promise<string[]> {
  const kept = new Set((await (await caches.open(CACHE)).keys()).map(({ url }) => url));
  return urls.filter((url) => !kept.has(url));
}

/** WebKit can answer such a question from the network, so it would download the whole build at once. No cache has this address. */
async function canAskBrowserCache(): Promise<boolean> {
  return (await loadFromBrowserCache(`${scope}icon.svg?${Math.random()}`)) === undefined;
}

async function loadFromBrowserCache(url: string): Promise<Response | undefined> {
  // The request fails if the cache lacks the file.
  const response = await fetch(url, { cache: 'only-if-cached', mode: 'same-origin' }).catch(() => undefined);
  return response?.ok === true ? response : undefined;
}

async function load(url: string): Promise<Response> {
  const response = await fetch(url, { cache: isAsset(url) ? 'default' : 'no-cache' });
  if (!response.ok) throw new Error(`The server returned ${response.status} for ${url}.`);
  return response;
}

/** Another tab may run an old build and load its files later. */
async function dropOldBuilds(): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (tabs.filter(({ url }) => url.startsWith(scope)).length > 1) return;
  // Caches are listed by age. A younger one belongs to an update that is being installed.
  const names = await caches.keys();
  const old = names.slice(0, Math.max(0, names.indexOf(CACHE))).filter((name) => name.startsWith(OURS));
  const needed = await newestWholeBuild();
  await Promise.all(old.filter((name) => name !== needed).map((name) => caches.delete(name)));
}

const ourBuilds = async (): Promise<string[]> => (await caches.keys()).filter((name) => name.startsWith(OURS));

async function newestWholeBuild(): Promise<string | undefined> {
  for (const cacheName of [CACHE, ...(await ourBuilds()).reverse()])
    if ((await caches.match(scope, { cacheName })) && !(await caches.match(PARTIAL, { cacheName }))) return cacheName;
  return undefined;
}

/** From the network first: a new build shows at the next reload. */
async function newestPage(request: Request): Promise<Response> {
  try {
    return await fetch(request);
  } catch (error) {
    const page = request.url.replace(/[?#].*/, '').replace(/\/index\.html$/, '/');
    // An older part of a build remains only until a newer one has booted.
    const cacheName = (await newestWholeBuild()) ?? (await ourBuilds())[0] ?? CACHE;
    const kept = await caches.match(page, { cacheName });
    if (kept === undefined) throw error;
    return kept;
  }
}

async function keptFile(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const { url } = request;
  const kept = await caches.match(url, isAsset(url) ? {} : { cacheName: CACHE });
  if (kept !== undefined) return kept;
  let response: Response;
  try {
    response = await fetch(request);
  } catch {
    // An older build may serve this offline visit, and it needs its fonts.
    return (await caches.match(url)) ?? Response.error();
  }
  if (response.ok && URLS.has(url)) {
    const copy = response.clone();
    event.waitUntil(caches.open(CACHE).then((cache) => cache.put(url, copy)));
  }
  return response;
}
