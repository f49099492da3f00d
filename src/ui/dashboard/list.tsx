import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { sinceText } from '../../api/table.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { compareStrings } from '../../lib/order.ts';
import { PodMark } from '../machines/pod-mark.tsx';
import type { Cluster } from './cluster.ts';
import { EVERYTHING, KINDS, OVERVIEW, useDashboard, type Chosen, type ListPlace } from './dashboard-store.ts';
import { characterOf } from '../commands/layouts.ts';
import css from './dashboard.module.css';
import type { Meta } from './follow-table.ts';
import {
  arranged,
  DEFINITIONS,
  listingOf,
  pathOfKind,
  typeOf,
  WORKLOADS,
  workloadsOf,
  type Item,
  type Listing,
  type Square,
} from './listing.ts';
import { useLostFocus, useNow, useTable, useTables, useUsage } from './use-cluster.ts';

interface ListProps {
  readonly cluster: Cluster;
  readonly place: ListPlace;
  readonly kinds: ReadonlyMap<string, ApiResource>;
  /** There is room for the columns of `-o wide`. */
  readonly roomy: boolean;
}

export function List(props: ListProps): ReactNode {
  const resource = props.kinds.get(props.place.type);
  if (props.place.type === KINDS) return <KindList {...props} />;
  if (props.place.type === EVERYTHING) return <Everything {...props} />;
  if (props.place.type === OVERVIEW || resource === undefined) return <Overview {...props} />;
  return <ObjectList {...props} resource={resource} />;
}

const OVERVIEW_TYPES = [...WORKLOADS.map(([type]) => type), 'nodes'];

function Overview({ cluster, kinds }: ListProps): ReactNode {
  const namespace = useDashboard((state) => state.namespace);
  const tables = useTables(cluster, kinds, OVERVIEW_TYPES, namespace);
  const listing = useMemo(() => workloadsOf(tables, kinds), [tables, kinds]);
  return <Items listing={listing} cluster={cluster} kinds={kinds} />;
}

function ObjectList({
  cluster,
  place,
  kinds,
  roomy,
  resource,
}: ListProps & { readonly resource: ApiResource }): ReactNode {
  const namespace = useDashboard((state) => state.namespace);
  const wide = useDashboard((state) => state.wide) !== roomy;
  const now = useNow(cluster);
  const table = useTable(cluster, resource, namespace, place.labels, place.fields);
  const usage = useUsage(cluster, resource, namespace);
  const listing = listingOf(table, { resource, allNamespaces: namespace === '', wide, usage, now, owner: place.owner });
  return <Items listing={listing} cluster={cluster} kinds={kinds} />;
}

/** Every kind with its number of objects. One small request counts each kind. */
function KindList({ cluster, kinds }: ListProps): ReactNode {
  const [counts, setCounts] = useState<ReadonlyMap<string, string>>(new Map());
  useEffect(() => {
    let ended = false;
    for (const [type, resource] of kinds)
      void metadataOf(cluster, resource, '', 1).then(({ items: first, more, problem }) => {
        if (!ended) setCounts((before) => new Map(before).set(type, problem ?? String(first.length + more)));
      });
    return () => {
      ended = true;
    };
  }, [cluster, kinds]);
  const items = [...kinds.values()].map((resource): Item => {
    const { kind, group, version, shortNames, namespaced } = resource;
    const type = typeOf(resource);
    return {
      id: type,
      reference: { type: KINDS, namespace: '', name: type },
      cells: [
        kind,
        counts.get(type) ?? '',
        shortNames.join(', '),
        group === '' ? version : `${group}/${version}`,
        namespaced ? 'namespaced' : 'cluster',
      ],
    };
  });
  const columns = ['Name', 'Objects', 'Short', 'API version', 'Scope'];
  items.sort((a, b) => compareStrings(a.id, b.id));
  return <Items listing={{ columns, items, loaded: true }} cluster={cluster} kinds={kinds} />;
}

/** Kinds that the search leaves out: they have many objects, and each describes another object. */
const NOISE = new Set(['events', 'events.events.k8s.io', 'leases.coordination.k8s.io']);

/** The objects of all kinds, as they are now. The filter finds them by name. */
function Everything({ cluster, kinds }: ListProps): ReactNode {
  const namespace = useDashboard((state) => state.namespace);
  const now = useNow(cluster);
  const [found, setFound] = useState<ReadonlyMap<string, readonly Meta[]>>(new Map());
  useEffect(() => {
    let ended = false;
    for (const [type, resource] of kinds) {
      if (NOISE.has(type) || (namespace !== '' && !resource.namespaced)) continue;
      void metadataOf(cluster, resource, namespace, MOST_ROWS).then(({ items }) => {
        if (!ended) setFound((before) => new Map(before).set(type, items));
      });
    }
    return () => {
      ended = true;
    };
  }, [cluster, kinds, namespace]);
  const items = [...found].flatMap(([type, objects]) =>
    objects.map(({ namespace: space = '', name = '', uid = `${type} ${name}`, creationTimestamp }): Item => ({
      id: uid,
      reference: { type, namespace: space, name },
      cells: [space, name, kinds.get(type)?.kind ?? type, sinceText(creationTimestamp, now)],
    })),
  );
  items.sort((a, b) => compareStrings(a.reference.name, b.reference.name) || compareStrings(a.id, b.id));
  const listing = { columns: ['Namespace', 'Name', 'Kind', 'Age'], items, loaded: found.size > 0 };
  return <Items listing={listing} cluster={cluster} kinds={kinds} />;
}

const ONLY_METADATA = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

interface Found {
  readonly items: readonly Meta[];
  /** Objects that the server has beyond the limit. */
  readonly more: number;
  /** Why there is no answer. */
  readonly problem?: string;
}

async function metadataOf(
  { client }: Cluster,
  resource: ApiResource,
  namespace: string,
  limit: number,
): Promise<Found> {
  try {
    const path = `${pathOfKind(resource, namespace)}?limit=${limit}`;
    const { status, body } = await client.raw({ method: 'GET', path, headers: { accept: ONLY_METADATA } });
    if (status >= 400) return { items: [], more: 0, problem: status === 403 ? 'forbidden' : '?' };
    const list = parseJson(body) as {
      readonly metadata?: { readonly remainingItemCount?: number };
      readonly items?: readonly { readonly metadata: Meta }[] | null;
    };
    const items = (list.items ?? []).map(({ metadata }) => metadata);
    return { items, more: Number(list.metadata?.remainingItemCount ?? 0) };
  } catch {
    return { items: [], more: 0, problem: '?' };
  }
}

/** Events: the newest first. */
const NEWEST = { column: 'Last Seen', descending: false };
/** More rows would slow the page down. */
const MOST_ROWS = 500;
const STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  j: 1,
  ArrowUp: -1,
  k: -1,
  PageDown: 10,
  PageUp: -10,
  g: -Infinity,
  Home: -Infinity,
  G: Infinity,
  End: Infinity,
};

interface ItemsProps {
  readonly listing: Listing;
  readonly cluster: Cluster;
  readonly kinds: ReadonlyMap<string, ApiResource>;
}

function Items({ listing, cluster, kinds }: ItemsProps): ReactNode {
  const filter = useDashboard((state) => state.filter);
  const wanted = useDashboard((state) => state.order);
  const order = wanted ?? (listing.columns.includes(NEWEST.column) ? NEWEST : undefined);
  const chosen = useDashboard((state) => state.chosen?.id);
  const marked = useDashboard((state) => state.marked);
  const { set } = useDashboard.getState();
  const element = useRef<HTMLDivElement>(null);
  useLostFocus(element);
  const labels = filter.startsWith('-l');
  const items = arranged(listing, labels ? '' : filter, order);
  const shown = items.slice(0, MOST_ROWS);
  const index = shown.findIndex(({ id }) => id === chosen);

  const choose = (item: Item | undefined): void => {
    if (item === undefined) return;
    set({ chosen: chosenOf(item) });
    cluster.select?.(item.id);
  };
  // Actions need a row that the user chose and still sees.
  const isGone = chosen !== undefined && index < 0 && listing.loaded;
  useEffect(() => {
    if (isGone) set({ chosen: undefined });
  }, [isGone, set]);
  const canMark = listing.items[0]?.reference.type !== KINDS;
  const mark = (items: readonly Item[], on?: boolean): void => {
    const next = new Map(marked);
    for (const { id, reference } of canMark ? items : [])
      if (on ?? !marked.has(id)) next.set(id, reference);
      else next.delete(id);
    set({ marked: next });
  };
  /** From the nearest marked row above, or else the chosen one, to this one. */
  const markUpTo = (to: number): void => {
    const above = shown.findLastIndex(({ id }, i) => i < to && marked.has(id));
    const from = above >= 0 ? above : index < 0 ? to : index;
    mark(shown.slice(Math.min(from, to), Math.max(from, to) + 1), true);
  };
  const move = (event: KeyboardEvent): void => {
    const item = shown[index];
    if (event.key === ' ' && event.target === event.currentTarget) {
      event.preventDefault();
      event.stopPropagation();
      if (event.ctrlKey) markUpTo(index);
      else if (item !== undefined) mark([item]);
      return;
    }
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.key === 'Enter' && index >= 0) {
      event.preventDefault();
      event.stopPropagation();
      return open(shown[index], kinds);
    }
    const step = STEPS[characterOf(event)];
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const next = Math.min(shown.length - 1, Math.max(0, index + step));
    choose(shown[next]);
    element.current?.querySelectorAll('tbody tr')[next]?.scrollIntoView({ block: 'nearest' });
  };

  if (listing.error !== undefined && !listing.loaded) return <p className={css.problem}>{listing.error}</p>;
  return (
    <>
      {listing.error !== undefined && (
        <p className={css.problem} role="alert">
          {listing.error} <i>The list shows the last known state.</i>
        </p>
      )}
      <div
        ref={element}
        className={css.scroll}
        data-list
        tabIndex={0}
        role="region"
        aria-label="objects"
        onKeyDown={move}
      >
        <table translate="no" className={`${css.table} ${listing.error === undefined ? '' : css.stale}`}>
          <thead>
            <tr>
              {canMark && <td />}
              {listing.columns.map((column, i) => (
                <th key={`${i} ${column}`} aria-sort={sortOf(order, column)}>
                  <button
                    type="button"
                    tabIndex={-1}
                    onClick={() =>
                      set({ order: { column, descending: order?.column === column && !order.descending } })
                    }
                  >
                    {column}
                  </button>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((item, at) => (
              <tr
                key={item.id}
                className={`${item.id === chosen ? css.chosen : ''} ${marked.has(item.id) ? css.marked : ''}`}
                aria-current={item.id === chosen}
                // Shift would also select the text between the rows.
                onMouseDown={(event) => event.shiftKey && event.preventDefault()}
                onClick={(event) => {
                  if (event.shiftKey) markUpTo(at);
                  else if (event.ctrlKey || event.metaKey) mark([item]);
                  else choose(item);
                }}
                onDoubleClick={() => open(item, kinds)}
              >
                {canMark && (
                  <td className={css.mark}>
                    <label onClick={(event) => event.stopPropagation()}>
                      <input
                        type="checkbox"
                        tabIndex={-1}
                        aria-label={`mark ${item.reference.name}`}
                        checked={marked.has(item.id)}
                        onChange={() => mark([item])}
                      />
                    </label>
                  </td>
                )}
                {item.cells.map((cell, i) => (
                  <td key={`${i} ${listing.columns[i]}`} title={cell.length > 40 ? cell : undefined}>
                    {listing.columns[i] === 'Status' && item.shape !== undefined && (
                      <Squares pods={[{ name: '', shape: item.shape, old: false }]} />
                    )}
                    {cell}
                  </td>
                ))}
                {item.pods !== undefined && (
                  <td>
                    <Squares pods={item.pods} />
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
        {listing.loaded && items.length === 0 && (
          <p className={css.empty}>{filter === '' ? 'No resources found.' : 'Nothing matches the filter.'}</p>
        )}
        {!listing.loaded && <p className={css.empty}>Waiting for the API server</p>}
        {items.length > MOST_ROWS && (
          <p className={css.empty}>{items.length - MOST_ROWS} more. Filter the list to see them.</p>
        )}
      </div>
      <p className={css.count}>{count(items.length, listing.items.length)}</p>
    </>
  );
}

const chosenOf = ({ id, reference, owner, node }: Item): Chosen => ({ id, reference, owner, node });

function count(shown: number, all: number): string {
  return shown === all ? `${all}` : `${shown} of ${all}`;
}

function sortOf(
  order: { readonly column: string; readonly descending: boolean } | undefined,
  column: string,
): 'ascending' | 'descending' | undefined {
  if (order?.column !== column) return undefined;
  return order.descending ? 'descending' : 'ascending';
}

/** Goes one level down: from a namespace or a workload to its pods. Other objects are described. */
function open(item: Item | undefined, kinds: ReadonlyMap<string, ApiResource>): void {
  if (item === undefined) return;
  const { go, set } = useDashboard.getState();
  const { type, name, namespace } = item.reference;
  if (type === KINDS || (type === DEFINITIONS && kinds.has(name))) return go({ view: 'list', type: name });
  if (type === 'namespaces') {
    set({ namespace: name });
    return go({ view: 'list', type: 'pods' });
  }
  const of = `${kinds.get(type)?.kind ?? type} ${name}`;
  if (type === 'nodes') return go({ view: 'list', type: 'pods', fields: `spec.nodeName=${name}`, of });
  if (type === 'cronjobs.batch') return go({ view: 'list', type: 'jobs.batch', owner: item.id, of });
  if (item.selector !== undefined && item.selector !== '') {
    set({ namespace });
    return go({ view: 'list', type: 'pods', labels: item.selector, of });
  }
  if (type === 'statefulsets.apps') return go({ view: 'list', type: 'pods', owner: item.id, of });
  go({
    view: 'text',
    title: 'Describe',
    about: item.reference,
    argv: ['describe', `${type}/${name}`, ...(namespace === '' ? [] : ['-n', namespace])],
    follows: false,
  });
}

const SIZE = 8;
const STEP = 11;
/** Wider than the gap between two pods. */
const VERSIONS_APART = 7;
const MOST_SQUARES = 24;

/** Pods as the map draws them, those of an old version first. */
function Squares({ pods }: { readonly pods: readonly Square[] }): ReactNode {
  if (pods.length === 0) return null;
  if (pods.length > MOST_SQUARES) return `${pods.length} Pods`;
  const old = pods.filter((pod) => pod.old).length;
  const gap = old > 0 && old < pods.length ? VERSIONS_APART : 0;
  const width = pods.length * STEP + gap;
  return (
    <svg
      className={css.squares}
      width={width}
      height={SIZE + 2}
      viewBox={`0 -1 ${width} ${SIZE + 2}`}
      aria-hidden="true"
    >
      {pods.map(({ name, shape }, i) => (
        <g key={name} transform={`translate(${i * STEP + (i < old ? 0 : gap)} 0)`}>
          <PodMark shape={shape} size={SIZE} />
        </g>
      ))}
    </svg>
  );
}
