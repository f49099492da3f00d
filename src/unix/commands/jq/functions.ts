import { textToBase64 } from '../../../lib/base64.ts';
import { checkItems, checkLength } from '../../../lib/limits.ts';
import { regexpOf, type Regexp } from '../../../lib/regexp.ts';
import type { Json } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { formatTime, parseTime, SECOND } from '../../../lib/time.ts';
import { spend, spendOn } from './meter.ts';
import {
  at,
  compare,
  described,
  isArray,
  isRecord,
  isTrue,
  JqError,
  setAt,
  text,
  typeOf,
  withoutPaths,
} from './values.ts';

type Simple = (input: Json, ...args: readonly Json[]) => Json;

const listOf = (value: Json, what: string): readonly Json[] => {
  if (!isArray(value)) throw new JqError(`${described(value)} cannot be ${what}`);
  return value;
};
const stringOf = (value: Json, what: string): string => {
  if (typeof value !== 'string') throw new JqError(`${described(value)} ${what}`);
  return value;
};
const pathOf = (value: Json = []): readonly Json[] => {
  if (!isArray(value)) throw new JqError('Path must be specified as an array');
  return value;
};

function lengthOf(value: Json): number {
  if (value === null) return 0;
  if (typeof value === 'boolean') throw new JqError(`${described(value)} has no length`);
  if (typeof value === 'number') return Math.abs(value);
  return typeof value === 'string' ? [...value].length : isArray(value) ? value.length : Object.keys(value).length;
}

function keysOf(value: Json): readonly Json[] {
  if (isRecord(value)) return sortedKeys(value);
  if (isArray(value)) return value.map((_, index) => index);
  throw new JqError(`${described(value)} has no keys`);
}

function contains(a: Json, b: Json): boolean {
  spend(typeof a === 'string' ? 1 + a.length / 256 : 0.2);
  if (isRecord(a) && isRecord(b))
    return Object.entries(b).every(([key, value]) => Object.hasOwn(a, key) && contains(a[key] ?? null, value));
  if (isArray(a) && isArray(b))
    return b.every((value) => a.some((item) => typeOf(item) === typeOf(value) && contains(item, value)));
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b);
  if (typeOf(a) === typeOf(b)) return compare(a, b) === 0;
  throw new JqError(`${described(a)} and ${described(b)} cannot have their containment checked`);
}

function has(value: Json, key: Json = null): boolean {
  if (isRecord(value) && typeof key === 'string') return Object.hasOwn(value, key);
  if (isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
  throw new JqError(
    `Cannot check whether ${typeOf(value)} has a ${typeof key === 'string' ? 'string' : typeOf(key)} key`,
  );
}

/** Pairs `[item, key]` sorted by their keys. */
const byKey = (pairs: Json): readonly (readonly [Json, Json])[] =>
  listOf(pairs, 'sorted')
    .map((pair) => [at(pair, 0), at(pair, 1)] as const)
    .sort(([, a], [, b]) => compare(a, b));

function groups(pairs: Json): readonly (readonly Json[])[] {
  const found: { readonly key: Json; readonly items: Json[] }[] = [];
  for (const [item, key] of byKey(pairs)) {
    const last = found.at(-1);
    if (last !== undefined && compare(last.key, key) === 0) last.items.push(item);
    else found.push({ key, items: [item] });
  }
  return found.map(({ items }) => items);
}

function add(value: Json): Json {
  const items = isRecord(value) ? Object.values(value) : listOf(value, 'iterated over');
  if (items.every((item) => typeof item === 'string') && items.length > 0) return items.join('');
  if (items.every(isArray) && items.length > 0) return items.flat();
  return items.reduce<Json>((sum, item) => (spendOn(sum), plus(sum, item)), null);
}

function plus(a: Json, b: Json): Json {
  if (a === null) return b;
  if (b === null) return a;
  if (typeof a === 'number' && typeof b === 'number') return a + b;
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (isArray(a) && isArray(b)) return [...a, ...b];
  if (isRecord(a) && isRecord(b)) return { ...a, ...b };
  throw new JqError(`${described(a)} and ${described(b)} cannot be added`);
}

function flatten(value: Json, depth: number): readonly Json[] {
  return listOf(value, 'flattened').flatMap((item) => (isArray(item) && depth > 0 ? flatten(item, depth - 1) : [item]));
}

function numberOf(value: Json): number {
  if (typeof value === 'number') return value;
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : NaN;
  if (Number.isNaN(number)) throw new JqError(`${described(value)} cannot be parsed as a number`);
  return number;
}

function parseJson(value: Json): Json {
  const source = stringOf(value, 'cannot be parsed as JSON');
  try {
    return JSON.parse(source) as Json;
  } catch {
    throw new JqError(`${source} (while parsing '${source}')`);
  }
}

let recent: { readonly key: string; readonly regexp: Regexp | undefined } | undefined;

function compiled(pattern: string, flags: string): Regexp {
  const key = `${flags}/${pattern}`;
  if (recent?.key !== key) recent = { key, regexp: regexpOf(pattern, flags) };
  if (recent.regexp === undefined) throw new JqError(`${pattern} (at offset 0) is not a valid regex`);
  spend(10 + pattern.length);
  return recent.regexp;
}

function matches(value: Json, pattern: Json = '', flags: Json = ''): readonly Json[] {
  const source = stringOf(value, 'cannot be matched, as it is not a string');
  const letters = typeof flags === 'string' ? flags : '';
  const regexp = compiled(text(pattern), `${letters.includes('i') ? 'i' : ''}${letters.includes('s') ? 's' : ''}`);
  const names = new Map(Object.entries(regexp.names).map(([name, group]) => [group, name]));
  const found: Json[] = [];
  for (const match of regexp.matchAll(source)) {
    spend(10 * match.length);
    const captures = match.slice(1).map((part, index) => ({
      offset: match.starts[index + 1] ?? -1,
      length: part?.length ?? 0,
      string: part ?? null,
      name: names.get(index + 1) ?? null,
    }));
    found.push({ offset: match.index, length: match[0].length, string: match[0], captures });
    if (!letters.includes('g')) break;
  }
  return found;
}

/** Places of a part in a text. They may overlap. */
function placesIn(value: string, part: string): readonly number[] {
  spend((value.length * part.length) / 1_024);
  checkItems(value.length);
  return part === '' ? [] : [...value].flatMap((_, index) => (value.startsWith(part, index) ? [index] : []));
}

function characterOf(point: Json): string {
  if (typeof point !== 'number' || !(point >= 0 && point <= 0x10ffff))
    throw new JqError(`${described(point)} is not a valid code point`);
  return String.fromCodePoint(Math.floor(point));
}

const secondsOf = (value: Json): number => {
  const time = typeof value === 'string' ? parseTime(value) : undefined;
  if (time === undefined) throw new JqError(`date ${JSON.stringify(value)} does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  return time / SECOND;
};

const cell = (value: Json, quote: (text: string) => string): string => {
  if (isArray(value) || isRecord(value)) throw new JqError(`${described(value)} is not valid in a csv row`);
  return typeof value === 'string' ? quote(value) : value === null ? '' : String(value);
};

/** `@csv` and the other formats. */
export function formatted(name: string, value: Json): string {
  switch (name) {
    case 'text':
      return text(value);
    case 'json':
      return JSON.stringify(value);
    case 'csv':
      return listOf(value, 'csv-formatted, only an array can be')
        .map((item) => cell(item, (one) => `"${one.replace(/"/g, '""')}"`))
        .join(',');
    case 'tsv':
      return listOf(value, 'tsv-formatted, only an array can be')
        .map((item) => cell(item, (one) => one.replace(/\\/g, '\\\\').replace(/\t/g, '\\t').replace(/\n/g, '\\n')))
        .join('\t');
    case 'html':
      return text(value).replace(/[<>&'"]/g, (letter) => `&${HTML[letter] ?? ''};`);
    case 'uri':
      return encodeURIComponent(text(value).replace(/\p{Surrogate}/gu, '\ufffd')).replace(
        /[!'()*]/g,
        (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`,
      );
    case 'sh':
      return (isArray(value) ? value : [value])
        .map((item) => (typeof item === 'string' ? `'${item.replace(/'/g, "'\\''")}'` : text(item)))
        .join(' ');
    case 'base64':
      return textToBase64(text(value));
    case 'base64d':
      try {
        return new TextDecoder().decode(Uint8Array.from(atob(text(value).trim()), (letter) => letter.charCodeAt(0)));
      } catch {
        throw new JqError(`${described(value)} is not valid base64 data`);
      }
    default:
      throw new JqError(`${name} is not a valid format`);
  }
}

const HTML: Readonly<Record<string, string>> = { '<': 'lt', '>': 'gt', '&': 'amp', "'": '#39', '"': 'quot' };

/** Functions of values, by name and number of arguments. */
export const FUNCTIONS: Readonly<Record<string, Simple>> = {
  'add/0': add,
  'ascii_downcase/0': (value) =>
    stringOf(value, 'cannot be changed to lowercase').replace(/[A-Z]/g, (one) => one.toLowerCase()),
  'ascii_upcase/0': (value) =>
    stringOf(value, 'cannot be changed to uppercase').replace(/[a-z]/g, (one) => one.toUpperCase()),
  'ceil/0': (value) => Math.ceil(Number(value)),
  'contains/1': (value, other = null) => contains(value, other),
  'delpaths/1': (value, paths = []) => withoutPaths(value, pathOf(paths).map(pathOf)),
  'endswith/1': (value, end) => stringOf(value, 'cannot have its end checked').endsWith(text(end ?? null)),
  'error/0': (value) => {
    throw new JqError(value);
  },
  'error/1': (_, value = null) => {
    throw new JqError(value);
  },
  'explode/0': (value) => [...stringOf(value, 'cannot be exploded')].map((letter) => letter.codePointAt(0) ?? 0),
  'flatten/0': (value) => flatten(value, Infinity),
  'flatten/1': (value, depth) => flatten(value, Number(depth)),
  'floor/0': (value) => Math.floor(Number(value)),
  'fromdate/0': secondsOf,
  'fromdateiso8601/0': secondsOf,
  'fromjson/0': parseJson,
  'has/1': has,
  'implode/0': (value) => listOf(value, 'imploded').map(characterOf).join(''),
  'indices/1': (value, part = null) =>
    typeof value === 'string'
      ? placesIn(value, text(part))
      : value === null
        ? null
        : at(value, isArray(part) ? part : [part]),
  'join/1': (value, separator = '') => {
    const items = listOf(value, 'iterated over');
    checkLength(items.length * text(separator).length);
    return items
      .map((item) => (item === null ? '' : isArray(item) || isRecord(item) ? text(plus('', item)) : text(item)))
      .join(text(separator));
  },
  'keys/0': keysOf,
  'keys_unsorted/0': (value) => (isRecord(value) ? Object.keys(value) : keysOf(value)),
  'length/0': lengthOf,
  'ltrimstr/1': (value, start) =>
    typeof value === 'string' && typeof start === 'string' && value.startsWith(start)
      ? value.slice(start.length)
      : value,
  'max/0': (value) =>
    listOf(value, 'iterated over').reduce<Json>((most, item) => (compare(item, most) >= 0 ? item : most), null),
  'min/0': (value) => [...listOf(value, 'iterated over')].sort(compare)[0] ?? null,
  'not/0': (value) => !isTrue(value),
  'reverse/0': (value) =>
    typeof value === 'string'
      ? [...value].reverse().join('')
      : value === null
        ? []
        : [...listOf(value, 'reversed')].reverse(),
  'round/0': (value) => Math.round(Number(value)),
  'rtrimstr/1': (value, end) =>
    typeof value === 'string' && typeof end === 'string' && end !== '' && value.endsWith(end)
      ? value.slice(0, -end.length)
      : value,
  'setpath/2': (value, path, part = null) => setAt(value, pathOf(path), () => part),
  'sort/0': (value) => [...listOf(value, 'sorted, as it is not an array')].sort(compare),
  'split/1': (value, separator) => {
    const source = stringOf(value, 'cannot be split');
    return source === '' ? [] : source.split(text(separator ?? ''));
  },
  'sqrt/0': (value) => Math.sqrt(Number(value)),
  'startswith/1': (value, start) => stringOf(value, 'cannot have its start checked').startsWith(text(start ?? null)),
  'todate/0': (value) => formatTime(Number(value) * SECOND),
  'todateiso8601/0': (value) => formatTime(Number(value) * SECOND),
  'tojson/0': (value) => JSON.stringify(value),
  'tonumber/0': numberOf,
  'tostring/0': text,
  'trim/0': (value) => stringOf(value, 'cannot be trimmed').trim(),
  'type/0': typeOf,
  'unique/0': (value) =>
    [...listOf(value, 'sorted')]
      .sort(compare)
      .filter((item, index, all) => index === 0 || compare(item, all[index - 1] ?? null) !== 0),
  'utf8bytelength/0': (value) =>
    new TextEncoder().encode(stringOf(value, 'only strings have UTF-8 byte length')).length,
  // The following work on pairs that the definitions below prepare.
  '_groups/0': groups,
  '_matches/2': matches,
  '_sorted/0': (value) => byKey(value).map(([item]) => item),
};

/** Functions in jq's own language. */
export const PRELUDE = `
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type == "array" or type == "object");
def scalars: select(type != "array" and type != "object");
def select(f): if f then . else empty end;
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def recurse(f; cond): recurse(f | select(cond));
def recurse: recurse(.[]?);
def to_entries: [keys_unsorted[] as $k | {key: $k, value: .[$k]}];
def from_entries: reduce .[] as $x ({}; . + {($x | if type == "object" then (if has("key") then .key elif has("k") then .k elif has("name") then .name elif has("Name") then .Name else .Key end) else . end | if type == "string" then . elif . == null then "null" else tojson end): ($x | if has("value") then .value elif has("v") then .v else .Value end)});
def with_entries(f): to_entries | map(f) | from_entries;
def del(f): delpaths([path(f)]);
def paths: path(..) | select(length > 0);
def paths(f): path(.. | select(f)) | select(length > 0);
def leaf_paths: paths(scalars);
def any: reduce .[] as $x (false; . or $x);
def all: reduce .[] as $x (true; . and $x);
def any(f): reduce (.[] | f) as $x (false; . or $x);
def all(f): reduce (.[] | f) as $x (true; . and $x);
def any(g; f): reduce (g | f) as $x (false; . or $x);
def all(g; f): reduce (g | f) as $x (true; . and $x);
def in(o): . as $k | o | has($k);
def inside(o): . as $x | o | contains($x);
def index($i): indices($i) | .[0];
def rindex($i): indices($i) | .[-1];
def sort_by(f): [.[] | [., [f]]] | _sorted;
def group_by(f): [.[] | [., [f]]] | _groups;
def unique_by(f): group_by(f) | map(.[0]);
def min_by(f): sort_by(f) | .[0];
def max_by(f): sort_by(f) | .[-1];
def first: .[0];
def last: .[-1];
def last(f): reduce f as $x (null; $x);
def nth($n): .[$n];
def nth($n; f): last(limit($n + 1; f));
def until(cond; update): recurse(if cond then empty else update end) | select(cond);
def while(cond; update): select(cond) | recurse(update; cond);
def repeat(f): recurse(f);
def range($n): range(0; $n);
def range($from; $to; $by): $from | while(if $by > 0 then . < $to else . > $to end; . + $by);
def transpose: if . == [] then [] else . as $rows | [range([.[] | length] | max) as $i | [$rows[][$i]]] end;
def match($re): match($re; null);
def match($re; $flags): ($re | if type == "array" then . else [., $flags] end) as $r | _matches($r[0]; $r[1]) | .[];
def test($re): test($re; null);
def test($re; $flags): _matches(if ($re | type) == "array" then $re[0] else $re end; if ($re | type) == "array" then $re[1] else $flags end) | length > 0;
def capture($re): capture($re; null);
def capture($re; $flags): match($re; $flags) | [.captures | .[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def scan($re): scan($re; null);
def scan($re; $flags): match($re; "g" + $flags) | if (.captures | length) > 0 then [.captures | .[] | .string] else .string end;
def split($re; $flags): . as $s | [match($re; "g" + $flags) | [.offset, .length]] as $m | [foreach ($m + [[($s | length), 0]])[] as $x ([0, null]; [$x[0] + $x[1], $s[.[0]:$x[0]]]; .[1])];
def splits($re): split($re; null) | .[];
def sub($re; f): sub($re; f; "");
def sub($re; f; $flags): . as $s | (reduce match($re; $flags) as $m ([0, ""]; [$m.offset + $m.length, .[1] + $s[.[0]:$m.offset] + ($m | [.captures | .[] | select(.name != null) | {key: .name, value: .string}] | from_entries | f)])) | .[1] + $s[.[0]:];
def gsub($re; f): sub($re; f; "g");
def gsub($re; f; $flags): sub($re; f; $flags + "g");
def walk(f): def w: if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f; w;
def isempty(f): [limit(1; f)] | length == 0;
def tojson(f): f | tojson;
def ascii: [.] | implode;
def abs: if . < 0 then -. else . end;
def toarray: if type == "array" then . else [.] end;
def finites: select(type == "number");
def pick(f): . as $top | reduce path(f) as $p (null; setpath($p; $top | getpath($p)));
def debug: .;
def combinations: if length == 0 then [] else .[0][] as $x | (.[1:] | combinations) as $w | [$x] + $w end;
`;
