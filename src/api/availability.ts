// Which kinds and fields a release has. The schema itself is the union of all releases.
import { ABSENT } from './availability.gen.ts';
import type { Kind } from './kind.ts';
import { KINDS } from './kinds/index.ts';
import type { KubernetesRelease } from './releases.ts';

/** Fields whose feature gate is off in every release that has them. */
const DISABLED: Readonly<Record<string, readonly string[]>> = {
  CSIDriverSpec: ['preventPodSchedulingIfMissing'],
  Device: ['nodeAllocatableResourceMappings'],
  DeviceAttribute: ['bools', 'ints', 'strings', 'versions'],
  LeaseSpec: ['preferredHolder', 'strategy'],
  Lifecycle: ['stopSignal'],
  PodSpec: ['schedulingGroup'],
  PodStatus: ['nodeAllocatableResourceClaimStatuses'],
  VolumeMountStatus: ['volumeStatus'],
  VolumeProjection: ['clusterTrustBundle', 'podCertificate'],
};

export const servesKind = (release: KubernetesRelease, kind: Pick<Kind, 'type'>): boolean =>
  !ABSENT[release.version].includes(kind.type);

export const kindsIn = (release: KubernetesRelease): Kind[] => KINDS.filter((kind) => servesKind(release, kind));

/** Whether the release has this field of the schema. */
export const knowsField = (release: KubernetesRelease, type: string, field: string): boolean =>
  !ABSENT[release.version].includes(`${type}.${field}`);

/** The fields of a type that the API server accepts but doesn't store. */
export const disabledFields = (type: string): readonly string[] => DISABLED[type] ?? [];
