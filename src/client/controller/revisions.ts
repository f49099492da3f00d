// The history of a DaemonSet or StatefulSet: each ControllerRevision stores one pod template. Models pkg/controller/history.
import { safeEncode } from '../../api/names.ts';
import { controllerReference } from '../../api/owner-references.ts';
import type { ControllerRevision, Int64, KubeObject, PodTemplateSpec } from '../../api/types.gen.ts';
import { fnv132 } from '../../lib/fnv.ts';
import { int64 } from '../../lib/json-int64.ts';
import type { JsonObject } from '../../lib/json.ts';
import { deepEqual, sortKeys, stableStringify } from '../../lib/json.ts';
import { sortBy } from '../../lib/order.ts';
import { ControllerRevisions } from '../resources.ts';
import type { Cache } from './cache.ts';
import type { Write } from './controller.ts';
import { keyOf } from './controller.ts';
import { isGone, isNamespaceTerminating, isTaken } from './refusals.ts';

type Owner = KubeObject & { readonly spec: { readonly template: PodTemplateSpec } };

/** The label with the hash or the name of a pod's revision. */
export const CONTROLLER_REVISION_HASH = 'controller-revision-hash';
/** The longest part of the owner's name in a revision's name. */
const MAX_PREFIX = 223;

/** The patch that restores the template. */
function patchOf(template: PodTemplateSpec): JsonObject {
  return { spec: { template: { ...(template as unknown as JsonObject), $patch: 'replace' } } };
}

/** The template that a revision stores. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec | undefined {
  const spec = revision.data?.['spec'] as JsonObject | undefined;
  const { $patch: _patch, ...template } = (spec?.['template'] ?? {}) as JsonObject;
  return 'spec' in template ? (template as unknown as PodTemplateSpec) : undefined;
}

export function hasTemplate(revision: ControllerRevision, template: PodTemplateSpec): boolean {
  return deepEqual(revision.data, patchOf(template));
}

/** Oldest first. */
export function sortRevisions(revisions: readonly ControllerRevision[]): readonly ControllerRevision[] {
  return sortBy(
    revisions,
    ({ revision }) => revision,
    ({ metadata }) => metadata.creationTimestamp ?? '',
    ({ metadata }) => metadata.name,
  );
}

export function nextRevision(revisions: readonly ControllerRevision[]): Int64 {
  const highest = revisions.reduce<Int64>((max, { revision }) => (revision > max ? revision : max), 0);
  return int64(BigInt(highest) + 1n);
}

/** The hash of the stored JSON text. Go escapes three characters in it. */
export function revisionHash(template: PodTemplateSpec, collisionCount: number): string {
  const text = stableStringify(patchOf(template)).replace(
    /[<>&]/g,
    (character) => `\\u00${character.charCodeAt(0).toString(16)}`,
  );
  return safeEncode(String(fnv132(text + String(collisionCount))));
}

export function newRevision(owner: Owner, hash: string, hashLabel: string, revision: Int64): ControllerRevision {
  const { name, namespace, annotations } = owner.metadata;
  const { template } = owner.spec;
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name.slice(0, MAX_PREFIX)}-${hash}`,
      ...(namespace === undefined ? {} : { namespace }),
      labels: { ...template.metadata?.labels, [hashLabel]: hash },
      ...(annotations === undefined ? {} : { annotations }),
      ownerReferences: [controllerReference(owner)],
    },
    // Upstream's clients compare the bytes with a patch of their own, which has sorted keys.
    data: sortKeys(patchOf(template)) as JsonObject,
    revision,
  };
}

/**
 * Creates a revision. If another template has the same name, `collided` must change the hash. The existing revision may also be ours,
 * while the cache does not show it yet.
 */
export function createRevision(revision: ControllerRevision, cache: Cache, collided: () => readonly Write[]): Write {
  return {
    do: 'create',
    resource: ControllerRevisions,
    object: revision,
    accepts: isNamespaceTerminating,
    refused(error) {
      if (!isTaken(error)) return [];
      const known = cache.get(ControllerRevisions, keyOf(revision));
      return known === undefined || deepEqual(known.data, revision.data) ? [] : collided();
    },
  };
}

/** A rollback gives an old revision the highest number. */
export function renumber(revision: ControllerRevision, number: Int64): Write {
  const object: ControllerRevision = { ...revision, revision: number };
  return { do: 'update', resource: ControllerRevisions, object };
}

export function deleteRevision({ metadata }: ControllerRevision): Write {
  const { name, namespace } = metadata;
  return {
    do: 'delete',
    resource: ControllerRevisions,
    name,
    ...(namespace === undefined ? {} : { namespace }),
    accepts: isGone,
  };
}
