import { ClusterDefaults } from '../../api/ports.ts';
import type {
  ClusterRole,
  ClusterRoleBinding,
  ConfigMap,
  Deployment,
  NodeAffinity,
  Service,
  ServiceAccount,
} from '../../api/types.gen.ts';
import { controlPlaneMachines, namesOf, workerMachines, type Machine, type Topology } from '../topology.ts';
import type { Addon } from './addon.ts';

const NAME = 'coredns';
const LABELS = { 'k8s-app': 'kube-dns' };
const RBAC = 'rbac.authorization.k8s.io';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const REPLICAS = 2;
const metadata = { name: NAME, namespace: 'kube-system' };

/**
 * Knows the names of Services. Models cmd/kubeadm/app/phases/addons/dns. There both pods start on the first Ready node, and an administrator
 * spreads them later. Here the Deployment gets its full size when two nodes are there, so that the scheduler can keep the pods apart.
 */
export const coreDns: Addon = {
  name: NAME,
  objects: (topology) => [account, role, binding, configMap, service, deployment(topology)],
  later: (topology) => ({ nodes: namesOf(candidatesOf(topology).slice(0, REPLICAS)), patches: [fullSize] }),
};

const fullSize = { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: REPLICAS } };

/** Workers come before a single control plane: after its loss, no controller removes its pod from the Service. */
function candidatesOf(topology: Topology): readonly Machine[] {
  const controlPlanes = topology.controlPlaneNodes ? controlPlaneMachines(topology) : [];
  return prefersControlPlanes(topology) ? controlPlanes : [...workerMachines(topology), ...controlPlanes];
}

/** The workers belong to users if the control plane has a node for each pod. */
function prefersControlPlanes({ controlPlaneNodes, controlPlanes }: Topology): boolean {
  return controlPlaneNodes && controlPlanes >= REPLICAS;
}

const onControlPlanes: NodeAffinity = {
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 100, preference: { matchExpressions: [{ key: CONTROL_PLANE, operator: 'Exists' }] } },
  ],
};

const account: ServiceAccount = { apiVersion: 'v1', kind: 'ServiceAccount', metadata };

const role: ClusterRole = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name: 'system:coredns' },
  rules: [
    { apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'], verbs: ['list', 'watch'] },
    { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
  ],
};

const binding: ClusterRoleBinding = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: 'system:coredns' },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'system:coredns' },
  subjects: [{ kind: 'ServiceAccount', name: NAME, namespace: 'kube-system' }],
};

const configMap: ConfigMap = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata,
  data: {
    Corefile: `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes ${ClusterDefaults.dnsDomain} in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success ${ClusterDefaults.dnsDomain}
       disable denial ${ClusterDefaults.dnsDomain}
    }
    loop
    reload
    loadbalance
}
`,
  },
};

const service: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'kube-dns',
    namespace: 'kube-system',
    labels: { ...LABELS, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
    annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
  },
  spec: {
    clusterIP: ClusterDefaults.dnsServiceIp,
    selector: LABELS,
    ports: [
      { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
      { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
      { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
    ],
  },
};

const deployment = (topology: Topology): Deployment => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { ...metadata, labels: LABELS },
  spec: {
    // Any node suits the first pod, except a single control plane.
    replicas: prefersControlPlanes(topology) ? 1 : 0,
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: LABELS },
      spec: {
        priorityClassName: 'system-cluster-critical',
        serviceAccountName: NAME,
        affinity: {
          ...(prefersControlPlanes(topology) ? { nodeAffinity: onControlPlanes } : {}),
          podAntiAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              {
                weight: 100,
                podAffinityTerm: {
                  labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] },
                  topologyKey: 'kubernetes.io/hostname',
                },
              },
            ],
          },
        },
        tolerations: [
          { key: 'CriticalAddonsOnly', operator: 'Exists' },
          { key: CONTROL_PLANE, effect: 'NoSchedule' },
        ],
        nodeSelector: { 'kubernetes.io/os': 'linux' },
        containers: [
          {
            name: NAME,
            image: `registry.k8s.io/coredns/coredns:v${ClusterDefaults.coreDnsVersion}`,
            imagePullPolicy: 'IfNotPresent',
            resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
            args: ['-conf', '/etc/coredns/Corefile'],
            volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
            ports: [
              { containerPort: 53, name: 'dns', protocol: 'UDP' },
              { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
              { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
              { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' },
              { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' },
            ],
            livenessProbe: {
              httpGet: { path: '/health', port: 'liveness-probe', scheme: 'HTTP' },
              initialDelaySeconds: 60,
              timeoutSeconds: 5,
              successThreshold: 1,
              failureThreshold: 5,
            },
            readinessProbe: { httpGet: { path: '/ready', port: 'readiness-probe', scheme: 'HTTP' } },
            securityContext: {
              allowPrivilegeEscalation: false,
              capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
              readOnlyRootFilesystem: true,
            },
          },
        ],
        dnsPolicy: 'Default',
        volumes: [{ name: 'config-volume', configMap: { name: NAME, items: [{ key: 'Corefile', path: 'Corefile' }] } }],
      },
    },
  },
});
