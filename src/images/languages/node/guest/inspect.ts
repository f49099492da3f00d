// Describes values as Node's util.inspect does, without colours.
import { stackOf } from './errors.ts';
import { engine } from './host.ts';
import { arrange, inColumns, MAX_ENTRIES, quoted, quotedLines } from './inspect-layout.ts';

export const INSPECT: unique symbol = Symbol.for('nodejs.util.inspect.custom');
const DEFAULT_DEPTH = 2;
const MAX_STRING_LENGTH = 10_000;

interface State {
  readonly depth: number;
  /** The objects around the present one. */
  readonly path: object[];
  /** Objects that contain themselves. */
  readonly circular: object[];
  indentation: number;
  /** The level of the object that was opened last. */
  lastLevel: number;
}

/** The parts of an object's text, apart from its named properties. */
interface Shape {
  readonly base?: string;
  readonly prefix?: string;
  readonly list?: ArrayLike<unknown>;
  readonly entries?: () => string[];
}

const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
const isTypedArray = (value: object): value is Uint8Array => ArrayBuffer.isView(value) && !(value instanceof DataView);

function primitive(value: unknown, indentation: number): string {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'string') return Object.is(value, -0) ? '-0' : String(value);
  const rest = value.length - MAX_STRING_LENGTH;
  const text = quotedLines(value.slice(0, MAX_STRING_LENGTH), indentation);
  return rest > 0 ? `${text}... ${plural(rest, 'more character')}` : text;
}

/** Undefined: the object has no prototype. */
function className(value: object): string | undefined {
  for (let owner: object | null = value; owner !== null; owner = Object.getPrototypeOf(owner)) {
    const type: unknown = Object.getOwnPropertyDescriptor(owner, 'constructor')?.value;
    if (
      typeof type === 'function' &&
      type.name !== '' &&
      Object.prototype.isPrototypeOf.call(type.prototype ?? {}, value)
    )
      return type.name;
  }
  return Object.getPrototypeOf(value) === null ? undefined : 'Object';
}

function functionText(value: object & { readonly name: string }, name: string | undefined): string {
  if (!/^class\b/.test(Function.prototype.toString.call(value)))
    return `[${name ?? 'Function'}${value.name === '' ? ' (anonymous)' : `: ${value.name}`}]`;
  const parent: string | undefined = Object.getPrototypeOf(value)?.name;
  return `[class ${value.name || '(anonymous)'}${parent ? ` extends ${parent}` : ''}]`;
}

function errorText(error: Error, name: string | undefined, indentation: number): string {
  let stack = stackOf(error);
  const shown = String(error.name);
  if (name?.endsWith('Error') === true && !stack.split('\n', 1)[0]?.includes(name))
    stack = stack.replace(/^\w*Error/, name.includes(shown) ? name : `${name} [${shown}]`);
  return (stack.includes('\n    at ') ? stack : `[${stack}]`).replaceAll('\n', `\n${' '.repeat(indentation)}`);
}

function elements(list: ArrayLike<unknown>, show: (value: unknown) => string): string[] {
  const texts: string[] = [];
  let at = 0;
  for (; at < list.length && texts.length < MAX_ENTRIES; at++) {
    if (at in list) texts.push(show(list[at]));
    else {
      const next = Object.keys(list).find((key) => Number(key) > at) ?? list.length;
      texts.push(`<${plural(Number(next) - at, 'empty item')}>`);
      at = Number(next) - 1;
    }
  }
  return at < list.length ? [...texts, `... ${plural(list.length - at, 'more item')}`] : texts;
}

function shapeOf(value: object, name: string | undefined, state: State, show: (value: unknown) => string): Shape {
  const tag: unknown = Reflect.get(value, Symbol.toStringTag);
  const titled = (size = ''): string =>
    `${name === undefined ? `[${tag === 'Module' ? tag : 'Object'}: null prototype]` : name + size}${typeof tag === 'string' && tag !== name && tag !== 'Module' ? ` [${tag}]` : ''} `;
  if (Array.isArray(value) || isTypedArray(value))
    return { prefix: name === 'Array' ? '' : titled(`(${value.length})`), list: value };
  if (typeof value === 'function') return { base: functionText(value, name) };
  if (value instanceof Error) return { base: errorText(value, name, state.indentation) };
  if (value instanceof RegExp) return { base: String(value) };
  if (value instanceof Date) return { base: Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString() };
  if (value instanceof Number || value instanceof String || value instanceof Boolean)
    return { base: `[${name}: ${primitive(value.valueOf(), 0)}]` };
  if (value instanceof Set) return { prefix: titled(`(${value.size})`), entries: () => elements([...value], show) };
  if (value instanceof Map) {
    const pair = (key: unknown): string => `${show(key)} => ${show(value.get(key))}`;
    return { prefix: titled(`(${value.size})`), entries: () => elements([...value.keys()], pair) };
  }
  if (value instanceof WeakMap || value instanceof WeakSet)
    return { prefix: titled(), entries: () => ['<items unknown>'] };
  if (tag === 'Map Iterator' || tag === 'Set Iterator')
    return { prefix: `[${tag}] `, entries: () => ['<items unknown>'] };
  if (!(value instanceof Promise)) return { prefix: titled() === 'Object ' ? '' : titled() };
  const result = engine.promiseState(value);
  const text = (): string =>
    'fulfilled' in result
      ? show(result.fulfilled)
      : 'rejected' in result
        ? `<rejected> ${show(result.rejected)}`
        : '<pending>';
  return { prefix: titled(), entries: () => [text()] };
}

function keysOf(value: object, { base = '', list }: Shape): (string | symbol)[] {
  const isIndexed = list !== undefined || value instanceof String;
  // The keys of a large list cost more than they tell.
  const names = (list?.length ?? 0) > MAX_STRING_LENGTH ? [] : Object.keys(value);
  const symbols = Object.getOwnPropertySymbols(value).filter((key) => ({}).propertyIsEnumerable.call(value, key));
  const keys = [...(isIndexed ? names.filter((key) => !/^\d+$/.test(key)) : names), ...symbols];
  if (!(value instanceof Error)) return keys;
  const isShown = (key: string | symbol): boolean =>
    key === 'stack' || ((key === 'name' || key === 'message') && base.includes(String(value[key])));
  const hidden = ['cause', 'errors'].filter((key) => Object.hasOwn(value, key) && !keys.includes(key));
  return [...keys.filter((key) => !isShown(key)), ...hidden];
}

function property(owner: object, key: string | symbol, show: (value: unknown) => string): string {
  const { get, set, value, enumerable = true } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
  const access = [get && 'Getter', set && 'Setter'].filter(Boolean).join('/');
  const name =
    typeof key === 'symbol' || !enumerable ? `[${String(key)}]` : /^[a-z_]\w*$/i.test(key) ? key : quoted(key);
  return `${name}: ${access === '' ? show(value) : `[${access}]`}`;
}

function describeObject(value: object, state: State): string {
  const level = state.path.length;
  const show = (inner: unknown): string => {
    state.indentation += 2;
    const text = describe(inner, state);
    state.indentation -= 2;
    return text;
  };
  const name = className(value);
  const shape = shapeOf(value, name, state, show);
  const { prefix = '', list } = shape;
  const keys = keysOf(value, shape);
  const [open, close] = list === undefined ? [`${prefix}{`, '}'] : [`${prefix}[`, ']'];
  const isEmpty = value instanceof Map || value instanceof Set ? value.size === 0 : !list?.length && !shape.entries;
  if (keys.length === 0 && isEmpty) return shape.base ?? open + close;
  if (level > state.depth) return name === undefined ? '[Object: null prototype]' : `[${name}]`;
  state.path.push(value);
  state.lastLevel = level;
  const own = list === undefined ? (shape.entries?.() ?? []) : elements(list, show);
  const entries = [...own, ...keys.map((key) => property(value, key, show))];
  state.path.pop();
  const reference = state.circular.includes(value) ? `<ref *${state.circular.indexOf(value) + 1}>` : '';
  const base = [reference, shape.base].filter(Boolean).join(' ');
  const { indentation } = state;
  let rows: string[] | undefined;
  if (list !== undefined && entries.length > 6) {
    const areNumbers = entries.every((_, i) => typeof list[i] === 'number' || typeof list[i] === 'bigint');
    const last = entries.length > MAX_ENTRIES ? entries.at(-1) : undefined;
    rows = inColumns(last === undefined ? entries : entries.slice(0, -1), indentation, areNumbers, last);
  }
  const isShallow = rows === undefined && state.lastLevel - level < 3;
  return arrange(rows ?? entries, { open, close, base, indentation, isShallow });
}

function describe(value: unknown, state: State): string {
  if ((typeof value !== 'object' && typeof value !== 'function') || value === null)
    return primitive(value, state.indentation);
  const custom: unknown = Reflect.get(value, INSPECT);
  if (typeof custom === 'function' && value.constructor?.prototype !== value) {
    const depth = state.depth - state.path.length;
    const own: unknown = custom.call(value, depth, { depth, stylize: (text: string) => text }, inspect);
    if (typeof own === 'string') return own.replaceAll('\n', `\n${' '.repeat(state.indentation)}`);
    if (own !== value) return describe(own, state);
  }
  if (!state.path.includes(value)) return describeObject(value, state);
  if (!state.circular.includes(value)) state.circular.push(value);
  return `[Circular *${state.circular.indexOf(value) + 1}]`;
}

/** A depth of null shows all levels. */
export function inspect(value: unknown, { depth = DEFAULT_DEPTH }: { readonly depth?: number | null } = {}): string {
  return describe(value, { depth: depth ?? Infinity, path: [], circular: [], indentation: 0, lastLevel: 0 });
}
