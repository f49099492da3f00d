// Queries about the objects in etcd, in the words of `kubectl get`.
import { isConditionTrue } from '../../api/conditions.ts';
import { KINDS, prefixOf, type Kind } from '../../api/scheme.ts';
import { matchesLabels, parseSelector } from '../../api/selector.ts';
import { findResults, JsonPathError, parseJsonPath, valueText } from '../../lib/jsonpath.ts';
import { compareStrings } from '../../lib/order.ts';
import { nameIn, objectOf, readAs, type Stored } from '../store/stored.ts';
import { from, type Facts, type Write } from './facts.ts';
import type { Query } from './query.ts';
import { QueryError } from './value.ts';

type Filter = (stored: Stored) => boolean;

export interface Selection {
  /** Every matching key starts with it. */
  readonly prefix: string;
  readonly matches: Filter;
  /** The object's name, or the values at the path. */
  readonly valuesOf: (stored: Stored) => readonly string[];
}

const isTerminating: Filter = (stored) => objectOf(stored).metadata?.deletionTimestamp !== undefined;
const isReady: Filter = (stored) => isConditionTrue(readAs('pods', stored).status?.conditions, 'Ready');

const SWITCHES: ReadonlyMap<string, Filter> = new Map<string, Filter>([
  ['--ready', (stored) => isReady(stored) && !isTerminating(stored)],
  ['--not-ready', (stored) => !isReady(stored) && !isTerminating(stored)],
  ['--live', (stored) => !isTerminating(stored)],
  ['--terminating', isTerminating],
]);

const FLAGS: ReadonlyMap<string, (word: string) => Filter> = new Map<string, (word: string) => Filter>([
  ['--on', (node) => (stored) => readAs('pods', stored).spec?.nodeName === node],
  ['--where', whereFilter],
  ['-l', labelFilter],
]);

/** Finds a kind by a word such as `pods`, `deploy` or `service/web`. A custom kind has its CRD's name: `websites.example.com`. */
export function kindNamed(word: string): Pick<Kind, 'plural' | 'namespaced' | 'storagePrefix'> | undefined {
  const name = word.split('/')[0]?.toLowerCase() ?? '';
  const [, plural, group] = /^([a-z][a-z\d-]*)\.([a-z\d-]+\.[a-z\d.-]+)$/.exec(name) ?? [];
  if (plural === undefined)
    return KINDS.find((kind) => [kind.plural, kind.singular, ...kind.shortNames].includes(name));
  const builtIn = KINDS.find((kind) => kind.plural === plural && kind.group === group);
  return builtIn ?? { plural, namespaced: true, storagePrefix: `/registry/${group}/${plural}/` };
}

function labelFilter(text: string): Filter {
  const selector = parseSelector(text);
  return (stored) => matchesLabels(selector, objectOf(stored).metadata?.labels);
}

function pathReader(path: string): Selection['valuesOf'] {
  const nodes = parseJsonPath(`{${path}}`);
  return (stored) => {
    try {
      return findResults(nodes, objectOf(stored), { allowMissingKeys: true }).flat().map(valueText);
    } catch (error) {
      // Users store objects of any shape. One without a second container has no value at `containers[1]`.
      if (error instanceof JsonPathError) return [];
      throw error;
    }
  };
}

/** `.status.phase=Running`, `.spec.nodeName!=worker-1`, or a path alone, which must lead to a value. */
function whereFilter(text: string): Filter {
  const equals = text.indexOf('=', text.lastIndexOf(']') + 1);
  const isNegated = text[equals - 1] === '!';
  const valuesOf = pathReader(equals < 0 ? text : text.slice(0, isNegated ? equals - 1 : equals));
  if (equals < 0) return (stored) => valuesOf(stored).length > 0;
  return (stored) => valuesOf(stored).includes(text.slice(equals + 1)) !== isNegated;
}

/** `web`, or `web-*` for all names that start so. */
function nameFilter(name: string): Filter {
  return ({ key }) => (name.endsWith('*') ? nameIn(key).startsWith(name.slice(0, -1)) : nameIn(key) === name);
}

/** Reads `KIND[/NAME] [FLAG…] [.PATH]`. */
export function parseSelection([first = '', ...words]: readonly string[]): Selection {
  const kind = kindNamed(first);
  if (kind === undefined) throw new QueryError(`unknown kind "${first}"`);
  const filters = first.includes('/') ? [nameFilter(first.slice(first.indexOf('/') + 1))] : [];
  let namespace = 'default';
  let valuesOf: Selection['valuesOf'] = ({ key }) => [nameIn(key)];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const filter = SWITCHES.get(word) ?? FLAGS.get(word)?.(valueAfter(word, words));
    if (filter !== undefined) filters.push(filter);
    else if (word === '-n') namespace = valueAfter(word, words);
    else if (word === '-A') namespace = '';
    else if (word.startsWith('.')) valuesOf = pathReader(word);
    else if (!word.startsWith('-'))
      throw new QueryError(`"${word}" is not a flag or a path. To select by name, write ${first}/NAME`);
    else {
      const flags = ['-n', '-A', ...FLAGS.keys(), ...SWITCHES.keys()];
      throw new QueryError(`unknown flag "${word}"; expected one of: ${flags.join(', ')}`);
    }
  }
  const prefix = prefixOf(kind, namespace);
  return {
    prefix,
    matches: (stored) => stored.key.startsWith(prefix) && filters.every((one) => one(stored)),
    valuesOf,
  };
}

function valueAfter(flag: string, words: string[]): string {
  const value = words.shift();
  if (value === undefined) throw new QueryError(`${flag} needs a value`);
  return value;
}

export function selectFrom(objects: Iterable<Stored>, { matches }: Selection): Stored[] {
  const found: Stored[] = [];
  for (const stored of objects) if (matches(stored)) found.push(stored);
  return found.sort((a, b) => compareStrings(a.key, b.key));
}

export function presentObjects(words: readonly string[]): Query {
  const selection = parseSelection(words);
  // A judge asks after each record, and few records change an object of this kind.
  let last: { readonly facts: Facts; version: number; readonly values: readonly string[] } | undefined;
  return (facts) => {
    const { objects, objectsVersion: version } = facts;
    if (last?.facts !== facts || facts.hasWriteAfter(last.version, selection.prefix))
      last = { facts, version, values: selectFrom(objects.values(), selection).flatMap(selection.valuesOf) };
    last.version = version;
    return last.values;
  };
}

/** The objects with such a write, each once, in the order of these writes. */
export function writtenObjects(kind: Write['change'], words: readonly string[]): Query {
  const { matches, valuesOf } = parseSelection(words);
  return ({ writes }, since) => {
    const found = from(writes, since).filter(({ change, stored }) => change === kind && matches(stored));
    return [...new Map(found.map(({ stored }) => [stored.key, stored])).values()].flatMap(valuesOf);
  };
}

/** `stale MACHINE/PROGRAM KIND…`: the objects whose last write a program has not seen. */
export function staleObjects([component = '', ...words]: readonly string[]): Query {
  if (!component.includes('/')) throw new QueryError('usage: stale MACHINE/PROGRAM KIND');
  const { matches, valuesOf } = parseSelection(words);
  const { plural = '', storagePrefix = '' } = kindNamed(words[0] ?? '') ?? {};
  // A belief names a custom kind as `group/version/plural`.
  const isKind = (resource: string): boolean =>
    resource.includes('/') ? `/registry/${resource.replace(/\/.*\//, '/')}/` === storagePrefix : resource === plural;
  const [host = '', program] = component.split('/');
  return ({ processes, beliefs, writes }) => {
    const [process] = [...processes].find(([id, runs]) => runs === program && id.startsWith(`${host}/`)) ?? [];
    const start = `${process ?? ''} `;
    const [, seen = Infinity] =
      [...beliefs].find(([key]) => key.startsWith(start) && isKind(key.slice(start.length))) ?? [];
    const missed = writes.filter(({ revision, stored }) => revision > seen && matches(stored));
    return [...new Map(missed.map(({ stored }) => [stored.key, stored])).values()].flatMap(valuesOf);
  };
}
