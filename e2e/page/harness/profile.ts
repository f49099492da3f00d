// What the tabs of one browser profile share: storage, the clipboard and the network.
import { IDBFactory } from 'fake-indexeddb';
import { Storage } from 'happy-dom';
import { GatewayNames } from '../../../src/api/protocols/page-gateway.ts';
import { createRandom } from '../../../src/sim/random.ts';
import { clock, type Realm } from './clock.ts';
import type { Port } from './ports.ts';

export interface ProfileOptions {
  readonly viewport?: { readonly width: number; readonly height: number };
  readonly colorScheme?: 'light' | 'dark';
  readonly reducedMotion?: 'reduce' | 'no-preference';
  /** Replaces properties of `navigator`, such as `userAgent` or `storage`. */
  readonly navigator?: object;
}

/** Answers a request of the page, or throws as a network error does. */
export type Route = (url: URL, init: RequestInit | undefined) => Response | Promise<Response>;

export class Profile {
  readonly channels = new Map<Port, string>();
  readonly routes: [pattern: RegExp, route: Route][] = [];
  readonly navigator: object;
  readonly device: object;
  readonly random: () => number;
  clipboard = '';
  /** The page that a server sends for an address without a file name. */
  frontPage = (_url: URL): string => 'index';
  /** Changes the HTML of a page, as its server would. Like `npm start`, it offers a gateway, whose token the page doesn't have. */
  serve = (html: string, _url: URL): string =>
    html.replace('<head>', `$&<meta name="${GatewayNames.meta}" content="digest">`);
  openSocket = (url: string, _protocols: string[], _realm: Realm | undefined): unknown => {
    throw new Error(`Nothing listens on ${url}.`);
  };
  readonly #localStorages = new Map<string, Storage>();
  readonly #databases = new Map<string, IDBFactory>();

  constructor(name: string, { colorScheme = 'light', reducedMotion = 'no-preference', navigator }: ProfileOptions) {
    const generator = createRandom(1, name);
    this.random = () => generator.below(2 ** 30) / 2 ** 30;
    this.device = { prefersColorScheme: colorScheme, prefersReducedMotion: reducedMotion };
    this.navigator = {
      // With one processor, the page runs its cluster in the hub's thread.
      hardwareConcurrency: 1,
      vendor: 'Google Inc.',
      userActivation: { hasBeenActive: true },
      clipboard: {
        writeText: async (text: string) => void (this.clipboard = text),
        readText: async () => this.clipboard,
      },
      storage: { persisted: async () => false, persist: async () => false },
      ...navigator,
    };
  }

  localStorageOf(origin: string): Storage {
    const storage = this.#localStorages.get(origin) ?? new Storage();
    this.#localStorages.set(origin, storage);
    return storage;
  }

  /** `close` ends the connections of one page, which would otherwise block an upgrade by the next. */
  indexedDbOf(origin: string): { readonly factory: IDBFactory; close(): void } {
    const shared = this.#databases.get(origin) ?? new IDBFactory();
    this.#databases.set(origin, shared);
    const connections: IDBDatabase[] = [];
    const open = (name: string, version?: number): IDBOpenDBRequest => {
      const request = shared.open(name, version);
      request.addEventListener('success', () => connections.push(request.result));
      return request;
    };
    return {
      factory: Object.assign(Object.create(shared), { open }),
      close: () => connections.forEach((connection) => connection.close()),
    };
  }

  async fetch(url: URL, init: RequestInit | undefined, realm: Realm): Promise<Response> {
    await new Promise<void>((resolve) => clock.after(realm, 1, resolve));
    const route = this.routes.findLast(([pattern]) => pattern.test(url.href))?.[1];
    if (route === undefined) throw new TypeError('Failed to fetch');
    return route(url, init);
  }
}
