// Calculates PromQL. Models promql/engine.go.
import { Budget, deeper, LimitError } from '../../../../lib/limits.ts';
import { isTrue, sortBy } from '../../../../lib/order.ts';
import type { Micros } from '../../../../sim/env.ts';
import { numberText } from '../exposition.ts';
import { labelsText, pickLabels, sortedLabels, withoutName, type Labels } from '../labels.ts';
import type { SeriesStore } from '../series.ts';
import { isComparison, type Aggregation, type Binary, type Expression, type Selector } from './expression.ts';
import { AGGREGATES, arithmetic, FUNCTIONS, quantile } from './functions.ts';
import { demand, QueryError, scalar, vector, type Range, type Sample, type Value } from './values.ts';

type Store = Pick<SeriesStore, 'select'>;

/** A query never pauses, so all share the count. */
const budget = new Budget(2_000_000, 'samples for one query');

function counted<T>(query: () => T): T {
  budget.renew();
  try {
    return query();
  } catch (error) {
    throw error instanceof LimitError ? new QueryError(error.message) : error;
  }
}

/** The value of an expression at one time. Throws QueryError. */
export const evaluate = (expression: Expression, store: Store, now: Micros): Value =>
  counted(() => valueAt(expression, store, now));

/** The values at each step, by series. Throws QueryError. */
export const evaluateRange = (...query: Parameters<typeof rangeOf>): readonly Range[] =>
  counted(() => rangeOf(...query));

function valueAt(expression: Expression, store: Store, now: Micros): Value {
  const value = deeper(() => compute(expression, store, now));
  if (value.type === 'matrix') for (const { points } of value.ranges) budget.spend(1 + points.length / 16);
  else budget.spend(1 + (value.type === 'vector' ? value.samples.length : 0));
  return value;
}

function compute(expression: Expression, store: Store, now: Micros): Value {
  const valueOf = (inner: Expression): Value => valueAt(inner, store, now);
  switch (expression.kind) {
    case 'number':
      return scalar(expression.value);
    case 'string':
      return { type: 'string', value: expression.value };
    case 'selector':
      return select(expression, store, now);
    case 'subquery': {
      const to = now - expression.offset;
      const from = to - expression.range;
      const first = Math.floor(from / expression.step + 1) * expression.step;
      return { type: 'matrix', from, to, ranges: rangeOf(expression.of, store, first, to, expression.step) };
    }
    case 'call': {
      const run = Object.hasOwn(FUNCTIONS, expression.name) ? FUNCTIONS[expression.name] : undefined;
      if (run === undefined) throw new QueryError(`unknown function with name ${JSON.stringify(expression.name)}`);
      return run(expression.args.map(valueOf), now, expression.name);
    }
    case 'negative': {
      const value = valueOf(expression.of);
      if (value.type === 'scalar') return scalar(-value.value);
      const { samples } = demand(value, 'vector', 'unary expression');
      return vector(samples.map((sample) => ({ labels: withoutName(sample.labels), value: -sample.value })));
    }
    case 'aggregation':
      return aggregate(expression, valueOf);
    case 'binary':
      return combine(expression, valueOf(expression.left), valueOf(expression.right));
  }
}

/** A subquery with more steps would occupy the whole simulation. */
const MOST_STEPS = 50_000;

function rangeOf(expression: Expression, store: Store, from: Micros, to: Micros, step: Micros): readonly Range[] {
  if ((to - from) / step > MOST_STEPS)
    throw new QueryError('query processing would load too many samples into memory in query execution');
  const found = new Map<string, { readonly labels: Labels; readonly points: { at: Micros; value: number }[] }>();
  for (let at = from; at <= to; at += step) {
    const value = valueAt(expression, store, at);
    const samples =
      value.type === 'scalar' ? [{ labels: {}, value: value.value }] : demand(value, 'vector', 'range query').samples;
    for (const sample of samples) {
      const key = labelsText(sample.labels);
      const range = found.get(key) ?? { labels: sample.labels, points: [] };
      found.set(key, range);
      range.points.push({ at, value: sample.value });
    }
  }
  return sortBy(found.values(), ({ labels }) => labelsText(labels));
}

function select({ matchers, range, offset }: Selector, store: Store, now: Micros): Value {
  const to = now - offset;
  const chosen = sortBy(store.select(matchers), ({ labels }) => labelsText(labels));
  if (range === undefined)
    return vector(
      chosen.flatMap((series) => {
        const value = series.valueAt(to);
        return value === undefined ? [] : [{ labels: series.labels, value }];
      }),
    );
  const from = to - range;
  const ranges = chosen.map((series) => ({ labels: series.labels, points: series.between(from, to) }));
  return { type: 'matrix', from, to, ranges: ranges.filter(({ points }) => points.length > 0) };
}

function aggregate({ name, of, labels, without, parameter }: Aggregation, valueOf: (of: Expression) => Value): Value {
  const { samples } = demand(valueOf(of), 'vector', 'aggregation expression');
  const given = parameter === undefined ? undefined : valueOf(parameter);
  const groups = new Map<string, { readonly labels: Labels; readonly members: Sample[] }>();
  for (const sample of samples) {
    const kept = without ? withoutName(pickLabels(sample.labels, labels, true)) : pickLabels(sample.labels, labels);
    const key = labelsText(kept);
    const group = groups.get(key) ?? { labels: kept, members: [] };
    groups.set(key, group);
    group.members.push(sample);
  }
  const number = (): number => demand(given, 'scalar', 'aggregation expression').value;
  const all = [...groups.values()];
  switch (name) {
    case 'topk':
    case 'bottomk': {
      const sign = name === 'topk' ? -1 : 1;
      return vector(all.flatMap(({ members }) => sortBy(members, ({ value }) => sign * value).slice(0, number())));
    }
    case 'quantile':
      return vector(all.map((group) => ({ labels: group.labels, value: quantile(number(), valuesOf(group.members)) })));
    case 'count_values': {
      const label = demand(given, 'string', 'aggregation expression').value;
      return vector(
        all.flatMap((group) =>
          [...new Set(valuesOf(group.members))].map((value) => ({
            labels: { ...group.labels, [label]: numberText(value) },
            value: valuesOf(group.members).filter((other) => other === value).length,
          })),
        ),
      );
    }
    default: {
      const run = AGGREGATES[name];
      if (run === undefined) throw new QueryError(`unknown aggregation ${name}`);
      return vector(all.map((group) => ({ labels: group.labels, value: run(valuesOf(group.members)) })));
    }
  }
}

const valuesOf = (samples: readonly Sample[]): readonly number[] => samples.map(({ value }) => value);

const SETS: ReadonlySet<string> = new Set(['and', 'or', 'unless']);

function combine(binary: Binary, left: Value, right: Value): Value {
  const { operator, isBool } = binary;
  if (SETS.has(operator)) return combineSets(binary, left, right);
  const isTest = isComparison(operator);
  /** Undefined: the comparison removes the sample. */
  const result = (a: number, b: number, kept: number): number | undefined => {
    if (!isTest) return arithmetic(operator, a, b);
    return isBool ? Number(isTrue(a, operator, b)) : isTrue(a, operator, b) ? kept : undefined;
  };
  const labelsOf = (labels: Labels): Labels => (isTest && !isBool ? labels : withoutName(labels));
  if (left.type === 'scalar' && right.type === 'scalar') {
    if (isTest && !isBool) throw new QueryError('comparisons between scalars must use BOOL modifier');
    return scalar(result(left.value, right.value, left.value) ?? NaN);
  }
  const keep = (labels: Labels, value: number | undefined): readonly Sample[] =>
    value === undefined ? [] : [{ labels: labelsOf(labels), value }];
  if (right.type === 'scalar')
    return vector(
      demand(left, 'vector', 'binary expression').samples.flatMap(({ labels, value }) =>
        keep(labels, result(value, right.value, value)),
      ),
    );
  const others = demand(right, 'vector', 'binary expression').samples;
  if (left.type === 'scalar')
    return vector(others.flatMap(({ labels, value }) => keep(labels, result(left.value, value, value))));
  const { samples } = demand(left, 'vector', 'binary expression');
  const [many, one] = binary.many === 'right' ? [others, samples] : [samples, others];
  const byKey = uniqueByKey(binary, one, binary.many === 'right' ? 'left' : 'right');
  if (binary.many === undefined) uniqueByKey(binary, many, 'left');
  return vector(
    many.flatMap((sample) => {
      const partner = byKey.get(keyOf(binary, sample.labels));
      if (partner === undefined) return [];
      const [a, b] = binary.many === 'right' ? [partner, sample] : [sample, partner];
      const included = pickLabels(partner.labels, binary.include);
      const labels =
        binary.many === undefined && !(isTest && !isBool)
          ? matched(binary, sample.labels)
          : { ...sample.labels, ...included };
      return keep(labels, result(a.value, b.value, a.value));
    }),
  );
}

/** The labels by which samples match. */
function matched({ on, ignoring }: Binary, labels: Labels): Labels {
  return on === undefined ? withoutName(pickLabels(labels, ignoring, true)) : pickLabels(labels, on);
}

const keyOf = (binary: Binary, labels: Labels): string => labelsText(matched(binary, labels));

function uniqueByKey(binary: Binary, samples: readonly Sample[], side: 'left' | 'right'): ReadonlyMap<string, Sample> {
  const found = new Map<string, Sample>();
  for (const sample of samples) {
    const key = keyOf(binary, sample.labels);
    const other = found.get(key);
    if (other !== undefined)
      throw new QueryError(
        `found duplicate series for the match group ${key} on the ${side} hand-side of the operation: [${labelsText(sortedLabels(sample.labels))}, ${labelsText(sortedLabels(other.labels))}];many-to-many matching not allowed: matching labels must be unique on one side`,
      );
    found.set(key, sample);
  }
  return found;
}

function combineSets(binary: Binary, left: Value, right: Value): Value {
  const where = `set operator "${binary.operator}"`;
  const [a, b] = [demand(left, 'vector', where).samples, demand(right, 'vector', where).samples];
  const keys = new Set((binary.operator === 'or' ? a : b).map(({ labels }) => keyOf(binary, labels)));
  const has = ({ labels }: Sample): boolean => keys.has(keyOf(binary, labels));
  if (binary.operator === 'or') return vector([...a, ...b.filter((sample) => !has(sample))]);
  return vector(a.filter((sample) => has(sample) === (binary.operator === 'and')));
}
