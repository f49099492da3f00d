import type { Micros } from '../../../../sim/env.ts';
import type { Labels } from '../labels.ts';

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

export interface Range {
  readonly labels: Labels;
  readonly points: readonly { readonly at: Micros; readonly value: number }[];
}

export type Value =
  | { readonly type: 'scalar'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'vector'; readonly samples: readonly Sample[] }
  | { readonly type: 'matrix'; readonly ranges: readonly Range[]; readonly from: Micros; readonly to: Micros };

/** A valid query that has no result. */
export class QueryError extends Error {
  override readonly name = 'QueryError';
}

export const vector = (samples: readonly Sample[]): Value => ({ type: 'vector', samples });
export const scalar = (value: number): Value => ({ type: 'scalar', value });

const NAMES = { scalar: 'scalar', string: 'string', vector: 'instant vector', matrix: 'range vector' };

/** The value if it has the wanted type. Throws QueryError. */
export function demand<T extends Value['type']>(
  value: Value | undefined,
  type: T,
  where: string,
): Extract<Value, { type: T }> {
  if (value?.type !== type)
    throw new QueryError(
      `expected type ${NAMES[type]} in ${where}, got ${value === undefined ? 'nothing' : NAMES[value.type]}`,
    );
  return value as Extract<Value, { type: T }>;
}
