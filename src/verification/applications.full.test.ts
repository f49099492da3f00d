import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { Pod, Service } from '../api/types.gen.ts';
import { thirdParty } from '../lib/third-party.testing.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Cluster, isReady } from '../cluster/cluster.ts';

/** Public applications as their authors publish them. */
interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly spec?: { readonly replicas?: number; readonly template?: { readonly spec: object } };
}

type Env = Readonly<Record<string, string>>;

/** A Deployment, and a Service if it has a port. */
function web(name: string, image: string, port?: number, env: Env = {}, target = port): readonly Manifest[] {
  const labels = { app: name };
  const container = { name, image, env: Object.entries(env).map(([key, value]) => ({ name: key, value })) };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const metadata = { name };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { selector: { matchLabels: labels }, template },
  };
  if (port === undefined) return [deployment];
  const spec = { type: 'NodePort', selector: labels, ports: [{ port, targetPort: target }] };
  return [{ apiVersion: 'v1', kind: 'Service', metadata, spec } as Manifest, deployment];
}

const istio = (name: string): string => `istio/examples-bookinfo-${name}:1.20.3`;
const emoji = (name: string): string => `docker.l5d.io/buoyantio/emojivoto-${name}:v11`;

interface Application {
  readonly objects: readonly Manifest[];
  /** Paths of a service and what their pages contain. */
  readonly pages: readonly (readonly [service: string, path: string, text: string])[];
  /** The same for a browser, which posts the form if there is one and follows redirects. */
  readonly browsed?: readonly (readonly [service: string, path: string, text: string, form?: string])[];
  /** A Deployment, and what a page shows after its end. */
  readonly lost?: readonly [deployment: string, page: Application['pages'][number]];
}

const APPLICATIONS: Readonly<Record<string, Application>> = {
  bookinfo: {
    objects: [
      ...web('details', istio('details-v1'), 9080),
      ...web('ratings', istio('ratings-v1'), 9080),
      ...web('reviews', istio('reviews-v3'), 9080),
      ...web('productpage', istio('productpage-v1'), 9080),
    ],
    pages: [['productpage', '/productpage', 'red']],
    lost: ['ratings', ['productpage', '/productpage', 'Ratings service is currently unavailable']],
  },
  emojivoto: {
    objects: [
      ...web('emoji-svc', emoji('emoji-svc'), 8080),
      ...web('voting-svc', emoji('voting-svc'), 8080),
      ...web(
        'web-svc',
        emoji('web'),
        80,
        { WEB_PORT: '8080', EMOJISVC_HOST: 'emoji-svc:8080', VOTINGSVC_HOST: 'voting-svc:8080' },
        8080,
      ),
    ],
    pages: [
      ['web-svc', '/', 'Emoji Vote'],
      ['web-svc', '/api/vote?choice=:pizza:', '{}'],
      ['web-svc', '/leaderboard', ':pizza: 1'],
    ],
    browsed: [['web-svc', '/api/vote', '<li>:rocket: ', 'choice=:rocket:']],
  },
  guestbook: {
    objects: [
      ...web('redis-leader', 'redis:6.0.5', 6379),
      ...web('redis-follower', 'gcr.io/google-samples/gb-redis-follower:v2', 6379),
      ...web('frontend', 'gcr.io/google-samples/gb-frontend:v5', 80, { GET_HOSTS_FROM: 'dns' }),
    ],
    pages: [
      ['frontend', '/', 'Guestbook'],
      ['frontend', '/guestbook.php?cmd=set&key=messages&value=hello', 'Updated'],
      ['frontend', '/guestbook.php?cmd=get&key=messages', '{"data":"hello"}'],
    ],
    browsed: [['frontend', '/', '<p>hello</p>\n<p>&lt;b&gt; there</p>', 'message=%3Cb%3E+there']],
  },
  wordpress: {
    objects: [
      ...web('wordpress-mysql', 'mysql:8.0', 3306, {
        MYSQL_ROOT_PASSWORD: 'secret',
        MYSQL_DATABASE: 'wordpress',
        MYSQL_USER: 'wp',
        MYSQL_PASSWORD: 'pass',
      }),
      ...web('wordpress', 'wordpress:6.2.1-apache', 80, {
        WORDPRESS_DB_HOST: 'wordpress-mysql',
        WORDPRESS_DB_USER: 'wp',
        WORDPRESS_DB_PASSWORD: 'pass',
      }),
    ],
    pages: [['wordpress', '/wp-admin/install.php', 'Site Title']],
    lost: ['wordpress-mysql', ['wordpress', '/', 'Error establishing a database connection']],
  },
};

/** Pages of the published manifests, which are third-party data. */
const FRONT_PAGES: Readonly<Record<string, Application['pages']>> = {
  bookinfo: [['productpage', '/productpage', 'William Shakespeare']],
  cassandra: [],
  guestbook: [['frontend', '/', 'Guestbook']],
  'online-boutique': [['frontend', '/', 'Hot Products']],
  podinfo: [['podinfo', '/', 'greetings from podinfo']],
  'sock-shop': [['front-end', '/category.html', 'Colourful']],
  'voting-app': [
    ['vote', '/', 'Cats vs Dogs!'],
    ['result', '/', 'No votes yet'],
  ],
};

const isPod = (pod: Pod): boolean => pod.metadata.namespace !== 'kube-system';

async function run({ objects, pages, browsed = [], lost }: Application): Promise<void> {
  const cluster = new Cluster({ seed: 1, topology: { controlPlanes: 1 } });
  expect(await cluster.boot()).toBe(true);
  const apply = async (file: string, items: readonly unknown[]): Promise<void> => {
    await cluster.save(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    expect(await cluster.type(`kubectl apply -f ${file}`)).not.toMatch(/error|invalid/i);
  };
  const early = ['Namespace', 'Service'];
  const byKind = (kind: string) => objects.filter((object) => object.kind === kind);
  for (const kind of early) if (byKind(kind).length > 0) await apply(`${kind}.json`, byKind(kind));
  const others = objects.filter(({ kind }) => !early.includes(kind));
  // The class names a provisioner of minikube.
  const isClass = ({ kind }: Manifest): boolean => kind === 'StorageClass';
  await apply(
    'rest.json',
    others.map((object) => (isClass(object) ? { ...object, provisioner: 'kubernetes.io/host-path' } : object)),
  );
  const pods = (): readonly Pod[] => cluster.view.list<Pod>('/registry/pods/').filter(isPod);
  const expected = others.reduce((sum, { spec }) => sum + (spec?.template === undefined ? 0 : (spec.replicas ?? 1)), 0);
  await cluster.runUntil(() => pods().filter(isReady).length === expected, 10 * MINUTE);
  await cluster.runFor(20 * SECOND);
  const states = pods().map(
    (pod) => `${pod.metadata.name}: ${pod.status?.phase} ${isReady(pod) ? 'ready' : 'not ready'}`,
  );
  expect(states.filter((state) => !state.endsWith(': Running ready'))).toEqual([]);
  expect(states).toHaveLength(expected);

  const show = async ([name, path, text]: Application['pages'][number], options = ''): Promise<void> => {
    const service = cluster.view.list<Service>('/registry/services/specs/').find((one) => one.metadata.name === name);
    const url = `http://${service?.spec?.clusterIP}:${service?.spec?.ports?.[0]?.port}${path}`;
    expect(await cluster.type(`ssh worker-1 "curl -s ${options} '${url}'"`), url).toContain(text);
  };
  for (const page of pages) await show(page);
  for (const [name, path, text, form] of browsed)
    await show([name, path, text], `-L -H 'Accept: text/html' ${form === undefined ? '' : `-d '${form}'`}`);
  if (lost === undefined) return;
  await cluster.type(`kubectl scale deployment ${lost[0]} --replicas 0`);
  await cluster.runUntil(() => pods().length < expected, MINUTE);
  await cluster.runFor(5 * SECOND);
  await show(lost[1]);
}

describe('applications', () => {
  it.each(Object.entries(APPLICATIONS))('%s runs and answers', (_, application) => run(application), 300_000);

  it.for(Object.entries(FRONT_PAGES))(
    'the published %s runs and answers @sweep',
    { timeout: 300_000 },
    async ([name, pages], context) => {
      const text = readFileSync(thirdParty(context, `manifests/apps/${name}.yaml`), 'utf8');
      const objects = parseAllDocuments(text)
        .map((document): Manifest | null => document.toJS())
        .filter((object) => object !== null)
        // An autoscaler changes the number of pods.
        .filter(({ kind }) => kind !== 'HorizontalPodAutoscaler');
      await run({ objects, pages });
    },
  );
});
