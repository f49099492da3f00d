import type { History } from '../../observe/model/history.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { byAge, machineReady, podsInApiOn, readinessOf, viewInApi } from '../../observe/model/pods.ts';
import type { Revision, StoredObject, World } from '../../observe/model/world.ts';
import { nodeKeyOf } from '../../observe/model/node-names.ts';
import { beliefRows, prefixOfResource, type BeliefRow, type Believer } from '../../observe/selectors/beliefs.ts';
import { withStatus, type ShownPod } from '../selectors/pod-status.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { isSameView, type MapView, type ShownMap } from './map-view.ts';
import { nodeViewOf } from './node-status.ts';
import { span } from '../../observe/selectors/time-text.ts';

const RUNNING = { state: 'running', role: 'active' } as const;

export interface BelievedMap extends ShownMap {
  /** Uids of pods that have changed since the component saw them. */
  readonly stale: ReadonlySet<string>;
}

/** Projects a component's belief again and again, keeping the machines that are the same. */
export function createBeliefViewer(): typeof believedMap {
  let before: MapView = new Map();
  return (...place) => {
    const believed = believedMap(...place);
    const view = new Map(believed.view);
    for (const [name, fresh] of view) {
      const old = before.get(name);
      if (old !== undefined && isSameView(old, fresh)) view.set(name, old);
    }
    before = view;
    return { ...believed, view };
  };
}

/** The map as one component sees it: each kind at the last revision that the component has received. */
function believedMap(
  world: World,
  history: History,
  machines: readonly MachineInfo[],
  real: MapView,
  believer: Believer,
  isVeiled = false,
): BelievedMap {
  const rows = beliefRows(world, believer.host, believer.program);
  const [podRow, nodeRow] = [PREFIX.pods, PREFIX.nodes].map((prefix) =>
    rows.find((row) => prefixOfResource(row.resource) === prefix),
  );
  const latePods = lateObjects(world, history, PREFIX.pods, podRow);
  const lateNodes = lateObjects(world, history, PREFIX.nodes, nodeRow);
  const readyOn = (host: string): string => {
    const key = nodeKeyOf(world, host);
    if (nodeRow === undefined) return '';
    return lateNodes.has(key) ? readinessOf(lateNodes.get(key)) : machineReady(world, host);
  };
  const late = lateByMachine(world, latePods);
  const podsFor = (host: string): readonly ShownPod[] => {
    if (podRow === undefined) return [];
    const now = podsInApiOn(world, host).filter((pod) => !pod.hasChip || real.get(host)?.isLight);
    const ready = readyOn(host);
    if (!late.has(host) && ready === machineReady(world, host))
      return now.map((pod) => withStatus(pod, world.pods.get(pod.key), isVeiled));
    const known = now.flatMap(({ key }) => (latePods.has(key) ? [] : (world.pods.get(key) ?? [])));
    return [...known, ...(late.get(host) ?? [])]
      .map((stored) => withStatus(viewInApi(world, stored, ready), stored, isVeiled))
      .sort(byAge);
  };
  const stale = new Set<string>();
  const tags = new Map<string, string>();
  for (const host of podRow === undefined ? [] : late.keys())
    for (const { uid, key } of podsFor(host)) {
      if (!latePods.has(key)) continue;
      stale.add(uid);
      if (!tags.has(host))
        tags.set(
          host,
          `seen at rv ${podRow?.seen}, ${span(world.now - (podRow?.at ?? 0))} ago; ${truthOf(world, history, key)}`,
        );
    }
  const view = new Map(real);
  for (const machine of machines) {
    const old = real.get(machine.name);
    if (old === undefined || (machine.role !== 'worker' && machine.role !== 'control-plane')) continue;
    const key = nodeKeyOf(world, machine.name);
    const stored = nodeRow && (lateNodes.has(key) ? lateNodes.get(key) : world.objects.get(key));
    const pods = podsFor(machine.name);
    const node = nodeViewOf(world, stored, pods);
    // The API says nothing about a node's own processes.
    const kubelet = { ...RUNNING, connection: old.parts['kubelet']?.connection };
    const parts = { ...old.parts, ...(!old.isLight && { containerd: RUNNING, 'kube-proxy': RUNNING }), kubelet };
    view.set(machine.name, {
      ...old,
      parts,
      state: 'on',
      trouble: undefined,
      isSilent: false,
      node,
      pods,
      outdated: tags.get(machine.name),
    });
  }
  return { view, waiting: podsFor(''), stale };
}

function truthOf(world: World, history: History, key: string): string {
  const now = world.objects.get(key);
  return now === undefined
    ? `actually deleted at rv ${deletedAt(history, key)}`
    : `actually changed at rv ${now.revision}`;
}

/** A component's outdated view of objects of a kind that have changed since. Undefined: it knows no such object. */
export function lateObjects(
  world: World,
  { revisions, byKey }: History,
  prefix: string,
  row: BeliefRow | undefined,
): Map<string, StoredObject | undefined> {
  const late = new Map<string, StoredObject | undefined>();
  if (row === undefined || (world.changed.get(prefix) ?? 0) <= row.seen) return late;
  const { items, dropped } = revisions;
  const add = (key: string): void => {
    if (!late.has(key) && key.startsWith(prefix)) late.set(key, storedAt(byKey.get(key) ?? [], row.seen));
  };
  // The list of all revisions may begin too late.
  if (dropped > 0 && (items[0]?.revision ?? 0) > row.seen) {
    for (const [key, all] of byKey) if ((all.at(-1)?.revision ?? 0) > row.seen) add(key);
  } else for (let i = items.length - 1; i >= 0 && (items[i]?.revision ?? 0) > row.seen; i--) add(items[i]?.key ?? '');
  return late;
}

/** The believed pods by the machine on which they are believed to be; also machines to which such a pod has moved. */
function lateByMachine(world: World, late: ReadonlyMap<string, StoredObject | undefined>): Map<string, StoredObject[]> {
  const machines = new Map<string, StoredObject[]>();
  for (const [key, then] of late) {
    for (const stored of [then, world.pods.get(key)]) {
      if (stored === undefined) continue;
      const { node, hasChip } = viewInApi(world, stored, '');
      const there = machines.get(node) ?? [];
      machines.set(node, stored === then && !hasChip ? [...there, stored] : there);
    }
  }
  return machines;
}

function deletedAt(history: History, key: string): number {
  return history.byKey.get(key)?.findLast((revision) => revision.value === undefined)?.revision ?? 0;
}

function storedAt(revisions: readonly Revision[], seen: number): StoredObject | undefined {
  const last = revisions.findLast((revision) => revision.revision <= seen);
  if (last?.value === undefined) return undefined;
  const created = revisions.findLast((revision) => revision.created && revision.revision <= seen) ?? last;
  return {
    key: last.key,
    value: last.value,
    revision: last.revision,
    createRevision: created.revision,
    version: 1,
    at: last.at,
    createdAt: created.at,
  };
}
