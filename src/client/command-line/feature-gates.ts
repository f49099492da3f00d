// Kubarium behaves as the default of each feature gate says. No gate changes that.
import type { KubernetesRelease } from '../../api/releases.ts';
import { quote } from '../../api/status.ts';
import { GATE_STATES, settingChanges, type Gates } from './setting-changes.ts';
import { boolText } from './settings.ts';

const KUBERNETES: Gates = {
  on: `
    APIResponseCompression APIServerIdentity AllowParsingUserUIDFromCertAuth
    AuthorizePodWebsocketUpgradeCreatePermission CPUManagerPolicyBetaOptions CSIServiceAccountTokenSecrets
    ClearingNominatedNodeNameAfterBinding ContainerCheckpoint ContainerRestartRules ContextualLogging DRAAdminAccess
    DRAPrioritizedList DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout DeclarativeValidation
    DeploymentReplicaSetTerminatingReplicas DetectCacheInconsistency DisableCPUQuotaWithExclusiveCPUs EnvFiles
    ExternalServiceAccountTokenSigner GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority
    HPAConfigurableTolerance HostnameOverride ImageVolume InOrderInformers InOrderInformersBatchProcess
    InformerResourceVersion KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages KubeletFineGrainedAuthz
    KubeletPSI KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletSeparateDiskGC
    KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot LoggingBetaOptions
    MatchLabelKeysInPodTopologySpread MatchLabelKeysInPodTopologySpreadSelectorMerge MaxUnavailableStatefulSet
    MutableCSINodeAllocatableCount NominatedNodeNameForExpectation OpenAPIEnums OpportunisticBatching PodDeletionCost
    PodLevelResources PodReadyToStartContainersCondition PodTopologyLabelsAdmission PortForwardWebsockets
    PreventStaticPodAPIReferences ProcMountType ReloadKubeletServerCertificateFile RemoteRequestHeaderUID
    RotateKubeletServerCertificate SELinuxChangePolicy SELinuxMountReadWriteOncePod SchedulerAsyncAPICalls
    SchedulerAsyncPreemption SchedulerPopFromBackoffQ ServiceAccountNodeAudienceRestriction SizeBasedListCostEstimate
    StatefulSetSemanticRevisionComparison StorageVersionHash StructuredAuthenticationConfigurationEgressSelector
    StructuredAuthenticationConfigurationJWKSMetrics TokenRequestServiceAccountUIDValidation
    TopologyManagerPolicyBetaOptions TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation
    UserNamespacesSupport VolumeAttributesClass WatchList WatchListClient WindowsGracefulNodeShutdown`,
  off: `
    APIServingWithRoutine AllAlpha AllowUnsafeMalformedObjectDeletion CBORServingAndStorage CPUManagerPolicyAlphaOptions
    CRDObservedGenerationTracking CSIVolumeHealth ClientsAllowCBOR ClientsPreferCBOR
    CloudControllerManagerWatchBasedRoutesReconciliation CloudControllerManagerWebhook ClusterTrustBundle
    ClusterTrustBundleProjection ComponentFlagz ComponentStatusz ConcurrentWatchObjectDecode ConstrainedImpersonation
    ContainerStopSignals CoordinatedLeaderElection CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod
    DRAConsumableCapacity DRADeviceBindingConditions DRADeviceTaintRules DRADeviceTaints DRAExtendedResource
    DRAPartitionableDevices DeclarativeValidationTakeover EventedPLEG GangScheduling GenericWorkload HPAScaleToZero
    InPlacePodLevelResourcesVerticalScaling InPlacePodVerticalScalingExclusiveCPUs
    InPlacePodVerticalScalingExclusiveMemory InTreePluginPortworxUnregister KubeletInUserNamespace
    LocalStorageCapacityIsolationFSQuotaMonitoring LoggingAlphaOptions MemoryQoS MutablePVNodeAffinity
    MutablePodResourcesForSuspendedJobs MutableSchedulingDirectivesForSuspendedJobs MutatingAdmissionPolicy
    NodeDeclaredFeatures NodeLogQuery PodAndContainerStatsFromCRI PodCertificateRequest PodLogsQuerySplitStreams
    QOSReserved ReduceDefaultCrashLoopBackOffDecay RelaxedServiceNameValidation ResourceHealthStatus
    RestartAllContainersOnContainerExits RuntimeClassInImageCriApi SELinuxMount StorageCapacityScoring StorageVersionAPI
    StorageVersionMigrator StrictIPCIDRValidation TaintTolerationComparisonOperators TopologyManagerPolicyAlphaOptions
    UnknownVersionInteroperabilityProxy UserNamespacesHostNetworkSupport VolumeLimitScaling
    WatchCacheInitializationPostStartHook WindowsCPUAndMemoryAffinity`,
  locked: `
    APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors
    AuthorizeWithSelectors BtreeWatchCache CPUManagerPolicyOptions CRDValidationRatcheting ConsistentListFromCache
    CustomResourceFieldSelectors DisableAllocatorDualWrite DynamicResourceAllocation ExecProbeTimeout
    HonorPVReclaimPolicy ImageMaximumGCAge InPlacePodVerticalScaling JobBackoffLimitPerIndex JobManagedBy
    JobPodReplacementPolicy JobSuccessPolicy KubeletCgroupDriverFromCRI KubeletTracing LogarithmicScaleDown
    MatchLabelKeysInPodAffinity MultiCIDRServiceAllocator NFTablesProxyMode NodeInclusionPolicyInPodTopologySpread
    NodeSwap OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
    PodObservedGenerationTracking PodSchedulingReadiness PreferSameTrafficDistribution RecoverVolumeExpansionFailure
    RecursiveReadOnlyMounts RelaxedDNSSearchValidation RelaxedEnvironmentVariableValidation
    ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints SeparateTaintEvictionController
    ServiceAccountTokenJTI ServiceAccountTokenNodeBinding ServiceAccountTokenNodeBindingValidation
    ServiceAccountTokenPodNodeInfo SidecarContainers StreamingCollectionEncodingToJSON
    StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration SupplementalGroupsPolicy SystemdWatchdog
    TopologyManagerPolicyOptions WinDSR WinOverlay`,
  other: `
    AggregatedDiscoveryRemoveBetaType AllBeta AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
    AllowOverwriteTerminationGracePeriodSeconds CSIMigrationPortworx ChangeContainerStatusOnKubeletRestart
    DisableNodeKubeProxyVersion GitRepoVolumeDriver InPlacePodVerticalScalingAllocatedStatus KMSv1
    KubeletPodResourcesListUseActivePods KubeletRegistrationGetOnExistsOnly MemoryManager SeparateCacheWatchRPC
    ServiceTrafficDistribution StatefulSetAutoDeletePVC StorageNamespaceIndex StructuredAuthorizationConfiguration
    TopologyAwareHints WatchFromStorageWithoutResourceVersion WindowsHostNetwork`,
};

/** kubeadm turns InitialCorruptCheck on. */
const ETCD: Gates = {
  on: 'InitialCorruptCheck TxnModeWriteWithSharedBuffer',
  off: 'AllAlpha CompactHashCheck LeaseCheckpoint LeaseCheckpointPersist SetMemberLocalAddr StopGRPCServiceOnDefrag',
  other: 'AllBeta',
};

/** Reads `A=true,B=false`. Returns upstream's error, or the gates that differ from their default. Models component-base/featuregate. */
export function reviewGates(
  component: string,
  text: string,
  release: KubernetesRelease,
): { readonly error?: string; readonly changed: readonly string[] } {
  const tables = component === 'etcd' ? [ETCD] : [KUBERNETES, ...settingChanges(release).map(({ gates }) => gates)];
  const changed: string[] = [];
  const refused = (error: string) => ({ error, changed: [] });
  for (const pair of text.split(',').filter((each) => each.trim() !== '')) {
    const [name = '', given] = pair.split('=').map((part) => part.trim().replace(/^kube:/, ''));
    if (given === undefined) return refused(`missing bool value for ${name}`);
    const value = boolText(given);
    if (value !== 'true' && value !== 'false')
      return refused(
        `invalid value of ${name}=${given}, err: strconv.ParseBool: parsing ${quote(given)}: invalid syntax`,
      );
    const state = tables
      .flatMap((gates) => GATE_STATES.filter((state) => name !== '' && gates[state]?.split(/\s+/).includes(name)))
      .at(-1);
    if (state === undefined || state === 'removed') return refused(`unrecognized feature gate: ${name}`);
    const byDefault = String(state === 'on' || state === 'locked');
    if ((state === 'locked' || state === 'lockedOff') && value !== byDefault)
      return refused(`cannot set feature gate ${name} to ${value}, feature is locked to ${byDefault}`);
    if (state === 'other' || value !== byDefault) changed.push(`${name}=${value}`);
  }
  return { changed };
}
