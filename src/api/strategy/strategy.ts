import { deepEqual } from '../../lib/json.ts';
import type { Mutable } from '../defaults/mutable.ts';
import type { KubeObject } from '../meta.ts';
import type { PodTemplateSpec } from '../types.gen.ts';
import type { FieldErrors } from '../validation/field.ts';
import type { KubernetesRelease } from '../releases.ts';

/** Rules of one kind for writes. All other rules apply to every kind. */
export interface Strategy<T extends KubeObject = KubeObject> {
  /** Adds missing values to the given object. */
  readonly setDefaults: (object: Mutable<T>) => void;
  /** All defaults are in the spec, so an object with a stored spec has them. */
  readonly defaultsOnlySpec?: true;
  /** Adds metadata that upstream derives from the spec when it decodes an object. The writer owns them. */
  readonly deriveMetadata?: (object: Mutable<T>) => void;
  readonly prepareForCreate?: (object: Mutable<T>) => void;
  readonly prepareForUpdate?: (next: Mutable<T>, old: T) => void;
  readonly validate: (object: T, release: KubernetesRelease) => FieldErrors;
  readonly validateUpdate: (next: T, old: T, release: KubernetesRelease) => FieldErrors;
  readonly prepareForStatusUpdate?: (next: Mutable<T>, old: T) => void;
  readonly validateStatusUpdate?: (next: T, old: T, release: KubernetesRelease) => FieldErrors;
  /** Whether an update increases `metadata.generation`. Default: changes of the spec do. */
  readonly bumpsGeneration?: (next: T, old: T) => boolean;
  /** Texts of `Warning` headers for a create or an update. Pod templates have their own. */
  readonly warnings?: (object: T, isNew: boolean, release: KubernetesRelease) => string[];
  /** Texts of `Warning` headers about what an update adds. */
  readonly updateWarnings?: (next: T, old: T, release: KubernetesRelease) => string[];
}

export function specChanged(next: object, old: object): boolean {
  return !deepEqual((next as { spec?: unknown }).spec, (old as { spec?: unknown }).spec);
}

export function dropStatus(object: object): void {
  (object as { status?: unknown }).status = {};
}

export function keepStatus(next: object, old: object): void {
  (next as { status?: unknown }).status = (old as { status?: unknown }).status ?? {};
}

/** Upstream does this whenever it reads an object without labels. */
export function shareTemplateLabels({ metadata }: Mutable<KubeObject>, template: PodTemplateSpec | undefined): void {
  const { labels } = template?.metadata ?? {};
  if (Object.keys(metadata.labels ?? {}).length === 0 && labels !== undefined) metadata.labels = { ...labels };
}
