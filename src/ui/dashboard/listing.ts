import { addQuantities, quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { sinceText } from '../../api/table.ts';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { compareStrings } from '../../lib/order.ts';
import type { PodShape } from '../../observe/model/pods.ts';
import type { Reference } from './cluster.ts';
import { idOf, type Owner, type Row, type TableState } from './follow-table.ts';

/** A pod as a small square. */
export interface Square {
  readonly name: string;
  readonly shape: PodShape;
  /** Its workload has a newer version. */
  readonly old: boolean;
}

/** One object in a list. */
export interface Item {
  readonly id: string;
  readonly reference: Reference;
  readonly cells: readonly string[];
  readonly owner?: { readonly group: string; readonly kind: string; readonly name: string } | undefined;
  /** The node of a pod. */
  readonly node?: string | undefined;
  readonly shape?: PodShape | undefined;
  readonly pods?: readonly Square[] | undefined;
  /** Labels of its pods. */
  readonly selector?: string | undefined;
}

export interface Listing {
  readonly columns: readonly string[];
  readonly items: readonly Item[];
  readonly loaded: boolean;
  readonly error?: string | undefined;
}

export const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io';

/** `deployments.apps`, the name by which kubectl finds a kind without doubt. */
export function typeOf({ plural, group }: Pick<ApiResource, 'plural' | 'group'>): string {
  return group === '' ? plural : `${plural}.${group}`;
}

/** `Deployments`, or with its group where two kinds have one name. */
export function pluralOf({ kind, plural, group }: ApiResource, kinds: ReadonlyMap<string, ApiResource>): string {
  let same = 0;
  while (same < kind.length && kind[same]?.toLowerCase() === plural[same]) same++;
  // A plural changes at most the last two letters. Other resources have a name of their own: NodeMetrics are `nodes`.
  const word =
    same > 0 && same >= kind.length - 2
      ? `${kind.slice(0, same)}${plural.slice(same)}`
      : kind
          .replace(/(?<=[^aeiou])y$/, 'ie')
          .replace(/(?<=ss|us|x|[cs]h)$/, 'e')
          .replace(/s?$/, 's');
  const shared = [...kinds.values()].filter((other) => other.kind === kind).length > 1;
  return shared && group !== '' ? `${word} (${group})` : word;
}

/** The address of a kind's objects, in one namespace or ('') in all. */
export function pathOfKind(
  { group, version, plural, namespaced }: Pick<ApiResource, 'group' | 'version' | 'plural' | 'namespaced'>,
  namespace: string,
): string {
  const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
  return `${root}${namespaced && namespace !== '' ? `/namespaces/${namespace}` : ''}/${plural}`;
}

export type Usage = ReadonlyMap<string, readonly [string, string]>;

/** CPU and memory by `namespace/name`, in the units of `kubectl top`. */
export function usageIn(metrics: unknown): Usage {
  const { items = [] } = metrics as { readonly items?: readonly Metrics[] };
  return new Map(
    items.map(({ metadata: { namespace = '', name = '' }, usage, containers = [] }) => {
      const parts = usage === undefined ? containers.map((container) => container.usage) : [usage];
      const sum = (resource: 'cpu' | 'memory'): string =>
        parts.map((part) => part[resource] ?? '0').reduce(addQuantities, '0');
      const [cpu, memory] = [quantityMilliValue(sum('cpu')), quantityValue(sum('memory'))];
      return [`${namespace}/${name}`, [`${cpu}m`, `${Math.floor(Number(memory) / MEBIBYTE)}Mi`]];
    }),
  );
}

const MEBIBYTE = 1024 * 1024;

interface Metrics {
  readonly metadata: { readonly namespace?: string; readonly name?: string };
  readonly usage?: Amounts;
  readonly containers?: readonly { readonly usage: Amounts }[];
}
interface Amounts {
  readonly cpu?: string;
  readonly memory?: string;
}

export interface ListingOptions {
  readonly resource: ApiResource;
  readonly allNamespaces: boolean;
  /** Also the columns of `-o wide`. */
  readonly wide: boolean;
  readonly usage?: Usage | undefined;
  /** For ages. */
  readonly now: number;
  /** Only what this object controls. */
  readonly owner?: string | undefined;
}

/** The server's table of one kind. */
export function listingOf(table: TableState, options: ListingOptions): Listing {
  const { resource, allNamespaces, wide, usage, now, owner } = options;
  const withNamespace = resource.namespaced && allNamespaces;
  const isPod = resource.plural === 'pods' && resource.group === '';
  // A custom kind can call any field Age.
  const isBuiltIn = !resource.group.includes('.') || resource.group.endsWith('.k8s.io');
  const age = table.columns.findIndex(
    ({ name, description }) => name === 'Age' && (isBuiltIn || /creationTimestamp/i.test(description)),
  );
  const rows = [...table.rows.values()].filter((row) => owner === undefined || controllerOf(row) === owner);
  const tells = (index: number): boolean => rows.some(({ cells }) => !EMPTY.has(cellText(cells[index])));
  const shown = table.columns.flatMap(({ priority }, index) =>
    priority === 0 || (wide && tells(index)) ? [index] : [],
  );
  const items = rows.map((row): Item => {
    const { namespace = '', name = '', creationTimestamp, ownerReferences = [] } = row.object.metadata;
    const owner = ownerReferences.find(({ controller }) => controller === true);
    const cells = shown.map((index) =>
      index === age && creationTimestamp !== undefined ? sinceText(creationTimestamp, now) : cellText(row.cells[index]),
    );
    return {
      id: idOf(row),
      reference: { type: typeOf(resource), namespace, name },
      owner: owner === undefined ? undefined : { group: groupOf(owner), kind: owner.kind, name: owner.name ?? '' },
      cells: [
        ...(withNamespace ? [namespace] : []),
        ...cells,
        ...(usage === undefined ? [] : (usage.get(`${namespace}/${name}`) ?? ['', ''])),
      ],
      ...(isPod
        ? { shape: shapeOfPod(table, row), node: cellOf(table, row, 'Node') }
        : { selector: selectorOf(table, row) }),
    };
  });
  items.sort((a, b) => compareStrings(placeOf(a), placeOf(b)));
  const columns = [
    ...(withNamespace ? ['Namespace'] : []),
    ...shown.map((index) => table.columns[index]?.name ?? ''),
    ...(usage === undefined ? [] : ['CPU', 'Memory']),
  ];
  return { columns, items, loaded: table.loaded, error: table.error };
}

/** A wide column of such cells takes room and says nothing. */
const EMPTY: ReadonlySet<string> = new Set(['', '<none>']);

function cellText(value: unknown): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'object' ? JSON.stringify(value) : String(value as string | number | boolean | bigint);
}

function cellOf({ columns }: TableState, row: Row, name: string): string {
  return cellText(row.cells[columns.findIndex((column) => column.name === name)]);
}

function selectorOf(table: TableState, row: Row): string {
  const selector = cellOf(table, row, 'Selector');
  return selector === '<none>' ? '' : selector;
}

/** The square of a pod, as its columns tell. Only a pod whose containers are all ready is full. */
function shapeOfPod(table: TableState, row: Row, silent: ReadonlySet<string> = new Set()): PodShape {
  const shape = shapeOf(cellOf(table, row, 'Status'));
  if (shape !== 'running') return shape;
  if (silent.has(cellOf(table, row, 'Node'))) return 'unknown';
  const [ready, all] = cellOf(table, row, 'Ready').split('/');
  return ready === all ? 'running' : 'pending';
}

function shapeOf(status: string): PodShape {
  if (status === 'Running' || status === 'NotReady') return 'running';
  if (status === 'Completed' || status === 'Succeeded') return 'done';
  if (status === 'Terminating') return 'terminating';
  if (status === 'Unknown' || status === 'NodeLost') return 'unknown';
  if (/^(ErrImage|ImagePull|Init:\d|PodInitializing|ContainerCreating|Pending|Scheduling|.*Config)/.test(status))
    return 'pending';
  return /CrashLoop|Error|OOMKilled|Failed|Evicted|ExitCode|Signal|ContainerCannotRun|ContainerStatusUnknown|DeadlineExceeded/.test(
    status,
  )
    ? 'crash'
    : 'pending';
}

/** The kinds that own pods, and how the server's columns tell their state. */
export const WORKLOADS: readonly (readonly [type: string, state: (cell: (name: string) => string) => string])[] = [
  ['deployments.apps', (cell) => `${cell('Ready')} ready`],
  ['statefulsets.apps', (cell) => `${cell('Ready')} ready`],
  ['daemonsets.apps', (cell) => `${cell('Ready')}/${cell('Desired')} ready`],
  ['replicasets.apps', (cell) => `${cell('Ready')}/${cell('Desired')} ready`],
  ['replicationcontrollers', (cell) => `${cell('Ready')}/${cell('Desired')} ready`],
  ['jobs.batch', (cell) => (cell('Status') === 'Running' ? `${cell('Completions')} done` : cell('Status'))],
  ['cronjobs.batch', (cell) => (cell('Suspend').toLowerCase() === 'true' ? 'Suspended' : cell('Schedule'))],
  ['pods', (cell) => cell('Status')],
];

/** Everything that runs, with its pods. An object that another one controls belongs to that one, except Jobs and the objects of custom resources. */
export function workloadsOf(tables: ReadonlyMap<string, TableState>, kinds: ReadonlyMap<string, ApiResource>): Listing {
  const all = [...tables].flatMap(([type, table]) => (type === 'nodes' ? [] : [table]));
  const pods = squaresByOwner(tables);
  const items = WORKLOADS.flatMap(([type, state]) => {
    const table = tables.get(type);
    if (table === undefined) return [];
    return [...table.rows.values()].flatMap((row): Item[] => {
      const { namespace = '', name = '', uid = '' } = row.object.metadata;
      const owner = row.object.metadata.ownerReferences?.find(({ controller }) => controller === true);
      if (owner !== undefined && !groupOf(owner).includes('.') && type !== 'jobs.batch') return [];
      return [
        {
          id: uid,
          reference: { type, namespace, name },
          cells: [
            namespace,
            name,
            kinds.get(type)?.kind ?? type,
            state((column) => cellOf(table, row, column)) + lostText(pods.get(uid)),
          ],
          pods: pods.get(uid) ?? [],
          selector: selectorOf(table, row),
        },
      ];
    });
  });
  return {
    columns: ['Namespace', 'Name', 'Kind', 'State', 'Pods'],
    items: items.sort((a, b) => compareStrings(placeOf(a), placeOf(b))),
    loaded: all.length > 0 && all.every(({ loaded }) => loaded),
    error: all.find(({ error }) => error !== undefined)?.error,
  };
}

/** The API keeps the last state of pods on a node that it does not hear from. */
function lostText(pods: readonly Square[] = []): string {
  const lost = pods.filter(({ shape }) => shape === 'unknown').length;
  return lost === 0 ? '' : `, ${lost} on a NotReady node`;
}

/** The system's namespaces come last. */
function placeOf({ reference: { namespace, type, name } }: Item): string {
  return `${namespace.startsWith('kube-') ? 1 : 0} ${namespace} ${type} ${name}`;
}

function groupOf({ apiVersion = '' }: Owner): string {
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
}

function controllerOf({ object }: Row): string | undefined {
  return object.metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid;
}

const REVISION = 'deployment.kubernetes.io/revision';

/** The pods of each object above them, oldest versions first. */
function squaresByOwner(tables: ReadonlyMap<string, TableState>): ReadonlyMap<string, readonly Square[]> {
  const parents = new Map<string, string>();
  /** The newest revision of each Deployment, and the revision of each ReplicaSet. */
  const newest = new Map<string, number>();
  const revisions = new Map<string, number>();
  for (const type of ['replicasets.apps', 'jobs.batch'])
    for (const [uid, row] of tables.get(type)?.rows ?? []) {
      const owner = controllerOf(row);
      if (owner === undefined) continue;
      parents.set(uid, owner);
      const revision = Number(row.object.metadata.annotations?.[REVISION] ?? 0);
      revisions.set(uid, revision);
      newest.set(owner, Math.max(revision, newest.get(owner) ?? 0));
    }
  const table = tables.get('pods');
  const nodes = tables.get('nodes');
  const silent = new Set(
    [...(nodes?.rows.values() ?? [])].flatMap((row) =>
      nodes !== undefined && /^NotReady/.test(cellOf(nodes, row, 'Status')) ? [row.object.metadata.name ?? ''] : [],
    ),
  );
  const squares = new Map<string, Square[]>();
  if (table === undefined) return squares;
  const rows = [...table.rows.values()].sort((a, b) => compareStrings(bornAt(a), bornAt(b)));
  for (const row of rows) {
    const { name = '', uid = '' } = row.object.metadata;
    const owner = controllerOf(row);
    const above = owner === undefined ? undefined : parents.get(owner);
    const old = above !== undefined && (revisions.get(owner ?? '') ?? 0) < (newest.get(above) ?? 0);
    const square: Square = { name, shape: shapeOfPod(table, row, silent), old };
    for (const id of [uid, owner, above]) {
      if (id === undefined) continue;
      const members = squares.get(id);
      if (members === undefined) squares.set(id, [square]);
      else members.push(square);
    }
  }
  for (const members of squares.values()) members.sort((a, b) => Number(b.old) - Number(a.old));
  return squares;
}

function bornAt({ object: { metadata } }: Row): string {
  return `${metadata.creationTimestamp ?? ''} ${metadata.name ?? ''}`;
}

export interface Order {
  readonly column: string;
  readonly descending: boolean;
}

/** The items that a filter leaves, in order. `!text` leaves out what contains the text. Without an order, names decide. */
export function arranged(listing: Listing, filter: string, order: Order | undefined): readonly Item[] {
  const inverse = filter.startsWith('!');
  const wanted = (inverse ? filter.slice(1) : filter).trim().toLowerCase();
  const matches = ({ cells, reference }: Item): boolean =>
    [reference.name, ...cells].some((cell) => cell.toLowerCase().includes(wanted));
  const items = wanted === '' ? [...listing.items] : listing.items.filter((item) => matches(item) !== inverse);
  const index = order === undefined ? -1 : listing.columns.indexOf(order.column);
  if (index < 0) return items;
  const sign = order?.descending === true ? -1 : 1;
  return items.sort((a, b) => sign * compareCells(a.cells[index] ?? '', b.cells[index] ?? ''));
}

const UNITS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, y: 31_536_000 };

/** Numbers, amounts and ages by their size, and other texts by their letters. */
export function compareCells(a: string, b: string): number {
  const [x, y] = [sizeOf(a), sizeOf(b)];
  return x !== undefined && y !== undefined && x !== y ? x - y : compareStrings(a, b);
}

function sizeOf(text: string): number | undefined {
  const parts = [...text.matchAll(/(\d+)([smhdy])/g)];
  if (parts.length > 0 && parts.map(([part]) => part).join('') === text)
    return parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (UNITS[unit] ?? 1), 0);
  const number = /^-?\d+(\.\d+)?/.exec(text);
  return number === null ? undefined : Number(number[0]);
}
