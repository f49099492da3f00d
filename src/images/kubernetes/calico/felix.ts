// Programs a node's routes, masquerading and NetworkPolicies. Upstream, BIRD learns the routes over BGP unless the pool uses VXLAN.
import type { Client } from '../../../client/client.ts';
import { createInformers } from '../../../client/informers.ts';
import {
  BlockAffinities,
  cidrOf,
  IpPools,
  isWithin,
  type CustomObject,
} from '../../../client/pod-network/calico-ipam.ts';
import { enforcePolicies, policyChainsIn } from '../../../client/pod-network/policy-agent.ts';
import { syncRoutes } from '../../../client/pod-network/routes.ts';
import { NetworkPolicies, Nodes } from '../../../client/resources.ts';
import { parseCidr } from '../../../lib/ipv4.ts';
import { SECOND, type Env, type IpRoute, type Rule, type TableChanges } from '../../../sim/env.ts';
import { addressOf } from '../../../sim/net/netfilter.ts';
import type { Task } from '../../../unix/task.ts';
import { serveBeside } from '../../common/server.ts';
import { log } from './program.ts';

export const ADDRESS_ANNOTATION = 'projectcalico.org/IPv4Address';
export const FELIX_HEALTH_PORT = 9099;
const REFRESH_PERIOD = 10 * SECOND;
const NAT_CHAIN = 'cali-nat-outgoing';
const TUNNELS = [
  { field: 'ipipMode', protocol: 'IPIP', device: 'tunl0' },
  { field: 'vxlanMode', protocol: 'VXLAN', device: 'vxlan.calico' },
] as const;

export const tunnelOf = ({ spec }: CustomObject): (typeof TUNNELS)[number] | undefined =>
  TUNNELS.find(({ field }) => spec?.[field] === 'Always' || spec?.[field] === 'CrossSubnet');

export function runFelix(task: Task, env: Env, client: Client, ownName: string): void {
  const informers = createInformers(env, client);
  const [nodes, pools, blocks] = [informers.for(Nodes), informers.for(IpPools), informers.for(BlockAffinities)];
  const policies = informers.for(NetworkPolicies);

  const routeTo = (block: CustomObject): IpRoute[] => {
    const [to, owner] = [cidrOf(block), String(block.spec?.['node'])];
    const address = nodes.get(owner)?.metadata.annotations?.[ADDRESS_ANNOTATION];
    const pool = pools.list().find((each) => isWithin(cidrOf(each), to));
    if (owner === ownName || address === undefined || pool === undefined) return [];
    // All machines share a subnet, so CrossSubnet never uses the tunnel.
    const device = TUNNELS.find(({ field }) => pool.spec?.[field] === 'Always')?.device;
    return [{ to, via: addressOf(address).ip, ...(device === undefined ? {} : { device }) }];
  };
  let routes: readonly IpRoute[] = [];
  const apply = (): void => {
    const previous = routes;
    routes = blocks.list().flatMap(routeTo);
    for (const { to } of previous) if (!routes.some((route) => route.to === to)) env.net.deleteRoute(to);
    syncRoutes(env, routes, ({ to, via }) =>
      log(env, 'INFO', 'felix/route_table.go', `Adding route to ${to} via ${via}`),
    );
  };
  const refresh = (): void => {
    apply();
    env.net.restore(natOutgoing(pools.list()));
  };
  const keepRefreshing = (): void => {
    refresh();
    env.after(REFRESH_PERIOD, keepRefreshing);
  };

  const isSynced = (): boolean => [nodes, pools, blocks, policies].every(({ synced }) => synced);
  pools.onChange(() => isSynced() && refresh());
  blocks.onChange(() => isSynced() && apply());
  nodes.onChange((node, old) => {
    const [address, before] = [node, old].map((each) => each?.metadata.annotations?.[ADDRESS_ANNOTATION]);
    if (isSynced() && address !== before) apply();
  });
  informers.start();
  informers.whenSynced(keepRefreshing);
  env.net.save((tables) => enforcePolicies(env, informers, () => ownName, policyChainsIn(tables)));
  serveBeside(task, FELIX_HEALTH_PORT, ({ request, respond }) => {
    respond(isSynced() || request.path === '/liveness' ? 200 : 503, '');
  });
}

/** Traffic that leaves all pools gets the node's address, because nothing outside the cluster has a route back to a Pod. */
function natOutgoing(all: readonly CustomObject[]): TableChanges {
  const pools = all.filter((pool) => parseCidr(cidrOf(pool)) !== undefined);
  const rules = [
    ...pools.map((pool): Rule => ({ match: { destination: cidrOf(pool) }, target: { kind: 'return' } })),
    ...pools
      .filter(({ spec }) => spec?.['natOutgoing'] === true)
      .map((pool): Rule => ({ match: { source: cidrOf(pool) }, target: { kind: 'masquerade' } })),
  ];
  return { nat: { [NAT_CHAIN]: { rules }, POSTROUTING: { last: [{ target: { kind: 'jump', chain: NAT_CHAIN } }] } } };
}
