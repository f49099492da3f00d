import type { Micros } from '../../../../sim/env.ts';
import type { Matcher } from '../labels.ts';

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string }
  | Selector
  /** `of[range:step]` */
  | (Shift & { readonly kind: 'subquery'; readonly of: Expression; readonly range: Micros; readonly step: Micros })
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | Aggregation
  | Binary
  | { readonly kind: 'negative'; readonly of: Expression };

interface Shift {
  readonly offset: Micros;
}

export interface Selector extends Shift {
  readonly kind: 'selector';
  readonly matchers: readonly Matcher[];
  readonly range?: Micros;
}

export interface Aggregation {
  readonly kind: 'aggregation';
  readonly name: string;
  readonly parameter?: Expression;
  readonly of: Expression;
  readonly labels: readonly string[];
  readonly without: boolean;
}

export interface Binary {
  readonly kind: 'binary';
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
  /** Comparisons return 0 or 1. */
  readonly isBool: boolean;
  /** The labels by which both sides match. */
  readonly on?: readonly string[];
  readonly ignoring: readonly string[];
  /** The side that may have several series for each of the other. */
  readonly many?: 'left' | 'right';
  readonly include: readonly string[];
}

/** Operators that group from the left, weakest first. */
export const LEVELS: readonly (readonly string[])[] = [
  ['or'],
  ['and', 'unless'],
  ['==', '!=', '<=', '<', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%', 'atan2'],
];

export const isComparison = (operator: string): boolean => LEVELS[2]?.includes(operator) ?? false;
