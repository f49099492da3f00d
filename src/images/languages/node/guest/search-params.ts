import { Buffer } from './buffer.ts';
import { INSPECT, inspect } from './inspect.ts';
import { isObject } from './values.ts';

type Pair = [string, string];

/** Replaces the characters that `unsafe` matches by their bytes. */
export const percentEncoded = (text: string, unsafe: RegExp): string =>
  text.replace(unsafe, (found) => Buffer.from(found).toString('hex').toUpperCase().replace(/../g, '%$&'));

/** Unlike decodeURIComponent, it accepts every text. */
export const percentDecoded = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (found) => Buffer.from(found.replaceAll('%', ''), 'hex').toString());

const formEncoded = (text: string): string => percentEncoded(text, /[^\w*. -]+/g).replaceAll(' ', '+');

function pairsOf(query: string): Pair[] {
  return query
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const [name = '', ...value] = part.replaceAll('+', ' ').split('=');
      return [percentDecoded(name), percentDecoded(value.join('='))];
    });
}

/** The place of the query of parameters that belong to a URL. */
export const owners = new WeakMap<URLSearchParams, { query: string }>();

export class URLSearchParams {
  #own: Pair[];

  constructor(given: unknown = '') {
    if (!isObject(given)) this.#own = pairsOf(String(given ?? '').replace(/^\?/, ''));
    else {
      const pairs: readonly (readonly unknown[])[] =
        Symbol.iterator in given ? Reflect.apply(Array.from, Array, [given]) : Object.entries(given);
      this.#own = pairs.map(([name, value]) => [String(name), String(value)]);
    }
  }

  get #pairs(): Pair[] {
    const owner = owners.get(this);
    return owner === undefined ? this.#own : pairsOf(owner.query);
  }

  #store(pairs: Pair[]): void {
    this.#own = pairs;
    const owner = owners.get(this);
    if (owner !== undefined) owner.query = pairs.map((pair) => pair.map(formEncoded).join('=')).join('&');
  }

  get size(): number {
    return this.#pairs.length;
  }

  get(name: string): string | null {
    return this.getAll(name)[0] ?? null;
  }

  getAll(name: string): string[] {
    return this.#pairs.filter(([key]) => key === String(name)).map(([, value]) => value);
  }

  has(name: string, value?: string): boolean {
    return this.getAll(name).some((found) => value === undefined || found === String(value));
  }

  append(name: string, value: unknown): void {
    this.#store([...this.#pairs, [String(name), String(value)]]);
  }

  set(name: string, value: unknown): void {
    const pairs = this.#pairs;
    const at = pairs.findIndex(([key]) => key === String(name));
    const others = pairs.filter(([key]) => key !== String(name));
    this.#store(others.toSpliced(at < 0 ? others.length : at, 0, [String(name), String(value)]));
  }

  delete(name: string, value?: string): void {
    const isKept = ([key, found]: Pair): boolean =>
      key !== String(name) || (value !== undefined && found !== String(value));
    this.#store(this.#pairs.filter(isKept));
  }

  sort(): void {
    this.#store(this.#pairs.toSorted(([a], [b]) => (a < b ? -1 : Number(a > b))));
  }

  forEach(visit: (value: string, name: string, all: this) => void): void {
    for (const [name, value] of this.#pairs) visit(value, name, this);
  }

  keys(): IterableIterator<string> {
    return this.#pairs.map(([name]) => name).values();
  }

  values(): IterableIterator<string> {
    return this.#pairs.map(([, value]) => value).values();
  }

  entries(): IterableIterator<Pair> {
    return this.#pairs.map((pair): Pair => [...pair]).values();
  }

  [Symbol.iterator](): IterableIterator<Pair> {
    return this.entries();
  }

  toString(): string {
    return this.#pairs.map((pair) => pair.map(formEncoded).join('=')).join('&');
  }

  [INSPECT](): string {
    const pairs = this.#pairs.map((pair) => pair.map((text) => inspect(text)).join(' => '));
    return pairs.length === 0 ? 'URLSearchParams {}' : `URLSearchParams { ${pairs.join(', ')} }`;
  }
}
