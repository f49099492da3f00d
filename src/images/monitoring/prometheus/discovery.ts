// Finds targets in the cluster. Models discovery/kubernetes.
import type {
  Container,
  Endpoints as EndpointsObject,
  EndpointSlice,
  Ingress,
  KubeObject,
  Node,
  ObjectReference,
  Pod,
  Service,
} from '../../../api/types.gen.ts';
import { Ports } from '../../../api/ports.ts';
import { isPodReady } from '../../../api/pods.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import type { Informer } from '../../../client/contract.ts';
import {
  Endpoints,
  EndpointSlices,
  Ingresses,
  Nodes,
  Pods,
  Services,
  type Resource,
} from '../../../client/resources.ts';
import type { Env } from '../../../sim/env.ts';
import type { Labels } from './labels.ts';

const META = '__meta_kubernetes_';
export const ADDRESS = '__address__';

/** Labels and annotations with names that Prometheus accepts. */
function described({ metadata }: KubeObject, kind: string): Labels {
  const found: Record<string, string> = {};
  for (const [type, values] of [
    ['label', metadata.labels],
    ['annotation', metadata.annotations],
  ] as const) {
    for (const [name, value] of Object.entries(values ?? {})) {
      const safe = name.replace(/\W/g, '_');
      found[`${META}${kind}_${type}_${safe}`] = value;
      found[`${META}${kind}_${type}present_${safe}`] = 'true';
    }
  }
  return { ...found, [`${META}namespace`]: metadata.namespace ?? '', [`${META}${kind}_name`]: metadata.name };
}

/** Each `name` becomes `__meta_kubernetes_NAME`. Undefined values are left out. */
function meta(values: Readonly<Record<string, string | number | boolean | undefined>>): Labels {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[META + name, String(value)]])),
  );
}

type Targets = readonly Labels[];

function ofNode(node: Node): Targets {
  const addresses = node.status?.addresses ?? [];
  const address = addresses.find(({ type }) => type === 'InternalIP')?.address ?? node.metadata.name;
  const { [`${META}namespace`]: _, ...labels } = described(node, 'node');
  const known = Object.fromEntries(addresses.map(({ type, address }) => [`node_address_${type}`, address]));
  const port = node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? Ports.kubelet;
  const instance = { [ADDRESS]: `${address}:${port}`, instance: node.metadata.name };
  return [{ ...labels, ...meta({ ...known, node_provider_id: node.spec.providerID }), ...instance }];
}

function aboutService(service: Service): Labels {
  const { clusterIP, externalName, type } = service.spec;
  const isNamed = type === 'ExternalName';
  return {
    ...described(service, 'service'),
    ...meta({
      service_type: type,
      ...(isNamed ? { service_external_name: externalName } : { service_cluster_ip: clusterIP }),
    }),
  };
}

function ofService(service: Service): Targets {
  const { name, namespace = '' } = service.metadata;
  return (service.spec.ports ?? []).map((port) => ({
    ...aboutService(service),
    ...meta({
      service_port_name: port.name ?? '',
      service_port_number: port.port,
      service_port_protocol: port.protocol,
    }),
    [ADDRESS]: `${name}.${namespace}.svc:${port.port}`,
  }));
}

function aboutPod(pod: Pod): Labels {
  const { status, spec, metadata } = pod;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  return {
    ...described(pod, 'pod'),
    ...meta({
      pod_ip: status?.podIP ?? '',
      pod_ready: isPodReady(pod),
      pod_phase: status?.phase ?? '',
      pod_node_name: spec.nodeName ?? '',
      pod_host_ip: status?.hostIP ?? '',
      pod_uid: metadata.uid ?? '',
      pod_controller_kind: owner?.kind,
      pod_controller_name: owner?.name,
    }),
  };
}

type Port = NonNullable<Container['ports']>[number];

function aboutContainer({ name, image }: Container, port?: Port): Labels {
  return meta({
    pod_container_name: name,
    pod_container_image: image ?? '',
    pod_container_port_name: port && (port.name ?? ''),
    pod_container_port_number: port?.containerPort,
    pod_container_port_protocol: port && (port.protocol ?? 'TCP'),
  });
}

function ofPod(pod: Pod): Targets {
  const ip = pod.status?.podIP;
  if (ip === undefined) return [];
  const containers = [
    ...pod.spec.containers.map((container) => ({ container, init: false })),
    ...(pod.spec.initContainers ?? []).map((container) => ({ container, init: true })),
  ];
  return containers.flatMap(({ container, init }) => {
    const labels = { ...aboutPod(pod), ...meta({ pod_container_init: init }) };
    const { ports = [] } = container;
    if (ports.length === 0) return [{ ...labels, ...aboutContainer(container), [ADDRESS]: ip }];
    return ports.map((port) => ({
      ...labels,
      ...aboutContainer(container, port),
      [ADDRESS]: `${ip}:${port.containerPort}`,
    }));
  });
}

interface Neighbours {
  service(namespace: string, name: string): Service | undefined;
  pod(namespace: string, name: string): Pod | undefined;
}

const SERVICE_NAME = 'kubernetes.io/service-name';

function ofEndpoints(endpoints: EndpointsObject, neighbours: Neighbours): Targets {
  const { namespace = '', name } = endpoints.metadata;
  const service = neighbours.service(namespace, name);
  const common = { ...described(endpoints, 'endpoints'), ...(service && aboutService(service)) };
  return (endpoints.subsets ?? []).flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }) =>
    [...addresses, ...notReadyAddresses].flatMap((address) =>
      ports.map(({ name: portName, port, protocol }) => ({
        ...common,
        ...meta({
          endpoint_port_name: portName ?? '',
          endpoint_port_protocol: protocol,
          endpoint_ready: addresses.includes(address),
          endpoint_node_name: address.nodeName,
          endpoint_hostname: address.hostname,
          endpoint_address_target_kind: address.targetRef?.kind,
          endpoint_address_target_name: address.targetRef?.name,
        }),
        ...aboutBackend(neighbours, namespace, address.targetRef, port),
        [ADDRESS]: `${address.ip}:${port}`,
      })),
    ),
  );
}

function ofSlice(slice: EndpointSlice, neighbours: Neighbours): Targets {
  const { namespace = '', labels = {} } = slice.metadata;
  const service = neighbours.service(namespace, labels[SERVICE_NAME] ?? '');
  const common = { ...described(slice, 'endpointslice'), ...(service && aboutService(service)) };
  return (slice.endpoints ?? []).flatMap(({ addresses, conditions, targetRef }) =>
    (slice.ports ?? []).map(({ name, port, protocol }) => ({
      ...common,
      ...meta({
        endpointslice_port: port,
        endpointslice_port_name: name ?? '',
        endpointslice_port_protocol: protocol,
        endpointslice_address_type: slice.addressType,
        endpointslice_endpoint_conditions_ready: conditions?.ready !== false,
        endpointslice_address_target_kind: targetRef?.kind,
        endpointslice_address_target_name: targetRef?.name,
      }),
      ...aboutBackend(neighbours, namespace, targetRef, port),
      [ADDRESS]: `${addresses[0] ?? ''}:${port ?? ''}`,
    })),
  );
}

/** The Pod behind an endpoint, and its container with that port. */
function aboutBackend(
  neighbours: Neighbours,
  namespace: string,
  target: ObjectReference | undefined,
  port: number | undefined,
): Labels {
  const pod = target?.kind === 'Pod' ? neighbours.pod(namespace, target.name ?? '') : undefined;
  const container = pod?.spec.containers.find(({ ports }) => ports?.some((each) => each.containerPort === port));
  const containerPort = container?.ports?.find((each) => each.containerPort === port);
  return { ...(pod && aboutPod(pod)), ...(container && aboutContainer(container, containerPort)) };
}

function ofIngress(ingress: Ingress): Targets {
  const secure = (ingress.spec.tls ?? []).flatMap(({ hosts }) => hosts ?? []);
  return (ingress.spec.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? [{ path: '/' }]).map(({ path = '/' }) => ({
      ...described(ingress, 'ingress'),
      ...meta({
        ingress_class_name: ingress.spec.ingressClassName ?? '',
        ingress_scheme: secure.includes(host) ? 'https' : 'http',
        ingress_host: host,
        ingress_path: path,
      }),
      [ADDRESS]: host,
    })),
  );
}

/** The empty name stands for all namespaces. */
const orAll = (namespaces: readonly string[]): readonly string[] => (namespaces.length === 0 ? [''] : namespaces);

export interface Discovery {
  /** All targets of a role, with `__meta_kubernetes_…` labels. */
  targets(role: string, namespaces: readonly string[]): Targets;
  /** Ends the watches. */
  stop(): void;
}

/** Watches the cluster as the pod's service account. `changed` is called after each change. */
export function discoverTargets(env: Env, changed: () => void): Discovery {
  const informers = new Map<string, Informer<KubeObject>>();
  const client = inClusterClient(env, { userAgent: 'Prometheus' });
  const watch = <T extends KubeObject>(resource: Resource<T>, namespace: string): Informer<T> => {
    const key = `${resource.plural}/${namespace}`;
    const known = informers.get(key) as Informer<T> | undefined;
    if (known !== undefined) return known;
    const informer = createInformer(env, client, resource, namespace === '' ? {} : { namespace });
    informers.set(key, informer as unknown as Informer<KubeObject>);
    informer.onChange(changed);
    informer.whenSynced(changed);
    informer.start();
    return informer;
  };
  const objects = <T extends KubeObject>(resource: Resource<T>, namespaces: readonly string[]): readonly T[] =>
    orAll(namespaces).flatMap((namespace) => watch(resource, namespace).list());
  /** Prometheus waits for the Services and Pods too, so it finds nothing if it may not list them. */
  const withNeighbours = <T extends KubeObject>(
    resource: Resource<T>,
    namespace: string,
    targetsOf: (object: T, neighbours: Neighbours) => Targets,
  ): Targets => {
    const [services, pods, own] = [watch(Services, namespace), watch(Pods, namespace), watch(resource, namespace)];
    if (!services.synced || !pods.synced) return [];
    const neighbours: Neighbours = {
      service: (space, name) => services.get(`${space}/${name}`),
      pod: (space, name) => pods.get(`${space}/${name}`),
    };
    return own.list().flatMap((object) => targetsOf(object, neighbours));
  };
  return {
    stop() {
      for (const informer of informers.values()) informer.stop();
      client.close();
    },
    targets(role, namespaces) {
      switch (role) {
        case 'node':
          return objects(Nodes, []).flatMap(ofNode);
        case 'service':
          return objects(Services, namespaces).flatMap(ofService);
        case 'pod':
          return objects(Pods, namespaces).flatMap(ofPod);
        case 'ingress':
          return objects(Ingresses, namespaces).flatMap(ofIngress);
        case 'endpoints':
          return orAll(namespaces).flatMap((namespace) => withNeighbours(Endpoints, namespace, ofEndpoints));
        default:
          return orAll(namespaces).flatMap((namespace) => withNeighbours(EndpointSlices, namespace, ofSlice));
      }
    },
  };
}
