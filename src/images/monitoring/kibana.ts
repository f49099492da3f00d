// Elastic's Kibana: it shows the documents of Elasticsearch. The real one is an application in the browser. This one needs no scripts.
import { isObject, readJson } from '../../lib/json.ts';
import { escapeHtml } from '../../lib/html-text.ts';
import { formatNanoTime } from '../../lib/time.ts';
import { parseUrl } from '../../lib/url.ts';
import { parseYaml, YamlError } from '../../lib/yaml/index.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command, Task } from '../../unix/task.ts';
import { html, json, portFrom, redirect, webService, type Page, type ServiceSpec } from '../apps/service.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { askUrl } from '../common/client.ts';

const CONFIG = '/usr/share/kibana/config/kibana.yml';
const NOT_READY: Page = { status: 503, text: 'Kibana server is not ready yet.' };

/** From a variable or the configuration file. Old versions call it ELASTICSEARCH_URL. */
function serverOf({ vars, fs }: Task): string {
  const given = vars.get('ELASTICSEARCH_HOSTS') ?? vars.get('ELASTICSEARCH_URL');
  if (given !== undefined) return given.replace(/^\[?["']?([^"',\]]*).*$/, '$1');
  try {
    const config = fs.kind(CONFIG) === 'file' ? parseYaml(fs.read(CONFIG)) : undefined;
    const hosts = isObject(config) ? (config['elasticsearch.hosts'] ?? config['elasticsearch.url']) : undefined;
    return String((Array.isArray(hosts) ? hosts[0] : hosts) ?? 'http://elasticsearch:9200');
  } catch (error) {
    if (error instanceof YamlError) return '';
    throw error;
  }
}

/** Undefined: Elasticsearch gives no answer. */
async function read(task: Task, path: string): Promise<unknown> {
  const url = parseUrl(serverOf(task));
  if (url === undefined) return undefined;
  const answer = await askUrl(task, url, { method: 'GET', path });
  return 'failure' in answer ? undefined : readJson(answer.body);
}

interface Hit {
  readonly _index: string;
  readonly _source: Readonly<Record<string, unknown>>;
}

const text = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''));

async function discover(task: Task, query: string): Promise<Page> {
  const found = await read(task, `/_search?sort=@timestamp:desc&size=50&q=${encodeURIComponent(query)}`);
  if (!isObject(found) || !isObject(found['hits'])) return NOT_READY;
  const { total, hits } = found['hits'] as unknown as {
    readonly total: { readonly value: number };
    readonly hits: readonly Hit[];
  };
  const rows = hits.map(
    ({ _index: index, _source: { '@timestamp': time, log, message = log, ...others } }) =>
      `<tr>${[text(time ?? ''), index, text(message ?? others)].map((cell) => `<td>${escapeHtml(cell)}</td>`).join('')}</tr>`,
  );
  return html(
    'Discover - Elastic',
    `<h1>Discover</h1>\n<form><input name="query" size="60" placeholder="Filter your data" value="${escapeHtml(query)}"> <button>Refresh</button></form>\n<p>${total.value} documents</p>\n<table border="1" cellpadding="4">\n<tr><th>@timestamp</th><th>_index</th><th>message</th></tr>\n${rows.join('\n')}\n</table>`,
  );
}

const kibana: Command = async (task) => {
  const spec: ServiceSpec = {
    port: portFrom('SERVER_PORT', 5601),
    startup: 8 * SECOND,
    ready: ({ env }, port) => [
      `[${formatNanoTime(env.now())}][INFO ][http.server.Kibana] http server running at http://0.0.0.0:${port}`,
    ],
    routes: {
      '/': () => redirect('/app/home'),
      '/app/home': async () =>
        (await read(task, '/_cluster/health')) === undefined
          ? NOT_READY
          : html('Elastic', '<h1>Welcome home</h1>\n<a href="/app/discover">Discover</a>'),
      '/app/': (visit) => discover(task, visit.value('query')),
      '/api/status': async () => {
        const level = (await read(task, '/_cluster/health')) === undefined ? 'unavailable' : 'available';
        const status = {
          overall: { level, summary: level === 'available' ? 'All services and plugins are available' : '' },
        };
        return json(
          { name: task.context.hostname, version: { number: task.context.version ?? '' }, status },
          level === 'available' ? 200 : 503,
        );
      },
    },
  };
  return webService(spec)(task);
};

const STARTS = ['/usr/local/bin/kibana-docker', 'kibana'];

export const content: ImageContent = {
  commands: { ...DEBIAN_COMMANDS, ...Object.fromEntries(STARTS.map((name) => [name, kibana])) },
};
