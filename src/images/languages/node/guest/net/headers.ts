// The class Headers of the Fetch standard.
import { inspect } from '../inspect.ts';
import { TOKEN } from './wire.ts';

export type HeadersInit = Iterable<readonly [string, string]> | Readonly<Record<string, string>>;

function nameOf(name: unknown, method: string): string {
  const text = String(name);
  if (!TOKEN.test(text)) throw new TypeError(`Headers.${method}: "${text}" is an invalid header name.`);
  return text.toLowerCase();
}

function valueOf(value: unknown, method: string): string {
  const text = String(value).trim();
  if (/[\r\n\0]/.test(text)) throw new TypeError(`Headers.${method}: "${text}" is an invalid header value.`);
  return text;
}

export class Headers {
  readonly #values = new Map<string, string[]>();

  constructor(init: HeadersInit = []) {
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init)) this.append(name, value);
  }

  append(name: string, value: unknown): void {
    const key = nameOf(name, 'append');
    this.#values.set(key, [...(this.#values.get(key) ?? []), valueOf(value, 'append')]);
  }

  set(name: string, value: unknown): void {
    this.#values.set(nameOf(name, 'set'), [valueOf(value, 'set')]);
  }

  get(name: string): string | null {
    return this.#values.get(nameOf(name, 'get'))?.join(', ') ?? null;
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])];
  }

  has(name: string): boolean {
    return this.#values.has(nameOf(name, 'has'));
  }

  delete(name: string): void {
    this.#values.delete(nameOf(name, 'delete'));
  }

  *entries(): Generator<[string, string]> {
    for (const name of [...this.#values.keys()].sort()) {
      const values = name === 'set-cookie' ? this.getSetCookie() : [this.get(name) ?? ''];
      for (const value of values) yield [name, value];
    }
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name;
  }

  *values(): Generator<string> {
    for (const [, value] of this) yield value;
  }

  forEach(visit: (value: string, name: string, headers: Headers) => void): void {
    for (const [name, value] of this) visit(value, name, this);
  }

  [Symbol.iterator](): Generator<[string, string]> {
    return this.entries();
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return `Headers ${inspect(Object.fromEntries(this))}`;
  }
}
