// What one connection met on its way, read from the cluster as it was at that time.
import { readyIn } from '../../../observe/diagnosis/service.ts';
import { routerOf, stopperOf, type Trip } from '../../../observe/model/trips.ts';
import type { World } from '../../../observe/model/world.ts';
import { storedUnder } from '../../../observe/selectors/stored-under.ts';
import { PREFIX, readAs } from '../../../observe/store/stored.ts';
import type { RuleHit } from '../../../sim/trace.ts';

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
  return rulesBehind(world, router ?? stopperOf(trip), router !== undefined);
}

/** Every cluster has the rules for its DNS Service, even before the first request. */
export function dnsRules(world: World): ServiceRules | undefined {
  const comment = 'kube-system/kube-dns:dns ';
  for (const host of [...world.tables.keys()].reverse())
    for (const [chain, { rules }] of Object.entries(world.tables.get(host)?.['nat'] ?? {}))
      if (chain.startsWith('KUBE-SVC') && rules.some((rule) => rule.comment?.startsWith(comment)))
        return rulesBehind(world, { host, chains: [chain], comment }, true);
  return undefined;
}

function rulesBehind(
  world: World,
  hit: Omit<RuleHit, 'does'> | undefined,
  forwards: boolean,
): ServiceRules | undefined {
  const [service, namespace, name] = /^([^/\s]+)\/([^:\s]+)/.exec(hit?.comment ?? '') ?? [];
  if (hit === undefined || service === undefined) return undefined;
  const { host, chains } = hit;
  const tables = world.tables.get(host);
  const rules = tables?.['nat']?.[chains.findLast((chain) => chain.startsWith('KUBE-SV')) ?? '']?.rules ?? [];
  const slices = storedUnder(world, PREFIX.endpointslices)
    .map((stored) => readAs('endpointslices', stored))
    .filter(
      ({ metadata }) => metadata?.namespace === namespace && metadata?.labels?.['kubernetes.io/service-name'] === name,
    );
  const ready = readyIn(slices);
  const serving = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.serving);
  const external = chains.includes('KUBE-NODEPORTS') ? 'NodePort' : 'external IP';
  const entrance = chains.some((chain) => chain.startsWith('KUBE-EXT')) ? external : 'ClusterIP';
  return {
    host,
    service,
    entrance: forwards ? entrance : undefined,
    endpoints: [...new Set(rules.flatMap(({ comment }) => comment?.split(' -> ')[1] ?? []))],
    published: (ready.length > 0 ? ready : serving).flatMap(({ addresses }) => addresses),
  };
}
