// With many workloads in several namespaces, each namespace gets a heading that can fold its rows away.
import { groupBy } from '../../lib/group-by.ts';
import { compareStrings } from '../../lib/order.ts';
import { counted } from '../../observe/selectors/words.ts';
import { partsOfKey } from '../../observe/store/stored.ts';
import type { Apps } from './apps.ts';
import { podsOfRow, type AppPod, type Card, type Row } from './model.ts';

export interface NamespaceGroup {
  readonly name: string;
  readonly isFolded: boolean;
  /** `5 workloads, 42 Pods` */
  readonly size: string;
  /** What its rows and cards would show as trouble, the gravest first. */
  readonly troubles: readonly string[];
  readonly pods: readonly AppPod[];
  /** Empty while it is folded. */
  readonly rows: readonly Row[];
}

export interface GroupedApps extends Apps {
  /** Empty if the picture has no headings. `rows` and `cards` leave out the folded namespaces. */
  readonly groups: readonly NamespaceGroup[];
  /** The IDs of the grid's rows: headings, workloads, and cards that stand beside no workload. */
  readonly order: readonly string[];
}

/** Fewer rows are clearer without headings. */
const MIN_GROUPED_ROWS = 7;
/** More rows need scrolling, so their namespaces start folded. */
const MAX_UNFOLDED_ROWS = 12;

export const headingId = (namespace: string): string => `namespace ${namespace}`;

/** `chosen`: the namespaces that the user has folded or unfolded. */
export function groupByNamespace(apps: Apps, chosen: ReadonlyMap<string, boolean>): GroupedApps {
  const homes = new Map(apps.rows.map(({ id, namespace }) => [id, namespace]));
  for (const { row, key } of apps.cards)
    if (!homes.has(row)) homes.set(row, key === undefined ? '' : (partsOfKey(key).namespace ?? ''));
  const namespaces = new Set(apps.rows.map(({ namespace }) => namespace));
  if (namespaces.size < 2 || apps.rows.length < MIN_GROUPED_ROWS)
    return { ...apps, groups: [], order: [...homes.keys()] };

  const cards = groupBy(apps.cards, ({ row }) => homes.get(row) ?? '');
  // Among many rows, people look for a name, and a snapshot's objects have no order of creation.
  const byName = apps.rows.toSorted((a, b) => compareStrings(a.name, b.name));
  const rows = groupBy(byName, ({ namespace }) => namespace);
  const ids = groupBy([...new Set([...byName.map(({ id }) => id), ...homes.keys()])], (id) => homes.get(id) ?? '');
  const groups = [...ids.keys()].sort(compareStrings).map((name): NamespaceGroup => {
    const [ownRows, ownCards] = [rows.get(name) ?? [], cards.get(name) ?? []];
    const pods = ownRows.flatMap(podsOfRow);
    const hasVisitors = ownCards.some(({ kind }) => kind === 'visitors');
    const isFolded = chosen.get(name) ?? (apps.rows.length > MAX_UNFOLDED_ROWS && !hasVisitors);
    return {
      name,
      isFolded,
      size: `${counted(ownRows.length, 'workload')}, ${counted(pods.length, 'Pod')}`,
      troubles: troublesOf(ownRows, ownCards),
      pods,
      rows: isFolded ? [] : ownRows,
    };
  });
  const open = groups.filter(({ isFolded }) => !isFolded);
  return {
    ...apps,
    rows: open.flatMap((group) => group.rows),
    cards: open.flatMap(({ name }) => cards.get(name) ?? []),
    groups,
    order: groups.flatMap(({ name, isFolded }) => [headingId(name), ...(isFolded ? [] : (ids.get(name) ?? []))]),
  };
}

/** A Pod that is shutting down or has completed is no trouble by itself. */
export const isAiling = ({ shape }: AppPod): boolean => !['running', 'terminating', 'done'].includes(shape);

function troublesOf(rows: readonly Row[], cards: readonly Card[]): string[] {
  const ofRows = rows.flatMap((row) => troubleOf(row) ?? []).sort((a, b) => a.share - b.share);
  const told = new Set(ofRows.map(({ id }) => id));
  const ofCards = cards.flatMap(({ row, title, lines }) => {
    const line = told.has(row) ? undefined : lines.find(({ bad }) => bad);
    return line === undefined ? [] : `${title}: ${line.plain ?? line.text}`;
  });
  return [...ofRows.map(({ text }) => text), ...ofCards];
}

/** It counts the Pods as they are, because the API goes on calling a dead machine's Pods Ready. `share`: of those that work. */
function troubleOf(row: Row): { readonly id: string; readonly text: string; readonly share: number } | undefined {
  const { id, name, parent } = row;
  const pods = podsOfRow(row);
  const running = pods.filter(({ shape }) => shape === 'running').length;
  const wanted = row.wanted ?? running + pods.filter(isAiling).length;
  if (running < wanted) return { id, text: `${name}: ${running} of ${wanted} up`, share: running / wanted };
  if (row.bad) return { id, text: `${name}: ${row.state}`, share: 1 };
  if (parent?.bad) return { id, text: `${parent.name}: ${parent.state}`, share: 1 };
  const note = row.notes.find(({ bad }) => bad);
  // The plain text names no fault, so it gives no exercise away.
  if (note !== undefined) return { id, text: `${name}: ${note.plain ?? note.text}`, share: 1 };
  const ailing = pods.filter(isAiling).length;
  return ailing === 0 ? undefined : { id, text: `${name}: ${counted(ailing, 'Pod')} not up`, share: 1 };
}
