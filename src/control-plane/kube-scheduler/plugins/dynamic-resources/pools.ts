// The devices that a node can use. Models GatherPools of k8s.io/dynamic-resource-allocation/structured.
import { hasFeature } from '../../../../api/features.ts';
import type { KubernetesRelease } from '../../../../api/releases.ts';
import { sortBy } from '../../../../lib/order.ts';
import { matchesTerm } from '../../../../api/node-affinity.ts';
import type { Device, Node, NodeSelector, ResourceSlice } from '../../../../api/types.gen.ts';

export interface PoolDevice {
  readonly driver: string;
  readonly pool: string;
  readonly device: Device;
  readonly slice: ResourceSlice;
}

export function deviceKey({ driver, pool, device }: { driver: string; pool: string; device: string }): string {
  return `${driver}/${pool}/${device}`;
}

/** Drivers replace the slices of a pool one after the other. A pool has no devices until all slices of its latest generation exist. */
export function completeSlices(slices: readonly ResourceSlice[]): readonly ResourceSlice[] {
  const pools = new Map<string, ResourceSlice[]>();
  for (const slice of slices) {
    const { driver, pool } = slice.spec;
    const key = `${driver}/${pool.name}`;
    const known = pools.get(key) ?? [];
    const newest = known[0]?.spec.pool.generation ?? pool.generation;
    if (pool.generation < newest) continue;
    pools.set(key, pool.generation > newest ? [slice] : [...known, slice]);
  }
  return [...pools.values()].filter((pool) => pool.length === Number(pool[0]?.spec.pool.resourceSliceCount)).flat();
}

export function inAllocationOrder(
  slices: readonly ResourceSlice[],
  release: KubernetesRelease,
): readonly ResourceSlice[] {
  if (!hasFeature(release, 'SortedDevicePools')) return slices;
  return sortBy(
    slices,
    ({ spec }) => spec.driver,
    ({ spec }) => spec.pool.name,
    ({ metadata }) => metadata.name,
  );
}

export function devicesOn(node: Node, slices: readonly ResourceSlice[]): readonly PoolDevice[] {
  return slices
    .filter((slice) => isReachable(slice, node))
    .flatMap((slice) => {
      const { driver, pool, devices = [] } = slice.spec;
      return devices.map((device) => ({ driver, pool: pool.name, device, slice }));
    });
}

function isReachable({ spec }: ResourceSlice, node: Node): boolean {
  if (spec.allNodes === true) return true;
  if (spec.nodeSelector !== undefined)
    return spec.nodeSelector.nodeSelectorTerms.some((term) => matchesTerm(term, node));
  return spec.nodeName === node.metadata.name;
}

/** The nodes on which a pod can use all of these devices. Undefined: every node. */
export function nodeSelectorOf(found: readonly PoolDevice[], node: Node): NodeSelector | undefined {
  const slices = found.map(({ slice }) => slice.spec);
  if (slices.some(({ nodeName }) => nodeName !== undefined)) {
    const name = { key: 'metadata.name', operator: 'In', values: [node.metadata.name] };
    return { nodeSelectorTerms: [{ matchFields: [name] }] };
  }
  const terms = slices.flatMap(({ nodeSelector }) => nodeSelector?.nodeSelectorTerms[0] ?? []);
  const matchExpressions = [...new Set(terms.flatMap((term) => term.matchExpressions ?? []))];
  const matchFields = [...new Set(terms.flatMap((term) => term.matchFields ?? []))];
  if (terms.length === 0) return undefined;
  return {
    nodeSelectorTerms: [
      {
        ...(matchExpressions.length === 0 ? {} : { matchExpressions }),
        ...(matchFields.length === 0 ? {} : { matchFields }),
      },
    ],
  };
}
