import type { History } from '../../../stores/history.ts';
import { partsOfKey, PREFIX, readAs } from '../../../stores/parse.ts';
import type { StoredObject, World } from '../../../stores/world.ts';
import { membersOf } from '../../selectors/members.ts';
import type { Answer } from './answer.ts';
import { reasonsOfPods } from './workload.ts';

/** Where a request to a Service goes, and why it goes nowhere. */
export function answerOfService(world: World, history: History, stored: StoredObject, epoch: number): Answer {
  const { spec, status } = readAs('services', stored);
  if (spec?.type === 'ExternalName') return { bad: false, says: `Its name is an alias of ${spec.externalName ?? ''}.` };
  const ready = readyEndpoints(world, stored.key);
  const pending = spec?.type === 'LoadBalancer' && (status?.loadBalancer?.ingress ?? []).length === 0;
  const details = pending ? [whyPending(world, spec.ports?.[0]?.nodePort)] : [];
  if (ready > 0)
    return { bad: false, says: `Requests go to ${ready} ready ${ready === 1 ? 'endpoint' : 'endpoints'}.`, details };
  const pods = membersOf(world, stored.key);
  if (pods.length === 0 && Object.keys(spec?.selector ?? {}).length > 0)
    return { bad: true, says: 'Requests fail: its selector matches no pod.', details };
  return {
    bad: true,
    says: 'Requests fail: it has no ready endpoint.',
    details: [...reasonsOfPods(world, history, stored.key, epoch), ...details],
  };
}

/** Without a cloud, nobody gives load balancers an address, as on bare metal. */
function whyPending(world: World, port = 0): string {
  const hasCloud = [...world.processes.values()].some(({ program }) => program === 'cloud-controller-manager');
  if (hasCloud) return 'It has no external address yet: the cloud must give it one.';
  const way = port === 0 ? '' : ` People reach it through port ${port} of each node.`;
  return `Its external address stays pending, because this cluster has no cloud.${way}`;
}

/** Number of ready addresses in the slices of a Service. */
export function readyEndpoints(world: World, key: string): number {
  const { namespace, name } = partsOfKey(key);
  const prefix = `${PREFIX.endpointslices}${namespace ?? ''}/`;
  let ready = 0;
  for (const [slice, stored] of world.objects) {
    if (!slice.startsWith(prefix)) continue;
    const { metadata, endpoints } = readAs('endpointslices', stored);
    if (metadata?.labels?.['kubernetes.io/service-name'] !== name) continue;
    ready += (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;
  }
  return ready;
}
