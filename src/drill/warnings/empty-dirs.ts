// Stand-ins keep no data, so no run shows that a database has lost it.
import type { Container, VolumeMount } from '../../api/types.gen.ts';
import { list, nameOf } from '../../cli/kubectl/object.ts';
import { argumentsOf, imageName, type Manifests, type PodOwner, type Risk } from './manifests.ts';

const STORES =
  'postgres postgresql pgsql postgis pgvector timescaledb mysql mariadb percona mssql mongo mongodb cassandra scylla clickhouse cockroach couchdb neo4j influxdb influxdb2 elasticsearch opensearch etcd zookeeper kafka rabbitmq minio'.split(
    ' ',
  );
const STORE_PORTS = [1433, 3306, 5432, 27017];
const DATA_NAME = /(?:\b|pg)(?:data|datadir|storage)\/?$/;
const SCRATCH_DIRECTORY = /\b(?:tmp|run|shm|cache|logs?|etc|conf|config)\b/;

export function dataInEmptyDirs({ workloads }: Manifests): Risk[] {
  return workloads.flatMap((source) => {
    const { volumes = [] } = source.pod;
    const claims = [
      ...list(source.object, 'spec', 'volumeClaimTemplates').map(nameOf),
      ...volumes
        .filter((volume) => volume.persistentVolumeClaim ?? volume.hostPath ?? volume.nfs)
        .map(({ name }) => name),
    ];
    const mounts = source.containers.flatMap((container) =>
      (container.volumeMounts ?? []).filter((mount) => holdsData(source, container, mount)),
    );
    if (mounts.some(({ name }) => claims.includes(name))) return [];
    return volumes.flatMap((volume, i) => {
      const mount = mounts.find(({ name }) => name === volume.name);
      // A volume without a source is an emptyDir too.
      if (mount === undefined || (volume.emptyDir === undefined && Object.keys(volume).length > 1)) return [];
      return {
        source,
        path: [...source.templatePath, 'spec', 'volumes', i],
        text: `It keeps ${mount.mountPath} in the emptyDir volume ${volume.name}, so a Pod's data is lost whenever a rollout or drain replaces it. Use a PersistentVolumeClaim.`,
      };
    });
  });
}

function holdsData({ kind }: PodOwner, container: Container, { name, mountPath, readOnly }: VolumeMount): boolean {
  if (readOnly === true || SCRATCH_DIRECTORY.test(mountPath)) return false;
  const [, owner = ''] = /^\/(?:var\/lib|var\/opt|bitnami)\/(\w+)(?:\/data)?\/?$/.exec(mountPath) ?? [];
  if (STORES.includes(owner) || /^\/data\/db\/?$/.test(mountPath)) return true;
  if (!DATA_NAME.test(mountPath) && !DATA_NAME.test(name)) return false;
  // Redis is usually a cache, unless it is told to persist.
  if (/redis|valkey|keydb/.test(imageName(container)))
    return /appendonly\W+yes|--save\W+\d/.test(argumentsOf(container).join(' '));
  const hasStorePort = (container.ports ?? []).some(({ containerPort }) => STORE_PORTS.includes(containerPort));
  const product = imageName(container)
    .replace(/-(?:server|\d+)$/, '')
    .replace(/.*-/, '');
  return [...STORES, 'db', 'database'].includes(product) || hasStorePort || (kind === 'StatefulSet' && name === 'data');
}
