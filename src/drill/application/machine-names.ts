// Manifests choose machines by the labels of another cluster.
import type { NodeSelector, NodeSelectorTerm, PodSpec } from '../../api/types.gen.ts';
import { defaultTopology, namesOf, workerMachines, zonesOf } from '../../cluster/topology.ts';
import type { DrillSettings } from './application.ts';
import type { Assumptions } from './assumptions.ts';

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

/** Translates names of machines and zones, because they limit where a pod can go. Every worker passes for any other label. */
export class MachineNames {
  readonly #places: ReadonlyMap<string, { readonly own: readonly string[]; readonly foreign: string[] }>;
  readonly #assumptions: Assumptions;

  constructor({ workers, zones }: DrillSettings, assumptions: Assumptions) {
    const topology = { ...defaultTopology, workers, zones };
    this.#places = new Map([
      [HOSTNAME, { own: namesOf(workerMachines(topology)), foreign: [] }],
      [ZONE, { own: zonesOf(topology), foreign: [] }],
    ]);
    this.#assumptions = assumptions;
  }

  #translate(key: string, name: string): string {
    const place = this.#places.get(key);
    if (place === undefined || place.own.includes(name)) return name;
    if (!place.foreign.includes(name)) place.foreign.push(name);
    const own = place.own[place.foreign.indexOf(name) % place.own.length] ?? name;
    this.#assumptions.add('cluster', 'Node and zone names are mapped to this cluster', `${name} becomes ${own}`);
    return own;
  }

  #keeps(key: string, values: readonly string[]): boolean {
    if (this.#places.has(key)) return true;
    if (!values.includes('linux'))
      this.#assumptions.add('cluster', 'The drill assumes that every worker matches these node labels', key);
    return false;
  }

  selector({ nodeSelectorTerms }: NodeSelector): NodeSelector {
    const adapt = ({ matchExpressions = [] }: NodeSelectorTerm): NodeSelectorTerm => {
      const kept = matchExpressions
        .filter(({ key, values = [] }) => this.#keeps(key, values))
        .map((rule) => ({ ...rule, values: (rule.values ?? []).map((name) => this.#translate(rule.key, name)) }));
      // An empty term matches no node.
      return { matchExpressions: kept.length > 0 ? kept : [{ key: HOSTNAME, operator: 'Exists' }] };
    };
    return { nodeSelectorTerms: (nodeSelectorTerms ?? []).map(adapt) };
  }

  pod(spec: PodSpec): PodSpec {
    const { nodeName, nodeSelector, affinity } = spec;
    const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    const labels = Object.entries(nodeSelector ?? {}).filter(([key, value]) => this.#keeps(key, [value]));
    return {
      ...spec,
      ...(nodeName && { nodeName: this.#translate(HOSTNAME, nodeName) }),
      ...(nodeSelector && {
        nodeSelector: Object.fromEntries(labels.map(([key, value]) => [key, this.#translate(key, value)])),
      }),
      ...(required && {
        affinity: {
          ...affinity,
          nodeAffinity: {
            ...affinity?.nodeAffinity,
            requiredDuringSchedulingIgnoredDuringExecution: this.selector(required),
          },
        },
      }),
    };
  }
}
