import { families, type Details } from '../../common/families.ts';
import type { ImageFamily } from '../../../oci/image.ts';

const search = (names: string, tags: string): readonly ImageFamily[] =>
  families(names, 'data-services/elasticsearch', tags, {
    run: '/usr/local/bin/docker-entrypoint.sh -- eswrapper',
    memory: 420,
    size: 600,
  });

const kafka = (names: string, tags: string, run: string, more: Details = {}, kind = 'kafka'): readonly ImageFamily[] =>
  families(names, `data-services/${kind}`, tags, { run, memory: 330, size: 380, ...more });

const CONFLUENT = '/etc/confluent/docker/run';
const MINIO_TAGS = 'RELEASE.* 202*.* edge latest';

/** Models of search engines, brokers and stores. */
export const dataServices: readonly ImageFamily[] = [
  search('docker.elastic.co/elasticsearch/elasticsearch', '5.* 6.* 7.* 8.* 9.*'),
  search('docker.elastic.co/elasticsearch/elasticsearch-oss', '6.* 7.*'),
  search('elasticsearch', '2.* 5.* 6.* 7.* 8.* 9.*'),
  search('elastic/elasticsearch', '7.* 8.* 9.*'),
  search('bitnami/elasticsearch', '7.* 8.* 9.* latest'),
  search('quay.io/fluentd_elasticsearch/elasticsearch', 'v6.* v7.*'),
  search('quay.io/pires/docker-elasticsearch-kubernetes', '5.* 6.*'),
  search('opensearchproject/opensearch', '1.* 2.* 3.* latest'),

  kafka('apache/kafka', '3.* 4.* latest', '/__cacert_entrypoint.sh -- /etc/kafka/docker/run'),
  kafka('apache/kafka-native', '3.* 4.* latest', '/etc/kafka/docker/run', { memory: 90 }),
  kafka(
    'bitnami/kafka',
    '2.* 3.* 4.* latest',
    '/opt/bitnami/scripts/kafka/entrypoint.sh -- /opt/bitnami/scripts/kafka/run.sh',
  ),
  kafka('confluentinc/confluent-local', '7.* 8.* latest', CONFLUENT),
  kafka('confluentinc/cp-kafka', '3.* 4.* 5.* 6.* 7.* 8.* latest', CONFLUENT, {}, 'confluent'),
  kafka('confluentinc/cp-server', '5.* 6.* 7.* 8.* latest', CONFLUENT, {}, 'confluent'),
  kafka('landoop/fast-data-dev', '1.* 2.* 3.* latest', '/usr/bin/dumb-init -- /usr/local/bin/setup-and-run.sh'),
  kafka('quay.io/strimzi/kafka', 'latest-kafka-3.* latest-kafka-4.* 0.* latest', './bin/kafka-server-start.sh'),
  kafka('redpandadata/redpanda', 'v22.* v23.* v24.* v25.* latest', '/entrypoint.sh', { memory: 300 }),
  kafka('solsson/kafka', '0.* 1.* 2.* latest', './bin/kafka-server-start.sh'),
  kafka('spotify/kafka', 'latest', 'supervisord -- -n'),
  kafka('wurstmeister/kafka', '0.* 1.* 2.* latest', 'start-kafka.sh', {}, 'wurstmeister'),

  families('minio/minio quay.io/minio/minio bitnami/minio', 'data-services/minio', MINIO_TAGS, {
    run: '/usr/bin/docker-entrypoint.sh -- minio',
    memory: 90,
  }),
  families('minio/mc quay.io/minio/mc bitnami/minio-client', 'data-services/minio', MINIO_TAGS, {
    run: 'mc',
    size: 28,
  }),
  families(
    'quay.io/coreos/etcd gcr.io/etcd-development/etcd bitnami/etcd',
    'data-services/etcd',
    'v2.* v3.* 3.* latest',
    { run: '/usr/local/bin/etcd', memory: 20 },
  ),
  families('consul hashicorp/consul', 'data-services/consul', '0.* 1.*', {
    run: 'docker-entrypoint.sh -- agent -dev -client 0.0.0.0',
    memory: 40,
  }),
].flat();
