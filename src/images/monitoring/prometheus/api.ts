// The HTTP API. Models web/api/v1/api.go.
import { sortedStrings } from '../../../lib/order.ts';
import { formatNanoTime, parseTime } from '../../../lib/time.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import { json, type Page, type ServiceSpec, type Visit } from '../../apps/service.ts';
import { numberText } from './exposition.ts';
import { NAME, sortedLabels, type Labels } from './labels.ts';
import { promDuration } from './promql/duration.ts';
import { evaluate, evaluateRange } from './promql/evaluate.ts';
import type { Expression } from './promql/expression.ts';
import { parsePromql } from './promql/parse.ts';
import { ParseError } from './promql/syntax-error.ts';
import { QueryError, type Value } from './promql/values.ts';
import { seconds, type Alert, type GroupState } from './rules.ts';
import type { Target } from './scraper.ts';
import type { SeriesStore } from './series.ts';

/** The state that the pages and the API show. */
export interface Monitor {
  readonly store: SeriesStore;
  readonly configuration: string;
  readonly targets: readonly Target[];
  readonly groups: readonly GroupState[];
}

const success = (data: unknown): Page => json({ status: 'success', data });
const failure = (errorType: string, error: string, status: number): Page =>
  json({ status: 'error', errorType, error }, status);

class BadParameter extends Error {
  override readonly name = 'BadParameter';
}

/** Answers with the error if a query is wrong. */
function answer(of: () => unknown): Page {
  try {
    return success(of());
  } catch (error) {
    if (error instanceof BadParameter) return failure('bad_data', error.message, 400);
    if (error instanceof QueryError) return failure('execution', error.message, 422);
    throw error;
  }
}

export function queryOf(text: string, name = 'query'): Expression {
  try {
    return parsePromql(text);
  } catch (error) {
    if (error instanceof ParseError) throw new BadParameter(`invalid parameter "${name}": ${error.message}`);
    throw error;
  }
}

function timeOf(visit: Visit, name: string, fallback?: Micros): Micros {
  const text = visit.value(name);
  const time = text === '' ? fallback : Number.isNaN(Number(text)) ? parseTime(text) : Number(text) * SECOND;
  if (time === undefined)
    throw new BadParameter(`invalid parameter "${name}": cannot parse ${JSON.stringify(text)} to a valid timestamp`);
  return time;
}

const point = (at: Micros, value: number): readonly [number, string] => [seconds(at), numberText(value)];

function resultOf(value: Value, now: Micros): unknown {
  switch (value.type) {
    case 'scalar':
      return { resultType: 'scalar', result: point(now, value.value) };
    case 'string':
      return { resultType: 'string', result: [seconds(now), value.value] };
    case 'vector':
      return {
        resultType: 'vector',
        result: value.samples.map(({ labels, value }) => ({ metric: sortedLabels(labels), value: point(now, value) })),
      };
    case 'matrix':
      return { resultType: 'matrix', result: matrix(value.ranges) };
  }
}

const matrix = (ranges: Extract<Value, { type: 'matrix' }>['ranges']): unknown =>
  ranges.map(({ labels, points }) => ({
    metric: sortedLabels(labels),
    values: points.map(({ at, value }) => point(at, value)),
  }));

/** The series that the parameters `match[]` select, or all. */
function matching({ store }: Monitor, visit: Visit): readonly Labels[] {
  const query = visit.value('match%5B%5D') || visit.value('match[]');
  const parsed = query === '' ? undefined : queryOf(query, 'match[]');
  return store.select(parsed?.kind === 'selector' ? parsed.matchers : []).map(({ labels }) => labels);
}

const alertJson = ({ labels, annotations, activeAt, state, value }: Alert): unknown => ({
  labels: sortedLabels(labels),
  annotations,
  state,
  activeAt: formatNanoTime(activeAt),
  value: value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2'),
});

const MOST_STEPS = 11_000;

export function apiRoutes(monitor: () => Monitor): ServiceSpec['routes'] {
  const v1 = '/api/v1';
  return {
    [`${v1}/query`]: (visit) =>
      answer(() => {
        const now = timeOf(visit, 'time', visit.task.env.now());
        return resultOf(evaluate(queryOf(visit.value('query')), monitor().store, now), now);
      }),
    [`${v1}/query_range`]: (visit) =>
      answer(() => {
        const [from, to] = [timeOf(visit, 'start'), timeOf(visit, 'end')];
        const text = visit.value('step');
        const step = promDuration(text) ?? Number(text) * SECOND;
        if (!(step > 0))
          throw new BadParameter(
            'zero or negative query resolution step widths are not accepted. Try a positive integer',
          );
        if ((to - from) / step > MOST_STEPS)
          throw new BadParameter(
            'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
          );
        const ranges = evaluateRange(queryOf(visit.value('query')), monitor().store, from, to, step);
        return { resultType: 'matrix', result: matrix(ranges) };
      }),
    [`${v1}/series`]: (visit) => answer(() => matching(monitor(), visit).map(sortedLabels)),
    [`${v1}/labels`]: (visit) =>
      answer(() => sortedStrings(new Set(matching(monitor(), visit).flatMap((labels) => Object.keys(labels))))),
    [`${v1}/label/`]: (visit) =>
      answer(() => {
        const label = visit.path.split('/')[4] ?? NAME;
        return sortedStrings(new Set(matching(monitor(), visit).flatMap((labels) => labels[label] ?? [])));
      }),
    [`${v1}/targets`]: ({ task }) =>
      success({
        activeTargets: monitor().targets.map((target) => ({
          discoveredLabels: sortedLabels(target.discovered),
          labels: sortedLabels(target.labels),
          scrapePool: target.job.name,
          scrapeUrl: target.url,
          globalUrl: target.url.replace('//localhost:', `//${task.context.hostname}:`),
          lastError: target.error,
          lastScrape: formatNanoTime(target.scrapedAt ?? 0),
          lastScrapeDuration: seconds(target.took),
          health: target.health,
          scrapeInterval: `${seconds(target.job.interval)}s`,
          scrapeTimeout: `${seconds(target.job.timeout)}s`,
        })),
        droppedTargets: [],
        droppedTargetCounts: null,
      }),
    [`${v1}/rules`]: () =>
      success({
        groups: monitor().groups.map(({ group, rules }) => ({
          name: group.name,
          file: group.file,
          interval: seconds(group.interval),
          rules: rules.map(({ rule, alerts, error, evaluatedAt }) => ({
            ...(rule.isAlert
              ? {
                  state: stateName([...alerts.values()]),
                  duration: seconds(rule.wait),
                  annotations: rule.annotations,
                  alerts: [...alerts.values()].map(alertJson),
                }
              : {}),
            name: rule.name,
            query: rule.query,
            labels: rule.labels,
            health: error === '' ? 'ok' : 'err',
            ...(error === '' ? {} : { lastError: error }),
            lastEvaluation: formatNanoTime(evaluatedAt ?? 0),
            type: rule.isAlert ? 'alerting' : 'recording',
          })),
        })),
      }),
    [`${v1}/alerts`]: () => success({ alerts: alertsOf(monitor()).map(alertJson) }),
    [`${v1}/status/config`]: () => success({ yaml: monitor().configuration }),
    [`${v1}/status/buildinfo`]: ({ task }) =>
      success({ version: (task.context.version ?? '').replace(/^v/, ''), revision: '', branch: 'HEAD' }),
  };
}

export const alertsOf = ({ groups }: Monitor): readonly Alert[] =>
  groups.flatMap(({ rules }) => rules.flatMap(({ alerts }) => [...alerts.values()]));

export const stateName = (alerts: readonly Alert[]): string =>
  alerts.some(({ state }) => state === 'firing') ? 'firing' : alerts.length > 0 ? 'pending' : 'inactive';

/** An instant query for the page: rows, or the error. */
export function rowsOf({ store }: Monitor, text: string, now: Micros): readonly (readonly [Labels, string])[] | string {
  try {
    const value = evaluate(queryOf(text), store, now);
    if (value.type === 'vector') return value.samples.map(({ labels, value }) => [labels, numberText(value)]);
    if (value.type !== 'matrix') return [[{}, String(value.value)]];
    return value.ranges.map(({ labels, points }) => [
      labels,
      points.map(({ at, value }) => `${numberText(value)} @${seconds(at)}`).join('\n'),
    ]);
  } catch (error) {
    if (error instanceof BadParameter || error instanceof QueryError) return error.message;
    throw error;
  }
}
