// Playwright's `expect`, on the test's clock. vite.config.ts puts this file in the place of `@playwright/test`, so the helpers in e2e/ work
// at both levels.
import { expect as expectValue } from 'vitest';
import { must } from '../../../src/lib/assert.ts';
import { clock } from './clock.ts';
import { Locator } from './locator.ts';
import { Page } from './page.ts';

type Text = string | RegExp;
type Options = { readonly timeout?: number; readonly message?: string };
/** Returns whether the expectation holds, and what the page has instead. */
type Matcher = (locator: Locator, ...expected: never[]) => readonly [holds: boolean, actual?: unknown];

const tidy = (text: string): string => text.replaceAll('\u200b', '').replace(/\s+/g, ' ').trim();

function matches(actual: string, expected: Text, isPart = false): boolean {
  if (expected instanceof RegExp) return expected.test(actual);
  return isPart ? tidy(actual).includes(tidy(expected)) : tidy(actual) === tidy(expected);
}

/** As in Playwright, a missing element fails the expectation even after `not`. */
function required(locator: Locator): HTMLElement {
  const element = locator.element();
  if (element === undefined) throw new Error(`Nothing matches ${locator}`);
  return element;
}

const textMatcher =
  (isPart: boolean): Matcher =>
  (locator, expected: Text | readonly Text[]) => {
    if (!Array.isArray(expected)) {
      const { textContent } = required(locator);
      return [matches(textContent, expected as Text, isPart), textContent];
    }
    const texts = locator.elements().map(({ textContent }) => textContent);
    let found = 0;
    for (const text of texts) if (found < expected.length && matches(text, expected[found], isPart)) found++;
    return [found === expected.length && (isPart || texts.length === found), texts];
  };

const propertyMatcher =
  (read: (element: HTMLElement, locator: Locator) => string): Matcher =>
  (locator, expected: Text) => {
    const actual = read(required(locator), locator);
    return [matches(actual, expected), actual];
  };

const driverOf = (locator: Locator) => locator.page().app.driver;

const MATCHERS: Record<string, Matcher> = {
  toBeAttached: (locator) => [locator.element() !== undefined],
  toBeVisible: (locator) => [locator.element()?.checkVisibility() === true],
  toBeHidden: (locator) => [locator.element()?.checkVisibility() !== true],
  toBeDisabled: (locator) => [driverOf(locator).isDisabled(required(locator))],
  toBeEnabled: (locator) => [!driverOf(locator).isDisabled(required(locator))],
  toBeChecked: (locator) => [driverOf(locator).isChecked(required(locator))],
  toBeEmpty: (locator) => [tidy(required(locator).textContent) === '', required(locator).textContent],
  toBeFocused(locator) {
    const { activeElement } = locator.page().app.window.document;
    return [activeElement === required(locator), activeElement?.outerHTML.slice(0, 200)];
  },
  toHaveCount: (locator, count: number) => [locator.elements().length === count, locator.elements().length],
  toHaveText: textMatcher(false),
  toContainText: textMatcher(true),
  toHaveValue(locator, expected: Text) {
    const { value } = required(locator) as HTMLInputElement;
    return [expected instanceof RegExp ? expected.test(value) : value === expected, value];
  },
  toHaveAccessibleName: propertyMatcher((element, locator) => driverOf(locator).nameOf(element)),
  toHaveAccessibleDescription: propertyMatcher((element, locator) => driverOf(locator).descriptionOf(element)),
  toHaveAttribute(locator, name: string, expected?: Text) {
    const actual = required(locator).getAttribute(name);
    return [actual !== null && (expected === undefined || matches(actual, expected)), actual];
  },
};

type Check = (name: string, isNot: boolean, args: unknown[]) => unknown;

/** An object with any matcher, and with `not`. Each matcher retries its check, and fails with the line that called it. */
function retrying(check: Check, options: Options = {}, isNot = false): object {
  const matcher =
    (name: string) =>
    async (...args: unknown[]) => {
      const { stack = '' } = new Error();
      const { timeout = options.timeout } = (args.at(-1) ?? {}) as Options;
      await clock
        .retry(() => check(name, isNot, args), timeout)
        .catch((error: Error) => {
          error.stack = `${error.message}\n${stack.split('\n').slice(2).join('\n')}`;
          throw error;
        });
    };
  return new Proxy({}, { get: (_, name) => (name === 'not' ? retrying(check, options, true) : matcher(String(name))) });
}

function expectLocator(locator: Locator, message = ''): object {
  return retrying((name, isNot, args) => {
    const matcher = MATCHERS[name];
    if (matcher === undefined)
      throw new Error(`Page tests have no ${name}. A check that needs it belongs in a browser.`);
    const [holds, actual] = matcher(locator, ...(args as never[]));
    if (holds !== isNot) return;
    const found = actual === undefined ? '' : `\nFound: ${JSON.stringify(actual)}`;
    throw new Error(`${message} expect(${locator})${isNot ? '.not' : ''}.${name}(${args.join(', ')})${found}`);
  });
}

function poll(read: () => unknown, options: Options | string = {}): object {
  const settings = typeof options === 'string' ? { message: options } : options;
  return retrying(async (name, isNot, args) => {
    const assertion = expectValue(await read(), settings.message);
    const matchers = isNot ? assertion.not : assertion;
    Reflect.apply(Reflect.get(matchers, name), matchers, args);
  }, settings);
}

function expectPage(page: Page): object {
  const readers: Record<string, () => string> = {
    toHaveURL: () => page.url(),
    toHaveTitle: () => page.app.window.document.title,
  };
  return retrying((name, isNot, [expected]) => {
    const actual = must(readers[name], `Page tests have no ${name}.`)();
    if (matches(actual, expected as Text) === isNot) throw new Error(`${name}(${expected}) found ${actual}`);
  });
}

function expectAny(subject: unknown, message?: string): unknown {
  if (subject instanceof Locator) return expectLocator(subject, message);
  if (subject instanceof Page) return expectPage(subject);
  const assertion = expectValue(subject, message);
  if (typeof subject !== 'function') return assertion;
  return Object.assign(assertion, {
    toPass: (options?: Options) => clock.retry(subject as () => unknown, options?.timeout),
  });
}

export const expect = Object.assign(expectAny, expectValue, { poll });
