// Tracks which manager owns which fields. Models structured-merge-diff/merge/update.go and apimachinery/pkg/util/managedfields.
import { parseJson } from '../../lib/json-int64.ts';
import { deepEqual, isObject, stableStringify } from '../../lib/json.ts';
import { compareStrings } from '../../lib/order.ts';
import type { Kind } from '../kind.ts';
import { apiVersionOf } from '../scheme.ts';
import { badRequest, plainError } from '../status.ts';
import type { KubeObject, ManagedFieldsEntry } from '../types.gen.ts';
import { customOf } from '../custom-type.ts';
import type { Structure } from './structure.ts';
import { decode } from '../decode.ts';
import { compareObjects } from './compare.ts';
import { conflictError } from './conflicts.ts';
import type { FieldSet } from './field-set.ts';
import {
  difference,
  EMPTY_SET,
  intersection,
  isEmptySet,
  parseFieldSet,
  recursiveDifference,
  union,
} from './field-set.ts';
import { fieldSetOf, mergeApplied, problemsOf, withNamedFields, withoutFields } from './typed.ts';
import { hasFeature } from '../features.ts';
import type { KubernetesRelease } from '../releases.ts';

/** The client that writes. */
export interface Writer {
  readonly manager: string;
  readonly subresource: string;
  /** RFC 3339, with seconds. */
  readonly now: string;
}

type Entries = readonly ManagedFieldsEntry[];

/** Fields without an owner: the object's identity and the server's own fields. */
const NOT_OWNED: FieldSet = {
  'f:apiVersion': EMPTY_SET,
  'f:kind': EMPTY_SET,
  'f:metadata': {
    '.': EMPTY_SET,
    'f:clusterName': EMPTY_SET,
    'f:creationTimestamp': EMPTY_SET,
    'f:generation': EMPTY_SET,
    'f:managedFields': EMPTY_SET,
    'f:name': EMPTY_SET,
    'f:namespace': EMPTY_SET,
    'f:resourceVersion': EMPTY_SET,
    'f:selfLink': EMPTY_SET,
    'f:uid': EMPTY_SET,
  },
};

const USER_METADATA: FieldSet = {
  'f:annotations': EMPTY_SET,
  'f:finalizers': EMPTY_SET,
  'f:labels': EMPTY_SET,
  'f:managedFields': EMPTY_SET,
  'f:ownerReferences': EMPTY_SET,
};

/** Above this number, the server merges the oldest updates. Models CapManagersManager. */
const MAX_UPDATE_MANAGERS = 10;
const ANCIENT_MANAGER = 'ancient-changes';

/** Fields that this subresource cannot change, so its writers do not own them. Models each strategy's GetResetFields. */
function resetFields(kind: Kind, subresource: string): readonly (readonly string[])[] {
  if (subresource === '') {
    const own = MAIN_RESETS[kind.type] ?? [];
    return [['metadata', 'managedFields'], ...(kind.hasStatus ? [['status']] : []), ...own];
  }
  if (subresource === 'approval') return [['metadata', 'managedFields'], ['spec'], ['status', 'certificate']];
  if (subresource !== 'status') return [['metadata', 'managedFields']];
  const more = STATUS_RESETS[kind.type] ?? [];
  return [['metadata', 'managedFields'], ['spec'], ...more];
}

const MAIN_RESETS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  CertificateSigningRequest: [['spec']],
};

const STATUS_RESETS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  Pod: [
    ['metadata', 'deletionTimestamp'],
    ['metadata', 'ownerReferences'],
  ],
  CertificateSigningRequest: [['status', 'conditions']],
  Deployment: [['metadata', 'labels']],
};

/** Returns the entries after an update from `live` to `next`. `live` is undefined for a creation. */
export function trackUpdate(kind: Kind, live: KubeObject | undefined, next: KubeObject, writer: Writer): Entries {
  // Only the main resource can reset them.
  const said = writer.subresource === '' ? next.metadata.managedFields : undefined;
  const entries = startingEntries(live, said);
  // An object without entries stays so until the first apply. Models skipNonAppliedManager.
  if (live !== undefined && entries.length === 0) return entries;
  const before = live ?? emptyObject(kind);
  const { taken, removed } = compareObjects(rootOf(kind), before, next, resetFields(kind, writer.subresource));
  if (isEmptySet(taken) && isEmptySet(removed)) return entries;
  const own = identify(kind, writer, 'Update');
  if (entries.length === 0) {
    const set = difference(taken, NOT_OWNED);
    return isEmptySet(set) ? entries : [entryOf(own, set, writer, writer.now)];
  }
  const others = entries
    .map((entry) =>
      isSame(entry, own) || (entry.apiVersion !== own.apiVersion && customOf(kind) === undefined)
        ? entry
        : withFields(entry, difference(difference(setOf(entry), taken), removed)),
    )
    .filter((entry) => isSame(entry, own) || !isEmptySet(setOf(entry)));
  const mine = others.find((entry) => isSame(entry, own));
  const gained = difference(taken, NOT_OWNED);
  const kept = mine === undefined ? EMPTY_SET : difference(setOf(mine), removed);
  const set = union(kept, gained);
  const rest = others.filter((entry) => entry !== mine);
  if (isEmptySet(set)) return capped(ordered(rest));
  if (isEmptySet(gained) && mine !== undefined) return capped(ordered([...rest, withFields(mine, set)]));
  return capped(ordered([...rest, entryOf(own, set, writer, writer.now)]));
}

/** Members are in upstream's order. Entries of the scale subresource have no time. */
function entryOf(
  own: ManagedFieldsEntry,
  set: FieldSet,
  { subresource }: Writer,
  time: string | undefined,
): ManagedFieldsEntry {
  const { subresource: named, ...head } = own;
  return {
    ...head,
    ...(subresource === 'scale' || time === undefined ? {} : { time }),
    fieldsType: 'FieldsV1',
    fieldsV1: stored(set),
    ...(named === undefined ? {} : { subresource: named }),
  };
}

export interface AppliedObject {
  /** Undefined: the apply changes nothing. */
  readonly object: Record<string, unknown> | undefined;
  readonly entries: Entries;
}

/**
 * Merges an applied configuration into the live object. Throws ApiError for conflicts and for a configuration that does not fit the type.
 */
export function applyConfiguration(
  kind: Kind,
  live: KubeObject | undefined,
  config: Readonly<Record<string, unknown>>,
  writer: Writer,
  force: boolean,
  release: KubernetesRelease,
): AppliedObject {
  checkConfiguration(kind, config, release);
  const base = live ?? emptyObject(kind);
  const ignoresMetadata =
    writer.subresource === 'status' &&
    customOf(kind) !== undefined &&
    hasFeature(release, 'CustomStatusIgnoresMetadata');
  const ignored = { ...ignoredSet(kind, writer.subresource), ...(ignoresMetadata && { 'f:metadata': USER_METADATA }) };
  const own = identify(kind, writer, 'Apply');
  const entries = entriesBeforeApply(kind, live, writer);
  const last = entries.find((entry) => isSame(entry, own));
  const others = entries.filter((entry) => entry !== last);
  const said = recursiveDifference(fieldSetOf(rootOf(kind), config), ignored);
  const merged = mergeApplied(rootOf(kind), bare(base), withoutFields(rootOf(kind), config, ignored));
  const sets = [...others.map(setOf), said];
  const next = last === undefined ? merged : pruned(kind, merged, setOf(last), sets);
  const { taken, removed } = compareObjects(rootOf(kind), bare(base), next, resetFields(kind, writer.subresource));
  const allowed = force ? taken : allowedFields(kind, live, writer);
  const conflicts = others
    .map((entry) => ({ entry, set: difference(intersection(setOf(entry), taken), allowed) }))
    .filter(({ set }) => !isEmptySet(set));
  if (conflicts.length > 0) throw conflictError(conflicts);
  const kept = others
    .map((entry) => withFields(entry, difference(difference(setOf(entry), taken), removed)))
    .filter((entry) => !isEmptySet(setOf(entry)));
  const set = difference(said, NOT_OWNED);
  const same = isEmptySet(taken) && isEmptySet(removed);
  const unchanged = live !== undefined && same && last !== undefined && deepEqual(setOf(last), set);
  if (unchanged) return withLastApplied({ object: undefined, entries }, live, config, writer);
  const changes = live === undefined || !same;
  // Only a change of the object sets the time.
  const mine = entryOf(own, set, writer, changes ? writer.now : last?.time);
  const result = { object: changes ? next : undefined, entries: ordered(isEmptySet(set) ? kept : [...kept, mine]) };
  return withLastApplied(result, live, config, writer);
}

/** Updates kubectl's last-applied annotation, if the object has one and kubectl applies. Models LastAppliedUpdater. */
function withLastApplied(
  applied: AppliedObject,
  live: KubeObject | undefined,
  config: Readonly<Record<string, unknown>>,
  { manager }: Writer,
): AppliedObject {
  const object = applied.object ?? (live === undefined ? {} : bare(live));
  const metadata = isObject(object['metadata']) ? object['metadata'] : {};
  const annotations = isObject(metadata['annotations']) ? metadata['annotations'] : {};
  const text = `${stableStringify(config)}\n`;
  if (manager !== 'kubectl' || [undefined, text].includes(annotations[LAST_APPLIED] as string | undefined))
    return applied;
  const changed = { ...metadata, annotations: { ...annotations, [LAST_APPLIED]: text } };
  return { ...applied, object: { ...object, metadata: changed } };
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function checkConfiguration(kind: Kind, config: Readonly<Record<string, unknown>>, release: KubernetesRelease): void {
  const wanted = apiVersionOf(kind);
  const version = typeof config['apiVersion'] === 'string' ? config['apiVersion'] : '';
  if (version !== wanted) {
    throw badRequest(
      `Incorrect version specified in apply patch. Specified patch version: ${version}, expected: ${wanted}`,
    );
  }
  const said = typeof config['kind'] === 'string' ? config['kind'] : '';
  if (customOf(kind) !== undefined && said !== kind.kind)
    throw badRequest(`invalid object type: ${version}, Kind=${said}`);
  const metadata = isObject(config['metadata']) ? config['metadata'] : {};
  if ((metadata['managedFields'] ?? null) !== null) throw badRequest('metadata.managedFields must be nil');
  customOf(kind)?.checkPaths(config);
  const problems = problemsOf(rootOf(kind), config, release);
  if (problems.length === 0) return;
  const text = problems.length === 1 ? problems[0] : `errors:\n${problems.map((problem) => `  ${problem}`).join('\n')}`;
  const [namespace, name] = [metadata['namespace'] ?? '', metadata['name'] ?? ''].map(String);
  throw plainError(
    `failed to create typed patch object (${namespace}/${name}; ${version.includes('/') ? '' : '/'}${version}, Kind=${said}): ${text}`,
  );
}

/** Removes fields that this manager applied before, omits now and owns alone. Models Updater.prune. */
function pruned(
  kind: Kind,
  merged: Record<string, unknown>,
  last: FieldSet,
  sets: readonly FieldSet[],
): Record<string, unknown> {
  const type = rootOf(kind);
  const named = (set: FieldSet): FieldSet => withNamedFields(type, set);
  const everything = named(fieldSetOf(type, merged));
  const owned = named(sets.reduce(union, EMPTY_SET));
  const cutDown = withoutFields(type, merged, last);
  const backOwned = withoutFields(type, merged, difference(everything, union(named(fieldSetOf(type, cutDown)), owned)));
  const gone = difference(everything, named(fieldSetOf(type, backOwned)));
  return withoutFields(type, merged, intersection(gone, named(last)));
}

/**
 * The fields of client-side apply, which `kubectl apply --server-side` may take over. Fields that differ from the annotation belong to somebody
 * else. Models LastAppliedManager.
 */
function allowedFields(kind: Kind, live: KubeObject | undefined, writer: Writer): FieldSet {
  const text = live?.metadata.annotations?.[LAST_APPLIED];
  if (writer.manager !== 'kubectl' || live === undefined || text === undefined || text === '') return EMPTY_SET;
  try {
    const recorded = parseJson(text);
    if (!isObject(recorded) || recorded['apiVersion'] !== apiVersionOf(kind)) return EMPTY_SET;
    const { taken, removed } = compareObjects(rootOf(kind), recorded, bare(live));
    return difference(difference(fieldSetOf(rootOf(kind), recorded), taken), removed);
  } catch {
    return EMPTY_SET;
  }
}

/** The live object's entries, unless the request has valid ones or resets them. */
function startingEntries(live: KubeObject | undefined, said: Entries | undefined): Entries {
  const known = live?.metadata.managedFields ?? [];
  if (said === undefined || said.length === 0 || deepEqual(said, known)) return known;
  if (said.length === 1 && Object.keys(said[0] ?? {}).length === 0) return [];
  return said.every(isGood) ? said : known;
}

/** At the first apply by another manager, the object's creator owns all fields of an object without entries. */
function entriesBeforeApply(kind: Kind, live: KubeObject | undefined, writer: Writer): Entries {
  const known = live?.metadata.managedFields ?? [];
  if (live === undefined || known.length > 0) return known;
  const nobody = { ...live, metadata: { ...live.metadata, managedFields: [] } };
  return trackUpdate(kind, undefined, nobody, { ...writer, manager: BEFORE_FIRST_APPLY });
}

const BEFORE_FIRST_APPLY = 'before-first-apply';

function isGood(entry: ManagedFieldsEntry): boolean {
  return (
    (entry.operation === 'Apply' || entry.operation === 'Update') &&
    entry.fieldsType === 'FieldsV1' &&
    parseFieldSet(entry.fieldsV1) !== undefined
  );
}

function identify(kind: Kind, writer: Writer, operation: string): ManagedFieldsEntry {
  return {
    ...(writer.manager === '' ? {} : { manager: writer.manager }),
    operation,
    apiVersion: apiVersionOf(kind),
    ...subresourceOf(writer),
  };
}

function subresourceOf({ subresource }: Writer): { subresource?: string } {
  return subresource === '' ? {} : { subresource };
}

/** Whether both entries belong to the same manager. An applier is the same in every version. */
function isSame(a: ManagedFieldsEntry, b: ManagedFieldsEntry): boolean {
  return (
    (a.manager ?? '') === (b.manager ?? '') &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '') &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion)
  );
}

function setOf(entry: ManagedFieldsEntry): FieldSet {
  return (entry.fieldsV1 ?? EMPTY_SET) as unknown as FieldSet;
}

function withFields(entry: ManagedFieldsEntry, set: FieldSet): ManagedFieldsEntry {
  return set === setOf(entry) ? entry : { ...entry, fieldsV1: stored(set) };
}

function stored(set: FieldSet): NonNullable<ManagedFieldsEntry['fieldsV1']> {
  return set as NonNullable<ManagedFieldsEntry['fieldsV1']>;
}

/** Appliers come first, then the order is by time. */
function ordered(entries: Entries): Entries {
  return [...entries].sort(
    (a, b) =>
      compareStrings(a.operation ?? '', b.operation ?? '') ||
      compareStrings(a.time ?? '', b.time ?? '') ||
      compareStrings(a.manager ?? '', b.manager ?? '') ||
      compareStrings(a.apiVersion ?? '', b.apiVersion ?? '') ||
      compareStrings(a.subresource ?? '', b.subresource ?? ''),
  );
}

function capped(entries: Entries): Entries {
  const updates = entries.filter(({ operation }) => operation === 'Update');
  if (updates.length <= MAX_UPDATE_MANAGERS) return entries;
  const [first, second] = updates;
  if (first === undefined || second === undefined || first.apiVersion !== second.apiVersion) return entries;
  const both: ManagedFieldsEntry = {
    manager: ANCIENT_MANAGER,
    operation: 'Update',
    apiVersion: second.apiVersion ?? '',
    ...(second.time === undefined ? {} : { time: second.time }),
    fieldsType: 'FieldsV1',
    fieldsV1: stored(union(setOf(first), setOf(second))),
  };
  return capped(ordered([...entries.filter((entry) => entry !== first && entry !== second), both]));
}

/** Strings that Go writes even if they are empty. */
const WRITTEN_EMPTY: Readonly<Record<string, object>> = { Event: { reportingComponent: '', reportingInstance: '' } };

const empties = new Map<string, KubeObject>();

/** An empty object of this kind. */
function emptyObject(kind: Kind): KubeObject {
  if (customOf(kind) !== undefined) return { metadata: {} } as KubeObject;
  let empty = empties.get(kind.type);
  if (empty === undefined) {
    empty = { metadata: {}, ...decode(kind.type, {}).value, ...WRITTEN_EMPTY[kind.type] } as unknown as KubeObject;
    empties.set(kind.type, empty);
  }
  return empty;
}

function rootOf(kind: Kind): Structure {
  return customOf(kind)?.structure ?? { form: 'struct', type: kind.type };
}

/** The object without the entries. */
function bare(object: KubeObject): Record<string, unknown> {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

function ignoredSet(kind: Kind, subresource: string): FieldSet {
  return resetFields(kind, subresource).reduce<FieldSet>((set, path) => union(set, asSet(path)), EMPTY_SET);
}

function asSet(path: readonly string[]): FieldSet {
  const [first, ...rest] = path;
  return first === undefined ? EMPTY_SET : { [`f:${first}`]: asSet(rest) };
}
