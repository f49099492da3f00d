// Loads one of the project's pages into happy-dom, as a browser would: with its real scripts, hub, storage and address.
import { resolveObjectURL } from 'node:buffer';
import { readFileSync } from 'node:fs';
import * as indexedDb from 'fake-indexeddb';
import { GlobalWindow } from 'happy-dom';
import type { Address, NavigationType } from './address.ts';
import { clock, timersOf, type Realm } from './clock.ts';
import { getComputedStyle } from './dom.ts';
import type * as Driver from './in-page/driver.ts';
import { compile, createLoader, type Scope } from './modules.ts';
import { broadcastChannelOf, FinalizationRegistry, MessageChannel } from './ports.ts';
import type { Profile } from './profile.ts';
import { workerClassOf, type PageRealm } from './workers.ts';

/** What a page gets from its tab. */
export interface Surroundings {
  readonly address: Address;
  readonly profile: Profile;
  readonly sessionStorage: object;
  readonly viewport: { readonly width: number; readonly height: number };
  /** Sources of functions that run before the page's own scripts. */
  readonly initScripts: readonly string[];
  confirm(message: string): boolean;
  download(name: string, content: Pick<Blob, 'arrayBuffer'>): void;
  openTab(url: URL): void;
  reportRequest(url: URL): void;
  reportError(error: unknown): void;
}

export interface RenderedApp extends PageRealm {
  readonly window: Window & typeof globalThis;
  readonly driver: typeof Driver;
  /** Evaluates an expression among the page's globals. */
  evaluate(source: string): unknown;
  unload(): void;
}

/** Browsers draw more often, but nothing is painted here. */
export const FRAME_MS = 40;
const SCRIPT = /<script.*?<\/script>/gs;

class PerformanceNavigationTiming {
  readonly type: NavigationType;
  readonly name: string;

  constructor(type: NavigationType, name: string) {
    this.type = type;
    this.name = name;
  }
}

let load: ReturnType<typeof createLoader> | undefined;

export function renderApp(tab: Surroundings, type: NavigationType): RenderedApp {
  const { url } = tab.address;
  const entry = /(\w+)\.html$/.exec(url.pathname)?.[1] ?? tab.profile.frontPage(url);
  const happy = new GlobalWindow({
    url: url.href,
    ...tab.viewport,
    settings: { disableCSSFileLoading: true, handleDisabledFileLoadingAsSuccess: true, device: tab.profile.device },
  });
  const window = happy as unknown as RenderedApp['window'];
  const scope = happy as unknown as Scope;
  const workers = new Set<Realm>();
  const realm: PageRealm = {
    isAlive: true,
    workers,
    reportError: (error) =>
      void window.dispatchEvent(new window.ErrorEvent('error', { error, message: String(error) })),
    openSocket: (address, protocols) => tab.profile.openSocket(address, protocols, clock.current),
  };
  const databases = tab.profile.indexedDbOf(url.origin);
  for (const [name, value] of Object.entries({
    ...globalsOf(tab, realm, window, type),
    indexedDB: databases.factory,
  }))
    Object.defineProperty(window, name, { value, writable: true, configurable: true, enumerable: true });
  for (const [name, value] of Object.entries(tab.profile.navigator))
    Object.defineProperty(window.navigator, name, { value, configurable: true });

  window.addEventListener('error', ({ error }) => error !== null && tab.reportError(error));
  window.addEventListener('download', (event) => {
    const { name, url: blobUrl } = (event as CustomEvent).detail;
    tab.download(name, resolveObjectURL(blobUrl) ?? new Blob());
  });
  window.document.write(tab.profile.serve(readFileSync(`${entry}.html`, 'utf8').replace(SCRIPT, ''), url));
  Object.assign(window.document, { fonts: Object.assign(new EventTarget(), { ready: Promise.resolve() }) });

  const names = Object.getOwnPropertyNames(window).filter((name) => name !== 'eval' && name !== 'undefined');
  const evaluate = (source: string): unknown =>
    compile(
      source,
      Object.getOwnPropertyNames(window).filter((name) => name !== 'eval'),
    )(scope);
  for (const script of tab.initScripts) evaluate(script);
  load ??= createLoader(names);
  const modules = new Map<string, object>();
  const driver = load('driver.js', scope, modules) as typeof Driver;
  clock.after(realm, 0, () => load?.(`${entry}.js`, scope, modules));

  return Object.assign(realm, {
    window,
    driver,
    evaluate,
    unload() {
      clock.current = realm;
      Object.defineProperties(window.document, { hidden: { value: true }, visibilityState: { value: 'hidden' } });
      for (const event of ['beforeunload', 'pagehide']) window.dispatchEvent(new window.Event(event));
      window.document.dispatchEvent(new window.Event('visibilitychange', { bubbles: true }));
      for (const each of [realm, ...workers]) each.isAlive = false;
      databases.close();
      void happy.happyDOM.close();
    },
  });
}

function globalsOf(tab: Surroundings, realm: PageRealm, window: RenderedApp['window'], type: NavigationType): Scope {
  const timers = timersOf(() => realm);
  const matchMedia = window.matchMedia.bind(window);
  const loadedAt = clock.now;
  const now = (): number => clock.now - loadedAt;
  const { address, profile } = tab;
  const navigation = new PerformanceNavigationTiming(type, address.url.href);

  /** Reports each element once, as a browser does when it starts observing. */
  class Observer {
    readonly #tell: (entries: object[], observer: Observer) => void;
    readonly #timers = new Map<Element, number>();

    constructor(tell: (entries: object[]) => void) {
      this.#tell = tell;
    }

    observe(target: Element): void {
      const report = (): void => {
        const box = target.getBoundingClientRect();
        const sizes = [{ inlineSize: box.width, blockSize: box.height }];
        const seen = { isIntersecting: true, intersectionRatio: 1, intersectionRect: box, boundingClientRect: box };
        this.#tell([{ target, contentRect: box, borderBoxSize: sizes, contentBoxSize: sizes, ...seen }], this);
      };
      this.#timers.set(target, timers.setTimeout(report));
    }

    unobserve(target: Element): void {
      timers.clearTimeout(this.#timers.get(target) ?? 0);
    }

    disconnect(): void {
      for (const target of this.#timers.keys()) this.unobserve(target);
    }
  }

  return {
    // Node's own classes survive `structuredClone`.
    ...{ Blob, File, URL, URLSearchParams, AbortController, DOMException, Response, structuredClone },
    ...Object.fromEntries(Object.entries(indexedDb).filter(([name]) => name.startsWith('IDB'))),
    ...timers,
    queueMicrotask: (run: () => void) => void Promise.resolve().then(() => realm.isAlive && run()),
    window,
    self: window,
    globalThis: window,
    process: undefined,
    Buffer: undefined,
    OffscreenCanvas: undefined,
    visualViewport: null,
    PerformanceNavigationTiming,
    Path2D: function () {
      return window.document.createElement('canvas').getContext('2d');
    },
    isSecureContext: ['127.0.0.1', 'localhost'].includes(address.url.hostname) || address.url.protocol === 'https:',
    performance: {
      now,
      mark: () => undefined,
      getEntriesByType: (wanted: string) => (wanted === 'navigation' ? [navigation] : []),
    },
    requestAnimationFrame: (run: (time: number) => void) =>
      timers.setTimeout(() => run(now()), FRAME_MS - (now() % FRAME_MS)),
    cancelAnimationFrame: timers.clearTimeout,
    Math: Object.create(Math, { random: { value: profile.random } }),
    crypto: { getRandomValues: (array: Uint8Array) => array.set(array.map(() => profile.random() * 2 ** 32)) ?? array },
    location: address.location(),
    history: address.history(),
    open(url: string, target?: string) {
      if (target === '_self') address.open(url);
      else tab.openTab(new URL(url, address.url));
    },
    confirm: tab.confirm,
    reportError: realm.reportError,
    localStorage: profile.localStorageOf(address.url.origin),
    sessionStorage: tab.sessionStorage,
    fetch(target: string | URL, init?: RequestInit) {
      const url = new URL(target, address.url);
      tab.reportRequest(url);
      return profile.fetch(url, init, realm);
    },
    WebSocket: Object.assign(
      function (url: string, protocols: string[]) {
        return profile.openSocket(url, protocols, realm);
      },
      { CONNECTING: 0, OPEN: 1, CLOSING: 2, CLOSED: 3 },
    ),
    Worker: workerClassOf(realm),
    MessageChannel,
    FinalizationRegistry,
    BroadcastChannel: broadcastChannelOf(realm, profile.channels),
    ResizeObserver: Observer,
    IntersectionObserver: Observer,
    getComputedStyle,
    // happy-dom misreads a list of ranges, such as the query for a phone.
    matchMedia(query: string) {
      const lists = query.split(',').map((part) => matchMedia(part.trim()));
      return lists.find(({ matches }) => matches) ?? lists[0];
    },
  };
}
