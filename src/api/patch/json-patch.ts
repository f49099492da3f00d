// RFC 6902 with the errors of evanphx/json-patch, as the API server returns them.
import { MAX_DEPTH } from '../../lib/limits.ts';
import { stringifyJson } from '../../lib/json-int64.ts';
import { deepClone, deepEqual, isObject } from '../../lib/json.ts';
import { badRequest, failure, requestEntityTooLarge } from '../status.ts';

/** Models apiserver's maxJSONPatchOperations. */
const MAX_OPERATIONS = 10_000;
/** Models JSONPatchMaxCopyBytes. Each copy could double the document. */
const MAX_COPIED = 3 * 1024 * 1024;

/** Decides a `test` operation, and throws if it fails. `actual` is undefined for a member that an object lacks. */
export type PatchTest = (actual: unknown, expected: unknown) => void;

const requireEqual: PatchTest = (actual, expected) => {
  if (actual === undefined || !deepEqual(actual, expected)) throw unprocessable();
};

/** Throws ApiError. Does not change the document. */
export function applyJsonPatch(document: unknown, patch: unknown, test = requireEqual): unknown {
  if (!Array.isArray(patch)) {
    const found = isObject(patch)
      ? 'object'
      : patch === null
        ? 'null'
        : typeof patch === 'boolean'
          ? 'bool'
          : typeof patch;
    throw badRequest(
      `error decoding patch: json: cannot unmarshal ${found} into Go value of type []handlers.jsonPatchOp`,
    );
  }
  if (patch.length > MAX_OPERATIONS) {
    throw requestEntityTooLarge(
      `The allowed maximum operations in a JSON patch is ${MAX_OPERATIONS}, got ${patch.length}`,
    );
  }
  const growth = { bytes: 0, levels: 0 };
  return patch.reduce<unknown>((whole, operation) => applyOne(whole, operation, growth, test), deepClone(document));
}

/** Changes the document and returns it. */
function applyOne(
  document: unknown,
  operation: unknown,
  growth: { bytes: number; levels: number },
  test: PatchTest,
): unknown {
  if (!isObject(operation)) throw unprocessable();
  const { op, path, from, value = null } = operation;
  if (typeof path !== 'string') throw unprocessable();
  const source = (): string => (typeof from === 'string' ? from : '');
  const levels = partsOf(path).length;
  if (op === 'copy' || op === 'move') growth.levels += Math.max(0, levels - partsOf(source()).length);
  if (op === 'copy') growth.bytes += stringifyJson(read(document, source())).length;
  if (Math.max(levels, growth.levels) > MAX_DEPTH || growth.bytes > MAX_COPIED) throw unprocessable();
  switch (op) {
    case 'add':
      return add(document, path, deepClone(value));
    case 'remove':
      return remove(document, path);
    case 'replace':
      return replace(document, path, deepClone(value));
    case 'move': {
      const moved = read(document, source());
      return add(remove(document, source()), path, moved);
    }
    case 'copy':
      return add(document, path, deepClone(read(document, source())));
    case 'test': {
      const [parent, part] = parentOf(document, path);
      const isMissing = path !== '' && isObject(parent) && !Object.hasOwn(parent, part);
      test(isMissing ? undefined : read(document, path), value);
      return document;
    }
  }
  throw unprocessable();
}

function partsOf(path: string): readonly string[] {
  if (path !== '' && !path.startsWith('/')) throw unprocessable();
  return path
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Every part must exist. */
function read(document: unknown, path: string): unknown {
  return partsOf(path).reduce((at, part) => {
    if (Array.isArray(at) && indexOf(part) < at.length) return at[indexOf(part)] as unknown;
    if (isObject(at) && Object.hasOwn(at, part)) return at[part];
    throw unprocessable();
  }, document);
}

function indexOf(part: string): number {
  if (!/^(0|[1-9]\d*)$/.test(part)) throw unprocessable();
  return Number(part);
}

/** The container of the last part. */
function parentOf(document: unknown, path: string): [parent: unknown, part: string] {
  return [read(document, path.slice(0, path.lastIndexOf('/'))), partsOf(path).at(-1) ?? ''];
}

function add(document: unknown, path: string, value: unknown): unknown {
  if (path === '') return value;
  const [parent, part] = parentOf(document, path);
  if (Array.isArray(parent)) {
    const index = part === '-' ? parent.length : indexOf(part);
    if (index > parent.length) throw unprocessable();
    parent.splice(index, 0, value);
  } else if (isObject(parent)) parent[part] = value;
  else throw unprocessable();
  return document;
}

/** Upstream also sets members that an object lacks. */
function replace(document: unknown, path: string, value: unknown): unknown {
  if (path === '') return value;
  const [parent] = parentOf(document, path);
  return add(Array.isArray(parent) ? remove(document, path) : document, path, value);
}

function remove(document: unknown, path: string): unknown {
  read(document, path);
  const [parent, part] = parentOf(document, path);
  if (Array.isArray(parent)) parent.splice(indexOf(part), 1);
  else if (isObject(parent)) delete parent[part];
  return document;
}

/** Upstream has one text for every patch that fails. */
function unprocessable(): Error {
  return failure(422, 'Invalid', 'the server rejected our request due to an error in our request', {});
}
