import type { ClusterRole, ClusterRoleBinding, DaemonSet, ServiceAccount } from '../../../api/types.gen.ts';

const NAME = 'kindnet';
const RBAC = 'rbac.authorization.k8s.io';
const metadata = { name: NAME, namespace: 'kube-system' };

/** The objects of kindnet.yaml and of a ready-made cluster's add-on. Models pkg/build/nodeimage/const_cni.go of kind. */
export function kindnetObjects(podSubnet: string, endpoint: string) {
  return [role, binding, account, daemonSet(podSubnet, endpoint)];
}

const role: ClusterRole = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name: NAME },
  rules: [
    { apiGroups: [''], resources: ['nodes'], verbs: ['list', 'watch', 'patch'] },
    { apiGroups: [''], resources: ['configmaps'], verbs: ['get'] },
    { apiGroups: [''], resources: ['pods', 'namespaces'], verbs: ['list', 'watch'] },
    { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['list', 'watch'] },
  ],
};

const binding: ClusterRoleBinding = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: NAME },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: NAME },
  subjects: [{ kind: 'ServiceAccount', ...metadata }],
};

const account: ServiceAccount = { apiVersion: 'v1', kind: 'ServiceAccount', metadata };

const fieldRef = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

function daemonSet(podSubnet: string, endpoint: string): DaemonSet {
  const labels = { tier: 'node', app: NAME, 'k8s-app': NAME };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { ...metadata, labels },
    spec: {
      selector: { matchLabels: { app: NAME } },
      template: {
        metadata: { labels },
        spec: {
          hostNetwork: true,
          priorityClassName: 'system-node-critical',
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          tolerations: [{ operator: 'Exists' }],
          serviceAccountName: NAME,
          containers: [
            {
              name: 'kindnet-cni',
              image: 'docker.io/kindest/kindnetd:v20251212-v0.29.0-alpha-105-g20ccfc88',
              env: [
                fieldRef('HOST_IP', 'status.hostIP'),
                fieldRef('POD_IP', 'status.podIP'),
                { name: 'POD_SUBNET', value: podSubnet },
                { name: 'CONTROL_PLANE_ENDPOINT', value: endpoint },
              ],
              volumeMounts: [
                { name: 'cni-cfg', mountPath: '/etc/cni/net.d' },
                { name: 'xtables-lock', mountPath: '/run/xtables.lock', readOnly: false },
                { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
              ],
              securityContext: { privileged: false, capabilities: { add: ['NET_RAW', 'NET_ADMIN'] } },
            },
          ],
          volumes: [
            { name: 'cni-cfg', hostPath: { path: '/etc/cni/net.d' } },
            { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
            { name: 'lib-modules', hostPath: { path: '/lib/modules' } },
          ],
        },
      },
    },
  };
}
