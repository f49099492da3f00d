// Functions of PromQL. Models promql/functions.go.
import { expand } from '../relabel.ts';
import type { Regexp } from '../../../../lib/regexp.ts';
import { sortBy } from '../../../../lib/order.ts';
import { toCivil } from '../../../../lib/time.ts';
import { SECOND, type Micros } from '../../../../sim/env.ts';
import { anchored, labelsText, PatternError, withoutName } from '../labels.ts';
import { numberOf, numberText } from '../exposition.ts';
import { demand, QueryError, scalar, vector, type Range, type Sample, type Value } from './values.ts';

type Func = (args: readonly Value[], now: Micros, name: string) => Value;
type Points = Range['points'];

const call = (name: string): string => `call to function "${name}"`;

/** A function of the values in a range. It has no result for a series if it returns undefined. */
function overRange(
  of: (points: Points, from: Micros, to: Micros, parameter: number) => number | undefined,
  at = 0,
): Func {
  return (args, _, name) => {
    const { ranges, from, to } = demand(args[at], 'matrix', call(name));
    const parameter = args.length > 1 ? demand(args[1 - at], 'scalar', call(name)).value : 0;
    return vector(
      ranges.flatMap(({ labels, points }) => {
        const value = points.length === 0 ? undefined : of(points, from, to, parameter);
        return value === undefined ? [] : [{ labels: withoutName(labels), value }];
      }),
    );
  };
}

/** A function of each value. */
function each(of: (value: number, ...parameters: number[]) => number): Func {
  return (args, now, name) => {
    const samples =
      args.length === 0 ? [{ labels: {}, value: now / SECOND }] : demand(args[0], 'vector', call(name)).samples;
    const parameters = args.slice(1).map((arg) => demand(arg, 'scalar', call(name)).value);
    return vector(
      samples.map(({ labels, value }) => ({ labels: withoutName(labels), value: of(value, ...parameters) })),
    );
  };
}

/** A part of the time of a value in seconds. */
const ofTime = (part: (micros: Micros) => number): Func => each((value) => part(value * SECOND));

/** A series does not reach the end of a range if the gap is longer than this many usual distances between its values. */
const GAP = 1.1;

/** The change over the range, as if the series reached both ends. A smaller value of a counter means that it started again. */
function extrapolated(points: Points, from: Micros, to: Micros, isCounter: boolean): number | undefined {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || points.length < 2) return undefined;
  let change = last.value - first.value;
  if (isCounter) for (const [a, b] of pairs(points)) if (b.value < a.value) change += a.value;
  const sampled = last.at - first.at;
  const usual = sampled / (points.length - 1);
  let before = first.at - from >= usual * GAP ? usual / 2 : first.at - from;
  if (isCounter && change > 0 && first.value >= 0) before = Math.min(before, sampled * (first.value / change));
  const after = to - last.at >= usual * GAP ? usual / 2 : to - last.at;
  return (change * (sampled + before + after)) / sampled;
}

const pairs = (points: Points): readonly (readonly [Points[number], Points[number]])[] =>
  points.slice(1).flatMap((point, index) => {
    const before = points[index];
    return before === undefined ? [] : [[before, point] as const];
  });

/** The last two values. `isCounter`: a smaller value counts from zero. */
function lastChange(points: Points, isCounter: boolean): { readonly by: number; readonly seconds: number } | undefined {
  const [a, b] = points.slice(-2);
  if (a === undefined || b === undefined) return undefined;
  return { by: isCounter && b.value < a.value ? b.value : b.value - a.value, seconds: (b.at - a.at) / SECOND };
}

const valuesOf = (points: Points): readonly number[] => points.map(({ value }) => value);
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const square = (value: number): number => value * value;
const average = (values: readonly number[]): number => sum(values) / values.length;
const variance = (values: readonly number[]): number => {
  const mean = average(values);
  return average(values.map((value) => square(value - mean)));
};

/** Between the two nearest ranks. */
export function quantile(q: number, values: readonly number[]): number {
  if (values.length === 0 || Number.isNaN(q)) return NaN;
  if (q < 0 || q > 1) return q < 0 ? -Infinity : Infinity;
  const sorted = [...values].sort((a, b) => a - b);
  const rank = q * (sorted.length - 1);
  const lower = sorted[Math.floor(rank)] ?? NaN;
  return lower + ((sorted[Math.min(sorted.length - 1, Math.floor(rank) + 1)] ?? NaN) - lower) * (rank % 1);
}

/** The line through the points with the least squares: its slope per second, and its value at `at`. */
function line(points: Points, at: Micros): { readonly slope: number; readonly value: number } | undefined {
  if (points.length < 2) return undefined;
  const times = points.map((point) => (point.at - at) / SECOND);
  const [meanTime, meanValue] = [average(times), average(valuesOf(points))];
  const covariance = sum(points.map(({ value }, i) => ((times[i] ?? 0) - meanTime) * (value - meanValue)));
  const slope = covariance / sum(times.map((time) => square(time - meanTime)));
  return { slope, value: meanValue - slope * meanTime };
}

/** Models bucketQuantile: values spread evenly within a bucket. */
function bucketQuantile(q: number, buckets: readonly { readonly le: number; readonly count: number }[]): number {
  if (q < 0 || q > 1) return q < 0 ? -Infinity : Infinity;
  const sorted = sortBy(buckets, ({ le }) => le);
  const last = sorted.at(-1);
  if (sorted.length < 2 || last?.le !== Infinity || last.count === 0) return NaN;
  const rank = q * last.count;
  const at = sorted.findIndex(({ count }) => count >= rank);
  const bucket = sorted[at];
  if (bucket === undefined || at === sorted.length - 1) return sorted.at(-2)?.le ?? NaN;
  if (at === 0 && bucket.le <= 0) return bucket.le;
  const below = sorted[at - 1] ?? { le: 0, count: 0 };
  return below.le + (bucket.le - below.le) * ((rank - below.count) / (bucket.count - below.count));
}

const histogramQuantile: Func = (args, _, name) => {
  const q = demand(args[0], 'scalar', call(name)).value;
  const groups = new Map<
    string,
    { readonly labels: Sample['labels']; readonly buckets: { le: number; count: number }[] }
  >();
  for (const { labels, value } of demand(args[1], 'vector', call(name)).samples) {
    const { le = '', ...others } = withoutName(labels);
    const bound = numberOf(le);
    if (bound === undefined) continue;
    const key = labelsText(others);
    const group = groups.get(key) ?? { labels: others, buckets: [] };
    groups.set(key, group);
    group.buckets.push({ le: bound, count: value });
  }
  return vector([...groups.values()].map(({ labels, buckets }) => ({ labels, value: bucketQuantile(q, buckets) })));
};

const text = (value: Value | undefined, name: string): string => demand(value, 'string', call(name)).value;

function patternOf(expression: string, name: string): Regexp {
  try {
    return anchored(expression);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    throw new QueryError(`invalid regular expression in ${name}(): ${expression}`);
  }
}

const labelReplace: Func = ([of, target, replacement, source, expression], _, name) => {
  const pattern = patternOf(text(expression, name), name);
  return vector(
    demand(of, 'vector', call(name)).samples.map((sample) => {
      const from = sample.labels[text(source, name)] ?? '';
      const match = pattern.exec(from);
      if (match === null) return sample;
      return {
        ...sample,
        labels: { ...sample.labels, [text(target, name)]: expand(text(replacement, name), match) },
      };
    }),
  );
};

const labelJoin: Func = ([of, target, separator, ...sources], _, name) =>
  vector(
    demand(of, 'vector', call(name)).samples.map(({ labels, value }) => {
      const joined = sources.map((source) => labels[text(source, name)] ?? '').join(text(separator, name));
      return { labels: { ...labels, [text(target, name)]: joined }, value };
    }),
  );

const sorted =
  (sign: 1 | -1): Func =>
  (args, _, name) =>
    vector(sortBy(demand(args[0], 'vector', call(name)).samples, ({ value }) => sign * value));

const round = (value: number, to = 1): number => Math.floor(value / to + 0.5) * to;
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
const max = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity);
const min = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);

export const FUNCTIONS: Readonly<Record<string, Func>> = {
  abs: each(Math.abs),
  absent: (args, _, name) =>
    vector(demand(args[0], 'vector', call(name)).samples.length > 0 ? [] : [{ labels: {}, value: 1 }]),
  avg_over_time: overRange((points) => average(valuesOf(points))),
  ceil: each(Math.ceil),
  changes: overRange((points) => pairs(points).filter(([a, b]) => a.value !== b.value).length),
  clamp: each(clamp),
  clamp_max: each((value, most) => Math.min(value, most ?? Infinity)),
  clamp_min: each((value, least) => Math.max(value, least ?? -Infinity)),
  count_over_time: overRange((points) => points.length),
  day_of_month: ofTime((time) => toCivil(time).day),
  day_of_week: ofTime((time) => (Math.floor(time / (86_400 * SECOND)) + 4) % 7),
  delta: overRange((points, from, to) => extrapolated(points, from, to, false)),
  deriv: overRange((points, _, to) => line(points, to)?.slope),
  floor: each(Math.floor),
  histogram_quantile: histogramQuantile,
  hour: ofTime((time) => toCivil(time).hour),
  idelta: overRange((points) => lastChange(points, false)?.by),
  increase: overRange((points, from, to) => extrapolated(points, from, to, true)),
  irate: overRange((points) => {
    const change = lastChange(points, true);
    return change && change.by / change.seconds;
  }),
  label_join: labelJoin,
  label_replace: labelReplace,
  last_over_time: overRange((points) => points.at(-1)?.value),
  max_over_time: overRange((points) => max(valuesOf(points))),
  min_over_time: overRange((points) => min(valuesOf(points))),
  minute: ofTime((time) => toCivil(time).minute),
  month: ofTime((time) => toCivil(time).month),
  predict_linear: overRange((points, _, to, seconds) => {
    const found = line(points, to);
    return found && found.value + found.slope * seconds;
  }),
  present_over_time: overRange(() => 1),
  quantile_over_time: overRange((points, _from, _to, q) => quantile(q, valuesOf(points)), 1),
  rate: overRange((points, from, to) => {
    const change = extrapolated(points, from, to, true);
    return change && (change * SECOND) / (to - from);
  }),
  resets: overRange((points) => pairs(points).filter(([a, b]) => b.value < a.value).length),
  round: each(round),
  scalar: (args, _, name) => {
    const { samples } = demand(args[0], 'vector', call(name));
    return scalar(samples.length === 1 ? (samples[0]?.value ?? NaN) : NaN);
  },
  sort: sorted(1),
  sort_desc: sorted(-1),
  sqrt: each(Math.sqrt),
  stddev_over_time: overRange((points) => Math.sqrt(variance(valuesOf(points)))),
  sum_over_time: overRange((points) => sum(valuesOf(points))),
  time: (_, now) => scalar(now / SECOND),
  vector: (args, _, name) => vector([{ labels: {}, value: demand(args[0], 'scalar', call(name)).value }]),
  year: ofTime((time) => toCivil(time).year),
};

type Aggregate = (values: readonly number[]) => number;
/** Those that return one value for each group. */
export const AGGREGATES: Readonly<Record<string, Aggregate>> = {
  avg: average,
  count: (values) => values.length,
  group: () => 1,
  max,
  min,
  stddev: (values) => Math.sqrt(variance(values)),
  stdvar: variance,
  sum,
};

export function arithmetic(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    case '^':
      return power(a, b);
    default:
      throw new QueryError(`binary operator ${JSON.stringify(operator)} is not supported`);
  }
}

/** Powers with whole exponents are the same in all engines. */
function power(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 1_000)
    throw new QueryError(`the exponent ${numberText(exponent)} is not supported: use a whole number`);
  let result = 1;
  for (let i = 0; i < Math.abs(exponent); i++) result *= base;
  return exponent < 0 ? 1 / result : result;
}
