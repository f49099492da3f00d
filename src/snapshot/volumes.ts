// Binds claims to their volumes, and supplies those that running Pods use but the files lack.
import { ZONE_LABEL } from '../api/kubelet-labels.ts';
import { Cloud } from '../api/protocols/cloud.ts';
import { claimNameOf } from '../api/storage.ts';
import { controllerReference } from '../api/owner-references.ts';
import { BIND_COMPLETED } from '../api/volume-binding.ts';
import { pathOf, type Inventory, type Item } from './inventory.ts';

type Claim = Item<'PersistentVolumeClaim'>;

export function settleVolumes(inventory: Inventory): void {
  const zonesByClaim = new Map<Claim, Set<string | undefined>>();
  for (const pod of inventory.list('Pod')) {
    const node = inventory.get('Node', pod.spec.nodeName ?? '');
    if (node === undefined) continue;
    for (const claim of claimsOf(inventory, pod))
      zonesByClaim.set(claim, (zonesByClaim.get(claim) ?? new Set<string>()).add(node.metadata.labels?.[ZONE_LABEL]));
  }
  for (const volume of inventory.list('PersistentVolume')) volume.status = { phase: 'Available' };
  for (const claim of inventory.list('PersistentVolumeClaim')) {
    const zones = zonesByClaim.get(claim);
    const volume =
      inventory.get('PersistentVolume', claim.spec.volumeName ?? '') ?? (zones && inferVolume(inventory, claim, zones));
    if (volume !== undefined) bind(claim, volume);
    else claim.status = { phase: 'Pending' };
  }
  // A released volume can't be bound again.
  for (const volume of inventory.list('PersistentVolume'))
    if (volume.spec.claimRef !== undefined && volume.status?.phase !== 'Bound') inventory.remove(volume);
}

function claimsOf(inventory: Inventory, pod: Item<'Pod'>): Claim[] {
  const { namespace } = pod.metadata;
  return (pod.spec.volumes ?? []).flatMap((volume) => {
    const name = claimNameOf(pod, volume);
    if (name === undefined) return [];
    const ownerReferences = volume.ephemeral === undefined ? [] : [controllerReference(pod)];
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    return (
      inventory.get('PersistentVolumeClaim', name, namespace) ??
      inventory.add('PersistentVolumeClaim', { metadata: { name, namespace, ownerReferences }, spec }) ??
      []
    );
  });
}

/** Most volumes are disks in one zone. Assuming so errs on the side of reporting an outage. */
function inferVolume(
  inventory: Inventory,
  claim: Claim,
  zones: ReadonlySet<string | undefined>,
): Item<'PersistentVolume'> | undefined {
  const { accessModes = [], resources, storageClassName, volumeMode } = claim.spec;
  const name = claim.spec.volumeName ?? `pvc-${claim.metadata.uid}`;
  const [zone] = zones;
  const isZonal = zones.size === 1 && zone !== undefined && !accessModes.some((mode) => mode.endsWith('Many'));
  const term = { matchExpressions: [{ key: ZONE_LABEL, operator: 'In', values: [zone] }] };
  const assumed = isZonal ? "a disk in their Pod's zone" : 'reachable from every node';
  inventory.notes.add('missing', `Claims whose volume is missing, and is assumed to be ${assumed}`, pathOf(claim));
  return inventory.add(
    'PersistentVolume',
    { metadata: { name }, spec: { accessModes, capacity: resources?.requests, storageClassName, volumeMode } },
    isZonal
      ? { csi: { driver: Cloud.driver, volumeHandle: name }, nodeAffinity: { required: { nodeSelectorTerms: [term] } } }
      : { hostPath: { path: '/not-simulated' } },
  );
}

function bind(claim: Claim, volume: Item<'PersistentVolume'>): void {
  const { name, namespace = '', uid = '' } = claim.metadata;
  const { accessModes = [], capacity = {} } = volume.spec;
  volume.spec.claimRef = { apiVersion: 'v1', kind: claim.kind, namespace, name, uid };
  volume.status = { phase: 'Bound' };
  claim.metadata.annotations = { [BIND_COMPLETED]: 'yes' };
  claim.spec.volumeName = volume.metadata.name;
  claim.status = { phase: 'Bound', accessModes, capacity };
}
