// A tab's address bar and its history.

export type NavigationType = 'navigate' | 'reload' | 'back_forward';

interface Entry {
  url: URL;
  state: unknown;
  /** Entries with the same number belong to one load of a page. */
  readonly document: number;
}

interface Tab {
  load(type: NavigationType): void;
  /** The address has changed within the loaded page. */
  changed(oldUrl: URL, state: unknown): void;
}

const withoutHash = ({ href }: URL): string => href.replace(/#.*/, '');

export class Address {
  readonly #tab: Tab;
  readonly #entries: Entry[] = [{ url: new URL('about:blank'), state: null, document: 0 }];
  #index = 0;
  #documents = 0;

  constructor(tab: Tab) {
    this.#tab = tab;
  }

  get #entry(): Entry {
    return this.#entries[this.#index] as Entry;
  }

  get url(): URL {
    return this.#entry.url;
  }

  open(address: string | URL, replaces = false): void {
    const { url: old, document } = this.#entry;
    const url = new URL(address, old.protocol === 'about:' ? undefined : old);
    const staysOnPage = url.href.includes('#') && withoutHash(url) === withoutHash(old);
    this.#add(
      { url, state: null, document: staysOnPage ? document : ++this.#documents },
      replaces || url.href === old.href,
    );
    if (staysOnPage) this.#tab.changed(old, null);
    else this.#tab.load('navigate');
  }

  go(steps: number): void {
    const from = this.#entry;
    if (this.#entries[this.#index + steps] === undefined) return;
    this.#index += steps;
    if (this.#entry.document === from.document) this.#tab.changed(from.url, this.#entry.state);
    else this.#tab.load('back_forward');
  }

  #add(entry: Entry, replaces: boolean): void {
    if (replaces) this.#entries[this.#index] = entry;
    else this.#entries.splice(++this.#index, Infinity, entry);
  }

  location(): object {
    const location = {
      assign: (url: string) => this.open(url),
      replace: (url: string) => this.open(url, true),
      reload: () => this.#tab.load('reload'),
      toString: () => this.url.href,
    };
    for (const part of [
      'href',
      'origin',
      'protocol',
      'host',
      'hostname',
      'port',
      'pathname',
      'search',
      'hash',
    ] as const)
      Object.defineProperty(location, part, {
        get: () => this.url[part],
        set: (value: string) =>
          this.open(part === 'href' ? value : Object.assign(new URL(this.url), { [part]: value })),
      });
    return location;
  }

  history(): object {
    const change = (replaces: boolean) => (state: unknown, _title: string, url?: string | URL) =>
      this.#add({ url: new URL(url ?? this.url, this.url), state, document: this.#entry.document }, replaces);
    const history = {
      pushState: change(false),
      replaceState: change(true),
      back: () => this.go(-1),
      forward: () => this.go(1),
    };
    return Object.defineProperties(history, {
      state: { get: () => this.#entry.state },
      length: { get: () => this.#entries.length },
    });
  }
}
