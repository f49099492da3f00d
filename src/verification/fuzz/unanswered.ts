import type { Pod, Service } from '../../api/types.gen.ts';
import type { Cluster } from '../../cluster/cluster.ts';

/** Each visit may reach another machine. */
const VISITS = 4;

/** Opens all load balancers that have pods. Returns the first failure, or ''. */
export async function unanswered(cluster: Cluster): Promise<string> {
  const pods = cluster.view.list<Pod>('/registry/pods/default/');
  for (const { metadata, spec, status } of cluster.view.list<Service>('/registry/services/specs/default/')) {
    const ip = status?.loadBalancer?.ingress?.[0]?.ip;
    const app = spec.selector?.['app'];
    if (ip === undefined || !pods.some((pod) => pod.metadata.labels?.['app'] === app)) continue;
    for (let turn = 0; turn < VISITS; turn++) {
      const answer = await cluster.visit(`http://${ip}:${spec.ports?.[0]?.port ?? 80}/`);
      if (answer?.status !== 200) return `${metadata.name}: ${answer?.error ?? answer?.status ?? 'no answer'}`;
    }
  }
  return '';
}
