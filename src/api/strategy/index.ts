// Prepares and validates writes of every kind. Models BeforeCreate and BeforeUpdate of apiserver/pkg/registry/rest.
import { must } from '../../lib/assert.ts';
import { deepClone } from '../../lib/json.ts';
import type { Mutable } from '../defaults/mutable.ts';
import type { Kind } from '../kind.ts';
import type { KubeObject } from '../meta.ts';
import type { ApiError } from '../status.ts';
import { invalid } from '../status.ts';
import type { FieldErrors } from '../validation/field.ts';
import { causesOf } from '../validation/field.ts';
import { validateObjectMetaUpdate } from '../validation/metadata.ts';
import * as all from '../kinds/definitions.ts';
import { customOf } from '../custom-type.ts';
import type { Definition } from '../definition.ts';
import { specChanged } from './strategy.ts';
import { hasFeature } from '../features.ts';
import { IMPLIED_VERSION, RELEASES, type KubernetesRelease } from '../releases.ts';
import { validatePodFeatures } from '../validation/pod-features.ts';
import { validateStrictAddresses } from '../validation/strict-ip.ts';

export type { Strategy } from './strategy.ts';

/** The rules of built-in kinds are code, so all servers of a thread share them. */
const DEFINITIONS = new Map<Kind, Definition>(Object.values(all).map((each) => [each.kind, each]));

/** Adds the rules that load late. */
export function addDefinitions(definitions: readonly Definition[]): void {
  for (const definition of definitions) DEFINITIONS.set(definition.kind, definition);
}

const EARLY: ReadonlySet<Kind> = new Set(DEFINITIONS.keys());

/** The kind's rules need no further module. The answer never depends on what another server in this thread has loaded. */
export function isDefined(kind: Kind): boolean {
  return EARLY.has(kind) || customOf(kind) !== undefined;
}

export function definitionOf(kind: Kind): Definition {
  return must(DEFINITIONS.get(kind) ?? customOf(kind)?.definition, `no definition of ${kind.type}`);
}

/**
 * Returns a copy with defaults, as upstream does when it decodes a body. Admission changes this copy. It shares the spec with the stored
 * object `old` if the request does not touch it.
 */
export function withDefaults(kind: Kind, object: KubeObject, old?: KubeObject): KubeObject {
  const strategy = definitionOf(kind);
  const copy = cloneBeside(object, old);
  if (strategy.defaultsOnlySpec !== true || !sharesSpec(object, old)) strategy.setDefaults(copy);
  return copy as KubeObject;
}

/** The object whose fields belong to its writer. */
export function asWritten(kind: Kind, object: KubeObject): KubeObject {
  const { deriveMetadata } = definitionOf(kind);
  if (deriveMetadata === undefined) return object;
  const copy = { ...object, metadata: deepClone(object.metadata) } as Mutable<KubeObject>;
  deriveMetadata(copy);
  return copy as KubeObject;
}

function specOf(object: KubeObject | undefined): unknown {
  return (object as { spec?: unknown } | undefined)?.spec;
}

function sharesSpec(object: KubeObject, old: KubeObject | undefined): boolean {
  return specOf(old) !== undefined && specOf(object) === specOf(old);
}

/** Copies everything but a spec that belongs to the stored object. */
function cloneBeside(object: KubeObject, old: KubeObject | undefined): Mutable<KubeObject> {
  if (!sharesSpec(object, old)) return deepClone(object) as Mutable<KubeObject>;
  const spec = specOf(old);
  const copy = deepClone({ ...object, spec: null });
  return Object.assign(copy, { spec }) as Mutable<KubeObject>;
}

/** Returns the copy to store and resets fields that clients may not set. The caller sets name, UID and time. */
export function prepareForCreate(kind: Kind, object: KubeObject): KubeObject {
  const copy = deepClone(object) as Mutable<KubeObject>;
  delete copy.metadata.deletionTimestamp;
  delete copy.metadata.deletionGracePeriodSeconds;
  delete copy.metadata.selfLink;
  copy.metadata.name ??= '';
  if (kind.hasGeneration) copy.metadata.generation = 1;
  definitionOf(kind).prepareForCreate?.(copy);
  return copy as KubeObject;
}

/** Returns the updated object and restores fields that an update cannot change. */
export function prepareForUpdate(kind: Kind, object: KubeObject, old: KubeObject): KubeObject {
  const copy = carryOver(deepClone(object) as Mutable<KubeObject>, old);
  const strategy = definitionOf(kind);
  strategy.prepareForUpdate?.(copy, old);
  const changed = strategy.bumpsGeneration ?? specChanged;
  if (kind.hasGeneration && changed(copy as KubeObject, old))
    copy.metadata.generation = Number(old.metadata.generation ?? 0) + 1;
  return copy as KubeObject;
}

/** Does the same for the status subresource: takes only the status and its related fields. */
export function prepareForStatusUpdate(kind: Kind, object: KubeObject, old: KubeObject): KubeObject {
  const spec = specOf(old);
  const kept = spec === undefined ? object : Object.assign({}, object, { spec });
  const copy = carryOver(cloneBeside(kept, old), old);
  definitionOf(kind).prepareForStatusUpdate?.(copy, old);
  return copy as KubeObject;
}

/** Restores metadata that a client may omit or cannot change. */
function carryOver(copy: Mutable<KubeObject>, old: KubeObject): Mutable<KubeObject> {
  const { metadata } = old;
  if ((copy.metadata.uid ?? '') === '' && metadata.uid !== undefined) copy.metadata.uid = metadata.uid;
  if (metadata.creationTimestamp !== undefined) copy.metadata.creationTimestamp = metadata.creationTimestamp;
  if (metadata.deletionTimestamp !== undefined) copy.metadata.deletionTimestamp = metadata.deletionTimestamp;
  if (metadata.deletionGracePeriodSeconds !== undefined) {
    copy.metadata.deletionGracePeriodSeconds ??= metadata.deletionGracePeriodSeconds;
  }
  if (metadata.generation !== undefined) copy.metadata.generation = metadata.generation;
  else delete copy.metadata.generation;
  return copy;
}

/** Returns undefined if the object is valid. */
export function validateCreate(
  kind: Kind,
  object: KubeObject,
  release = RELEASES[IMPLIED_VERSION],
): ApiError | undefined {
  const errors = definitionOf(kind).validate(object, release);
  return asInvalid(kind, object, withSharedRules(errors, release, kind, object));
}

/** Upstream checks metadata twice: for all kinds and for each kind. The message names each error once. */
export function validateUpdate(
  kind: Kind,
  next: KubeObject,
  old: KubeObject,
  release = RELEASES[IMPLIED_VERSION],
): ApiError | undefined {
  const errors = [...validateObjectMetaUpdate(next, old), ...definitionOf(kind).validateUpdate(next, old, release)];
  return asInvalid(kind, next, withSharedRules(errors, release, kind, next, old));
}

export function validateStatusUpdate(
  kind: Kind,
  next: KubeObject,
  old: KubeObject,
  release = RELEASES[IMPLIED_VERSION],
): ApiError | undefined {
  const strategy = definitionOf(kind);
  const errors = (strategy.validateStatusUpdate ?? strategy.validateUpdate)(next, old, release);
  return asInvalid(kind, next, withSharedRules(errors, release, kind, next, old));
}

/** Adds the release's rules that span several kinds. A strict address error replaces the general one for its field. */
function withSharedRules(
  own: FieldErrors,
  release: KubernetesRelease,
  kind: Kind,
  object: KubeObject,
  old?: KubeObject,
): FieldErrors {
  const strict = hasFeature(release, 'StrictIPCIDRValidation') ? validateStrictAddresses(kind, object, old) : [];
  const replaced = new Set(strict.map(({ field }) => field));
  return [
    ...own.filter(({ field }) => !replaced.has(field)),
    ...strict,
    ...validatePodFeatures(release, kind, object, old),
  ];
}

export function asInvalid(
  kind: { readonly group: string; readonly kind: string },
  object: KubeObject,
  errors: FieldErrors,
): ApiError | undefined {
  return errors.length === 0 ? undefined : invalid(kind, object.metadata.name ?? '', causesOf(errors));
}
