import { HOUR, MINUTE } from '../../../lib/time.ts';
import type { Micros } from '../../../sim/env.ts';
import { labelsText, NAME, type Labels, type Matcher } from './labels.ts';

export interface Point {
  readonly at: Micros;
  readonly value: number;
}

/** The simulation keeps values for four hours at the usual interval. The real server keeps them for 15 days. */
export const MOST_POINTS = 1_000;
const RETENTION: Micros = 4 * HOUR;
/** After so many new series, the store forgets old ones. */
const CLEAN_AFTER = 1_000;
/** A value counts for this long, unless the series has ended. */
const LOOKBACK: Micros = 5 * MINUTE;
/** In the place of a value: the series ended. Models the staleness marker. */
const END = -Number.MAX_VALUE;

/** The values of a metric with some labels. Two arrays of numbers need little memory. */
export class Series {
  readonly labels: Labels;
  readonly #times: number[] = [];
  readonly #values: number[] = [];

  constructor(labels: Labels) {
    this.labels = labels;
  }

  get lastAt(): Micros {
    return this.#times.at(-1) ?? 0;
  }

  add(at: Micros, value: number): void {
    if (this.#times.length >= 2 * MOST_POINTS) {
      this.#times.splice(0, MOST_POINTS);
      this.#values.splice(0, MOST_POINTS);
    }
    this.#times.push(at);
    this.#values.push(value);
  }

  end(at: Micros): void {
    if (this.#values.at(-1) !== END) this.add(at, END);
  }

  valueAt(now: Micros): number | undefined {
    const last = this.#times.findLastIndex((at) => at <= now);
    const value = this.#values[last];
    return value === END || (this.#times[last] ?? -Infinity) <= now - LOOKBACK ? undefined : value;
  }

  /** The values after `from` until `to`. */
  between(from: Micros, to: Micros): readonly Point[] {
    const first = this.#times.findLastIndex((at) => at <= from) + 1;
    const last = this.#times.findLastIndex((at) => at <= to);
    const found: Point[] = [];
    for (let i = first; i <= last; i++) {
      const [at, value] = [this.#times[i], this.#values[i]];
      if (at !== undefined && value !== undefined && value !== END) found.push({ at, value });
    }
    return found;
  }
}

/** The time series in memory. Models tsdb's head. */
export class SeriesStore {
  readonly #byName = new Map<string, Map<string, Series>>();
  #created = 0;

  append(labels: Labels, { at, value }: Point): void {
    const name = labels[NAME] ?? '';
    const family = this.#byName.get(name) ?? new Map<string, Series>();
    this.#byName.set(name, family);
    const key = labelsText(labels);
    const known = family.get(key);
    const series = known ?? new Series(labels);
    family.set(key, series);
    series.add(at, value);
    if (known === undefined && ++this.#created % CLEAN_AFTER === 0) this.#clean(at);
  }

  /** Ends a series, because its target no longer has it. */
  end(labels: Labels, at: Micros): void {
    this.#byName
      .get(labels[NAME] ?? '')
      ?.get(labelsText(labels))
      ?.end(at);
  }

  select(matchers: readonly Matcher[]): readonly Series[] {
    const name = matchers.find(({ label, type }) => label === NAME && type === '=')?.value;
    const families = name === undefined ? [...this.#byName.values()] : [this.#byName.get(name)];
    return families
      .flatMap((family) => [...(family?.values() ?? [])])
      .filter(({ labels }) => matchers.every((each) => each.matches(labels[each.label] ?? '')));
  }

  #clean(now: Micros): void {
    for (const [name, family] of this.#byName) {
      for (const [key, { lastAt }] of family) if (lastAt < now - RETENTION) family.delete(key);
      if (family.size === 0) this.#byName.delete(name);
    }
  }
}
