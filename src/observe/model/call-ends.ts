// Finds the parties at the two ends of a connection.
import { GATEWAY_ANNOTATION } from '../../api/gateway-api/types.ts';
import { includesLabels } from '../../api/selector.ts';
import { Internet } from '../../api/visitors.ts';
import type { ProcessId } from '../../sim/env.ts';
import type { DialRecord } from '../../sim/trace.ts';
import { routeOf } from '../diagnosis/ingress-route.ts';
import { GATEWAYS, routesIn } from '../selectors/gateways.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { isSystem } from '../selectors/system-namespaces.ts';
import { objectOf, partsOfKey, PREFIX, readAs } from '../store/stored.ts';
import { INTERNET, VISITORS } from './call-graph.ts';
import { podAt, podOfProcess } from './fold-traffic.ts';
import type { Traffic, Way } from './traffic.ts';
import { addressOf, partsOfAddress } from './trips.ts';
import { hostOf, type SandboxState, type StoredObject, type World } from './world.ts';

const OWNERS = new Map([
  ['ReplicaSet', PREFIX.replicasets],
  ['Deployment', PREFIX.deployments],
  ['StatefulSet', PREFIX.statefulsets],
  ['DaemonSet', PREFIX.daemonsets],
  ['ReplicationController', PREFIX.controllers],
  ['Job', PREFIX.jobs],
  ['CronJob', PREFIX.cronjobs],
]);
const API_SERVICE = `${PREFIX.services}default/kubernetes`;
const PRIVATE_ADDRESS = /^(10|127|169\.254|172\.(1[6-9]|2\d|3[01])|192\.168)\./;
const SCRAPER = /(^|\/)prometheus([:@]|$)/;

const namespaceOf = ({ pod }: SandboxState): string => pod.slice(0, pod.indexOf('/'));
const storedPod = (world: World, { pod }: SandboxState): StoredObject | undefined => world.pods.get(PREFIX.pods + pod);

export const isProxy = (party = ''): boolean => party.startsWith(PREFIX.ingresses) || party.startsWith(GATEWAYS);

/** The key of a Pod's top owner among the built-in workloads, or else its own. */
export function workloadOf(world: World, pod: StoredObject): string {
  let top = pod;
  // The longest chains have two owners, and users can make a cycle of them.
  for (let depth = 0; depth < 2; depth++) {
    const { namespace = '', ownerReferences = [] } = objectOf(top).metadata ?? {};
    const reference = ownerReferences.find(({ controller }) => controller === true);
    const prefix = OWNERS.get(reference?.kind ?? '');
    const owner = prefix === undefined ? undefined : world.objects.get(`${prefix}${namespace}/${reference?.name}`);
    if (owner === undefined) break;
    top = owner;
  }
  return top.key;
}

/** `relay`: the process is no party, but it may pass on a request from outside. Undefined: its connections are left out. */
export function callerOf(world: World, process: ProcessId): string | undefined {
  const host = hostOf(process);
  if (host === Internet.host || host === 'laptop') return VISITORS;
  const sandbox = podOfProcess(world, process);
  if (sandbox === undefined || isSystem(namespaceOf(sandbox))) return RELAY;
  const pod = storedPod(world, sandbox);
  const isScraper = readAs('pods', pod).spec?.containers.some(({ image = '' }) => SCRAPER.test(image));
  return pod === undefined || isScraper ? undefined : workloadOf(world, pod);
}

export const RELAY = 'relay';

export interface Attempt extends Pick<DialRecord, 'dialled' | 'rules'> {
  readonly client: ProcessId;
  readonly server: ProcessId | undefined;
}

/** Where a connection goes. It is empty if that is neither an application nor the internet. */
export function wayOf(world: World, { hosts }: Traffic, attempt: Attempt, url: string | undefined): Way {
  const sandbox = podReached(world, attempt);
  const service = serviceOf(world, attempt);
  const gateway = readAs('services', world.objects.get(service ?? '')).metadata?.annotations?.[GATEWAY_ANNOTATION];
  if (gateway !== undefined) return { to: GATEWAYS + gateway, service };
  const served = sandbox && servedIngresses(world, sandbox);
  const isInternal = sandbox ? isSystem(namespaceOf(sandbox)) : isSystemService(service);
  if (served !== undefined || isInternal) {
    // Without a running controller, only the URL tells that the request was meant for an Ingress.
    const to = ingressRoute(served ?? storedUnder(world, PREFIX.ingresses), url)?.to ?? served?.[0]?.key;
    return to === undefined ? {} : { to, service };
  }
  const pod = sandbox && storedPod(world, sandbox);
  if (pod !== undefined || service !== undefined) return { to: pod && workloadOf(world, pod), service };
  const { ip } = partsOfAddress(attempt.dialled);
  if (PRIVATE_ADDRESS.test(ip) || ip === '' || attempt.dialled.startsWith('unix:')) return {};
  return { to: INTERNET + (ip === Internet.ip ? (hosts.get(attempt.client) ?? ip) : ip) };
}

export function reachesProxy(world: World, attempt: Attempt, { to = '' }: Way): boolean {
  const sandbox = isProxy(to) && attempt.server !== undefined ? podReached(world, attempt) : undefined;
  return sandbox !== undefined && (to.startsWith(GATEWAYS) || servedIngresses(world, sandbox) !== undefined);
}

export const podReached = (world: World, attempt: Attempt): SandboxState | undefined =>
  attempt.server === undefined ? podAt(world, addressOf(attempt)) : podOfProcess(world, attempt.server);

const isSystemService = (key: string | undefined): boolean =>
  key !== undefined && (key === API_SERVICE || isSystem(partsOfKey(key).namespace ?? ''));

/** The comments of kube-proxy's rules begin with `namespace/name`. A packet that met no rule is known by its address. */
function serviceOf(world: World, { rules, dialled }: Attempt): string | undefined {
  for (const { comment = '' } of rules) {
    const name = /^[^/\s]+\/[^:\s]+/.exec(comment)?.[0];
    if (name !== undefined) return PREFIX.services + name;
  }
  const { ip, port } = partsOfAddress(dialled);
  return storedUnder(world, PREFIX.services).find((stored) => {
    const { spec, status } = readAs('services', stored);
    if (spec?.ports?.some(({ nodePort }) => nodePort === port) || spec?.clusterIP === ip) return true;
    const isOwnAddress = status?.loadBalancer?.ingress?.some((address) => address.ip === ip) === true;
    return isOwnAddress && spec?.ports?.some((offered) => offered.port === port);
  })?.key;
}

/** Undefined: the Pod is no ingress controller. */
function servedIngresses(world: World, { node, containers }: SandboxState): StoredObject[] | undefined {
  for (const { id } of containers.values()) {
    const names = world.processes.get(`${node}/${id}`)?.ingresses;
    if (names !== undefined) return names.flatMap((name) => world.objects.get(PREFIX.ingresses + name) ?? []);
  }
  return undefined;
}

/** The Ingress that has a rule for a URL, and the Service of that rule. */
export function ingressRoute(ingresses: readonly StoredObject[], url: string | undefined): Way | undefined {
  if (url === undefined) return undefined;
  const objects = ingresses.map((stored) => readAs('ingresses', stored));
  const { metadata, backend } = routeOf(objects, url);
  if (metadata === undefined) return undefined;
  const { namespace = '', name = '' } = metadata;
  const service = backend?.service && `${PREFIX.services}${namespace}/${backend.service.name}`;
  return { to: `${PREFIX.ingresses}${namespace}/${name}`, service };
}

/** Proxies dial Pods directly. This finds the Service behind a Pod, and the Ingress or Gateway that names it, preferably `proxy`. */
export function backendOf(world: World, proxy: string, sandbox: SandboxState | undefined): Way | undefined {
  const { labels } = objectOf(sandbox && storedPod(world, sandbox)).metadata ?? {};
  const backends = proxy.startsWith(GATEWAYS) ? gatewayBackends(world, proxy) : ingressBackends(world);
  const fitting = backends.filter(({ service = '' }) => {
    const { spec, metadata } = readAs('services', world.objects.get(service));
    return sandbox && metadata?.namespace === namespaceOf(sandbox) && selects(spec?.selector, labels);
  });
  return fitting.find(({ to }) => to === proxy) ?? fitting[0];
}

function gatewayBackends(world: World, to: string): Way[] {
  return routesIn(world).flatMap(([, { metadata, spec }]) =>
    (spec.rules ?? [])
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map(({ namespace = metadata.namespace, name }) => ({ to, service: `${PREFIX.services}${namespace}/${name}` })),
  );
}

function ingressBackends(world: World): Way[] {
  return storedUnder(world, PREFIX.ingresses).flatMap((stored) => {
    const { metadata, spec } = readAs('ingresses', stored);
    const backends = (spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
    return [...backends, spec?.defaultBackend].flatMap((backend) =>
      backend?.service
        ? { to: stored.key, service: `${PREFIX.services}${metadata?.namespace}/${backend.service.name}` }
        : [],
    );
  });
}

type Labels = Readonly<Record<string, string>> | undefined;

const selects = (selector: Labels, labels: Labels): boolean =>
  selector !== undefined && Object.keys(selector).length > 0 && includesLabels(selector, labels);

/** The party that a request to a Service was meant for, although it reached no Pod. The caller's last call decides between several. */
export function partyBehind(world: World, from: string, service: string): string {
  const { metadata, spec } = readAs('services', world.objects.get(service));
  const selected = (['deployments', 'statefulsets', 'daemonsets'] as const).flatMap((kind) =>
    storedUnder(world, PREFIX[kind]).flatMap((stored) => {
      const workload = readAs(kind, stored);
      const isNear = workload.metadata?.namespace === metadata?.namespace;
      return isNear && selects(spec?.selector, workload.spec?.template?.metadata?.labels) ? stored.key : [];
    }),
  );
  if (selected.length === 1) return selected[0] ?? service;
  const earlier = [...world.traffic.tallies.values()]
    .filter((tally) => tally.from === from && tally.service === service && tally.to !== service)
    .filter(({ to }) => (selected.length === 0 ? world.objects.has(to) : selected.includes(to)))
    .sort((a, b) => (b.results.at(-1)?.at ?? 0) - (a.results.at(-1)?.at ?? 0));
  return earlier[0]?.to ?? selected[0] ?? service;
}

/** What a Pod meant by a name that it couldn't resolve. The Service need not exist. */
export function wayOfName(world: World, from: string, name: string): Way {
  const short = name.replace(/\.svc(\.cluster\.local)?\.?$/, '');
  const [first = '', second = '', third] = short.split('.');
  const own = partsOfKey(from).namespace ?? '';
  // `db`, `db.prod`, and the names of a StatefulSet's Pods: `db-0.db` and `db-0.db.prod`.
  const meanings = second === '' ? [`${own}/${first}`] : [`${second}/${first}`, `${third ?? own}/${second}`];
  const keys = meanings.map((meaning) => PREFIX.services + meaning);
  const isInCluster = second === '' || short !== name || world.objects.has(`/registry/namespaces/${second}`);
  const service = keys.find((key) => world.objects.has(key)) ?? (isInCluster ? keys[0] : undefined);
  if (service === undefined) return { to: INTERNET + name.replace(/\.$/, '') };
  return isSystemService(service) ? {} : { service };
}
