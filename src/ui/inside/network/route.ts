// What one connection met on its way, read from the cluster as it was at that time.
import { readyIn } from '../../../observe/diagnosis/service.ts';
import { partsOfAddress, routerOf, stopperOf, type Trip } from '../../../observe/model/trips.ts';
import type { SandboxState, World } from '../../../observe/model/world.ts';
import { storedUnder } from '../../../observe/selectors/stored-under.ts';
import { PREFIX, readAs } from '../../../observe/store/stored.ts';
import type { Tables } from '../../../sim/env.ts';

export interface ServiceRules {
  readonly host: string;
  /** `namespace/name` */
  readonly service: string;
  readonly entrance: 'ClusterIP' | 'NodePort' | 'external IP' | undefined;
  /** The addresses that the node's rules choose from. */
  readonly endpoints: readonly string[];
  /** The ready IPs in the API, which the rules should match. Without any, kube-proxy uses terminating Pods that still serve. */
  readonly published: readonly string[];
}

/** Undefined: no rule of kube-proxy matched. */
export function serviceRulesOf(world: World, trip: Trip): ServiceRules | undefined {
  const router = routerOf(trip);
  const hit = router ?? stopperOf(trip);
  const [service, namespace, name] = /^([^/\s]+)\/([^:\s]+)/.exec(hit?.comment ?? '') ?? [];
  if (hit === undefined || service === undefined) return undefined;
  const { host, chains } = hit;
  const tables = world.tables.get(host) as Tables | undefined;
  const rules = tables?.['nat']?.[chains.findLast((chain) => chain.startsWith('KUBE-SV')) ?? '']?.rules ?? [];
  const slices = storedUnder(world, PREFIX.endpointslices)
    .map((stored) => readAs('endpointslices', stored))
    .filter(
      ({ metadata }) => metadata?.namespace === namespace && metadata?.labels?.['kubernetes.io/service-name'] === name,
    );
  const ready = readyIn(slices);
  const serving = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.serving);
  const external = chains.includes('KUBE-NODEPORTS') ? 'NodePort' : 'external IP';
  return {
    host,
    service,
    entrance: router && (chains.some((chain) => chain.startsWith('KUBE-EXT')) ? external : 'ClusterIP'),
    endpoints: [...new Set(rules.flatMap(({ comment }) => comment?.split(' -> ')[1] ?? []))],
    published: (ready.length > 0 ? ready : serving).flatMap(({ addresses }) => addresses),
  };
}

/** The Pod that has this address, or had it last. */
export function podAt(world: World, address: string): SandboxState | undefined {
  const { ip } = partsOfAddress(address);
  return [...world.sandboxes.values()].findLast((sandbox) => sandbox.ip === ip);
}
