import { refusalOf } from '../../observe/diagnosis/connection.ts';
import { addressOf } from '../../observe/model/trips.ts';
import { formatSelector, includesLabels, setSelector } from '../../api/selector.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { sortedStrings } from '../../lib/order.ts';
import { applicationOf, hasEnded } from '../../observe/notices/pods.ts';
import type { History } from '../../observe/model/history.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { endpointsOf, whyUnresponsive, whyStillListed } from './endpoint.ts';
import { diagnoseService, type ReadyEndpoint, type ServiceReason } from '../../observe/diagnosis/service.ts';
import { pendingAddressHint } from './local-cluster.ts';
import { podsIn } from './users.ts';
import { reasonsOfPods } from './workload.ts';

/** Where a request to a Service goes, and why it goes nowhere. */
export function answerOfService(world: World, history: History, stored: StoredObject, epoch: number): Answer {
  const service = readAs('services', stored);
  const { spec, status } = service;
  if (spec?.type === 'ExternalName') return { bad: false, says: `It is a DNS alias for ${spec.externalName ?? ''}.` };
  const pending = spec?.type === 'LoadBalancer' && (status?.loadBalancer?.ingress ?? []).length === 0;
  const details = [...addressesOf(service), ...(pending ? [whyPending(world, service)] : [])];
  const selector = selectorText(service);
  const { namespace = '', name } = partsOfKey(stored.key);
  const reason = diagnoseService({ world, history }, { namespace, name });
  const workloads = selectedWorkloads(service, podsIn(world, namespace));
  const shared = workloads.length > 1 ? `, which matches the Pods of ${listed(workloads)}` : '';
  const chosen =
    selector === ''
      ? 'It has no selector, so no controller manages its endpoints.'
      : `Its selector is ${selector}${shared}.`;
  if (reason.kind === 'ready') {
    const ready = reason.endpoints;
    const dead = deadAmong(world, ready);
    const says = `Requests go to ${counted(ready.length, 'ready endpoint')}`;
    const refused = dead ? undefined : refusalOf({ world, history }, reason);
    if (refused !== undefined)
      return {
        bad: true,
        says: `${says}, but nothing was listening on ${addressOf(refused)} when it was last tried.`,
        details: [chosen, ...details],
      };
    if (dead === undefined) return { bad: false, says: `${says}.`, details: [chosen, ...details] };
    return { bad: true, says: `${says}, but ${dead.says}`, details: [dead.why, chosen, ...details] };
  }
  if (reason.kind === 'unknown-target')
    return { bad: true, says: `Requests fail: none of its Pods has a port named ${reason.target}.`, details };
  if (reason.kind === 'no-match') {
    const evidence = reason.owedBy
      ? reasonsOfPods(world, history, reason.owedBy.key, epoch)
      : [...otherValues(service, podsIn(world, namespace)), ...otherNamespaces(world, service)];
    return { bad: true, says: `Requests fail: ${noMatchText(reason)}.`, details: [...evidence, ...details] };
  }
  return {
    bad: true,
    says: 'Requests fail: it has no ready endpoints.',
    details: [...reasonsOfPods(world, history, stored.key, epoch), chosen, ...details],
  };
}

export function noMatchText({ service, owedBy }: Extract<ServiceReason, { kind: 'no-match' }>): string {
  return owedBy === undefined
    ? `its selector ${selectorText(service)} matches no Pods`
    : `${owedBy.title} hasn't created a Pod for it yet`;
}

/** `has no port 81` */
export function lackOf({ kind, port }: ServiceReason, tense?: 'past'): string {
  if (kind === 'missing') return `${tense ? 'did' : 'does'} not exist`;
  return `${tense ? 'had' : 'has'} no ${kind === 'no-port' ? `port ${port?.number ?? port?.name ?? ''}` : 'ready endpoints'}`;
}

/** Like `lackOf`, but it names the Pods if they are the reason. */
export function outageText(reason: ServiceReason): string {
  return reason.kind === 'no-match' || reason.kind === 'none-ready' ? 'has no Ready Pods' : lackOf(reason);
}

export function selectorText({ spec }: Partial<Service>): string {
  return formatSelector(setSelector(spec?.selector ?? {}));
}

/** The names of the workloads, and of the Pods without one, that a Service's selector matches. */
export function selectedWorkloads({ spec }: Partial<Service>, pods: readonly Partial<Pod>[]): string[] {
  const { selector = {} } = spec ?? {};
  if (Object.keys(selector).length === 0) return [];
  const selected = pods.filter((pod) => !hasEnded(pod) && includesLabels(selector, pod.metadata?.labels));
  return sortedStrings([...new Set(selected.map(applicationOf))]);
}

function addressesOf({ metadata, spec, status }: Partial<Service>): string[] {
  const { clusterIP = '', ports = [] } = spec ?? {};
  const name = `${metadata?.name ?? ''}.${metadata?.namespace ?? ''}`;
  if (clusterIP === 'None') return [`It is headless, so the DNS name ${name} resolves directly to its Pod IPs.`];
  const own = ports.map(({ port, targetPort = port }) => `${clusterIP}:${port} (targetPort ${targetPort})`);
  const nodePorts = ports.flatMap(({ nodePort }) => (nodePort === undefined ? [] : [String(nodePort)]));
  const outside = [
    ...(status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? ''),
    ...(nodePorts.length === 0 ? [] : [`port ${listed(nodePorts)} on any node`]),
  ];
  return [
    `Its address is ${listed(own)}, and its DNS name is ${name}.`,
    ...(outside.length === 0 ? [] : [`Visitors reach it at ${outside.join(' or at ')}.`]),
  ];
}

/** The values that the pods have for the selector's labels. They show a typing mistake. */
function otherValues({ spec }: Partial<Service>, pods: readonly Partial<Pod>[]): string[] {
  const labels = Object.keys(spec?.selector ?? {}).flatMap((name) =>
    pods.flatMap(({ metadata }) =>
      metadata?.labels?.[name] === undefined ? [] : [`${name}=${metadata.labels[name]}`],
    ),
  );
  return labels.length === 0 ? [] : [`Pods in its namespace are labelled ${listed([...new Set(labels)])}.`];
}

function otherNamespaces(world: World, { metadata, spec }: Partial<Service>): string[] {
  const pods = [...world.pods.values()].map((stored) => readAs('pods', stored));
  const matching = pods.filter((pod) => includesLabels(spec?.selector ?? {}, pod.metadata?.labels));
  const namespaces = [...new Set(matching.map((pod) => pod.metadata?.namespace ?? ''))];
  const own = metadata?.namespace ?? '';
  if (namespaces.length === 0 || namespaces.includes(own)) return [];
  return [
    `Pods in ${listed(namespaces)} have these labels, but a Service only selects Pods in its own namespace, ${own}.`,
  ];
}

function deadAmong(world: World, ready: readonly ReadyEndpoint[]): { says: string; why: string } | undefined {
  const dead = ready.flatMap(({ targetRef, nodeName, service }) => {
    const { uid, namespace = '', name = '' } = targetRef ?? {};
    const silence =
      uid === undefined || nodeName === undefined ? undefined : whyUnresponsive(world, uid, machineOf(world, nodeName));
    return silence === undefined ? [] : [{ silence, service, uid, name, key: `${PREFIX.pods}${namespace}/${name}` }];
  });
  const [first] = dead;
  if (first === undefined) return undefined;
  const stored = world.pods.get(first.key);
  const pod = stored === undefined ? undefined : readAs('pods', stored);
  const why = whyStillListed(world, pod?.metadata?.uid === first.uid ? pod : undefined, first.service);
  return { says: `${dead.length} of them can't respond.`, why: `${first.name}: ${first.silence}. ${why}` };
}

/** Without a cloud, nobody gives load balancers an address, as on bare metal. */
export function whyPending(world: World, { spec }: Partial<Service>): string {
  const { loadBalancerClass, ports: [{ nodePort: port = 0 } = {}] = [] } = spec ?? {};
  if (loadBalancerClass !== undefined)
    return `It has no external IP. Only a controller for its loadBalancerClass ${loadBalancerClass} can assign one.`;
  const hint = pendingAddressHint(world);
  if (hint !== undefined) return `It has no external IP. ${hint}`;
  const managers = [...world.processes.values()].filter(({ program }) => program === 'cloud-controller-manager');
  if (managers.some(({ state }) => state === 'running')) return 'It is waiting for the cloud to assign an external IP.';
  if (managers.length > 0) return 'Its external IP stays pending because no cloud controller manager is running.';
  const way = port === 0 ? '' : ` You can reach it at port ${port} on any node.`;
  return `Its external IP stays pending because this cluster has no cloud provider.${way}`;
}

/** The ready endpoints of a Service that cannot answer. */
export const deadEndpointsOf = (world: World, key: string) => deadAmong(world, endpointsOfService(world, key));

/** Number of ready addresses in the slices of a Service. */
export function readyEndpoints(world: World, key: string): number {
  return endpointsOfService(world, key).length;
}

function endpointsOfService(world: World, key: string): ReadyEndpoint[] {
  const { namespace = '', name } = partsOfKey(key);
  return endpointsOf(world, namespace).filter(({ service }) => service === name);
}
