// The parts of Playwright's Locator that page tests use. ivya, which is Playwright's selector engine, finds the elements.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as ivya from 'ivya';
import { clock } from './clock.ts';
import { modalOf } from './dom.ts';
import type { Page } from './page.ts';
import type { RenderedApp } from './render-app.ts';

type Text = string | RegExp;
type Exact = { readonly exact?: boolean };
type Upload = string | { readonly name: string; readonly mimeType: string; readonly buffer: Buffer };

interface Filter {
  readonly hasText?: Text;
  readonly hasNotText?: Text;
  readonly has?: Locator;
  readonly hasNot?: Locator;
  readonly visible?: boolean;
}

const textPattern = (text: Text): string => ivya.getByTextSelector(text).replace('internal:text=', '');

/** Makes locators for the elements inside a page or inside another locator. */
export abstract class Finder {
  readonly selector: string;

  constructor(selector: string) {
    this.selector = selector;
  }

  abstract page(): Page;

  locator(inner: string | Locator, filter: Filter = {}): Locator {
    const part = typeof inner === 'string' ? inner : `internal:chain=${JSON.stringify(inner.selector)}`;
    return this.narrow(part).filter(filter);
  }

  getByRole(role: string, options?: object): Locator {
    return this.narrow(ivya.getByRoleSelector(role, options));
  }

  getByText(text: Text, options?: Exact): Locator {
    return this.narrow(ivya.getByTextSelector(text, options));
  }

  getByLabel(text: Text, options?: Exact): Locator {
    return this.narrow(ivya.getByLabelSelector(text, options));
  }

  getByTitle(text: Text, options?: Exact): Locator {
    return this.narrow(ivya.getByTitleSelector(text, options));
  }

  getByPlaceholder(text: Text, options?: Exact): Locator {
    return this.narrow(ivya.getByPlaceholderSelector(text, options));
  }

  /** Only for reading the page in the laptop's browser. Its links, its forms and the sanitizer need a real browser. */
  frameLocator(selector: string): Finder {
    return this.narrow(selector, 'internal:control=enter-frame');
  }

  protected narrow(...parts: readonly (string | false)[]): Locator {
    return new Locator(this.page(), [this.selector, ...parts].filter(Boolean).join(' >> '));
  }
}

export class Locator extends Finder {
  readonly #page: Page;

  constructor(page: Page, selector: string) {
    super(selector);
    this.#page = page;
  }

  page(): Page {
    return this.#page;
  }

  override toString(): string {
    return ivya.asLocator('javascript', this.selector);
  }

  filter({ hasText, hasNotText, has, hasNot, visible }: Filter): Locator {
    return this.narrow(
      hasText !== undefined && `internal:has-text=${textPattern(hasText)}`,
      hasNotText !== undefined && `internal:has-not-text=${textPattern(hasNotText)}`,
      has !== undefined && `internal:has=${JSON.stringify(has.selector)}`,
      hasNot !== undefined && `internal:has-not=${JSON.stringify(hasNot.selector)}`,
      visible !== undefined && `visible=${visible}`,
    );
  }

  and(other: Locator): Locator {
    return this.narrow(`internal:and=${JSON.stringify(other.selector)}`);
  }

  or(other: Locator): Locator {
    return this.narrow(`internal:or=${JSON.stringify(other.selector)}`);
  }

  nth(index: number): Locator {
    return this.narrow(`nth=${index}`);
  }

  first(): Locator {
    return this.nth(0);
  }

  last(): Locator {
    return this.nth(-1);
  }

  /** The elements that match right now. */
  elements(): HTMLElement[] {
    return this.#page.app.driver.find(this.selector);
  }

  /** The only match, if there is any. */
  element(): HTMLElement | undefined {
    const all = this.elements();
    if (all.length <= 1) return all[0];
    const found = all.slice(0, 5).map(({ outerHTML }) => outerHTML.slice(0, 200));
    throw new Error(`${this} matches ${all.length} elements:\n${found.join('\n')}`);
  }

  async count(): Promise<number> {
    return this.elements().length;
  }

  async all(): Promise<Locator[]> {
    return this.elements().map((_, index) => this.nth(index));
  }

  async allTextContents(): Promise<string[]> {
    return this.elements().map(({ textContent }) => textContent);
  }

  async isVisible(): Promise<boolean> {
    return this.element()?.checkVisibility() === true;
  }

  async textContent(): Promise<string> {
    return (await this.#attached()).textContent;
  }

  async innerText(): Promise<string> {
    return (await this.#attached()).innerText;
  }

  async inputValue(): Promise<string> {
    return ((await this.#attached()) as HTMLInputElement).value;
  }

  async getAttribute(name: string): Promise<string | null> {
    return (await this.#attached()).getAttribute(name);
  }

  async boundingBox(): Promise<DOMRect> {
    return (await this.#attached()).getBoundingClientRect();
  }

  async waitFor({ state = 'visible' }: { readonly state?: 'attached' | 'detached' | 'visible' | 'hidden' } = {}) {
    await clock.retry(() => {
      const element = this.element();
      const isVisible = element?.checkVisibility() === true;
      const holds = { attached: element !== undefined, detached: !element, visible: isVisible, hidden: !isVisible };
      if (!holds[state]) throw new Error(`${this} isn't ${state}`);
    });
  }

  async evaluate<T, A>(script: (element: HTMLElement, argument: A) => T, argument?: A): Promise<Awaited<T>> {
    const element = await this.#attached();
    return this.#page.inPage((app) => (app.evaluate(String(script)) as typeof script)(element, argument as A));
  }

  evaluateAll<T, A>(script: (elements: HTMLElement[], argument: A) => T, argument?: A): Promise<Awaited<T>> {
    return this.#page.inPage((app) => (app.evaluate(String(script)) as typeof script)(this.elements(), argument as A));
  }

  click(options: { readonly button?: string; readonly force?: boolean } = {}): Promise<void> {
    return this.#act(({ driver }, element) => driver.click(element, options.button), options.force !== true);
  }

  dblclick(): Promise<void> {
    return this.#act(({ driver }, element) => driver.user.dblClick(element));
  }

  hover(): Promise<void> {
    return this.#act(({ driver }, element) => driver.user.hover(element), false);
  }

  focus(): Promise<void> {
    return this.#act((_, element) => element.focus(), false);
  }

  async press(keys: string): Promise<void> {
    await this.focus();
    await this.#page.keyboard.press(keys);
  }

  async pressSequentially(text: string): Promise<void> {
    await this.focus();
    await this.#page.keyboard.type(text);
  }

  fill(text: string): Promise<void> {
    return this.#act(({ driver }, element) => driver.fill(element, text));
  }

  check(): Promise<void> {
    return this.#setChecked(true);
  }

  uncheck(): Promise<void> {
    return this.#setChecked(false);
  }

  async selectOption(option: string | { readonly label: string } | { readonly index: number }): Promise<void> {
    const wanted = typeof option === 'string' ? option : Object.values(option)[0];
    await clock.retry(() => this.#page.app.driver.optionOf(this.#required() as HTMLSelectElement, wanted));
    await this.#act(({ driver }, element) => driver.select(element as HTMLSelectElement, wanted));
  }

  setInputFiles(uploads: Upload | readonly Upload[]): Promise<void> {
    const files = [uploads].flat().flatMap((upload) => {
      if (typeof upload === 'string') return filesAt(upload);
      return new File([new Uint8Array(upload.buffer)], upload.name, { type: upload.mimeType });
    });
    return this.#act(({ driver }, element) => driver.upload(element, files), false);
  }

  async #setChecked(isChecked: boolean): Promise<void> {
    if (((await this.#attached()) as HTMLInputElement).checked !== isChecked) await this.click();
  }

  #attached(): Promise<HTMLElement> {
    return clock.retry(() => this.#required());
  }

  #required(): HTMLElement {
    const element = this.element();
    if (element === undefined) throw new Error(`Nothing matches ${this}`);
    return element;
  }

  /** Finds the element in the task that acts on it, so that the page can't replace it in between. */
  async #act(action: (app: RenderedApp, element: HTMLElement) => unknown, mustBeUsable = true): Promise<void> {
    const start = (app: RenderedApp) => {
      const element = this.#required();
      const obstacle = mustBeUsable && obstacleOf(element, app);
      if (obstacle) throw new Error(`${this} ${obstacle}`);
      return { done: (async () => action(app, element))() };
    };
    const { done } = await clock.retry(() => this.#page.inPage(start));
    await Promise.all([done, this.#page.act(() => undefined)]);
  }
}

/** A file, or all files in a folder. `folder` is the path from the folder that the user has chosen. */
function filesAt(path: string, folder = ''): File[] {
  const name = basename(path);
  if (statSync(path).isDirectory())
    return readdirSync(path).flatMap((entry) => filesAt(join(path, entry), `${folder}${name}/`));
  return [Object.assign(new File([readFileSync(path)], name), { webkitRelativePath: folder && folder + name })];
}

function obstacleOf(element: HTMLElement, { driver, window }: RenderedApp): string | undefined {
  if (!element.checkVisibility()) return 'is hidden';
  if (driver.isDisabled(element)) return 'is disabled';
  const isInert = modalOf(window.document)?.contains(element) === false || element.closest('[inert]') !== null;
  return isInert ? 'is inert' : undefined;
}
