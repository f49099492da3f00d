// What the dialog of What if… can change about the selection.
import { includesLabels } from '../../api/selector.ts';
import { parseTopology, zonesOf } from '../../cluster/topology.ts';
import { BUDGET, budgetOf, workloadIn } from '../../course/experiment/snapshot-what-if.ts';
import type { Workload } from '../../course/experiment/what-if.ts';
import { must } from '../../lib/assert.ts';
import { valueAt } from '../../lib/field-path.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { World } from '../../observe/model/world.ts';
import { list, nameIn, objectOf, partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { mistakeIn } from './mistake-in.ts';
import { settingsOf, type Setting } from './settings.ts';
import { EXTRA_NODE_SETTING, extraNode, extraNodePhrase, schedulingSettingsOf } from './snapshot-settings.ts';

export interface Subject {
  readonly title: string;
  readonly note?: string;
  /** Why nothing can be changed. */
  readonly refusal?: string | undefined;
  /** Undefined: the question is about the cluster. */
  readonly workload: Workload | undefined;
  readonly manifest: JsonObject;
  readonly containers: readonly string[];
  readonly settings: (container: string) => Setting[];
  /** No API server checks a snapshot's objects before they are stored, so the YAML editor has to. */
  readonly mistakeIn?: (manifest: JsonObject) => string | undefined;
  /** The phrases that are chosen at first, by their setting. */
  readonly picks: Readonly<Record<string, string>>;
}

export function subjectOf(world: World, topology: JsonObject, key: string): Subject {
  return topology['snapshot'] === undefined ? workloadSubject(world, key) : snapshotSubject(world, topology, key);
}

function workloadSubject(world: World, key: string): Subject & { readonly workload: Workload } {
  const stored = world.objects.get(key);
  const { kind = '' } = objectOf(stored);
  const { spec, metadata } = readAs('deployments', stored);
  const { name, namespace = 'default' } = partsOfKey(key);
  const service = list(world, 'services', namespace).find(
    (each) => each.spec?.selector && includesLabels(each.spec.selector, spec?.template?.metadata?.labels),
  );
  const manifest = { apiVersion: 'apps/v1', kind, metadata: { name, namespace }, spec } as unknown as JsonObject;
  const isFromLaptop = metadata?.managedFields?.some(({ manager = '' }) => /^(?:kubectl|helm)/.test(manager));
  const foreign = `Kubarium can only repeat the run with changes to objects that the laptop’s kubectl or Helm wrote, and this ${kind} came from somewhere else.`;
  return {
    title: `What if ${name} were different?`,
    ...(!isFromLaptop && { refusal: kind === '' ? 'This workload has been deleted.' : foreign }),
    workload: { kind, name, namespace },
    manifest,
    containers: spec?.template?.spec?.containers.map((container) => container.name) ?? [],
    settings: (container) => settingsOf(manifest, container, service?.spec?.ports?.[0]?.targetPort ?? 80),
    picks: {},
  };
}

function snapshotSubject(world: World, json: JsonObject, key: string): Subject {
  const topology = parseTopology(json);
  const [{ objects }, machines] = [must(topology.snapshot), must(topology.machines)];
  if (key.startsWith(PREFIX.nodes))
    return {
      title: 'What if the cluster had one more node?',
      note: 'The new node has the size, labels, taints and zone of the one that you choose.',
      workload: undefined,
      manifest: {},
      containers: [],
      settings: () => [extraNode(machines)],
      picks: { [EXTRA_NODE_SETTING]: extraNodePhrase(nameIn(key)) },
    };
  const workloadKey = key.startsWith(PREFIX.poddisruptionbudgets) ? protectedBy(objects, key) : key;
  const subject = workloadSubject(world, workloadKey ?? key);
  if (workloadKey === undefined)
    return { ...subject, refusal: "This budget protects none of the snapshot's Deployments or StatefulSets." };
  const original = workloadIn(objects, subject.workload);
  // The user has created it during the run.
  if (original === undefined || subject.workload.kind === '') return subject;
  const limits = Object.entries(budgetOf(objects, original)?.['spec'] ?? {}).filter(([field]) =>
    LIMITS.includes(field),
  );
  const manifest = { ...subject.manifest, ...(limits.length > 0 && { [BUDGET]: Object.fromEntries(limits) }) };
  return {
    ...subject,
    note: 'If its Pod template changes, its Pods are scheduled anew, as after a rollout.',
    refusal: undefined,
    mistakeIn,
    manifest,
    settings: (container) => [
      ...schedulingSettingsOf(manifest, container, zonesOf(topology).length > 1),
      extraNode(machines),
    ],
  };
}

const LIMITS = ['minAvailable', 'maxUnavailable'];

/** The key of the first workload whose budget this is. */
function protectedBy(objects: readonly JsonObject[], budgetKey: string): string | undefined {
  const { name, namespace } = partsOfKey(budgetKey);
  const workload = objects.find(
    (object) =>
      ['Deployment', 'StatefulSet'].includes(String(object['kind'])) &&
      valueAt(object, ['metadata', 'namespace']) === namespace &&
      valueAt(budgetOf(objects, object), ['metadata', 'name']) === name,
  );
  const prefix = workload?.['kind'] === 'Deployment' ? PREFIX.deployments : PREFIX.statefulsets;
  return workload && `${prefix}${namespace}/${String(valueAt(workload, ['metadata', 'name']))}`;
}
