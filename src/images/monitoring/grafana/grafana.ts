// The dashboards of Grafana, with its most used API.
import { decodeBase64 } from '../../../lib/base64.ts';
import { isObject, readJson } from '../../../lib/json.ts';
import { formatMicroTime } from '../../../lib/time.ts';
import { parseUrl, unescapeUrl } from '../../../lib/url.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { FileError } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { json, portFrom, redirect, webService, type Page, type ServiceSpec, type Visit } from '../../apps/service.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { askUrl } from '../../common/client.ts';
import { dashboardPage, explorePage, homePage, loginPage } from './pages.ts';
import { Store, type Dashboard } from './store.ts';

const COOKIE = 'grafana_session';
const message = (text: string, status = 200): Page => json({ message: text }, status);
const NOT_FOUND = message('Not found', 404);

type Route = (visit: Visit) => Page | string | Promise<Page | string>;

class Sessions {
  readonly #task: Task;
  readonly #known = new Set<string>();

  constructor(task: Task) {
    this.#task = task;
  }

  #isUser(user: string, password: string): boolean {
    const { vars } = this.#task;
    const [name, secret] = [
      vars.get('GF_SECURITY_ADMIN_USER') ?? 'admin',
      vars.get('GF_SECURITY_ADMIN_PASSWORD') ?? 'admin',
    ];
    return user === name && password === secret;
  }

  logIn({ body, headers, value }: Visit): Page {
    const sent = headers['content-type']?.includes('json') === true ? readJson(body) : undefined;
    const [user, password] = isObject(sent)
      ? [String(sent['user']), String(sent['password'])]
      : [value('user'), value('password')];
    if (!this.#isUser(user, password))
      return isObject(sent) ? message('Invalid username or password', 401) : loginPage('Invalid username or password');
    const session = this.#task.env.random.hex(32);
    this.#known.add(session);
    const cookie = { 'set-cookie': `${COOKIE}=${session}; Path=/; HttpOnly; SameSite=Lax` };
    return isObject(sent)
      ? { ...json({ message: 'Logged in', redirectUrl: '/' }), headers: cookie }
      : { ...redirect('/'), headers: { location: '/', ...cookie } };
  }

  has({ headers }: Visit): boolean {
    if (this.#task.vars.get('GF_AUTH_ANONYMOUS_ENABLED') === 'true') return true;
    const session = new RegExp(`${COOKIE}=([0-9a-f]+)`).exec(headers['cookie'] ?? '')?.[1] ?? '';
    const [, basic = ''] = /^Basic (\S+)$/i.exec(headers['authorization'] ?? '') ?? [];
    const [user = '', password = ''] = new TextDecoder().decode(decodeBase64(basic)).split(':');
    return this.#known.has(session) || this.#isUser(user, password);
  }
}

/** Sends a request on to the data source that the path names by its id or uid. */
async function proxied(store: Store, { task, method, target, body }: Visit): Promise<Page> {
  const [, id = '', rest = '/'] = /^\/api\/datasources\/proxy\/(?:uid\/)?([^/?]+)(.*)$/.exec(target) ?? [];
  const source = store.sources.find((each) => each.uid === id || String(each.id) === id);
  const url = parseUrl(source?.url ?? '');
  if (url === undefined) return message('Unable to load datasource meta data', 404);
  const answer = await askUrl(task, url, { method, path: rest, body });
  if ('failure' in answer) return message('Bad Gateway', 502);
  return { status: answer.status, type: 'application/json', text: answer.body };
}

const described = ({ uid, title }: Dashboard, index: number): object => ({
  id: index + 1,
  uid,
  title,
  uri: `db/${slugOf(title)}`,
  url: `/d/${uid}/${slugOf(title)}`,
  type: 'dash-db',
  tags: [],
  isStarred: false,
});
const slugOf = (title: string): string => title.toLowerCase().replace(/[^a-z0-9]+/g, '-');

function routesOf(task: Task, store: Store): Readonly<Record<string, Route>> {
  const byUid = (uid: string | undefined): Dashboard | undefined => store.dashboards.find((each) => each.uid === uid);
  return {
    '/': () => homePage(store),
    '/explore': (visit) => explorePage(task, store, visit.value('expr')),
    '/d/': (visit) => {
      const dashboard = byUid(visit.path.split('/')[2]);
      return dashboard === undefined
        ? { status: 404, text: 'Dashboard not found\n' }
        : dashboardPage(task, store, dashboard);
    },
    '/api/org': () => json({ id: 1, name: 'Main Org.', address: {} }),
    '/api/search': () => json(store.dashboards.map(described)),
    '/api/datasources': ({ method, body }) => {
      if (method !== 'POST') return json(store.sources);
      const given = readJson(body);
      if (!isObject(given) || given['name'] === undefined) return message('bad request data', 400);
      const datasource = store.addSource(given);
      return json({ datasource, id: datasource.id, message: 'Datasource added', name: datasource.name });
    },
    '/api/datasources/name/': ({ path }) =>
      json(
        store.sources.find(({ name }) => name === unescapeUrl(path.split('/')[4] ?? '')) ?? {
          message: 'Data source not found',
        },
      ),
    '/api/datasources/proxy/': (visit) => proxied(store, visit),
    '/api/dashboards/db': ({ body }) => {
      const given = readJson(body);
      const dashboard = isObject(given) ? store.addDashboard(given['dashboard']) : undefined;
      if (dashboard === undefined) return message('Dashboard title cannot be empty', 400);
      const { uid, title } = dashboard;
      return json({ status: 'success', uid, slug: slugOf(title), url: `/d/${uid}/${slugOf(title)}`, version: 1 });
    },
    '/api/dashboards/uid/': ({ path }) => {
      const dashboard = byUid(path.split('/')[4]);
      return dashboard === undefined ? message('Dashboard not found', 404) : json({ meta: { type: 'db' }, dashboard });
    },
    '/api/': () => NOT_FOUND,
  };
}

const grafana: Command = async (task) => {
  let store: Store;
  try {
    store = new Store(task);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await task.printError(
      `GF_PATHS_DATA='/var/lib/grafana' is not writable.\nYou may have issues with file permissions, more information here: http://docs.grafana.org/installation/docker/#migrate-to-v51-or-later\n`,
    );
    return 1;
  }
  const sessions = new Sessions(task);
  /** Only users get an answer. */
  const guarded =
    (route: Route): Route =>
    (visit) => {
      if (sessions.has(visit)) return route(visit);
      return visit.path.startsWith('/api/') ? message('Unauthorized', 401) : redirect('/login');
    };
  const spec: ServiceSpec = {
    port: portFrom('GF_SERVER_HTTP_PORT', 3000),
    ready: ({ env }, port) => [
      `logger=http.server t=${formatMicroTime(env.now())} level=info msg="HTTP Server Listen" address=[::]:${port} protocol=http subUrl= socket=`,
    ],
    routes: {
      ...Object.fromEntries(Object.entries(routesOf(task, store)).map(([path, route]) => [path, guarded(route)])),
      '/login': (visit) => (visit.method === 'POST' ? sessions.logIn(visit) : loginPage()),
      '/robots.txt': 'User-agent: *\nDisallow: /\n',
      '/api/health': () => json({ database: 'ok', version: task.context.version ?? '', commit: '' }),
    },
  };
  return webService(spec)(task);
};

export const content: ImageContent = {
  commands: { ...BUSYBOX_COMMANDS, '/run.sh': grafana, 'grafana-server': grafana },
};
