// Custom resources in the Apps view. One that owns a workload stands above that row. Any other has a row of its own.
import { NO_COLOUR } from '../../observe/model/colours.ts';
import { kindText, objectOf, partsOfKey } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { customOwner, definitionsIn, prefixOf, statusOf } from '../../observe/selectors/custom-resources.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Note, Parent, Row } from './model.ts';
import { byCreation, ownerOf, type Objects } from './objects.ts';
import { groupBy } from '../../lib/group-by.ts';

/** These kinds carry traffic, so they are no rows. */
const GATEWAY_KINDS = /^(?:gateways|gatewayclasses|httproutes)\.gateway\.networking\.k8s\.io$/;
/** A row lists the objects of these kinds that its custom resource owns. */
const OWNED = ['services', 'ingresses', 'configmaps', 'secrets', 'persistentvolumeclaims'] as const;
/** More objects of one kind in one namespace share a row. */
const MAX_OWN_ROWS = 2;
const MAX_NOTES = 8;
const MAX_STATE = 30;

export function withCustomResources(
  world: World,
  objects: Objects,
  rows: readonly Row[],
  isShown: (namespace: string) => boolean,
): readonly Row[] {
  const definitions = definitionsIn(world).filter(({ metadata }) => !GATEWAY_KINDS.test(metadata.name));
  if (definitions.length === 0) return rows;
  const all = definitions.map((definition) => storedUnder(world, prefixOf(definition)));
  const owned = groupBy(
    [...OWNED.flatMap((kind) => objects(kind).map(({ stored }) => stored)), ...all.flat()],
    ownerUid,
  );
  const placed = new Set<string>();
  const adopted = rows.map((row): Row => {
    const stored = customOwner(world, row.owner, row.namespace);
    if (stored === undefined) return row;
    placed.add(stored.key);
    // A row without an object holds pods that the custom resource owns directly.
    if (row.key !== undefined) return { ...row, parent: parentOf(stored) };
    const own = ownRow(world, stored, owned);
    return { ...own, id: row.id, lines: row.lines, notes: [...own.notes, ...row.notes] };
  });
  const rest = all.flatMap((list) => {
    const shown = list.filter(({ key }) => !placed.has(key) && isShown(namespaceOf(key)));
    return [...groupBy(shown, ({ key }) => namespaceOf(key)).values()].flatMap((group) => {
      const own = group.slice(0, MAX_NOTES).map((stored) => ownRow(world, stored, owned));
      return group.length > MAX_OWN_ROWS ? sharedRow(own, group.length) : own;
    });
  });
  return [...adopted, ...rest].sort((a, b) => byCreation({ ...a, key: a.id }, { ...b, key: b.id }));
}

const namespaceOf = (key: string): string => partsOfKey(key).namespace ?? '';
const ownerUid = (stored: StoredObject): string => ownerOf(stored)?.uid ?? '';

function parentOf(stored: StoredObject): Parent {
  const { key } = stored;
  const { text, bad } = statusOf(stored);
  const state = text.length > MAX_STATE ? `${text.slice(0, MAX_STATE)}…` : text || 'no status';
  return { key, kind: kindText(key, objectOf(stored)), name: partsOfKey(key).name, state, bad };
}

function ownRow(world: World, stored: StoredObject, owned: ReadonlyMap<string, readonly StoredObject[]>): Row {
  const id = objectOf(stored).metadata?.uid ?? stored.key;
  const namespace = namespaceOf(stored.key);
  const above = customOwner(world, ownerOf(stored), namespace);
  const children = owned.get(id) ?? [];
  const notes = children.slice(0, MAX_NOTES).map((child): Note => {
    const { resource, name } = partsOfKey(child.key);
    return { key: child.key, text: `owns ${objectOf(child).kind ?? resource} ${name}`, bad: false };
  });
  return {
    ...parentOf(stored),
    ...(above === undefined ? {} : { parent: parentOf(above) }),
    id,
    namespace,
    createdAt: stored.createdAt,
    stale: false,
    template: { labels: {}, spec: undefined },
    lines: [{ id, title: '', detail: '', colour: NO_COLOUR, pods: [] }],
    notes,
  };
}

/** `rows`: the first of `count` objects. */
function sharedRow(rows: readonly Row[], count: number): Row[] {
  const notes = rows.map(({ key = '', name, state, bad }) => ({ key, text: `${name}: ${state}`, bad }));
  const state = count > rows.length ? `the oldest ${rows.length}` : 'all listed';
  return rows.slice(0, 1).map(({ parent: _, ...first }) => ({
    ...first,
    key: undefined,
    name: counted(count, 'object'),
    state,
    bad: false,
    notes,
  }));
}
