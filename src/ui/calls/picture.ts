// The Calls view as plain data: a card for each workload or other party, and an arrow for each call.
import type { Call, CallGraph, Party } from '../../observe/model/call-graph.ts';
import type { Target } from '../../observe/model/target.ts';
import type { Apps } from '../apps/apps.ts';
import { podsOfRow, type AppPod, type Row, type ServiceCard } from '../apps/model.ts';
import { marksOnCall, marksOnObject, marksOnPods, type FaultMark } from '../selectors/fault-marks.ts';
import type { Shape } from './layout.ts';

export interface Picture {
  readonly cards: readonly Card[];
  readonly arrows: readonly Arrow[];
}

export interface Card {
  /** The id of its party. */
  readonly id: string;
  readonly kind: Party['kind'];
  readonly isMissing: boolean;
  /** With its namespace as in DNS, if the picture has several and it isn't `default`. */
  readonly name: string;
  /** The name of its Service, or else its kind. */
  readonly caption: string;
  readonly target: Target | undefined;
  readonly service: ServiceCard | undefined;
  readonly row: Row | undefined;
  readonly pods: readonly AppPod[];
  /** The ids of the faults whose chips it carries. */
  readonly faults: readonly string[];
}

export interface Arrow extends Call {
  readonly caller: string;
  readonly callee: string;
  /** Its share of the requests that a Gateway or a Service divides between several workloads. */
  readonly split: number | undefined;
  /** Of the visitors' only arrow: the URLs that have its trouble, unless all do. */
  readonly urls?: string | undefined;
  /** What a fault that is dropped on it hits. No fault applies to a single call to the internet. */
  readonly target: Target | undefined;
  readonly faults: readonly string[];
}

const KIND_NAMES: Readonly<Record<Party['kind'], string>> = {
  visitors: 'Visitors',
  ingress: 'Ingress',
  gateway: 'Gateway',
  workload: 'Workload',
  service: 'Service',
  internet: 'Internet',
};

/** A call into a hidden namespace still shows its callee, so that no arrow ends nowhere. */
export function pictureOf(
  graph: CallGraph,
  apps: Apps,
  marks: readonly FaultMark[],
  isShown: (namespace: string) => boolean,
  failingUrls: string | undefined,
): Picture {
  const shown = new Set(graph.parties.flatMap(({ id, namespace }) => (namespace && isShown(namespace) ? id : [])));
  const calls = graph.calls.filter(({ from, to }) => shown.has(from) || shown.has(to));
  const ends = new Set(calls.flatMap(({ from, to }) => [from, to]));
  const workloads = new Map(apps.rows.flatMap(workloadsOf).map((workload) => [workload.id, workload]));
  const parties = [
    ...graph.parties.filter(({ id }) => ends.has(id)),
    ...[...workloads.values()].filter(({ id }) => !ends.has(id)),
  ];
  const namespaces = new Set(parties.flatMap(({ namespace }) => namespace ?? []));
  // Several cards or arrows can suffer from one fault, but only the first gets its chip.
  const unplaced = new Set(marks.map(({ id }) => id));
  const claim = (faults: readonly { id: string }[]): string[] =>
    faults.flatMap(({ id }) => (unplaced.delete(id) ? id : []));
  const cards = parties.map(({ id, kind, name, namespace = 'default', isMissing = false }): Card => {
    const { row, pods = [] } = workloads.get(id) ?? {};
    const service = serviceOf(id, row, calls, apps);
    const hasObject = kind !== 'visitors' && kind !== 'internet';
    const own = [
      ...marksOnObject(marks, id),
      ...marksOnObject(marks, service?.key),
      ...marksOnPods(marks, uidsOf(pods)),
    ];
    return {
      ...{ id, kind, isMissing, service, row, pods, faults: claim(own) },
      name: namespaces.size > 1 && namespace !== 'default' ? `${name}.${namespace}` : name,
      caption: service === undefined ? captionOf(kind, row) : `Service ${service.name}`,
      target: hasObject ? { kind: 'object', key: id } : undefined,
    };
  });
  const byId = new Map(cards.map((card) => [card.id, card]));
  const arrows = calls.flatMap((call): Arrow | [] => {
    const [from, to] = [byId.get(call.from), byId.get(call.to)];
    if (from === undefined || to === undefined) return [];
    const hop = { to: call.service ?? call.to, callers: uidsOf(from.pods), callees: uidsOf(to.pods) };
    const faults = claim(marksOnCall(marks, hop));
    const isOnlyEntrance = from.kind === 'visitors' && calls.every((other) => other === call || other.from !== from.id);
    return {
      ...call,
      caller: from.name,
      callee: to.name,
      split: splitOf(call, from, calls),
      urls: isOnlyEntrance ? failingUrls : undefined,
      target: targetOf(hop.to, from, to),
      faults,
    };
  });
  return { cards, arrows };
}

export function shapeOf({ cards, arrows }: Picture): Shape {
  return {
    cards: cards.map(({ id, kind, name, caption, row }) => ({
      id,
      name,
      caption,
      isVisitors: kind === 'visitors',
      hasPods: row !== undefined,
    })),
    arrows: arrows.map(({ id, from, to }) => ({ id, from, to })),
  };
}

const uidsOf = (pods: readonly AppPod[]): string[] => pods.map(({ uid }) => uid);

/** Pods without an owner share a row in Apps, but each of them is a party of its own. */
function workloadsOf(row: Row): (Party & { readonly row: Row; readonly pods: AppPod[] })[] {
  const { key, name, namespace } = row;
  const workload = { kind: 'workload', namespace, row } as const;
  if (key === undefined)
    return podsOfRow(row).map((pod) => ({ ...workload, id: pod.key, name: pod.name, pods: [pod] }));
  return row.template.spec === undefined ? [] : [{ ...workload, id: key, name, pods: podsOfRow(row) }];
}

/** Of several Services, the one that callers use. */
function serviceOf(id: string, row: Row | undefined, calls: readonly Call[], apps: Apps): ServiceCard | undefined {
  if (row === undefined) return undefined;
  const called = apps.services.find(({ key }) => calls.some(({ to, service }) => to === id && service === key));
  return called ?? apps.services.find(({ next }) => row.key !== undefined && next.includes(row.id));
}

function splitOf(call: Call, caller: Card, calls: readonly Call[]): number | undefined {
  const sharesService = ({ service }: Call): boolean => service !== undefined && service === call.service;
  const rivals = calls.filter(
    (other) => other.from === call.from && (caller.kind === 'gateway' || sharesService(other)),
  );
  const total = rivals.reduce((sum, { rate }) => sum + rate, 0);
  return call.rate > 0 && total > call.rate ? call.rate / total : undefined;
}

function captionOf(kind: Party['kind'], row: Row | undefined): string {
  if (row === undefined) return KIND_NAMES[kind];
  return row.key === undefined ? 'Pod' : row.kind;
}

/** Only a workload can be a fault's caller, so a fault on another party's arrow hits all calls to the callee. */
function targetOf(key: string, from: Card, to: Card): Target | undefined {
  if (to.kind === 'internet') return undefined;
  return from.kind === 'workload' ? { kind: 'object', key, caller: from.id } : { kind: 'object', key };
}
