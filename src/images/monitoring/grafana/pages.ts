// Pages for people. The real ones are an application in the browser. These need no scripts.
import { escapeHtml } from '../../../lib/html-text.ts';
import type { Task } from '../../../unix/task.ts';
import { html, type Page } from '../../apps/service.ts';
import { list, record } from '../../common/config-values.ts';
import { curvesOf, type Curve } from './query.ts';
import type { Dashboard, Store } from './store.ts';

const STYLE = `<style>
body { background: #111217; color: #ccccdc; font: 14px/1.5 sans-serif; margin: 24px }
a { color: #6e9fff } section { border: 1px solid #2f3037; display: inline-block; margin: 4px; padding: 8px; vertical-align: top; width: 480px; max-width: 90% }
h2 { font-size: 14px; margin: 0 0 8px } ul { padding-left: 18px } input { background: #0b0c0e; border: 1px solid #2f3037; color: inherit; padding: 6px }
</style>`;

const page = (title: string, body: string): Page =>
  html(
    `${title} - Grafana`,
    `${STYLE}\n<nav><a href="/">Home</a> · <a href="/explore">Explore</a></nav>\n<h1>${escapeHtml(title)}</h1>\n${body}`,
  );

export const loginPage = (message = ''): Page =>
  html(
    'Grafana',
    `${STYLE}\n<h1>Welcome to Grafana</h1>\n<p>${message}</p>\n<form method="post" action="/login">\n<input name="user" placeholder="Email or username"> <input name="password" type="password" placeholder="password"> <button>Log in</button>\n</form>`,
    message === '' ? 200 : 401,
  );

export function homePage({ dashboards, sources }: Store): Page {
  const items = dashboards.map(
    ({ uid, title }) => `<li><a href="/d/${encodeURIComponent(uid)}">${escapeHtml(title)}</a></li>`,
  );
  const known = sources.map(({ name, type, url }) => `<li>${escapeHtml(`${name} (${type}) ${url}`)}</li>`);
  return page(
    'Home',
    `<h2>Dashboards</h2>\n<ul>${items.join('')}</ul>\n<h2>Data sources</h2>\n<ul>${known.join('')}</ul>`,
  );
}

export async function explorePage(task: Task, store: Store, query: string): Promise<Page> {
  const form = `<form><input name="expr" size="80" placeholder="Enter a PromQL query" value="${escapeHtml(query)}"> <button>Run query</button></form>`;
  if (query === '') return page('Explore', form);
  return page(
    'Explore',
    `${form}\n<section>${drawn(await curvesOf(task, store.sourceFor(undefined), query))}</section>`,
  );
}

export async function dashboardPage(task: Task, store: Store, dashboard: Dashboard): Promise<Page> {
  // A collapsed row contains its panels.
  const panels = list(dashboard['panels']).flatMap((panel) => [panel, ...list(record(panel)['panels'])]);
  const sections: string[] = [];
  for (const { title = '', type, datasource, targets } of panels.map(record)) {
    if (type === 'row' || list(targets).length === 0) continue;
    const curves: Curve[] = [];
    let problem = '';
    for (const { expr = '', legendFormat = '' } of list(targets).map(record)) {
      if (expr === '') continue;
      const found = await curvesOf(
        task,
        store.sourceFor(datasource),
        String(expr),
        dashboard,
        String(legendFormat).replace('__auto', ''),
      );
      if (typeof found === 'string') problem = found;
      else curves.push(...found);
    }
    sections.push(
      `<section><h2>${escapeHtml(String(title))}</h2>${drawn(problem === '' ? curves : problem)}</section>`,
    );
  }
  return page(dashboard.title, sections.join('\n'));
}

const [WIDTH, HEIGHT] = [464, 120];
const COLOURS = ['#73bf69', '#f2cc0c', '#8ab8ff', '#ff780a', '#f2495c', '#5794f2', '#b877d9', '#705da0'];
const MOST_CURVES = 12;

/** Lines with their last values, or the reason why there are none. */
function drawn(curves: readonly Curve[] | string): string {
  if (typeof curves === 'string') return `<p>${escapeHtml(curves)}</p>`;
  // A quotient may have no value, for example 0 / 0.
  const drawable = curves.map(({ name, points }) => ({
    name,
    points: points.filter(([, value]) => Number.isFinite(value)),
  }));
  const shown = drawable.filter(({ points }) => points.length > 0).slice(0, MOST_CURVES);
  if (shown.length === 0) return '<p>No data</p>';
  const all = shown.flatMap(({ points }) => points);
  const range = (axis: 0 | 1): readonly [number, number] => {
    const values = all.map((point) => point[axis]);
    const [low, high] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
    return [low, high === low ? low + 1 : high];
  };
  const [[from, to], [lowest, highest]] = [range(0), range(1)];
  // The highest line stays below the edge.
  const [bottom, top] = [lowest, highest + (highest - lowest) / 20];
  const place = ([time, value]: readonly [number, number]): string =>
    `${(((time - from) / (to - from)) * WIDTH).toFixed(1)},${(HEIGHT - ((value - bottom) / (top - bottom)) * HEIGHT).toFixed(1)}`;
  const lines = shown.map(
    ({ points }, i) =>
      `<polyline fill="none" stroke="${COLOURS[i % COLOURS.length]}" points="${points.map(place).join(' ')}"/>`,
  );
  const names = shown.map(
    ({ name, points }, i) =>
      `<li style="color:${COLOURS[i % COLOURS.length]}">${escapeHtml(name)}: ${Number((points.at(-1)?.[1] ?? 0).toPrecision(4))}</li>`,
  );
  return `<svg width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}">${lines.join('')}</svg><ul>${names.join('')}</ul>`;
}
