// Asks a Prometheus server for a panel's values.
import { isObject, readJson } from '../../../lib/json.ts';
import { parseUrl } from '../../../lib/url.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { askUrl } from '../../common/client.ts';
import { list, record, type Config } from '../../common/config-values.ts';
import type { DataSource } from './store.ts';

export interface Curve {
  readonly name: string;
  readonly points: readonly (readonly [time: number, value: number])[];
}

/** The displayed time, in seconds. */
const RANGE = 30 * 60;
const STEP = 30;
const BUILT_IN: Readonly<Record<string, string>> = {
  __interval: `${STEP}s`,
  __range: `${RANGE}s`,
  __rate_interval: '1m',
  interval: '1m',
};

/** Puts values into `$variable`, `${variable}` and `[[variable]]`. */
function fill(query: string, { templating }: Config): string {
  return query.replace(
    /\$\{(\w+)(?::\w+)?\}|\$(\w+)|\[\[(\w+)\]\]/g,
    (_, braced?: string, bare?: string, old?: string) => {
      const name = braced ?? bare ?? old ?? '';
      const variables = list(record(templating)['list']).map(record);
      const { value = '' } = record(variables.find((variable) => variable['name'] === name)?.['current']);
      const text = Array.isArray(value) ? value.join('|') : String(value);
      return BUILT_IN[name] ?? (text === '' || text === '$__all' || text === 'All' ? '.*' : text);
    },
  );
}

/** Returns the reason if the source gives no answer. */
export async function curvesOf(
  task: Task,
  source: DataSource | undefined,
  query: string,
  dashboard: Config = {},
  legend = '',
): Promise<readonly Curve[] | string> {
  const url = parseUrl(source?.url ?? '');
  if (source === undefined || url === undefined) return 'The panel has no data source';
  const end = Math.floor(task.env.now() / SECOND);
  const parameters = new URLSearchParams({
    query: fill(query, dashboard),
    start: String(end - RANGE),
    end: String(end),
    step: String(STEP),
  });
  const path = `/api/v1/query_range?${parameters.toString()}`;
  const answer = await askUrl(task, url, { method: 'GET', path }, 10 * SECOND);
  if ('failure' in answer) return `${source.name}: ${answer.text}`;
  const found = readJson(answer.body);
  if (!isObject(found)) return `${source.name} answered ${answer.status}`;
  if (found['status'] !== 'success') return String(found['error']);
  const { result } = found['data'] as {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly values: readonly [number, string][];
    }[];
  };
  return result.map(({ metric, values }) => ({
    name:
      legend === ''
        ? nameOf(metric)
        : legend.replace(/\{\{\s*(\w+)\s*\}\}/g, (_, label: string) => metric[label] ?? ''),
    points: values.map(([time, value]) => [time, Number(value)]),
  }));
}

function nameOf({ __name__: name = '', ...labels }: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
  return `${name}${pairs.length === 0 && name !== '' ? '' : `{${pairs.join(', ')}}`}`;
}
