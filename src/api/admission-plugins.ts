import { hasFeature, type Feature } from './features.ts';
import type { KubernetesRelease } from './releases.ts';

/** `*`: on by default. */
const PLUGINS = `
  AlwaysAdmit NamespaceAutoProvision NamespaceLifecycle* NamespaceExists LimitPodHardAntiAffinityTopology LimitRanger* ServiceAccount*
  NodeRestriction TaintNodesByCondition* AlwaysPullImages ImagePolicyWebhook PodSecurity* PodNodeSelector Priority* DefaultTolerationSeconds*
  PodTolerationRestriction EventRateLimit ExtendedResourceToleration DefaultStorageClass* StorageObjectInUseProtection* PodGroupProtection*
  OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize* RuntimeClass* CertificateApproval* CertificateSigning*
  ClusterTrustBundleAttest* CertificateSubjectRestriction* DefaultIngressClass* DenyServiceExternalIPs PodTopologyLabels*
  PodGroupWorkloadExists* NodeDeclaredFeatureValidator* JobValidation* PodResizeValidator*
  MutatingAdmissionPolicy* MutatingAdmissionWebhook* ValidatingAdmissionPolicy* ValidatingAdmissionWebhook* ResourceQuota* AlwaysDeny`
  .trim()
  .split(/\s+/);

const REQUIRED_FEATURES: Readonly<Record<string, Feature>> = {
  JobValidation: 'PodGroupAdmissionPlugins',
  NodeDeclaredFeatureValidator: 'NodeDeclaredFeatures',
  PodGroupProtection: 'PodGroupAdmissionPlugins',
  PodGroupWorkloadExists: 'PodGroupAdmissionPlugins',
  PodResizeValidator: 'PodResizeValidator',
};

/** The names of a release's admission plugins in upstream's order (kubeapiserver/options/plugins.go). */
export function admissionPluginNames(release: KubernetesRelease): string[] {
  return PLUGINS.map((name) => name.replace('*', '')).filter((name) => {
    const feature = REQUIRED_FEATURES[name];
    return feature === undefined || hasFeature(release, feature);
  });
}

export const isDefaultPlugin = (name: string): boolean => PLUGINS.includes(`${name}*`);
