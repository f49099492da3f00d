// Searches of Elasticsearch: words in all fields or in one. Other queries are refused.
import { isObject, readJson } from '../../../lib/json.ts';
import type { Visit } from '../../apps/service.ts';
import { parameter } from '../../common/server.ts';

/** The message names the part of a request that Kubarium lacks. */
export class NotSimulated extends Error {
  override readonly name = 'NotSimulated';
}

type Filter = (source: unknown) => boolean;

const textOf = (value: unknown): string =>
  typeof value === 'object' && value !== null ? Object.values(value).map(textOf).join(' ') : String(value ?? '');
const wordsOf = (value: unknown): readonly string[] =>
  textOf(value)
    .toLowerCase()
    .match(/[\p{L}\p{N}_]+/gu) ?? [];

function fieldOf(source: unknown, path: string): unknown {
  if (path === '' || !isObject(source)) return path === '' ? source : undefined;
  const [first = '', ...rest] = path.split('.');
  return source[path] ?? fieldOf(source[first], rest.join('.'));
}

/** Finds documents with any of the words, as the default operator OR does. */
const containing =
  (field: string, text: unknown): Filter =>
  (source) => {
    const found = wordsOf(fieldOf(source, field));
    return wordsOf(text).some((word) => found.includes(word));
  };

/** `dune` or `title:dune` */
function queryString(text: string): Filter {
  if (text === '' || text === '*' || text === '*:*') return () => true;
  const [, field = '', words] = /^(?:([\w.@]+):)?([^*?"():~^[\]<>]*)$/.exec(text) ?? [];
  if (words === undefined || /\b(?:AND|OR|NOT)\b|(?:^| )[-+]/.test(words)) throw new NotSimulated(`the query ${text}`);
  return containing(field, words);
}

function filterOf(query: unknown): Filter {
  const [kind = 'match_all', clause] = Object.entries(isObject(query) ? query : {})[0] ?? [];
  if (kind === 'match_all') return () => true;
  const [[field = '', value] = [], ...others] = Object.entries(isObject(clause) ? clause : {});
  if (others.length === 0 && !isObject(value)) {
    if (kind === 'match') return containing(field, value);
    if (kind === 'query_string' && field === 'query') return queryString(String(value));
    if (kind === 'term' && field.endsWith('.keyword')) return (source) => fieldOf(source, field.slice(0, -8)) === value;
    if (kind === 'term') return (source) => wordsOf(fieldOf(source, field)).includes(String(value));
  }
  throw new NotSimulated(`this ${kind} query`);
}

export function search({ body, target }: Visit, names: readonly string[], indices: Indices): object {
  const request = readJson(body);
  const { query, size = parameter(target, 'size') || 10, ...rest } = isObject(request) ? request : {};
  const sort = parameter(target, 'sort');
  // Documents are in the order of their arrival, which is the order of their time.
  const other =
    Object.keys(rest)[0] ?? (/^(?:@timestamp.*)?$/.test(sort) ? parameter(target, 'from') && 'from' : 'sort');
  if (other !== '') throw new NotSimulated(`searches with ${other}`);
  const wanted = query === undefined ? queryString(parameter(target, 'q')) : filterOf(query);
  const hits = names.flatMap((name) =>
    Object.entries(indices[name]?.documents ?? {})
      .filter(([, { source }]) => wanted(source))
      .map(([id, { source }]) => ({ _index: name, _id: id, _score: 1, _source: source })),
  );
  return {
    took: 1,
    timed_out: false,
    _shards: { total: names.length, successful: names.length, skipped: 0, failed: 0 },
    hits: {
      total: { value: hits.length, relation: 'eq' },
      max_score: hits.length === 0 ? null : 1,
      hits: (sort.endsWith(':desc') ? hits.reverse() : hits).slice(0, Number(size)),
    },
  };
}

export interface Index {
  readonly uuid: string;
  readonly documents: Record<string, { readonly version: number; readonly source: Source }>;
  /** The number of old documents that the simulation has removed. */
  forgotten?: number;
}

export type Indices = Record<string, Index>;

/** Indices with JSON documents. Each node of a cluster has all of them, and sends its changes to the others. */

export type Source = Readonly<Record<string, unknown>>;
