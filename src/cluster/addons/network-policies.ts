import type { ClusterRole, ClusterRoleBinding } from '../../api/types.gen.ts';
import { needsPolicyAgent } from '../topology.ts';
import type { Addon } from './addon.ts';

/** The name of the service, its user and its role. */
export const POLICY_AGENT = 'kube-network-policies';
export const POLICY_AGENT_KUBECONFIG = `/var/lib/${POLICY_AGENT}/kubeconfig.conf`;

const RBAC = 'rbac.authorization.k8s.io';

const role: ClusterRole = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name: POLICY_AGENT },
  rules: [
    { apiGroups: [''], resources: ['pods', 'namespaces'], verbs: ['list', 'watch'] },
    { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['list', 'watch'] },
  ],
};

const binding: ClusterRoleBinding = {
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name: POLICY_AGENT },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: POLICY_AGENT },
  subjects: [{ apiGroup: RBAC, kind: 'User', name: POLICY_AGENT }],
};

/** The permissions of the service that enforces NetworkPolicies where no kindnet runs. */
export const networkPolicies: Addon = {
  name: POLICY_AGENT,
  objects: (topology) => (needsPolicyAgent(topology) ? [role, binding] : []),
};
