// Permissions that later releases add to the default ClusterRoles.
import { hasFeature, type Feature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';

const BIND_CLAIMS = 'patch,update resource.k8s.io resourceclaims/binding';

const ADDED_RULES: readonly (readonly [Feature, role: string, rule: string])[] = [
  ['ComponentZPages', 'system:monitoring', 'get /flagz /statusz'],
  ['DRABetaFields', 'system:kube-scheduler', 'create,delete resource.k8s.io resourceclaims'],
  ['DRAResourceClaimGranularStatusAuthorization', 'system:kube-scheduler', BIND_CLAIMS],
  ['DRAResourceClaimGranularStatusAuthorization', 'system:controller:resource-claim-controller', BIND_CLAIMS],
];

export const addedRules = (release: KubernetesRelease): { readonly role: string; readonly rule: string }[] =>
  ADDED_RULES.filter(([feature]) => hasFeature(release, feature)).map(([, role, rule]) => ({ role, rule }));
