// The results of filters, and the names that filters can use.
import type { Json } from '../../../lib/json.ts';
import { checkDepth } from '../../../lib/limits.ts';
import { SyntaxProblem, type Definition, type Filter } from './parser.ts';
import { at, described, isArray, isRecord, JqError } from './values.ts';

export type Path = readonly Json[];
/** A result, and its place in the input if somebody asks for places. */
export interface Result {
  readonly value: Json;
  readonly path?: Path | undefined;
}
export type Results = IterableIterator<Result, void, undefined>;

/** Names that a filter can use. The innermost comes first. */
export interface Scope {
  readonly outer?: Scope | undefined;
  readonly variable?: readonly [name: string, value: Json];
  readonly function?: readonly [key: string, definition: Definition];
  /** An argument: a filter with the scope of its caller. */
  readonly closure?: readonly [key: string, filter: Filter, scope: Scope];
}

/** Places do not matter inside an operand. */
export const plain = ({ value }: Result): Result => ({ value });

export function child({ value, path }: Result, key: Json): Result {
  checkDepth(path?.length ?? 0);
  return { value: at(value, key), path: path && [...path, key] };
}

export function* children(of: Result): Results {
  const { value } = of;
  if (isArray(value)) for (const key of value.keys()) yield child(of, key);
  else if (isRecord(value)) for (const key of Object.keys(value)) yield child(of, key);
  else throw new JqError(`Cannot iterate over ${value === null ? 'null' : described(value)}`);
}

export function variable(name: string, scope: Scope): Json {
  for (let at: Scope | undefined = scope; at !== undefined; at = at.outer)
    if (at.variable?.[0] === name) return at.variable[1];
  throw new SyntaxProblem(`$${name} is not defined`);
}
