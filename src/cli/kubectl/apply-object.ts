import { isObject, type Json } from '../../lib/json.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { createThreeWayMergePatch } from '../../api/patch/merge-patch.ts';
import { createThreeWayPatch } from '../../api/patch/strategic-diff.ts';
import { isBuiltIn } from './built-in.ts';
import { compactJson, goJson } from '../../lib/go-json.ts';
import type { ApiResource } from './discovery.ts';
import { annotationsOf, at, withValue } from './object.ts';
import type { Obj } from './server.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Adds the last-applied annotation with the given object. Models util.CreateOrUpdateAnnotation. */
export function withLastApplied(object: Obj): Obj {
  const annotations = annotationsOf(object);
  const { [LAST_APPLIED]: _previous, ...rest } = annotations;
  const bare = withValue(object, ['metadata', 'annotations'], rest);
  return withValue(object, ['metadata', 'annotations'], { ...rest, [LAST_APPLIED]: `${compactJson(bare)}\n` });
}

/** Adds the last-applied annotation to an object that kubectl generated. Its fields keep their order, and empty ones are omitted. */
export function withLastAppliedAsMade(object: Obj): Obj {
  const annotations = { ...annotationsOf(object), [LAST_APPLIED]: `${goJson(object)}\n` };
  return withValue(object, ['metadata', 'annotations'], annotations);
}

/** In a patch, null removes a key. So apply also leaves such keys out when it creates an object. */
export function withoutNulls(object: Obj): Obj {
  const pruned = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(pruned);
    return isObject(value) ? withoutNulls(value as Obj) : value;
  };
  return Object.fromEntries(
    Object.entries(object).flatMap(([key, value]) =>
      value === null || value === undefined ? [] : [[key, pruned(value)]],
    ),
  );
}

export function lastApplied(object: Obj): Obj | undefined {
  const text = annotationsOf(object)[LAST_APPLIED];
  if (text === undefined) return undefined;
  return parseJson(text) as Obj;
}

export interface ApplyPatch {
  readonly contentType: 'application/strategic-merge-patch+json' | 'application/merge-patch+json';
  readonly patch: Obj;
}

/** The patch from the live object to the given one. It also removes fields that are missing since the last apply. */
export function applyPatch(resource: ApiResource, given: Obj, live: Obj): ApplyPatch {
  return patchTo(resource, withLastApplied(given), live);
}

/** The same patch without the annotation: a diff shows only the user's changes. */
export function diffPatch(resource: ApiResource, given: Obj, live: Obj): ApplyPatch {
  const { [LAST_APPLIED]: _, ...annotations } = annotationsOf(given);
  return patchTo(resource, withValue(given, ['metadata', 'annotations'], annotations), live);
}

function patchTo(resource: ApiResource, modified: Obj, live: Obj): ApplyPatch {
  const original = lastApplied(live) ?? {};
  if (isBuiltIn(resource)) {
    const patch = createThreeWayPatch(original, modified, live, resource.kind) as Obj;
    return { contentType: 'application/strategic-merge-patch+json', patch };
  }
  const patch = createThreeWayMergePatch(original, modified, live) as Obj;
  return { contentType: 'application/merge-patch+json', patch };
}

export function isEmptyPatch(patch: unknown): boolean {
  return Object.keys((patch ?? {}) as object).length === 0;
}

export function isBeingDeleted(object: Obj): boolean {
  return at(object, 'metadata', 'deletionTimestamp') !== undefined;
}
