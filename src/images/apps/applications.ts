import { BITNAMI_FILES } from '../linux/bitnami-libraries.ts';
import type { ImageConfig, ImageFamily, ImageUsage } from '../../oci/image.ts';
import type { TagRule } from '../../oci/tags.ts';

interface Details extends Partial<Omit<TagRule, 'versions'>> {
  readonly usage?: ImageUsage;
  /** Compressed size, MB. */
  readonly size?: number;
  readonly suffixes?: readonly string[];
}

/** `program` is a service of a file in `apps/`: `bookinfo/details`. A text is a command line without quotes. */
export function image(
  repository: string,
  program: string,
  versions: string,
  start: string | ImageConfig,
  { usage = { memory: 24 }, size = 40, suffixes = [], variants, ...rule }: Details = {},
): ImageFamily {
  const layers = [3_640_000, size * 1_000_000];
  return {
    repository,
    program,
    usage,
    config: typeof start === 'string' ? { cmd: start.split(' ') } : start,
    tags: {
      versions,
      variants: variants ?? [{ layers }, ...suffixes.map((suffix, i) => ({ suffix, layers: [...layers, i + 100] }))],
      ...rule,
    },
  };
}

const bookinfo = (name: string, cmd: string, memory: number): ImageFamily =>
  image(
    `registry.istio.io/release/examples-bookinfo-${name}`,
    `bookinfo/${name}`,
    '1.15.0..1 1.16.0..4 1.17.0 1.18.0 1.19.0..1 1.20.0..3',
    cmd,
    { usage: { memory }, size: 90 },
  );
const liberty = '/opt/ibm/wlp/bin/server run defaultServer';

const sockShop = (name: string, versions: string, start: string | ImageConfig, memory: number): ImageFamily =>
  image(`docker.io/weaveworksdemos/${name}`, `sock-shop/${name}`, versions, start, { usage: { memory }, size: 70 });
const java = '/usr/local/bin/java.sh -jar ./app.jar --port=80';
const databaseScript = ['docker-entrypoint.sh'];

const boutique = (name: string, cmd: string, memory = 22): ImageFamily =>
  image(
    `us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/${name}`,
    `boutique/${name}`,
    'v0.1.1..5 v0.2.0..4 v0.3.0..9 v0.4.0..2 v0.5.0..2 v0.6.0 v0.7.0 v0.8.0..1 v0.9.0 v0.10.0..6',
    cmd,
    { usage: { memory }, exact: true },
  );

/** Docker's example and the copies that courses use. */
const voting = (name: string, cmd: string): readonly ImageFamily[] =>
  [`dockersamples/examplevotingapp_${name}`, `kodekloud/examplevotingapp_${name}`, ...(COPIES[name] ?? [])].map(
    (repository) =>
      image(`docker.io/${repository}`, `voting/${name}`, 'before after movies v1..9 latest', cmd, { exact: true }),
  );
const COPIES: Readonly<Record<string, readonly string[]>> = {
  result: ['schoolofdevops/vote-result'],
  vote: ['schoolofdevops/vote'],
  worker: ['schoolofdevops/vote-worker', 'schoolofdevops/worker'],
};

const emojivoto = (name: string): ImageFamily =>
  image(`docker.l5d.io/buoyantio/emojivoto-${name}`, `emojivoto/${name}`, 'v8..12', `emojivoto-${name}`, {
    exact: true,
  });

export const sample = (name: string, program: string, versions: string, cmd: string): ImageFamily =>
  image(`gcr.io/google-samples/${name}`, program, versions, cmd, { exact: true });

/** A programming language without an interpreter: its images mostly run shell scripts. */
const language = (name: string, program: string, versions: string, cmd = 'bash', newer = ''): ImageFamily =>
  image(name.includes('/') ? name : `docker.io/library/${name}`, `languages/${program}`, versions, cmd, {
    size: 250,
    exact: versions.endsWith('latest'),
    newer,
  });

/** Images of public demo applications and of programming languages. Their programs load when the first container starts. */
export const applications: readonly ImageFamily[] = [
  bookinfo('details-v1', 'ruby details.rb 9080', 30),
  bookinfo('productpage-v1', 'python productpage.py 9080', 45),
  bookinfo('ratings-v1', 'node /opt/microservices/ratings.js 9080', 40),
  bookinfo('ratings-v2', 'node /opt/microservices/ratings.js 9080', 40),
  bookinfo('reviews-v1', liberty, 140),
  bookinfo('reviews-v2', liberty, 140),
  bookinfo('reviews-v3', liberty, 140),

  boutique('adservice', '/app/build/install/hipstershop/bin/AdService', 130),
  boutique('cartservice', '/app/cartservice', 45),
  boutique('checkoutservice', '/src/checkoutservice'),
  boutique('currencyservice', 'node server.js', 45),
  boutique('emailservice', 'python email_server.py', 45),
  boutique('frontend', '/src/server'),
  boutique('loadgenerator', 'locust', 60),
  boutique('paymentservice', 'node index.js', 45),
  boutique('productcatalogservice', '/src/server'),
  boutique('recommendationservice', 'python recommendation_server.py', 50),
  boutique('shippingservice', '/src/shippingservice'),

  emojivoto('emoji-svc'),
  emojivoto('voting-svc'),
  emojivoto('web'),

  sockShop('carts', '0.4.0..8', java, 210),
  sockShop('catalogue', '0.3.0..5', '/app -port=80', 12),
  sockShop(
    'catalogue-db',
    '0.3.0',
    { entrypoint: databaseScript, cmd: ['mysqld'], env: { MYSQL_VERSION: '5.7.17' }, volumes: ['/var/lib/mysql'] },
    190,
  ),
  sockShop('front-end', '0.3.0..12', 'npm start', 60),
  sockShop('orders', '0.4.0..7', java, 210),
  sockShop('payment', '0.4.0..3', '/app -port=80', 10),
  sockShop('queue-master', '0.3.0..1', java, 190),
  sockShop('shipping', '0.4.0..8', java, 190),
  sockShop('user', '0.4.0..7', '/user -port=80', 12),
  sockShop(
    'user-db',
    '0.3.0 0.4.0',
    {
      entrypoint: databaseScript,
      cmd: ['mongod'],
      env: { MONGO_VERSION: '3.4.1' },
      volumes: ['/data/configdb', '/data/db'],
    },
    50,
  ),
  image(
    'docker.io/kbudde/rabbitmq-exporter',
    'sock-shop/rabbitmq-exporter',
    'v0.29.0 1.0.0',
    { entrypoint: ['/rabbitmq_exporter'], env: { PUBLISH_PORT: '9090' } },
    { usage: { memory: 9 } },
  ),

  ...voting('result', 'node server.js'),
  ...voting('vote', 'gunicorn app:app -b 0.0.0.0:80'),
  ...voting('worker', 'dotnet Worker.dll'),

  image(
    'docker.io/library/wordpress',
    'wordpress/wordpress',
    'php7.* php8.* cli beta 4.* 5.* 6.* 6.9.0',
    {
      entrypoint: ['docker-entrypoint.sh'],
      cmd: ['apache2-foreground'],
      workingDir: '/var/www/html',
      volumes: ['/var/www/html'],
    },
    {
      usage: { cpu: 1, memory: 60 },
      size: 240,
      newer: '7.*',
      variants: [
        ...['', 'apache', 'php8.1-apache', 'php8.2-apache', 'php8.3-apache'].map((suffix, i) => ({
          ...(suffix === '' ? {} : { suffix }),
          layers: [3_640_000, 240_000_000, i + 100],
        })),
        ...['fpm', 'fpm-alpine'].map((suffix, i) => ({
          suffix,
          layers: [3_640_000, 90_000_000, i + 100],
          cmd: ['php-fpm'],
        })),
      ],
    },
  ),

  image(
    'gcr.io/google-samples/cassandra',
    'cassandra/cassandra',
    'v11..14',
    { cmd: ['/run.sh'], env: { CASSANDRA_VERSION: '3.11.2' } },
    { usage: { cpu: 20, memory: 700 }, size: 140, exact: true },
  ),
  image(
    'docker.io/library/cassandra',
    'cassandra/cassandra',
    '3.0.20..32 3.11.0..19 4.0.0..19 4.1.0..10 5.0.0..6',
    { cmd: ['cassandra', '-f'], env: { CASSANDRA_VERSION: '5.0.6' }, volumes: ['/var/lib/cassandra'] },
    { usage: { cpu: 20, memory: 700 }, size: 140, newer: '4.* 5.* 6.*' },
  ),
  image('registry.k8s.io/kubernetes-zookeeper', 'zookeeper/zookeeper', 'v1..3 1.0-3.4.10', 'start-zookeeper', {
    usage: { cpu: 3, memory: 90 },
    size: 100,
    exact: true,
  }),
  ...(
    [
      ['docker.io/bitnami/zookeeper', '3.* latest', '/opt/bitnami/scripts/zookeeper/run.sh'],
      ['docker.io/confluentinc/cp-zookeeper', '3.* 4.* 5.* 6.* 7.* latest', '/etc/confluent/docker/run'],
      ['docker.io/wurstmeister/zookeeper', '3.* latest', 'zkServer.sh'],
    ] as const
  ).map(([name, versions, start]) =>
    image(
      name,
      'zookeeper/zookeeper',
      versions,
      { cmd: [start], files: BITNAMI_FILES },
      { usage: { cpu: 3, memory: 90 }, size: 200, exact: true },
    ),
  ),
  image(
    'docker.io/library/zookeeper',
    'zookeeper/zookeeper',
    '3.4.10..14 3.5.5..10 3.6.0..4 3.7.0..2 3.8.0..5 3.9.0..4',
    'zkServer.sh start-foreground',
    { usage: { cpu: 3, memory: 90 }, size: 110, newer: '3.8.* 3.9.*' },
  ),

  sample('gb-frontend', 'guestbook/frontend', 'v1..6 localredis latest', 'apache2-foreground'),
  ...['collect', 'probe'].map((name) =>
    image(`docker.io/calico/star-${name}`, `stars/${name}`, 'v0.1.0', name, {
      exact: true,
      names: { latest: 'v0.1.0', multiarch: 'v0.1.0' },
    }),
  ),
  image(
    'docker.io/library/caddy',
    'caddy',
    '2.0.0 2.1.0..1 2.2.0..1 2.3.0 2.4.0..6 2.5.0..2 2.6.0..4 2.7.2..6 2.8.0..4 2.9.0..1 2.10.0..2',
    'caddy run --config /etc/caddy/Caddyfile --adapter caddyfile',
    { suffixes: ['alpine'], size: 15, newer: '2.11.*' },
  ),
  image(
    'docker.io/library/node',
    'languages/node',
    '0.10.* 0.12.* 4.* 5.* 6.* 7.* 8.* 9.* 10.* 11.* 12.* 13.* 14.* 15.* 16.* 17.* 18.* 19.* 20.* 21.* 22.* 23.* 24.* 24.11.1 25.* 25.2.1',
    { entrypoint: ['docker-entrypoint.sh'], cmd: ['node'], env: { NODE_VERSION: '25.2.1' } },
    {
      names: {
        lts: '24',
        current: '25',
        argon: '4',
        boron: '6',
        carbon: '8',
        dubnium: '10',
        erbium: '12',
        fermium: '14',
        gallium: '16',
        hydrogen: '18',
        iron: '20',
        jod: '22',
        krypton: '24',
      },
      newer: '26.*',
      size: 350,
      suffixes: ['alpine', 'slim', 'bookworm'],
    },
  ),
  image(
    'docker.io/library/python',
    'languages/python',
    '2.7.* 3.4.* 3.5.* 3.6.* 3.7.* 3.8.* 3.9.* 3.10.* 3.11.* 3.12.* 3.13.* 3.14.* 3.14.1',
    { cmd: ['python3'], env: { PYTHON_VERSION: '3.14.1' } },
    { size: 330, newer: '3.15.*', suffixes: ['alpine', 'slim', 'bookworm'] },
  ),

  language('amazoncorretto', 'java', '8.* 11.* 17.* 21.* 25.*', 'bash', '26.*'),
  language('eclipse-temurin', 'java', '8.* 11.* 17.* 21.* 25.*', 'bash', '26.*'),
  language('golang', 'go', '1.* alpine bullseye bookworm latest', 'go version'),
  ...[
    'celery',
    'clojure',
    'composer',
    'continuumio/miniconda3',
    'dart',
    'denoland/deno',
    'django',
    'elixir',
    'erlang',
    'gcc',
    'haskell',
    'haxe',
    'ibmjava',
    'jruby',
    'julia',
    'mono',
    'nim',
    'oven/bun',
    'pypy',
    'r-base',
    'rails',
    'sapmachine',
    'swift',
    'swipl',
  ].map((name) =>
    language(
      name.includes('/') ? `docker.io/${name}` : name,
      'other',
      '0.* 1*.* 2*.* 3.* 4.* 5.* 6.* 7.* 8.* 9.* latest',
    ),
  ),
  language('gradle', 'java', '4.* 5.* 6.* 7.* 8.* 9.* jdk8 jdk11 jdk17 jdk21'),
  language('groovy', 'java', '3.* 4.* 5.*'),
  language('maven', 'java', '3.*', 'mvn'),
  language('mcr.microsoft.com/dotnet/aspnet', 'dotnet', '3.* 5.* 6.* 7.* 8.* 9.* 10.* latest'),
  language('mcr.microsoft.com/dotnet/runtime', 'dotnet', '3.* 5.* 6.* 7.* 8.* 9.* 10.* latest'),
  language('mcr.microsoft.com/dotnet/sdk', 'dotnet', '3.* 5.* 6.* 7.* 8.* 9.* 10.* latest'),
  language('openjdk', 'java', '6.* 7.* 8.* 9.* 10.* 11.* 12.* 13.* 14.* 15.* 16.* 17.* 18.* 19.* 20.* 21.*', 'jshell'),
  {
    ...language('php', 'php', '5.* 7.* 8.*'),
    config: { cmd: ['php', '-a'], workingDir: '/var/www/html' },
    tags: {
      versions: '5.* 7.* 8.*',
      variants: [
        { layers: [3_640_000, 120_000_000] },
        { suffix: 'apache', layers: [3_640_000, 121_000_000], cmd: ['apache2-foreground'] },
        { suffix: 'fpm', layers: [3_640_000, 122_000_000], cmd: ['php-fpm'] },
      ],
    },
  },
  ...[
    ['webdevops/php-nginx', 'supervisord', '/app'],
    ['webdevops/php-apache', 'supervisord', '/app'],
    ['richarvey/nginx-php-fpm', '/start.sh', '/var/www/html'],
    ['trafex/php-nginx', '/usr/bin/supervisord', '/var/www/html'],
  ].map(([name = '', start = '', workingDir = '']) => ({
    ...language(
      `docker.io/${name}`,
      'php',
      '1.* 2.* 3.* 5.* 7.* 8.* alpine*.* alpine-3-php7 alpine-php7 debian-8-php7 ubuntu-16.04 latest',
    ),
    config: { cmd: [start], workingDir },
  })),
  language('ruby', 'ruby', '1.* 2.* 3.*', 'irb', '4.*'),
  language('rust', 'rustc', '1.*'),
];
