// The page's service worker: after the first visit Kubarium opens without a network.
// It is a classic script, so it imports nothing: vite.config.ts writes these in front of it.
/** Every file of this build but the page. */
declare const FILES: readonly string[];
/** Names this build. */
declare const BUILD: string;
/** Names the element that holds the secret of the server's door. */
declare const SECRET: string;

interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}
interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface MessageEvent extends ExtendableEvent {
  /** The addresses of the files that a page has loaded. */
  readonly data: readonly string[];
  readonly ports: readonly MessagePort[];
}
interface ServiceWorker {
  readonly registration: { readonly scope: string; readonly active: object | null };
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
export {};

const { scope } = self.registration;
/** Other copies of Kubarium may live under other paths of the same origin. */
const OURS = `kubarium ${scope} `;
const CACHE = `${OURS}${BUILD}`;
/** Number of files that are copied at the same time. The page may need the network itself. */
const AT_ONCE = 16;
const URLS = new Set(FILES.map((file) => new URL(file, scope).href));
/** The name of an asset changes with its content, so every copy of it is right. */
const isAsset = (url: string): boolean => url.startsWith(`${scope}assets/`);

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
/** Pages wait in line, so that no file is copied twice. */
let keeping = Promise.resolve();
self.addEventListener('message', (event) => event.waitUntil((keeping = keeping.then(() => keepForPage(event)))));
self.addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET' || !url.startsWith(scope)) return;
  event.respondWith(mode === 'navigate' ? newestPage(event.request) : keptFile(event));
});

/** The first build serves at once. An update waits until it is whole, so that it never replaces a whole build with a part. */
async function install(): Promise<void> {
  await (await caches.open(CACHE)).put(scope, await pageWithoutSecret());
  if (self.registration.active !== null) await keep([...URLS], load);
  await self.skipWaiting();
}

/** Keeps the files that the page has loaded, then the rest. Tells the page after each step (src/ui/app/offline.ts). */
async function keepForPage({ data: loaded, ports: [page] }: MessageEvent): Promise<void> {
  try {
    await keep(
      loaded.filter((url) => URLS.has(url)),
      load,
    );
    // The page does not know which files its workers have loaded, but the browser's cache does.
    await keep([...URLS].filter(isAsset), loadFromBrowserCache);
    if ((await lacking([...URLS])).length > 0) page?.postMessage('loaded');
    await keep([...URLS], load);
    if (loaded.filter(isAsset).every((url) => URLS.has(url))) await dropOldBuilds();
    page?.postMessage('whole');
  } catch {
    page?.postMessage('failed');
  }
}

async function keep(urls: readonly string[], read: (url: string) => Promise<Response | undefined>): Promise<void> {
  const cache = await caches.open(CACHE);
  const missing = await lacking(urls);
  const isUpdate = (await caches.keys()).length > 1;
  const copy = async (): Promise<void> => {
    for (let url = missing.pop(); url !== undefined; url = missing.pop()) {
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

async function loadFromBrowserCache(url: string): Promise<Response | undefined> {
  const response = await fetch(url, { cache: 'only-if-cached', mode: 'same-origin' }).catch(() => undefined);
  return response?.ok === true ? response : undefined;
}

async function load(url: string): Promise<Response> {
  const response = await fetch(url, { cache: isAsset(url) ? 'default' : 'no-cache' });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response;
}

/** A server with a door puts its secret into the page. It must not outlive that page. */
async function pageWithoutSecret(): Promise<Response> {
  const response = await load(scope);
  const html = (await response.text()).replace(new RegExp(`<meta[^>]*${SECRET}[^>]*>`, 'g'), '');
  if (html.includes(SECRET)) throw new Error('the page still holds the secret of its door');
  const headers = new Headers(response.headers);
  for (const name of ['content-length', 'content-encoding']) headers.delete(name);
  return new Response(html, { headers });
}

/** Another tab may run an old build and load its files later. */
async function dropOldBuilds(): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (tabs.filter(({ url }) => url.startsWith(scope)).length > 1) return;
  // Caches are listed by age. A younger one belongs to an update that is being installed.
  const names = await caches.keys();
  const old = names.slice(0, Math.max(0, names.indexOf(CACHE))).filter((name) => name.startsWith(OURS));
  await Promise.all(old.map((name) => caches.delete(name)));
}

/** From the network first: a new build shows at the next reload. */
async function newestPage(request: Request): Promise<Response> {
  try {
    return await fetch(request);
  } catch (error) {
    const page = request.url.replace(/[?#].*/, '').replace(/\/index\.html$/, '/');
    const kept = await caches.match(page, { cacheName: CACHE });
    if (kept === undefined) throw error;
    return kept;
  }
}

async function keptFile(event: FetchEvent): Promise<Response> {
  const { request } = event;
  const { url } = request;
  const kept = await caches.match(url, isAsset(url) ? {} : { cacheName: CACHE });
  if (kept !== undefined) return kept;
  const response = await fetch(request);
  if (response.ok && URLS.has(url)) {
    const copy = response.clone();
    event.waitUntil(caches.open(CACHE).then((cache) => cache.put(url, copy)));
  }
  return response;
}
