// Stand-ins keep no data. So a drill would call a second copy of a database a cure, although it splits the data.
import { list, num, record, str, strings } from '../../cli/kubectl/object.ts';
import type { SourceObject } from '../application/application.ts';

/** Words in the names of images. */
const STORES = new Set(
  `activemq cassandra clickhouse cockroach consul couchdb database db elasticsearch etcd influxdb kafka keydb mariadb
  memcached minio mongo mongodb mssql mysql nats neo4j opensearch percona postgis postgres postgresql rabbitmq redis
  timescaledb valkey vault zookeeper`.split(/\s+/),
);
const STORE_PORTS = new Set([1433, 1521, 2181, 2379, 3306, 5432, 5672, 6379, 9042, 9200, 11211, 26257, 27017]);

const podOf = ({ object }: SourceObject) => record(object, 'spec', 'template', 'spec');

/** The reason why a workload must not get a further pod. `objects`: those of its namespace. */
export function scaleUpBlocker(workload: SourceObject, objects: readonly SourceObject[]): string | undefined {
  const isStore = list(podOf(workload), 'containers').some((container) => {
    const words = (str(container, 'image').split('/').at(-1) ?? '').replace(/[:@].*/, '').split(/[-_.]/);
    const ports = list(container, 'ports').map((port) => num(port, 'containerPort') ?? 0);
    return words.some((word) => STORES.has(word)) || ports.some((port) => STORE_PORTS.has(port));
  });
  if (isStore) return 'it seems to store data that another replica would not share';
  const hasDisk = list(podOf(workload), 'volumes').some((volume) => {
    const name = str(volume, 'persistentVolumeClaim', 'claimName');
    const claim = objects.find((object) => object.kind === 'PersistentVolumeClaim' && object.name === name);
    return name !== '' && !strings(claim?.object, 'spec', 'accessModes').some((mode) => mode.endsWith('Many'));
  });
  return hasDisk ? 'its volume attaches to only one node' : undefined;
}

const SINGLETON_WORD =
  /\b(?:(?:celery)?beat|bot|clock|controller|crond?|leader|operator|poller|scheduler?|singleton)\b/;

/** No manifest proves that a second Pod is safe, so there is always a caution. It names the strongest sign of a singleton. */
export function singletonCaution(workload: SourceObject): string {
  const { kind, object } = workload;
  const mounts = list(podOf(workload), 'containers').flatMap((container) => list(container, 'volumeMounts'));
  const hasFiles = list(podOf(workload), 'volumes').some(
    (volume) =>
      !['configMap', 'secret', 'projected', 'downwardAPI'].some((type) => type in volume) &&
      mounts.some(({ name, mountPath, readOnly }) => name === volume['name'] && mountPath !== '/tmp' && !readOnly),
  );
  const words = list(podOf(workload), 'containers').flatMap((container) => [
    str(container, 'image'),
    ...strings(container, 'command'),
    ...strings(container, 'args'),
  ]);
  const [word] = SINGLETON_WORD.exec([workload.name, ...words].join(' ')) ?? [];
  const advice = 'so check that the app supports multiple replicas';
  if (word !== undefined) return `"${word}" suggests a singleton whose work a second Pod would repeat, ${advice}`;
  if (kind === 'StatefulSet') return `it is a StatefulSet, ${advice}`;
  if (str(object, 'spec', 'strategy', 'type') === 'Recreate') return `it uses the Recreate strategy, ${advice}`;
  return `${hasFiles ? 'it keeps files in a volume' : 'it has run as a single Pod until now'}, ${advice}`;
}
