// The controls of What if… for a snapshot. No programs run there, so only the fields that affect scheduling are offered.
import { ZONE_LABEL } from '../../api/kubelet-labels.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import type { DescribedMachine } from '../../contracts/snapshot.ts';
import { BUDGET, EXTRA_NODE } from '../../course/experiment/snapshot-what-if.ts';
import { valueAt, type Path } from '../../lib/field-path.ts';
import type { JsonObject } from '../../lib/json.ts';
import { counted } from '../../observe/selectors/words.ts';
import { effective, POD, preset, replicas, tolerations, type Preset, type Setting } from './settings.ts';

const MEBIBYTE = 1024 * 1024;
const FACTORS = [0.25, 0.5, 0.75, 1.5, 2];

export function schedulingSettingsOf(manifest: JsonObject, container: string, hasZones: boolean): Setting[] {
  const at: Path = [...POD, 'containers', { name: container }, 'resources'];
  const requests = [request(manifest, at, 'cpu'), request(manifest, at, 'memory')];
  if (manifest['kind'] === 'DaemonSet') return effective(manifest, requests);
  const count = Number(valueAt(manifest, ['spec', 'replicas']));
  const counts = new Set([1, 2, 3, Math.ceil(count / 2), count - 1, count + 1, count * 2].filter((each) => each > 0));
  return effective(manifest, [
    replicas(
      manifest,
      [...counts].sort((a, b) => a - b),
    ),
    ...requests,
    ...(hasZones ? [spread(manifest)] : []),
    tolerations(manifest),
    budget(manifest),
  ]);
}

function request(manifest: JsonObject, resources: Path, resource: 'cpu' | 'memory'): Setting {
  const isCpu = resource === 'cpu';
  const [requests, limits] = [
    [...resources, 'requests', resource],
    [...resources, 'limits', resource],
  ];
  const [own, limit] = [valueAt(manifest, requests), valueAt(manifest, limits)];
  const amountOf = (quantity: unknown): number =>
    isCpu ? quantityMilliValue(String(quantity)) : quantityValue(String(quantity)) / MEBIBYTE;
  const amounts = new Set(FACTORS.map((factor) => Math.ceil(factor * (amountOf(own ?? 0) || 500))));
  const presets = [...amounts].map((amount): Preset => {
    const quantity = `${amount}${isCpu ? 'm' : 'Mi'}`;
    // A request may not exceed its limit.
    const paths = limit !== undefined && amountOf(limit) < amount ? [requests, limits] : [requests];
    return {
      phrase: `a ${isCpu ? 'CPU' : 'memory'} request of ${quantity}`,
      values: paths.map((path) => [path, quantity]),
    };
  });
  return { name: isCpu ? 'CPU request' : 'Memory request', now: String(own ?? 'none'), presets };
}

function spread(manifest: JsonObject): Setting {
  const path = [...POD, 'topologySpreadConstraints'];
  const all = (valueAt(manifest, path) ?? []) as readonly JsonObject[];
  const others = all.filter(({ topologyKey }) => topologyKey !== ZONE_LABEL);
  const own = all.find(({ topologyKey }) => topologyKey === ZONE_LABEL);
  const constraint = {
    maxSkew: 1,
    topologyKey: ZONE_LABEL,
    labelSelector: valueAt(manifest, ['spec', 'selector']) ?? {},
  };
  const spreading = (phrase: string, whenUnsatisfiable: string): Preset =>
    preset(phrase, path, [...others, { ...constraint, whenUnsatisfiable }]);
  return {
    name: 'Spread over zones',
    now: String(own?.['whenUnsatisfiable'] ?? 'none'),
    presets: [
      spreading('a preferred spread over zones', 'ScheduleAnyway'),
      spreading('a required spread over zones', 'DoNotSchedule'),
    ],
  };
}

function budget(manifest: JsonObject): Setting {
  const [own] = Object.entries(manifest[BUDGET] ?? {});
  const limits = [
    ['maxUnavailable', 1],
    ['maxUnavailable', '25%'],
    ['minAvailable', 1],
  ] as const;
  return {
    name: 'PodDisruptionBudget',
    now: own?.join(' ') ?? 'none',
    presets: [
      preset('no PodDisruptionBudget', [BUDGET], undefined),
      ...limits.map(([field, value]) => preset(`a budget of ${field} ${value}`, [BUDGET], { [field]: value })),
    ],
  };
}

export const EXTRA_NODE_SETTING = 'One more node';
export const extraNodePhrase = (name: string): string => `one more node like ${name}`;

export const extraNode = (machines: readonly DescribedMachine[]): Setting => ({
  name: EXTRA_NODE_SETTING,
  now: `${machines.length} nodes`,
  presets: machines.map(({ name, zone, allocatable: { cpu }, taints }) => ({
    ...preset(extraNodePhrase(name), [EXTRA_NODE], name),
    label: `like ${name} (${[zone, cpu && counted(Math.ceil(quantityMilliValue(cpu) / 1000), 'CPU'), taints.length > 0 && 'tainted'].filter(Boolean).join(', ')})`,
  })),
});
