import type { ImageFamily } from '../../../oci/image.ts';
import { families } from '../../common/families.ts';

const CONFIG = `global:
  scrape_interval: 15s
  evaluation_interval: 15s
scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: ['localhost:9090']
        labels:
          app: prometheus
`;

const exporter = (names: string, program: string): readonly ImageFamily[] =>
  families(names, 'exporters', 'v0.* v1.* 0.* 1.* latest alpine', { run: `/bin/${program}`, size: 12 });

/** Prometheus, Grafana and the exporters that read something of this cluster. */
export const monitoring: readonly ImageFamily[] = [
  ...families('prom/prometheus quay.io/prometheus/prometheus', 'prometheus', 'v1.* v2.* v3.* main latest', {
    run: '/bin/prometheus -- --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus',
    user: 'nobody',
    volume: '/prometheus',
    files: { '/etc/prometheus/prometheus.yml': CONFIG },
    memory: 50,
    size: 110,
  }),
  ...families('prom/alertmanager quay.io/prometheus/alertmanager', 'alertmanager', 'v0.* main latest', {
    run: '/bin/alertmanager -- --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager',
    files: { '/etc/alertmanager/alertmanager.yml': 'route: { receiver: web.hook }\nreceivers: [{ name: web.hook }]\n' },
    memory: 20,
    size: 30,
  }),
  ...families('grafana/grafana', 'grafana', '4.* 5.* 6.* 7.* 8.* 9.* 10.* 11.* 12.* 13.* main latest', {
    run: '/run.sh',
    user: '472',
    volume: '/var/lib/grafana',
    memory: 80,
    size: 180,
  }),
  ...exporter('danielqsj/kafka-exporter', 'kafka_exporter'),
  ...exporter('prom/memcached-exporter quay.io/prometheus/memcached-exporter', 'memcached_exporter'),
  ...exporter('percona/mongodb_exporter bitnami/mongodb-exporter', 'mongodb_exporter'),
  ...exporter('prom/mysqld-exporter quay.io/prometheus/mysqld-exporter', 'mysqld_exporter'),
  ...exporter('nginx/nginx-prometheus-exporter', 'nginx-prometheus-exporter'),
  ...exporter(
    'quay.io/prometheuscommunity/postgres-exporter prometheuscommunity/postgres-exporter wrouesnel/postgres_exporter',
    'postgres_exporter',
  ),
  ...exporter('oliver006/redis_exporter', 'redis_exporter'),
  ...families('jimmidyson/configmap-reload', 'config-reload', 'v0.* latest', { run: '/configmap-reload', memory: 4 }),
  ...families('weaveworks/watch', 'config-reload', 'master*.* latest', { run: '/watch', memory: 4 }),
  ...families('prom/node-exporter quay.io/prometheus/node-exporter', 'node-exporter', 'v0.* v1.* master latest', {
    run: '/bin/node_exporter',
    size: 12,
  }),
  ...families(
    'registry.k8s.io/kube-state-metrics/kube-state-metrics quay.io/coreos/kube-state-metrics',
    'kube-state-metrics',
    'v1.* v2.*',
    { run: '/kube-state-metrics', memory: 20, size: 15 },
  ),
  ...families(
    'registry.k8s.io/prometheus-adapter/prometheus-adapter directxman12/k8s-prometheus-adapter directxman12/k8s-prometheus-adapter-amd64',
    'prometheus-adapter',
    'v0.* latest',
    { run: '/adapter', memory: 30, size: 30 },
  ),
];
