import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import type { History } from '../../observe/model/history.ts';
import { byAge, podsOf, readinessOf, viewInApi, type PodView } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { API_MARKS, REAL_MARKS } from '../../observe/selectors/pod-marks.ts';
import type { Believer } from '../../observe/selectors/beliefs.ts';
import { appPodsOf } from './app-pods.ts';
import { silentMachines } from './columns.ts';
import { withCustomResources } from './custom-rows.ts';
import { entrancesOf, type Entrances } from './entrances.ts';
import { heldLeases, leaseNotes, withLeaders } from './leases.ts';
import { podsOfRow, type AppPod, type Row, type ServiceCard } from './model.ts';
import { notesOf, releaseNotes } from './notes.ts';
import { believedObjects, storedObjects, type Objects } from './objects.ts';
import { rowsOf } from './rows.ts';
import { serviceCards } from './services.ts';

export interface Apps extends Entrances {
  readonly objects: Objects;
  readonly rows: readonly Row[];
  readonly pods: readonly AppPod[];
  readonly services: readonly ServiceCard[];
}

export interface AppsChoice {
  /** The user's choice for each namespace. Without one, the view hides the cluster's own namespaces. */
  readonly namespaces: Readonly<Record<string, boolean>>;
  readonly believer: Believer | undefined;
}

export function showsNamespace(chosen: AppsChoice['namespaces'], namespace: string): boolean {
  return Object.hasOwn(chosen, namespace) ? chosen[namespace] === true : !isSystem(namespace);
}

/** The applications of a cluster, as they are or as one component believes them to be. */
export function appsOf(world: World, history: History, machines: readonly MachineInfo[], choice: AppsChoice): Apps {
  const { believer } = choice;
  const isShown = (namespace: string): boolean => showsNamespace(choice.namespaces, namespace);
  const objects = believer === undefined ? storedObjects(world) : believedObjects(world, history, believer);
  const all = believer === undefined ? podsOf(world) : podsIn(world, objects);
  const leases = heldLeases(world);
  const shown = appPodsOf(
    all.filter(({ namespace }) => isShown(namespace)),
    believer === undefined
      ? { world, objects, words: REAL_MARKS, silent: silentMachines(world, machines) }
      : { world, objects, words: API_MARKS, silent: new Set() },
  );
  const pods = withLeaders(shown, leases);
  const workloads = rowsOf(world, objects, pods, isShown).map((row) => ({
    ...row,
    notes: [...releaseNotes(world, row), ...leaseNotes(podsOfRow(row), leases), ...notesOf(world, row, objects)],
  }));
  const rows = withCustomResources(world, objects, workloads, isShown);
  const services = serviceCards(objects, rows, isShown);
  return { objects, rows, pods, services, ...entrancesOf({ world, objects, machines, isShown }, services) };
}

/** The pods as these objects describe them, whatever their machines do. */
function podsIn(world: World, objects: Objects): PodView[] {
  const ready = new Map(objects('nodes').map(({ name, stored }) => [name, readinessOf(stored)]));
  return objects('pods')
    .map(({ stored, object }) => viewInApi(world, stored, ready.get(object.spec?.nodeName ?? '') ?? ''))
    .sort(byAge);
}
