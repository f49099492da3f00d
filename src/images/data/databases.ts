import { BITNAMI_FILES } from '../linux/bitnami-libraries.ts';
import type { ImageConfig, ImageFamily } from '../../oci/image.ts';

const DEBIAN = 29_780_000;
const ALPINE = 3_640_000;

const redis: ImageFamily = {
  repository: 'docker.io/library/redis',
  program: 'redis',
  usage: { cpu: 2, memory: 4 },
  config: {
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    env: { REDIS_VERSION: '8.2.3' },
    workingDir: '/data',
    volumes: ['/data'],
  },
  tags: {
    versions:
      '2.8.19..23 3.0.0..7 3.2.0..12 4.0.0..14 5.0.0..14 6.0.0..20 6.2.0..20 7.0.0..15 7.2.0..11 7.4.0..6 8.0.0..4 8.2.0..3',
    newer: '6.2.* 7.2.* 7.4.* 8.*',
    variants: [
      { layers: [DEBIAN, 1_102, 862_000, 18_300_000, 100, 574] },
      { suffix: 'alpine', layers: [ALPINE, 1_103, 490_000, 17_100_000, 101] },
      { suffix: 'bookworm', layers: [DEBIAN, 1_102, 862_000, 18_300_000, 100, 574], since: '7.0.12' },
    ],
  },
};

/** Redis of the guestbook tutorials. */
const sampleRedis = (repository: string, versions: string, cmd: readonly string[]): ImageFamily => ({
  ...redis,
  repository,
  config: { cmd, env: { REDIS_VERSION: '6.0.5' }, workingDir: '/data' },
  tags: { versions, exact: true, variants: [{ layers: [51_400_000, 38_200_000] }] },
});

const server = (
  name: string,
  cmd: string,
  env: Readonly<Record<string, string>>,
  volumes: readonly string[],
): Pick<ImageFamily, 'repository' | 'program' | 'config'> => ({
  repository: `docker.io/library/${name}`,
  program: name,
  config: { entrypoint: ['docker-entrypoint.sh'], cmd: [cmd], env, volumes },
});

const mysql: ImageFamily = {
  ...server('mysql', 'mysqld', { MYSQL_VERSION: '9.5.0' }, ['/var/lib/mysql']),
  usage: { cpu: 5, memory: 360 },
  tags: {
    versions:
      '5.5.40..62 5.6.20..51 5.7.4..44 8.0.0..4 8.0.11..44 8.1.0 8.2.0 8.3.0 8.4.0..7 9.0.0..1 9.1.0 9.2.0 9.3.0 9.4.0 9.5.0',
    names: { lts: '8.4', innovation: '9.5' },
    newer: '8.0.* 8.4.* 9.* 26.*',
    variants: [
      { layers: [48_700_000, 880, 983_000, 6_300_000, 47_800_000, 128_000_000, 5_300] },
      {
        suffix: 'oracle',
        layers: [48_700_000, 880, 983_000, 6_300_000, 47_800_000, 128_000_000, 5_301],
        since: '8.0.27',
      },
    ],
  },
};

const mariadb: ImageFamily = {
  ...server('mariadb', 'mariadbd', { MARIADB_VERSION: '12.1.2' }, ['/var/lib/mysql']),
  usage: { cpu: 3, memory: 90 },
  tags: {
    versions:
      '10.0.15..38 10.1.8..48 10.2.6..44 10.3.5..39 10.4.6..34 10.5.4..29 10.6.3..24 10.7.3..8 10.8.3..8 10.9.2..8 10.10.2..7 10.11.2..15 11.0.2..6 11.1.2..6 11.2.2..6 11.4.2..9 11.8.2..5 12.0.2 12.1.2',
    names: { lts: '11.8' },
    newer: '10.6.* 10.11.* 11.* 12.* 13.*',
    variants: [{ layers: [29_700_000, 1_800, 5_900_000, 329_000, 92_000_000, 9_400] }],
  },
};

const postgres: ImageFamily = {
  ...server('postgres', 'postgres', { PG_VERSION: '18.1' }, ['/var/lib/postgresql']),
  configOf({ tags, version }) {
    // Images of extensions name PostgreSQL's version after their own: `2.17.2-pg16`.
    const major = Number.parseInt(/pg(\d+)/.exec(tags[0] ?? '')?.[1] ?? version, 10);
    return major >= 18 ? {} : { volumes: ['/var/lib/postgresql/data'] };
  },
  usage: { cpu: 1, memory: 24 },
  tags: {
    versions:
      '9.4.0..26 9.5.0..25 9.6.0..24 10.0..23 11.0..22 12.0..22 13.0..23 14.0..20 15.0..15 16.0..11 17.0..7 18.0..1',
    newer: '14.* 15.* 16.* 17.* 18.* 19.*',
    variants: [
      { layers: [DEBIAN, 1_200, 8_100_000, 1_100_000, 112_000_000, 9_900] },
      { suffix: 'alpine', layers: [ALPINE, 1_201, 98_000_000, 9_901] },
      { suffix: 'bookworm', layers: [DEBIAN, 1_202, 8_100_000, 1_100_000, 112_000_000, 9_902], since: '11.20' },
    ],
  },
};

const mongo: ImageFamily = {
  ...server('mongo', 'mongod', { MONGO_VERSION: '8.2.2' }, ['/data/configdb', '/data/db']),
  usage: { cpu: 5, memory: 110 },
  tags: {
    versions:
      '3.0.0..15 3.2.0..21 3.3.1..15 3.4.0..24 3.6.0..23 4.0.0..28 4.2.0..24 4.4.0..29 5.0.0..31 6.0.0..26 7.0.0..26 8.0.0..16 8.2.0..2',
    newer: '7.0.* 8.*',
    variants: [{ layers: [29_700_000, 1_900, 1_500_000, 1_100_000, 116, 265, 250_000_000, 5_100] }],
  },
};

const rabbitmq: ImageFamily = {
  ...server('rabbitmq', 'rabbitmq-server', { RABBITMQ_VERSION: '4.2.1' }, ['/var/lib/rabbitmq']),
  usage: { cpu: 4, memory: 120 },
  tags: {
    versions:
      '3.6.0..16 3.7.0..28 3.8.0..34 3.9.0..29 3.10.0..25 3.11.0..28 3.12.0..14 3.13.0..7 4.0.0..9 4.1.0..6 4.2.0..1',
    newer: '4.*',
    variants: [
      { layers: [29_700_000, 48_000_000, 12_000_000, 19_800_000] },
      { suffix: 'management', layers: [29_700_000, 48_000_000, 12_000_000, 19_800_000, 9_300_000] },
      { suffix: 'alpine', layers: [ALPINE, 31_000_000, 19_800_000] },
      { suffix: 'management-alpine', layers: [ALPINE, 31_000_000, 19_800_000, 9_300_000] },
    ],
  },
};

const memcached: ImageFamily = {
  ...server('memcached', 'memcached', { MEMCACHED_VERSION: '1.6.39' }, []),
  config: {
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['memcached'],
    env: { MEMCACHED_VERSION: '1.6.39' },
    user: '11211',
  },
  usage: { memory: 2 },
  tags: {
    versions: '1.4.21..39 1.5.0..22 1.6.0..39',
    newer: '1.6.*',
    variants: [{ layers: [DEBIAN, 4_900_000, 1_100_000] }, { suffix: 'alpine', layers: [ALPINE, 4_901_000, 200_000] }],
  },
};

/** An image that runs the same program: of another publisher, or of an application with its data. */
const copy = (
  { tags: { variants }, config, ...family }: ImageFamily,
  name: string,
  versions: string,
  more: ImageConfig = {},
): ImageFamily => ({
  ...family,
  repository: /^[^/]+\.[^/]+\//.test(name) ? name : `docker.io/${name}`,
  config: { ...config, env: {}, ...more },
  tags: { versions, exact: versions.split(' ').includes('latest'), variants: variants.slice(0, 1) },
});

const bitnami = (family: ImageFamily, name: string, versions: string, more: ImageConfig = {}): ImageFamily =>
  copy({ ...family, configOf: undefined }, `bitnami/${name}`, `${versions} latest`, {
    entrypoint: [`/opt/bitnami/scripts/${name}/entrypoint.sh`],
    cmd: [`/opt/bitnami/scripts/${name}/run.sh`],
    user: '1001',
    volumes: [`/bitnami/${name}`, ...(family.config.volumes ?? [])],
    files: BITNAMI_FILES,
    ...more,
  });

const ofBank = [
  'us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos',
  'gcr.io/bank-of-anthos-ci',
  'ghcr.io/splunk/bank-of-splunk',
];
const POSTGRES_16 = { PG_VERSION: '16.11', PGDATA: '/var/lib/postgresql/data' };

const copies: readonly ImageFamily[] = [
  ...ofBank.flatMap((prefix) =>
    ['accounts-db', 'ledger-db'].map((name) =>
      copy(postgres, `${prefix}/${name}`, 'v0.* v1.* latest', { env: POSTGRES_16 }),
    ),
  ),
  bitnami(mariadb, 'mariadb', '10.* 11.* 12.*'),
  bitnami(memcached, 'memcached', '1.*'),
  bitnami(mongo, 'mongodb', '4.* 5.* 6.* 7.* 8.*'),
  bitnami(mysql, 'mysql', '5.* 8.* 9.*'),
  bitnami(postgres, 'postgresql', '9.* 10.* 11.* 12.* 13.* 14.* 15.* 16.* 17.* 18.*', {
    env: { PGDATA: '/bitnami/postgresql/data' },
  }),
  bitnami(rabbitmq, 'rabbitmq', '3.* 4.*'),
  bitnami(redis, 'redis', '5.* 6.* 7.* 8.*'),
  copy(redis, 'bitnami/valkey', '7.* 8.* 9.* latest'),
  copy(mongo, 'mongodb/mongodb-community-server', '4.* 5.* 6.* 7.* 8.* latest', { cmd: ['mongod', '--bind_ip_all'] }),
  copy(mongo, 'registry.istio.io/release/examples-bookinfo-mongodb', '1.* latest', {
    env: { MONGO_VERSION: '4.0.28' },
  }),
  copy(mongo, 'robotshop/rs-mongodb', '0.* 1.* 2.* latest', { env: { MONGO_VERSION: '5.0.31' } }),
  {
    ...copy(mysql, 'gcr.io/google-samples/xtrabackup', '1.0 latest', { entrypoint: [], cmd: ['bash'] }),
    program: 'xtrabackup',
    usage: { memory: 5 },
  },
  copy(mysql, 'registry.istio.io/release/examples-bookinfo-mysqldb', '1.* latest'),
  copy(mysql, 'mysql/mysql-server', '5.* 8.* latest'),
  copy(mysql, 'library/percona', '5.* 8.* latest'),
  copy(mysql, 'percona/percona-server', '5.* 8.*'),
  copy(mysql, 'robotshop/rs-mysql-db', '0.* 1.* 2.* latest', {
    env: {
      MYSQL_VERSION: '5.7.44',
      MYSQL_ALLOW_EMPTY_PASSWORD: 'yes',
      MYSQL_DATABASE: 'cities',
      MYSQL_USER: 'shipping',
      MYSQL_PASSWORD: 'secret',
    },
  }),
  copy(mysql, 'descartesresearch/teastore-db', '1.* latest', {
    env: {
      MYSQL_ROOT_PASSWORD: 'rootpw',
      MYSQL_DATABASE: 'teadb',
      MYSQL_USER: 'teauser',
      MYSQL_PASSWORD: 'teapassword',
    },
  }),
  copy(mysql, 'kodekloud/irondb', '2.0 latest'),
  ...['kubeguide/mysql', 'nacos/nacos-mysql'].map((name) => copy(mysql, name, '5.* 8.* latest')),
  copy(mysql, 'percona/percona-xtradb-cluster', '5.* 8.* latest'),
  copy(mongo, 'percona/percona-server-mongodb', '4.* 5.* 6.* 7.* 8.* latest'),
  ...['supabase/postgres', 'ghcr.io/cloudnative-pg/postgresql', 'debezium/postgres', 'quay.io/debezium/postgres'].map(
    (name) => copy(postgres, name, '9.* 10.* 11.* 12.* 13.* 14.* 15.* 16.* 17.* 18.* latest', { env: POSTGRES_16 }),
  ),
  ...['debezium/example-mysql', 'quay.io/debezium/example-mysql'].map((name) =>
    copy(mysql, name, '1.* 2.* 3.* latest'),
  ),
  copy(postgres, 'dockersamples/k8s-wordsmith-db', 'latest', {
    env: { ...POSTGRES_16, POSTGRES_HOST_AUTH_METHOD: 'trust' },
  }),
  copy(postgres, 'mreferre/yelb-db', '0.1..10 latest', {
    env: { ...POSTGRES_16, POSTGRES_PASSWORD: 'postgres_password', POSTGRES_DB: 'yelbdatabase' },
  }),
  copy(postgres, 'hashicorpdemoapp/postgres', '11.6 latest', { env: POSTGRES_16 }),
  copy(postgres, 'hashicorpdemoapp/product-api-db', 'v0.* latest', { env: POSTGRES_16 }),
  copy(postgres, 'pgvector/pgvector', 'pg13 pg14 pg15 pg16 pg17 pg18', { env: POSTGRES_16 }),
  copy(postgres, 'postgis/postgis', '9.* 10.* 11.* 12.* 13.* 14.* 15.* 16.* 17.* 18.* latest'),
  copy(postgres, 'timescale/timescaledb', '1.* 2.* latest-pg14 latest-pg15 latest-pg16 latest-pg17 latest', {
    env: POSTGRES_16,
  }),
  copy(rabbitmq, 'ghcr.io/azure-samples/aks-store-demo/rabbitmq', '0.* 1.* 2.* latest'),
  copy(redis, 'redis/redis-stack', '6.* 7.* latest', { env: { REDIS_VERSION: '7.4.6' } }),
  copy(redis, 'redis/redis-stack-server', '6.* 7.* latest', { env: { REDIS_VERSION: '7.4.6' } }),
  copy(redis, 'library/valkey', '7.* 8.* 9.* alpine latest'),
  ...['docker.dragonflydb.io/dragonflydb/dragonfly', 'ghcr.io/dragonflydb/dragonfly', 'docker.io/apache/kvrocks'].map(
    (name) => copy(redis, name, 'v1.* 2.* latest'),
  ),
  copy(redis, 'eqalpha/keydb', '6.* latest alpine'),
  copy(redis, 'valkey/valkey', '7.* 8.* 9.* latest'),
];

/** Data of databases and brokers. Their programs load when the first container starts. */
export const databases: readonly ImageFamily[] = [
  ...copies,
  mariadb,
  memcached,
  mongo,
  mysql,
  postgres,
  rabbitmq,
  redis,
  sampleRedis('gcr.io/google-samples/gb-redis-follower', 'v1 v2', ['/run.sh', 'redis-leader']),
  sampleRedis('gcr.io/google-samples/gb-redisslave', 'v1..3 latest', ['/run.sh', 'redis-master']),
  sampleRedis('registry.k8s.io/redis', 'e2e v1', ['redis-server']),
  sampleRedis('registry.k8s.io/redis-slave', 'v1..2', ['/run.sh', 'redis-master']),
];
