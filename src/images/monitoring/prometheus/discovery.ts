// Finds targets in the cluster. Models discovery/kubernetes.
import type { Container, EndpointSlice, Ingress, KubeObject, Node, Pod, Service } from '../../../api/types.gen.ts';
import { Ports } from '../../../api/ports.ts';
import { isPodReady } from '../../../api/pods.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import type { Informer } from '../../../client/contract.ts';
import { EndpointSlices, Ingresses, Nodes, Pods, Services, type Resource } from '../../../client/resources.ts';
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

/** `role`: endpoints or endpointslice. They have the same contents under different names. */
function ofSlice(slice: EndpointSlice, role: string, { service, pod }: Neighbours): Targets {
  const { namespace = '', labels = {} } = slice.metadata;
  const owner = labels[SERVICE_NAME] ?? '';
  const found = service(namespace, owner);
  const isSlice = role === 'endpointslice';
  const own = isSlice ? described(slice, role) : meta({ namespace, endpoints_name: owner });
  const common = { ...own, ...(found && aboutService(found)) };
  return (slice.endpoints ?? []).flatMap(({ addresses, conditions, targetRef, nodeName, hostname }) =>
    (slice.ports ?? []).map(({ name, port, protocol }) => {
      const ready = conditions?.ready !== false;
      const about = isSlice
        ? meta({
            endpointslice_port: port,
            endpointslice_port_name: name ?? '',
            endpointslice_port_protocol: protocol,
            endpointslice_address_type: slice.addressType,
            endpointslice_endpoint_conditions_ready: ready,
            endpointslice_address_target_kind: targetRef?.kind,
            endpointslice_address_target_name: targetRef?.name,
          })
        : meta({
            endpoint_port_name: name ?? '',
            endpoint_port_protocol: protocol,
            endpoint_ready: ready,
            endpoint_node_name: nodeName,
            endpoint_hostname: hostname,
            endpoint_address_target_kind: targetRef?.kind,
            endpoint_address_target_name: targetRef?.name,
          });
      const behind = targetRef?.kind === 'Pod' ? pod(namespace, targetRef.name ?? '') : undefined;
      const container = behind?.spec.containers.find(({ ports }) => ports?.some((each) => each.containerPort === port));
      const containerPort = container?.ports?.find((each) => each.containerPort === port);
      return {
        ...common,
        ...about,
        ...(behind && aboutPod(behind)),
        ...(container && aboutContainer(container, containerPort)),
        [ADDRESS]: `${addresses[0] ?? ''}:${port ?? ''}`,
      };
    }),
  );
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
  const objects = <T extends KubeObject>(resource: Resource<T>, namespaces: readonly string[]): readonly T[] =>
    (namespaces.length === 0 || !resource.namespaced ? [''] : namespaces).flatMap((namespace) => {
      const key = `${resource.plural}/${namespace}`;
      const known = informers.get(key) as Informer<T> | undefined;
      if (known !== undefined) return known.list();
      const informer = createInformer(env, client, resource, namespace === '' ? {} : { namespace });
      informers.set(key, informer as unknown as Informer<KubeObject>);
      informer.onChange(changed);
      informer.start();
      return [];
    });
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
        default: {
          const [services, pods] = [objects(Services, namespaces), objects(Pods, namespaces)];
          const find = <T extends KubeObject>(all: readonly T[]) => {
            const byName = new Map(all.map((each) => [`${each.metadata.namespace ?? ''}/${each.metadata.name}`, each]));
            return (namespace: string, name: string): T | undefined => byName.get(`${namespace}/${name}`);
          };
          const neighbours = { service: find(services), pod: find(pods) };
          return objects(EndpointSlices, namespaces).flatMap((slice) => ofSlice(slice, role, neighbours));
        }
      }
    },
  };
}
