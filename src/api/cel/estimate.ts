// The most that an expression can cost for any value of a schema. Models cel-go's checker/cost.go with Kubernetes' prices.
// Upstream takes a size that it cannot derive as endless. Here it is small, so that we refuse no rule that upstream accepts.
import type { Declarations, Declared, Program } from './check.ts';
import { matchCost, PER_CHARACTER } from './cost.ts';
import type { Call, Expression, Loop } from './syntax.ts';

/** The cost of an expression, and the limits of its value. */
type Estimate = readonly [cost: number, value: Declared];

const UNKNOWN: Declared = { type: 'dyn' };
const SCALAR: Declared = { type: 'dyn', size: 1 };
const sizeOf = (value: Declared): number => value.size ?? 0;
const reading = (size: number): number => Math.ceil(size * PER_CHARACTER);
const total = (parts: readonly Estimate[]): number => parts.reduce((sum, [cost]) => sum + cost, 0);
const largest = (parts: readonly Estimate[]): Declared =>
  parts.reduce((most, [, value]) => (sizeOf(value) > sizeOf(most) ? value : most), UNKNOWN);

export const estimateCost = ({ expression }: Program, variables: Declarations): number =>
  estimate(expression, variables)[0];

function estimate(expression: Expression, scope: Declarations): Estimate {
  const all = (parts: readonly Expression[]): Estimate[] => parts.map((part) => estimate(part, scope));
  switch (expression.kind) {
    case 'literal':
      return [0, typeof expression.value === 'string' ? { type: 'string', size: expression.value.length } : SCALAR];
    case 'name':
      return [1, scope.get(expression.name) ?? UNKNOWN];
    case 'field': {
      const [cost, of] = estimate(expression.of, scope);
      if (expression.mode === 'has') return [cost, SCALAR];
      return [cost + 1, (expression.mode === '.' ? of.field?.(expression.name) : undefined) ?? UNKNOWN];
    }
    case 'list': {
      const items = all(expression.items);
      return [10 + total(items), { type: 'list', size: items.length, of: largest(items) }];
    }
    case 'map':
      return [
        30 + total(all([...expression.keys, ...expression.values])),
        { type: 'map', size: expression.keys.length },
      ];
    case 'struct':
      return [40 + total(all(expression.fields.map(({ value }) => value))), UNKNOWN];
    case 'call':
      return estimateCall(expression, all(expression.args));
    case 'loop':
      return estimateLoop(expression, scope);
  }
}

function estimateCall({ name }: Call, args: readonly Estimate[]): Estimate {
  const [[first, a] = [0, UNKNOWN], [second, b] = [0, UNKNOWN], [third] = [0]] = args;
  if (name === '_?_:_') return [first + Math.max(second, third), largest(args.slice(1))];
  const [cost, value = SCALAR] = priceOf(name, a, b);
  return [cost + total(args), value];
}

/** The cost of a call without its arguments. */
function priceOf(name: string, a: Declared, b: Declared): readonly [number, Declared?] {
  const [x, y] = [sizeOf(a), sizeOf(b)];
  if (name === '_&&_' || name === '_||_') return [0];
  if (/^_(?:[=!]=|[<>]=?)_$/.test(name)) return [reading(Math.min(x, y))];
  if (name === '_+_' && (a.type === 'string' || a.type === 'list'))
    return [a.type === 'list' ? 1 : reading(x + y), { ...a, size: x + y }];
  if (name === '@in') return [b.type === 'list' ? y : 1];
  if (name === '_[_]') return [1, a.of ?? UNKNOWN];
  if (name === 'dyn') return [1, a];
  if (name === 'startsWith' || name === 'endsWith') return [reading(y)];
  if (name === 'contains') return [reading(x) * reading(y)];
  if (name === 'matches') return [matchCost(x, y)];
  if (name === 'find' || name === 'findAll')
    return [matchCost(x, y), { type: name === 'find' ? 'string' : 'list', size: x }];
  if (/^(?:lowerAscii|upperAscii|substring|trim|url)$/.test(name)) return [reading(x), a];
  if (name === 'replace') return [reading(2 * x), a];
  if (name === 'split') return [reading(2 * x), { type: 'list', size: 1 }];
  if (name === 'join') return [reading(x * sizeOf(a.of ?? UNKNOWN))];
  if (/^(?:isSorted|sum|max|min|indexOf|lastIndexOf)$/.test(name))
    return [a.type === 'list' ? x * (1 + (a.of?.type === 'string' ? reading(sizeOf(a.of)) : 0)) : reading(x)];
  if (name.startsWith('sets.')) return [1 + x * y];
  if (name === 'validate') return [reading(y) * 32];
  return [/^(?:ip|cidr|quantity|semver|isIP|isCIDR|isQuantity|isSemver)$/.test(name) ? reading(x) : 1];
}

/** The cost of each round, apart from the user's expressions. */
const ROUNDS: Readonly<Record<string, number>> = { all: 3, exists: 4, exists_one: 2, map: 12, filter: 13 };

function estimateLoop({ name, over, names, filter, body }: Loop, scope: Declarations): Estimate {
  const [cost, range] = estimate(over, scope);
  const item = range.of ?? UNKNOWN;
  const bound = names.length === 1 && range.type === 'list' ? [item] : [UNKNOWN, item];
  const inner = new Map([...scope, ...names.map((each, i) => [each, bound[i] ?? UNKNOWN] as const)]);
  const [step] = estimate(body, inner);
  const round = (ROUNDS[name] ?? 3) + step + (filter === undefined ? 0 : estimate(filter, inner)[0]);
  const isTest = name === 'all' || name.startsWith('exists');
  return [cost + 1 + sizeOf(range) * round, isTest ? SCALAR : { type: 'list', size: sizeOf(range) }];
}
