// Finds the fields that an update adds, changes and removes. Models structured-merge-diff/typed/compare.go.
import { deepEqual, isObject } from '../../lib/json.ts';
import { memoize } from '../../lib/memoize.ts';
import type { FieldSet } from './field-set.ts';
import { asMember, EMPTY_SET, setOf } from './field-set.ts';
import type { Structure } from './structure.ts';
import { elementOf, isAlwaysThere, itemOf, memberOf, resolved } from './structure.ts';

export interface Comparison {
  /** Added or changed fields. */
  readonly taken: FieldSet;
  readonly removed: FieldSet;
}

/** Compares two objects of a type without the members in `ignored`. */
export function compareObjects(
  root: Structure,
  before: object,
  after: object,
  ignored: readonly (readonly string[])[] = [],
): Comparison {
  const { taken, removed } = compareMembers(root, record(before), record(after), ignored);
  return { taken: taken ?? EMPTY_SET, removed: removed ?? EMPTY_SET };
}

type Members = Readonly<Record<string, unknown>>;

/** The differences below a place. Undefined: none. */
interface Differences {
  readonly taken: FieldSet | undefined;
  readonly removed: FieldSet | undefined;
}

const NONE: Differences = { taken: undefined, removed: undefined };
const TAKEN: Differences = { taken: EMPTY_SET, removed: undefined };
const REMOVED: Differences = { taken: undefined, removed: EMPTY_SET };

function compareValues(
  given: Structure,
  before: unknown,
  after: unknown,
  ignored: readonly (readonly string[])[],
): Differences {
  if (before === after) return NONE;
  const structure = given.form === 'deduced' ? resolved(given, before, after) : given;
  if (isLeaf(structure, before, after)) {
    if (before === undefined) return TAKEN;
    if (after === undefined) return REMOVED;
    return deepEqual(before, after) ? NONE : TAKEN;
  }
  const inner =
    structure.form === 'struct' || structure.form === 'map'
      ? compareMembers(structure, record(before), record(after), ignored)
      : compareItems(structure, list(before), list(after));
  if (before === undefined) return { taken: asMember(inner.taken), removed: inner.removed };
  if (after === undefined) return { taken: inner.taken, removed: asMember(inner.removed) };
  return inner;
}

/** Engines look up a string that has been a key before much faster than an equal new one. */
const fieldElement = memoize((name) => `f:${name}`);

/** Compares the members of a struct or map. */
function compareMembers(
  structure: Structure,
  before: Members | undefined,
  after: Members | undefined,
  ignored: readonly (readonly string[])[],
): Differences {
  const found = new Collector();
  const compare = (name: string): void => {
    const inner = below(ignored, name);
    if (inner === undefined) return;
    const next = memberOf(structure, name);
    if (next === undefined) return;
    found.add(
      fieldElement(name),
      compareValues(next, memberValue(before, name, structure), memberValue(after, name, structure), inner),
    );
  };
  for (const name in before) compare(name);
  for (const name in after) if (before === undefined || !Object.hasOwn(before, name)) compare(name);
  return found.differences();
}

function compareItems(structure: Structure, before: readonly unknown[], after: readonly unknown[]): Differences {
  const found = new Collector();
  const [left, right] = [grouped(structure, before), grouped(structure, after)];
  const item = itemOf(structure);
  for (const element of new Set([...left.keys(), ...right.keys()])) {
    const [olds, news] = [left.get(element) ?? [], right.get(element) ?? []];
    if (olds.length < 2 && news.length < 2) found.add(element, compareValues(item, olds[0], news[0], []));
    else if (olds.length === 0) found.add(element, TAKEN);
    else if (news.length === 0) found.add(element, REMOVED);
    else if (!deepEqual(olds, news)) found.add(element, TAKEN);
  }
  return found.differences();
}

class Collector {
  readonly #taken: [element: string, below: FieldSet][] = [];
  readonly #removed: [element: string, below: FieldSet][] = [];

  add(element: string, { taken, removed }: Differences): void {
    if (taken !== undefined) this.#taken.push([element, taken]);
    if (removed !== undefined) this.#removed.push([element, removed]);
  }

  differences(): Differences {
    if (this.#taken.length === 0 && this.#removed.length === 0) return NONE;
    return { taken: setOf(this.#taken), removed: setOf(this.#removed) };
  }
}

/** Neither side has members to compare. Null and empty values differ. */
function isLeaf(structure: Structure, before: unknown, after: unknown): boolean {
  return structure.form === 'leaf' || (isBare(before) && isBare(after));
}

function isBare(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  if (!isObject(value)) return true;
  for (const _ in value) return false;
  return true;
}

function record(value: unknown): Members | undefined {
  return isObject(value) ? value : undefined;
}

function list(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? (value as readonly unknown[]) : [];
}

function memberValue(members: Members | undefined, name: string, structure: Structure): unknown {
  if (members === undefined) return undefined;
  if (Object.hasOwn(members, name) && members[name] !== undefined) return members[name];
  return isAlwaysThere(structure, name) ? null : undefined;
}

/** Returns undefined if the member itself is ignored. */
function below(ignored: readonly (readonly string[])[], name: string): readonly (readonly string[])[] | undefined {
  if (ignored.length === 0) return ignored;
  const inner = ignored.filter(([first]) => first === name).map((path) => path.slice(1));
  return inner.some((path) => path.length === 0) ? undefined : inner;
}

function grouped(structure: Structure, items: readonly unknown[]): Map<string, unknown[]> {
  const groups = new Map<string, unknown[]>();
  for (const item of items) {
    const element = elementOf(structure, item);
    const group = groups.get(element);
    if (group === undefined) groups.set(element, [item]);
    else group.push(item);
  }
  return groups;
}
