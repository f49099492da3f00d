// The parts of Playwright's Browser, BrowserContext and Page that page tests use, so that both levels share their helpers.
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Storage } from 'happy-dom';
import { must } from '../../../src/lib/assert.ts';
import { dropStandbyTimer } from '../../standby.ts';
import { Address, type NavigationType } from './address.ts';
import { clock } from './clock.ts';
import { Finder } from './locator.ts';
import { Profile, type ProfileOptions, type Route } from './profile.ts';
import { FRAME_MS, renderApp, type RenderedApp } from './render-app.ts';

const BASE_URL = 'http://127.0.0.1:4398/';
/** The time between two actions of the user. As in a browser, the page gets a frame in between. */
const ACTION_MS = FRAME_MS + 2;

// eslint-disable-next-line @typescript-eslint/no-unsafe-function-type -- Only its source is used.
const callOf = (script: Function | string, argument: unknown): string =>
  typeof script === 'string' ? `(() => { ${script} })()` : `(${script})(${JSON.stringify(argument)})`;

export class Browser {
  readonly contexts: Context[] = [];
  /** Errors that no page caught. They fail the test, so a test that causes one must remove it. */
  readonly errors: unknown[] = [];
  /** A folder for the test's files, which is deleted afterwards. */
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  async newContext(options: ProfileOptions = {}): Promise<Context> {
    const context = new Context(this, options);
    this.contexts.push(context);
    return context;
  }

  async newPage(options?: ProfileOptions): Promise<Page> {
    return (await this.newContext(options)).newPage();
  }
}

export class Context extends EventEmitter {
  readonly browser: Browser;
  readonly profile: Profile;
  readonly options: ProfileOptions;
  readonly initScripts = [callOf(dropStandbyTimer, undefined)];
  readonly tabs = new Set<Page>();

  constructor(browser: Browser, options: ProfileOptions) {
    super();
    this.browser = browser;
    this.options = options;
    this.profile = new Profile(`profile ${browser.contexts.length}`, options);
  }

  async newPage(): Promise<Page> {
    return new Page(this);
  }

  async addInitScript(script: (argument: never) => unknown, argument?: unknown): Promise<void> {
    this.initScripts.push(callOf(script, argument));
  }

  /** Unlike Playwright's, the handler returns a `Response`. A request without a route fails, as if the computer were offline. */
  route(pattern: RegExp, route: Route): void {
    this.profile.routes.push([pattern, route]);
  }

  async waitForEvent(name: 'page'): Promise<Page> {
    return (await clock.wait(once(this, name), `a new tab`))[0];
  }

  async close(): Promise<void> {
    for (const tab of this.tabs) await tab.close();
  }
}

export class Page extends Finder {
  readonly #context: Context;
  readonly #events = new EventEmitter();
  readonly #sessionStorage = new Storage();
  readonly #initScripts: string[] = [];
  readonly #address = new Address({
    load: (type) => clock.after(undefined, 0, () => this.#load(type)),
    changed: (oldUrl, state) => {
      const { window } = this.app;
      const newURL = this.url();
      clock.after(this.app, 0, () => {
        window.dispatchEvent(Object.assign(new window.Event('popstate'), { state }));
        if (newURL !== oldUrl.href)
          window.dispatchEvent(new window.HashChangeEvent('hashchange', { oldURL: oldUrl.href, newURL }));
      });
    },
  });
  #viewport: { readonly width: number; readonly height: number };
  #app: RenderedApp | undefined;

  constructor(context: Context) {
    super('');
    this.#context = context;
    this.#viewport = context.options.viewport ?? { width: 1280, height: 720 };
    context.tabs.add(this);
  }

  override page(): Page {
    return this;
  }

  get app(): RenderedApp {
    return must(this.#app, 'the tab has no page');
  }

  context(): Context {
    return this.#context;
  }

  url(): string {
    return this.#address.url.href;
  }

  goto(address: string): Promise<void> {
    this.#address.open(new URL(address, BASE_URL));
    return clock.pass(ACTION_MS);
  }

  reload(): Promise<void> {
    clock.after(undefined, 0, () => this.#load('reload'));
    return clock.pass(ACTION_MS);
  }

  goBack(): Promise<void> {
    this.#address.go(-1);
    return clock.pass(ACTION_MS);
  }

  goForward(): Promise<void> {
    this.#address.go(1);
    return clock.pass(ACTION_MS);
  }

  async close(): Promise<void> {
    this.#unload();
    this.#context.tabs.delete(this);
  }

  /** Takes effect when the next page loads. */
  async setViewportSize(viewport: { readonly width: number; readonly height: number }): Promise<void> {
    this.#viewport = viewport;
  }

  async addInitScript(script: (argument: never) => unknown, argument?: unknown): Promise<void> {
    this.#initScripts.push(callOf(script, argument));
  }

  /** The function sees the page's globals, but no variables of the test. */
  evaluate<T, A>(script: (argument: A) => T, argument?: A): Promise<Awaited<T>> {
    return this.inPage((app) => (app.evaluate(String(script)) as typeof script)(argument as A));
  }

  /** Runs a function as a task of the page, and lets time pass until it has finished. */
  inPage<T>(run: (app: RenderedApp) => T): Promise<Awaited<T>> {
    // The tab may load another page before this task's turn.
    const start = async (): Promise<T> => {
      const { app } = this;
      clock.current = app;
      return run(app);
    };
    const result = new Promise<T>((resolve) => clock.after(undefined, 0, () => resolve(start())));
    return clock.wait(result, 'a function in the page') as Promise<Awaited<T>>;
  }

  /** As `inPage`, and then gives the page time to react. */
  async act(run: (app: RenderedApp) => unknown): Promise<void> {
    await this.inPage(run);
    await clock.pass(ACTION_MS);
  }

  readonly keyboard = {
    press: (keys: string) => this.act(({ driver }) => driver.press(keys)),
    insertText: (text: string) => this.act(({ driver }) => driver.insertText(text)),
    type: async (text: string) => {
      for (const key of text) await this.inPage(({ driver }) => driver.press(key === '\n' ? 'Enter' : key));
      await clock.pass(ACTION_MS);
    },
  };

  /** Changes the date for all pages of the test. */
  readonly clock = {
    setFixedTime: async (date: number) => void (clock.fixedDate = date),
  };

  /** Whether the page would ask the user before it closes. */
  warnsBeforeUnload(): Promise<boolean> {
    return this.inPage(({ window }) => !window.dispatchEvent(new window.Event('beforeunload', { cancelable: true })));
  }

  /** The page's running workers. */
  workers(): readonly unknown[] {
    return [...this.app.workers];
  }

  /** The events are `dialog`, `download`, `pageerror` and `request`, which only `fetch` causes. */
  on(name: string, listener: (value: never) => void): void {
    this.#events.on(name, listener as () => void);
  }

  once(name: string, listener: (value: never) => void): void {
    this.#events.once(name, listener as () => void);
  }

  async waitForEvent(name: string): Promise<unknown> {
    return (await clock.wait(once(this.#events, name), `the event ${name}`))[0];
  }

  #unload(): void {
    this.#app?.unload();
    this.#app = undefined;
  }

  #load(type: NavigationType): void {
    this.#unload();
    if (this.#address.url.protocol === 'about:') return;
    const context = this.#context;
    this.#app = renderApp(
      {
        address: this.#address,
        profile: context.profile,
        sessionStorage: this.#sessionStorage,
        viewport: this.#viewport,
        initScripts: [...context.initScripts, ...this.#initScripts],
        confirm: (text) => {
          let isAccepted = false;
          this.#events.emit('dialog', {
            message: () => text,
            accept: () => (isAccepted = true),
            dismiss: () => undefined,
          });
          return isAccepted;
        },
        download: (name, content) => void clock.hold(this.#save(name, content)),
        openTab: (url) => {
          const tab = new Page(context);
          tab.#address.open(url);
          clock.after(undefined, ACTION_MS, () => context.emit('page', tab));
        },
        reportRequest: (url) => this.#events.emit('request', { url: () => url.href }),
        reportError: (error) => {
          context.browser.errors.push(error);
          this.#events.emit('pageerror', error);
        },
      },
      type,
    );
  }

  async #save(name: string, content: Pick<Blob, 'arrayBuffer'>): Promise<void> {
    const bytes = Buffer.from(await content.arrayBuffer());
    const path = join(mkdtempSync(join(this.#context.browser.folder, 'download-')), name);
    writeFileSync(path, bytes);
    this.#events.emit('download', {
      suggestedFilename: () => name,
      path: async () => path,
      saveAs: async (to: string) => writeFileSync(to, bytes),
    });
  }
}
