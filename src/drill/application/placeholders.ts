// Objects that the manifests name but do not contain.
import type { PodSpec } from '../../api/types.gen.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { SourceObject } from './application.ts';
import { objectText, type Assumptions } from './assumptions.ts';
import { DISK_CLASS } from './storage.ts';

const withKeys = (keys: readonly string[]): JsonObject => Object.fromEntries(keys.map((key) => [key, 'placeholder']));

/** For each kind: the assumption, and the fields of its placeholder. */
const KINDS = {
  Namespace: ['The drill creates missing namespaces', () => ({})],
  ServiceAccount: ['The drill creates missing ServiceAccounts', () => ({})],
  Secret: [
    'Missing Secrets get placeholders with the keys that Pods reference',
    (keys) => ({ stringData: withKeys(keys) }),
  ],
  ConfigMap: [
    'Missing ConfigMaps get placeholders with the keys that Pods reference',
    (keys) => ({ data: withKeys(keys) }),
  ],
  PriorityClass: ['Missing PriorityClasses get the value 0', () => ({ apiVersion: 'scheduling.k8s.io/v1', value: 0 })],
  StorageClass: ['Missing StorageClasses get placeholders', () => DISK_CLASS],
  PersistentVolumeClaim: [
    'Missing PersistentVolumeClaims used by a single Pod get a zonal disk',
    () => ({ spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }),
  ],
} satisfies Record<string, readonly [string, (keys: readonly string[]) => JsonObject]>;

export interface Dependency {
  readonly kind: keyof typeof KINDS;
  readonly namespace: string;
  readonly name: string;
  readonly keys?: readonly string[];
}

const BUILT_IN =
  /^(?:Namespace (?:default|kube-system|kube-public)|StorageClass standard|ServiceAccount default|ConfigMap kube-root-ca\.crt|PriorityClass system-\w+-critical)$/;

export function isMissing(objects: readonly SourceObject[], { kind, namespace, name }: Dependency): boolean {
  if (name === '' || BUILT_IN.test(`${kind} ${name}`)) return false;
  return !objects.some((object) => object.kind === kind && object.namespace === namespace && object.name === name);
}

interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
}

/** The objects without which a pod does not start. */
export function podDependencies(namespace: string, spec: PodSpec): Dependency[] {
  const needs: Dependency[] = [
    { kind: 'ServiceAccount', namespace, name: spec.serviceAccountName ?? spec.serviceAccount ?? '' },
    { kind: 'PriorityClass', namespace: '', name: spec.priorityClassName ?? '' },
  ];
  const add = (configMap?: Source, secret?: Source, files: readonly string[] = []): void => {
    const source = configMap ?? secret;
    if (source === undefined || source.optional === true) return;
    const keys = source.key === undefined ? (source.items?.map(({ key }) => key) ?? files) : [source.key];
    needs.push({
      kind: configMap ? 'ConfigMap' : 'Secret',
      namespace,
      name: source.name ?? source.secretName ?? '',
      keys,
    });
  };
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  for (const { env = [], envFrom = [] } of containers) {
    for (const { valueFrom } of env) add(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef);
    for (const { configMapRef, secretRef } of envFrom) add(configMapRef, secretRef);
  }
  const mounts = containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  for (const { name, configMap, secret, projected, persistentVolumeClaim } of spec.volumes ?? []) {
    const paths = mounts.flatMap((mount) => (mount.name === name ? (mount.subPath ?? []) : []));
    add(
      configMap,
      secret,
      paths.filter((path) => !path.includes('/')),
    );
    for (const source of projected?.sources ?? []) add(source.configMap, source.secret);
    if (persistentVolumeClaim)
      needs.push({ kind: 'PersistentVolumeClaim', namespace, name: persistentVolumeClaim.claimName });
  }
  return needs;
}

export function placeholdersFor(needs: readonly Dependency[], assumptions: Assumptions): JsonObject[] {
  const merged = new Map<string, Required<Dependency>>();
  for (const need of needs) {
    const keys = new Set([...(merged.get(objectText(need))?.keys ?? []), ...(need.keys ?? [])]);
    merged.set(objectText(need), { ...need, keys: [...keys] });
  }
  return [...merged].map(([title, { kind, namespace, name, keys }]) => {
    const [statement, fields] = KINDS[kind];
    assumptions.add(
      'placeholder',
      statement,
      `${title.slice(kind.length + 1)}${keys.length === 0 ? '' : ` (${keys.join(', ')})`}`,
    );
    return { apiVersion: 'v1', kind, metadata: { name, ...(namespace !== '' && { namespace }) }, ...fields(keys) };
  });
}
