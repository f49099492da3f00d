// Each flanneld announces its subnet in its Node's annotations, and adds routes to the others. Models pkg/backend of flannel.
import type { Node } from '../../../api/types.gen.ts';
import type { Informer } from '../../../client/contract.ts';
import { logText } from '../../../client/klog.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import { macOf } from '../../../unix/commands/interfaces.ts';

export const VXLAN_DEVICE = 'flannel.1';
const PREFIX = 'flannel.alpha.coreos.com';
const ROUTE_CHECK_PERIOD = 10 * SECOND;

export const leaseAnnotations = (backend: string, publicIp: string, subnetIp: string): Record<string, string> => ({
  [`${PREFIX}/backend-data`]: JSON.stringify(backend === 'vxlan' ? { VNI: 1, VtepMAC: macOf(subnetIp) } : null),
  [`${PREFIX}/backend-type`]: backend,
  [`${PREFIX}/kube-subnet-manager`]: 'true',
  [`${PREFIX}/public-ip`]: publicIp,
});

export function routeToOtherNodes(env: Env, nodes: Informer<Node>, ownName: string, backend: string): void {
  const leaseOf = (node: Node | undefined) => {
    const annotation = (name: string): string => node?.metadata.annotations?.[`${PREFIX}/${name}`] ?? '';
    const to = node?.spec.podCIDR;
    if (to === undefined || node?.metadata.name === ownName || annotation('backend-type') !== backend) return undefined;
    return { to, via: annotation('public-ip'), data: annotation('backend-data') };
  };
  nodes.onChange((node, old) => {
    const [lease, previous] = [leaseOf(node), leaseOf(old)];
    if (node === undefined && previous !== undefined) env.net.deleteRoute(previous.to);
    if (lease === undefined || (lease.via === previous?.via && lease.data === previous.data)) return;
    const { to, via, data } = lease;
    if (backend === 'vxlan') {
      const text = `Received Subnet Event with VxLan: BackendType: vxlan, PublicIP: ${via}, PublicIPv6: (nil), BackendData: ${data}, BackendV6Data: (nil)`;
      logText(env, 'I', 'vxlan_network.go:270', text);
      env.net.replaceRoute({ to, via, device: VXLAN_DEVICE });
    } else {
      logText(env, 'I', 'route_network.go:93', `Subnet added: ${to} via ${via}`);
      env.net.replaceRoute({ to, via });
    }
  });
  const recoverRoutes = (): void =>
    env.net.routes((routes) => {
      env.after(ROUTE_CHECK_PERIOD, recoverRoutes);
      for (const { to, via } of nodes.list().flatMap((node) => leaseOf(node) ?? [])) {
        if (routes.some((route) => route.to === to)) continue;
        logText(env, 'I', 'route_network.go:254', `Route recovered ${to} : ${via}`);
        env.net.replaceRoute({ to, via });
      }
    });
  // With VXLAN, a deleted route stays missing until flanneld restarts.
  if (backend === 'host-gw') env.after(ROUTE_CHECK_PERIOD, recoverRoutes);
}
