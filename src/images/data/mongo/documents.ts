import { isObject } from '../../../lib/json.ts';

/** A value of a document. `{$oid: "…"}` is an ObjectId. */
export type Value = null | boolean | number | string | readonly Value[] | Document;
export interface Document {
  readonly [key: string]: Value;
}

export function isDocument(value: unknown): value is Document {
  return isObject(value) && !Array.isArray(value);
}

/** The value at a path such as `address.city`. */
export function at(document: Document, path: string): Value | undefined {
  let value: Value | undefined = document;
  for (const key of path.split('.')) value = isDocument(value) ? value[key] : undefined;
  return value;
}

/** A copy with a changed value at a path. `undefined` removes it. */
function changed(document: Document, [key = '', ...rest]: readonly string[], value: Value | undefined): Document {
  const inner = document[key];
  const next = rest.length === 0 ? value : changed(isDocument(inner) ? inner : {}, rest, value);
  const copy = { ...document };
  if (next === undefined) delete copy[key];
  else copy[key] = next;
  return copy;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function compare(a: unknown, b: unknown): number {
  const [left, right] =
    typeof a === 'object' || typeof b === 'object' ? [JSON.stringify(a), JSON.stringify(b)] : [a, b];
  if (left === right) return 0;
  if (left === undefined || right === undefined) return left === undefined ? -1 : 1;
  return left < right ? -1 : 1;
}

const TESTS: Readonly<Record<string, (value: Value | undefined, wanted: Value) => boolean>> = {
  $eq: same,
  $exists: (value, wanted) => (value !== undefined) === Boolean(wanted),
  $gt: (value, wanted) => value !== undefined && compare(value, wanted) > 0,
  $gte: (value, wanted) => value !== undefined && compare(value, wanted) >= 0,
  $in: (value, wanted) => Array.isArray(wanted) && wanted.some((one) => same(one, value)),
  $lt: (value, wanted) => value !== undefined && compare(value, wanted) < 0,
  $lte: (value, wanted) => value !== undefined && compare(value, wanted) <= 0,
  $ne: (value, wanted) => !same(value, wanted),
  $nin: (value, wanted) => Array.isArray(wanted) && !wanted.some((one) => same(one, value)),
};

/** A command that MongoDB refuses. */
export class MongoError extends Error {
  override readonly name = 'MongoError';
}

export const notSimulated = (what: string): MongoError => new MongoError(`Kubarium does not simulate ${what}`);

export function matches(document: Document, filter: Document): boolean {
  return Object.entries(filter).every(([path, wanted]) => {
    if (path === '$or' || path === '$and') {
      const filters = (Array.isArray(wanted) ? wanted : []).filter(isDocument);
      return path === '$or'
        ? filters.some((one) => matches(document, one))
        : filters.every((one) => matches(document, one));
    }
    if (path.startsWith('$')) throw notSimulated(path);
    const value = at(document, path);
    const names = isDocument(wanted) ? Object.keys(wanted) : [];
    if (!names.some((name) => name.startsWith('$') && name !== '$oid'))
      return same(value, wanted) || (Array.isArray(value) && value.some((one) => same(one, wanted)));
    return names.every((name) => {
      const test = Object.hasOwn(TESTS, name) ? TESTS[name] : undefined;
      if (test === undefined) throw notSimulated(`the operator ${name}`);
      return test(value, isDocument(wanted) ? (wanted[name] ?? null) : null);
    });
  });
}

const CHANGES: Readonly<Record<string, (old: Value | undefined, by: Value) => Value | undefined>> = {
  $inc: (old, by) => Number(old ?? 0) + Number(by),
  $pull: (old, by) => (Array.isArray(old) ? old.filter((one) => !same(one, by)) : old),
  $push: (old, by) => [...(Array.isArray(old) ? old : []), by],
  $set: (_, by) => by,
  $unset: () => undefined,
};

/** Applies `{$set: {…}, $inc: {…}}`. */
export function updated(document: Document, update: Document): Document {
  let next = document;
  for (const [name, fields] of Object.entries(update)) {
    const change = Object.hasOwn(CHANGES, name) ? CHANGES[name] : undefined;
    if (change === undefined && name.startsWith('$')) throw notSimulated(`the operator ${name}`);
    if (change === undefined) throw new MongoError('Update document requires atomic operators');
    for (const [path, by] of Object.entries(isDocument(fields) ? fields : {})) {
      const modifier = Object.keys(isDocument(by) ? by : {}).find((key) => key.startsWith('$') && key !== '$oid');
      if (modifier !== undefined || path.includes('$')) throw notSimulated(`${name} with ${modifier ?? path}`);
      next = changed(next, path.split('.'), change(at(next, path), by));
    }
  }
  return next;
}

/** Sorts by `{field: 1, other: -1}`. */
export function sorted(documents: readonly Document[], by: Document): readonly Document[] {
  return documents.toSorted((a, b) => {
    for (const [path, direction] of Object.entries(by)) {
      const result = compare(at(a, path), at(b, path)) * Number(direction);
      if (result !== 0) return result;
    }
    return 0;
  });
}
