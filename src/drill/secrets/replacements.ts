// Gives each value of a Secret a replacement of the same shape. Equal values get equal replacements.
import { str } from '../../cli/kubectl/object.ts';
import { base64ToText, decodeBase64Error, textToBase64 } from '../../lib/base64.ts';
import { isObject, readJson, type Json, type JsonObject } from '../../lib/json.ts';
import { sortBy } from '../../lib/order.ts';
import type { Secrets } from './find.ts';
import { replacedPem } from './pem.ts';
import { isCommonWord } from './public-values.ts';

export const PLACEHOLDER = 'kubarium-redacted';
const IS_PLACEHOLDER = /^kubarium-redacted-\d+$/;
const URL = /^([a-z][a-z\d+.:-]*:\/\/)(?:([^\s:@/]*)(?::(\S*))?@)?([\w.-]*)(:\d{1,5})?([/?]\S*)?$/;
const HOST_AND_PORT = /^([\w.-]+)(?::\d{1,5})?$/;

export class SecretReplacements {
  readonly #byValue = new Map<string, string>();
  readonly #revealed: ReadonlySet<string>;
  /** Every spelling of every value, longest first. */
  readonly #spellings: readonly (readonly [string, string])[];
  #count: number;

  /** With `marksOnly`, every value gets the same replacement, even a placeholder. That shows where the values are. */
  constructor({ values, revealed }: Secrets, marksOnly = false) {
    this.#revealed = new Set(revealed);
    const numbers = [...values.join().matchAll(/kubarium-redacted-(\d{1,6})/g)].map(([, number]) => Number(number));
    this.#count = numbers.reduce((a, b) => Math.max(a, b), 0);
    for (const value of values) this.#of(value);
    const pairs = marksOnly
      ? [...this.#byValue.keys()].map((value) => [value, PLACEHOLDER] as const)
      : [...this.#byValue].filter(([value, replacement]) => value !== replacement);
    const spellings = pairs.flatMap(([value, replacement]) =>
      SPELLINGS.map((spell) => [spell(value), spell(replacement)] as const),
    );
    this.#spellings = sortBy(new Map(spellings.toReversed()), ([spelling]) => -spelling.length);
  }

  inText(text: string, keepsCommonWords = false): string {
    // Odd pieces are finished replacements.
    let pieces = [text];
    for (const [value, replacement] of this.#spellings)
      if (text.includes(value) && !(keepsCommonWords && isCommonWord(value)))
        pieces = pieces.flatMap((piece, index) => (index % 2 === 0 ? splitAround(piece, value, replacement) : piece));
    return pieces.join('');
  }

  /** Takes plain data. */
  inStrings<T>(value: T): T {
    return mapStrings(value as Json, (text) => this.inText(text)) as T;
  }

  /** Also replaces the values where other objects repeat them. */
  inObject(object: JsonObject): JsonObject {
    const replaced = this.inStrings(object);
    if (str(object, 'kind') !== 'Secret') return replaced;
    const encoded = (text: string): string =>
      decodeBase64Error(text) === undefined ? textToBase64(this.#of(base64ToText(text))) : this.#of(text);
    const { data, stringData } = object;
    return {
      ...replaced,
      ...(data !== undefined && { data: mapStrings(data, encoded) }),
      ...(stringData !== undefined && { stringData: mapStrings(stringData, (text) => this.#of(text)) }),
    };
  }

  #of(value: string): string {
    const trimmed = value.trim();
    if (trimmed === '' || this.#revealed.has(trimmed) || this.#isKnownHost(trimmed)) return value;
    const replacement =
      this.#byValue.get(value) ??
      (value === trimmed ? this.#create(value) : value.replace(trimmed, () => this.#of(trimmed)));
    this.#byValue.set(value, replacement);
    return replacement;
  }

  #isKnownHost(text: string): boolean {
    const [, host] = HOST_AND_PORT.exec(text) ?? [];
    if (host === '127.0.0.1' || host === '0.0.0.0') return true;
    return host?.split('.').every((label) => this.#revealed.has(label)) === true;
  }

  #create(value: string): string {
    if (IS_PLACEHOLDER.test(value)) return value;
    const json = value.startsWith('{') ? readJson(value) : undefined;
    if (isObject(json)) return JSON.stringify(this.#inJson(json as JsonObject, ''));
    return replacedPem(value) ?? this.#inUrl(value) ?? `${PLACEHOLDER}-${++this.#count}`;
  }

  /** Keeps the structure, which the API server checks in a Docker config. */
  #inJson(value: Json, key: string): Json {
    if (Array.isArray(value)) return value.map((item: Json) => this.#inJson(item, key));
    if (isObject(value))
      return Object.fromEntries(
        Object.entries(value).map(([name, child]) => [name, this.#inJson(child as Json, name)]),
      );
    if (typeof value === 'number') return this.#revealed.has(String(value)) ? value : 0;
    if (typeof value !== 'string') return value;
    const login = key === 'auth' && decodeBase64Error(value) === undefined ? base64ToText(value) : '';
    const [, user, password = ''] = /^([^:]*):(.*)$/s.exec(login) ?? [];
    return user === undefined ? this.#of(value) : textToBase64(`${this.#of(user)}:${this.#of(password)}`);
  }

  /** The URL still leads to the same Service, and its password still equals the one that the server gets. */
  #inUrl(value: string): string | undefined {
    const [, scheme, user, password, host = '', port = '', path = ''] = URL.exec(value) ?? [];
    if (scheme === undefined) return undefined;
    const login = [user, password].flatMap((part) => (part === undefined ? [] : this.#of(part))).join(':');
    const rest = path.replace(/(?<=[/=])[^/?&=]+(?=[/?&]|$)|(?<=[?&])[^=&]+(?=&|$)/g, (part) => this.#of(part));
    return `${scheme}${user === undefined ? '' : `${login}@`}${this.#of(host)}${port}${rest}`;
  }
}

const inJsonString = (text: string): string => JSON.stringify(text).slice(1, -1);

const SPELLINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  textToBase64,
  inJsonString,
  // Go escapes these characters, as in kubectl's last-applied-configuration.
  (text) => inJsonString(text).replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`),
];

/** Alternates unchanged text and replacements. A common word counts only where it is a whole value. */
function splitAround(text: string, value: string, replacement: string): string[] {
  const [first = '', ...others] = text.split(value);
  const pieces = [first];
  for (const [index, after] of others.entries()) {
    const before = pieces.pop() ?? '';
    const isEnd = index === others.length - 1 && after === '';
    const isWholeValue =
      (before === '' || /(?:[="']|: )$/.test(before.slice(-2))) && (isEnd || /^(?:["'](?!:)|\r?\n| #)/.test(after));
    pieces.push(...(isWholeValue || !isCommonWord(value) ? [before, replacement, after] : [before + value + after]));
  }
  return pieces;
}

function mapStrings(value: Json, map: (text: string) => string): Json {
  if (typeof value === 'string') return map(value);
  if (Array.isArray(value)) return value.map((item: Json) => mapStrings(item, map));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, mapStrings(child as Json, map)]));
}
