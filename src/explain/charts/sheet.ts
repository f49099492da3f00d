// The charts of one subject as plain data. The page, the files and the reports draw the same sheet.
import { CHART_NAMES, CONTROL_PLANE, kindOf } from '../../observe/series/choice.ts';
import { addressTrack, type Series } from '../../observe/series/series.ts';
import { add, averageOf, type Point, type Values } from '../../observe/series/track.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { KINDS, type ChartKind, type Appearance, type Reading, type Unit } from './kinds.ts';

export interface Line extends Appearance {
  /** One for each step from the start of the run. Null: nothing was measured. */
  readonly values: readonly (number | null)[];
}

export interface Chart {
  readonly name: string;
  readonly title: string;
  readonly unit: Unit;
  readonly lines: readonly Line[];
  /** Earlier steps do not count for the height of the axis. */
  readonly scaledFrom?: number;
  readAt(at: Micros): Reading;
}

export interface Sheet {
  readonly subject: string;
  readonly step: Micros;
  /** The end of the values, and the end of the axis. */
  readonly until: Micros;
  readonly end: Micros;
  /** Empty: the run has no such subject. */
  readonly charts: readonly Chart[];
}

export interface SheetRequest {
  readonly subject: string;
  readonly names: readonly string[];
  readonly end: Micros;
  readonly steps?: number;
}

/** Rates and times of a single second jump too much to be read. */
const READING_WINDOW: Micros = 5 * SECOND;
/** The start of a cluster would flatten the rest of the control plane's charts. */
const BOOT: Micros = 8 * SECOND;

/** `deployment/web`, `worker-1` or `control plane`. */
export const subjectText = (subject: string): string =>
  subject === CONTROL_PLANE ? 'control plane' : subject.replace('/default/', '/');

export function sheetOf(series: Series, { subject, names, end, steps = 180 }: SheetRequest): Sheet {
  const step = Math.max(1, Math.ceil(end / steps / SECOND)) * SECOND;
  const { until } = series;
  const data = dataOf(series, subject, step);
  const kinds = KINDS[kindOf(subject)];
  const lacksVisits = kindOf(subject) === 'application' && data.tracks.length === 1;
  const usual = Object.keys(kinds).slice(lacksVisits ? CHART_NAMES.visitors.length : 0);
  const chosen = names.filter((name) => Object.hasOwn(kinds, name));
  const wanted = chosen.length > 0 ? chosen : usual;
  const shown = series.tracks.has(subject) ? wanted : [];
  const scaledFrom = subject === CONTROL_PLANE && until > 2 * BOOT ? Math.ceil(BOOT / step) : 0;
  const charts = shown.flatMap((name) => (kinds[name] ? { ...chartOf(name, kinds[name], data), scaledFrom } : []));
  return { subject, step, until, end, charts };
}

interface SubjectData {
  readonly until: Micros;
  /** The subject's own, and those of the addresses that lead to it. */
  readonly tracks: readonly (readonly Point[])[];
  readonly cells: readonly (Values | undefined)[];
  readonly peaks: Values;
}

function dataOf(series: Series, subject: string, step: Micros): SubjectData {
  const { until } = series;
  const addresses = [...series.reached.values()].filter(({ application }) => application === subject);
  const tracks = [subject, ...addresses.map(({ url }) => addressTrack(url))].map(
    (name) => series.tracks.get(name) ?? [],
  );
  const cells = Array.from({ length: Math.ceil(until / step) }, (_, i) => sumOf(tracks, i * step, (i + 1) * step));
  const peaks: Values = new Map();
  for (const cell of cells) cell?.forEach((value, name) => peaks.set(name, Math.max(value, peaks.get(name) ?? 0)));
  return { until, tracks, cells, peaks };
}

function sumOf([own = [], ...addresses]: SubjectData['tracks'], from: Micros, to: Micros): Values | undefined {
  const sum = averageOf(own, from, to);
  if (sum === undefined) return undefined;
  for (const track of addresses) {
    // An address had no visits before its track began.
    const last = Math.min(to, track.at(-1)?.until ?? to);
    const share = (last - Math.max(from, track[0]?.at ?? from)) / (last - from);
    for (const [name, value] of averageOf(track, from, to) ?? []) add(sum, name, value * share);
  }
  return sum;
}

function chartOf(
  name: string,
  { title, unit, lines, read }: ChartKind,
  { until, tracks, cells, peaks }: SubjectData,
): Chart {
  const drawn = lines(peaks).map(({ of, ...appearance }) => ({
    ...appearance,
    values: cells.map((cell) => (cell && of(cell)) ?? null),
  }));
  const width = unit === 'a second' || unit === 'microseconds' ? READING_WINDOW : SECOND;
  const readAt = (at: Micros): Reading => {
    const to = Math.min(until, at - (at % SECOND));
    const values = sumOf(tracks, to - width, to);
    return values === undefined ? { says: 'no data' } : read(values);
  };
  return { name, title, unit, lines: drawn.filter(({ values }) => values.some((value) => value !== null)), readAt };
}
