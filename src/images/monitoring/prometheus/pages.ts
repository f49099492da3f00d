// Pages for people. The real ones are an application in the browser that asks the API. These need no scripts.
import { escapeHtml } from '../../../lib/html-text.ts';
import { sortBy } from '../../../lib/order.ts';
import { formatTime } from '../../../lib/time.ts';
import { html, redirect, type Page, type ServiceSpec } from '../../apps/service.ts';
import { alertsOf, rowsOf, stateName, type Monitor } from './api.ts';
import { labelsText, seriesText } from './labels.ts';

const TITLE = 'Prometheus Time Series Collection and Processing Server';
const LINKS = [
  ['query', 'Query'],
  ['alerts', 'Alerts'],
  ['targets', 'Target health'],
  ['rules', 'Rule health'],
  ['config', 'Configuration'],
] as const;

function page(heading: string, body: string): Page {
  const links = LINKS.map(([path, name]) => `<a href="/${path}">${name}</a>`).join(' · ');
  return html(TITLE, `<nav><b>Prometheus</b> · ${links}</nav>\n<h1>${heading}</h1>\n${body}`);
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const row = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeHtml(cell)}</${tag}>`).join('')}</tr>`;
  return `<table border="1" cellpadding="4">\n${[row('th', head), ...rows.map((cells) => row('td', cells))].join('\n')}\n</table>`;
}

export function pageRoutes(monitor: () => Monitor): ServiceSpec['routes'] {
  return {
    '/': () => redirect('/query'),
    '/graph': () => redirect('/query'),
    '/query': (visit) => {
      const text = visit.value('g0.expr');
      const field = `<input name="g0.expr" size="80" placeholder="Enter expression" value="${escapeHtml(text)}">`;
      const form = `<form action="/query">${field} <button>Execute</button></form>`;
      if (text === '') return page('Query', form);
      const rows = rowsOf(monitor(), text, visit.task.env.now());
      if (typeof rows === 'string') return page('Query', `${form}\n<p>Error executing query: ${escapeHtml(rows)}</p>`);
      if (rows.length === 0) return page('Query', `${form}\n<p>This query returned no data.</p>`);
      return page(
        'Query',
        `${form}\n${table(
          ['Series', 'Value'],
          rows.map(([labels, value]) => [seriesText(labels), value]),
        )}`,
      );
    },
    '/targets': () => {
      const rows = sortBy(
        monitor().targets,
        ({ job }) => job.name,
        ({ url }) => url,
      ).map((target) => [
        target.job.name,
        target.url,
        target.health.toUpperCase(),
        labelsText(target.labels),
        target.scrapedAt === undefined ? 'never' : formatTime(target.scrapedAt),
        target.error,
      ]);
      return page('Targets', table(['Pool', 'Endpoint', 'State', 'Labels', 'Last scrape', 'Error'], rows));
    },
    '/alerts': () => {
      const rows = alertsOf(monitor()).map(({ labels, state, activeAt, value }) => [
        labelsText(labels),
        state.toUpperCase(),
        formatTime(activeAt),
        String(value),
      ]);
      return page('Alerts', table(['Labels', 'State', 'Active since', 'Value'], rows));
    },
    '/rules': () => {
      const rows = monitor().groups.flatMap(({ group, rules }) =>
        rules.map(({ rule, alerts, error }) => [
          group.name,
          rule.name,
          rule.query,
          rule.isAlert ? stateName([...alerts.values()]) : 'recording',
          error,
        ]),
      );
      return page('Rules', table(['Group', 'Rule', 'Expression', 'State', 'Error'], rows));
    },
    '/config': () => page('Configuration', `<pre>${escapeHtml(monitor().configuration)}</pre>`),
  };
}
