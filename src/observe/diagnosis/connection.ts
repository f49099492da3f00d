import { labelSelector, matchesLabels } from '../../api/selector.ts';
import type { NetworkPolicy, Pod, Service } from '../../api/types.gen.ts';
import type { RuleHit } from '../../sim/trace.ts';
import type { Loss } from '../model/history.ts';
import { PREFIX } from '../store/stored.ts';
import { addressOf, partsOfAddress, routerOf, stopperOf, type Trip } from '../model/trips.ts';
import type { Revision, SandboxState } from '../model/world.ts';
import { objectAt, objectsAt, versionsOf, type Observed } from '../model/writes.ts';
import { nodeKeyOf } from '../model/node-names.ts';
import { diagnoseService, leadsNowhere, type ServiceReason } from './service.ts';

export type Direction = 'Ingress' | 'Egress';

/** Why a connection failed. `service`: the Service whose rule it met, or whose address it dialled. */
export type ConnectionReason =
  | { readonly kind: 'dead-machine'; readonly host: string; readonly service: ServiceReason | undefined }
  | { readonly kind: 'lost'; readonly loss: Loss }
  | { readonly kind: 'no-endpoints' | 'no-local-endpoints'; readonly host: string; readonly service: ServiceReason }
  /** `protocol`: the Service has the port, but only for this protocol instead of TCP. */
  | { readonly kind: 'no-port'; readonly service: ServiceReason; readonly protocol?: string }
  /** This write took the dialled address from a Service. */
  | { readonly kind: 'withdrawn'; readonly write: Revision }
  /** The rules of `host` lag behind the API. They lead to `pod`, which is no endpoint any more, or they lead nowhere. */
  | {
      readonly kind: 'stale-rules';
      readonly host: string;
      readonly service: ServiceReason;
      readonly pod?: SandboxState;
    }
  /** The client dialled a pod's own address after this write had deleted the pod. */
  | { readonly kind: 'deleted-pod'; readonly write: Revision }
  | {
      readonly kind: 'policy';
      readonly pod: string;
      readonly direction: Direction;
      readonly policies: readonly Partial<NetworkPolicy>[];
    }
  | { readonly kind: 'rule'; readonly hit: RuleHit; readonly service: ServiceReason | undefined }
  | {
      readonly kind: 'refused' | 'reset' | 'timeout' | 'unreachable';
      readonly pod: SandboxState | undefined;
      readonly service: ServiceReason | undefined;
    };

/** It reads the objects as they were at the connection's time, because the cluster may have recovered since. */
export function diagnoseConnection(run: Observed, trip: Trip): ConnectionReason {
  const blockingRule = stopperOf(trip);
  if (blockingRule !== undefined) return diagnoseBlocked(run, trip, blockingRule);
  const { at, failed, failedAt = at } = trip;
  const router = routerOf(trip);
  const service = router && serviceOfRule(run, router, at);
  const { ip } = partsOfAddress(addressOf(trip));
  const pod = [...run.world.sandboxes.values()].findLast((one) => one.ip === ip && one.createdAt <= at);
  const loss = lossOf(run, trip);
  const machine = run.world.machines.get(pod?.node ?? '');
  // No other machine answers for the pods of one that is off. It may be on again by now.
  const dead =
    machine?.state === 'off' && machine.since <= failedAt ? machine.name : loss?.why === 'down' && loss.where[1];
  if (dead) return { kind: 'dead-machine', host: dead, service };
  if (router && service && pod && endpointAt(service, ip) === undefined)
    return { kind: 'stale-rules', host: router.host, service, pod };
  const deletion = pod && !router && (loss?.why ?? 'route') === 'route' ? deletionOf(run, pod, at) : undefined;
  if (deletion !== undefined) return { kind: 'deleted-pod', write: deletion };
  const isUnrouted = !router && !trip.listening && trip.to === trip.dialled && (loss?.why ?? 'route') === 'route';
  const unrouted = isUnrouted ? diagnoseUnrouted(run, trip) : undefined;
  if (unrouted !== undefined) return unrouted;
  if (loss !== undefined) return { kind: 'lost', loss };
  return {
    kind: failed === 'refused' || failed === 'reset' || failed === 'timeout' ? failed : 'unreachable',
    pod,
    service,
  };
}

/** A pod in its machine's network has no address of its own. */
function deletionOf(run: Observed, { pod, uid }: SandboxState, at: number): Revision | undefined {
  return versionsOf(run, 'pods', PREFIX.pods + pod, at).find(
    ({ before, after }) =>
      before?.metadata?.uid === uid && !before.spec?.hostNetwork && (!after || after.metadata?.deletionTimestamp),
  )?.write;
}

export function lossOf({ history }: Observed, trip: Trip): Loss | undefined {
  return history.losses.items.findLast(({ connection, why }) => connection === trip.connection && why !== 'duplicate');
}

export function endpointAt(service: ServiceReason | undefined, ip: string) {
  return service?.kind === 'ready' ? service.endpoints.find(({ addresses }) => addresses.includes(ip)) : undefined;
}

/** The last connection that an endpoint refused, unless the Service has changed or that endpoint has recovered since. */
export function refusalOf({ world, history }: Observed, service: ServiceReason): Trip | undefined {
  const name = `${service.namespace}/${service.name}`;
  const { items } = history.trips;
  const trip = items.findLast((one) => one.failed === 'refused' && routerOf(one)?.comment?.split(':')[0] === name);
  if (trip === undefined || trip.at <= (world.objects.get(PREFIX.services + name)?.at ?? 0)) return undefined;
  const address = addressOf(trip);
  const isCurrent =
    endpointAt(service, partsOfAddress(address).ip) && items.findLast((one) => addressOf(one) === address) === trip;
  return isCurrent ? trip : undefined;
}

/** The comments of kube-proxy begin with `namespace/name:port`. */
function serviceOfRule(run: Observed, { comment = '' }: RuleHit, at: number): ServiceReason | undefined {
  const [, namespace, name = '', port] = /^([^/\s]+)\/([^:\s]+)(?::(\S+))?/.exec(comment) ?? [];
  return namespace === undefined
    ? undefined
    : diagnoseService(run, { namespace, name, port: port ? { name: port } : undefined }, at);
}

function diagnoseBlocked(run: Observed, { at, dialled }: Trip, hit: RuleHit): ConnectionReason {
  const { host, comment = '' } = hit;
  const service = serviceOfRule(run, hit, at);
  if (service && comment.endsWith(' has no endpoints'))
    return { kind: leadsNowhere(service) ? 'no-endpoints' : 'stale-rules', host, service };
  if (service && comment.endsWith(' has no local endpoints')) return { kind: 'no-local-endpoints', host, service };
  const [, way, namespace = '', name = ''] = /^no policy allows this (\w+) of pod (.+)\/(.+)$/.exec(comment) ?? [];
  if (way === undefined) return { kind: 'rule', hit, service: service ?? restrictedServiceAt(run, dialled, at) };
  const direction = way === 'ingress' ? 'Ingress' : 'Egress';
  const pod = objectAt(run, 'pods', `${namespace}/${name}`, at);
  const policies = objectsAt(run, 'networkpolicies', `${namespace}/`, at).filter(
    (one) => pod && isolates(one, pod, direction),
  );
  return { kind: 'policy', pod: `${namespace}/${name}`, direction, policies };
}

/** The Service at this address, if its load balancer admits only some clients. */
function restrictedServiceAt(run: Observed, dialled: string, at: number): ServiceReason | undefined {
  const { ip } = partsOfAddress(dialled);
  const { metadata } =
    objectsAt(run, 'services', '', at).find(
      ({ spec, status }) =>
        spec?.loadBalancerSourceRanges && status?.loadBalancer?.ingress?.some((one) => one.ip === ip),
    ) ?? {};
  return metadata && diagnoseService(run, { namespace: metadata.namespace ?? '', name: metadata.name }, at);
}

/** Whether the policy applies to this direction of a pod of its namespace. */
export function isolates({ spec }: Partial<NetworkPolicy>, pod: Partial<Pod>, direction: Direction): boolean {
  if (spec?.policyTypes?.includes(direction) !== true || pod.spec?.hostNetwork === true) return false;
  return matchesLabels(labelSelector(spec.podSelector ?? {}), pod.metadata?.labels);
}

/** No iptables rule forwarded the connection. Its address may still belong to a Service, or may have belonged to one. */
function diagnoseUnrouted(run: Observed, { dialled, at, path, failed }: Trip): ConnectionReason | undefined {
  const { ip, port } = partsOfAddress(dialled);
  // k3d reports a node's address as the external IP, and minikube's tunnel localhost. Neither belongs to the Service.
  const isShared = run.world.localCluster?.nodes.some((node) => [node.ip, '127.0.0.1'].includes(ip)) === true;
  const hasIp = ({ spec, status }: Partial<Service>): boolean =>
    spec?.clusterIP === ip || (!isShared && (status?.loadBalancer?.ingress ?? []).some((one) => one.ip === ip));
  const protocolsOf = (one: Partial<Service>): string[] =>
    (one.spec?.ports ?? [])
      .filter((own) => (hasIp(one) ? own.port === port : failed === 'refused' && own.nodePort === port))
      .map(({ protocol = 'TCP' }) => protocol);
  const offers = (one: Partial<Service> = {}): boolean =>
    one.metadata?.deletionTimestamp === undefined && protocolsOf(one).length > 0;
  const services = objectsAt(run, 'services', '', at);
  const isTcp = (one: Partial<Service>): boolean => protocolsOf(one).includes('TCP');
  const offering = services.filter(offers);
  const owner = offering.find(isTcp) ?? offering[0] ?? services.find(hasIp);
  const { namespace = '', name = '' } = owner?.metadata ?? {};
  if (owner !== undefined && offers(owner)) {
    const service = diagnoseService(run, { namespace, name }, at);
    if (!isTcp(owner)) return { kind: 'no-port', service, protocol: protocolsOf(owner).join(' and ') };
    const host = hasIp(owner) ? owner.spec?.clusterIP === ip && path[0] : path.at(-1);
    const isNode = host && run.world.objects.has(nodeKeyOf(run.world, host));
    return isNode ? { kind: 'stale-rules', host, service } : undefined;
  }
  const write = [...run.history.byKey.keys()]
    .flatMap((key) => (key.startsWith(PREFIX.services) ? versionsOf(run, 'services', key, at) : []))
    .sort((a, b) => a.write.at - b.write.at)
    .findLast(({ before, after }) => offers(before) && !offers(after))?.write;
  if (write !== undefined) return { kind: 'withdrawn', write };
  return owner && { kind: 'no-port', service: diagnoseService(run, { namespace, name, port: { number: port } }, at) };
}
