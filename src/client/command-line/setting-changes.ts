// How each release changes the oldest release's feature gates (feature-gates.ts) and flags (known-flags.ts).
import { MINOR_VERSIONS, type KubernetesRelease, type MinorVersion } from '../../api/releases.ts';

export const GATE_STATES = ['on', 'off', 'locked', 'lockedOff', 'other', 'removed'] as const;

/**
 * Gate names by state. `on` and `off` are defaults, whereas `locked` and `lockedOff` can't be changed. `other` has deprecated gates and
 * those that set other gates, for which both values give a warning.
 */
export type Gates = Readonly<Partial<Record<(typeof GATE_STATES)[number], string>>>;

interface SettingChanges {
  /** From upstream's versioned_feature_list.yaml and client-go's known_features.go. */
  readonly gates: Gates;
  /** By component. */
  readonly newFlags: Readonly<Record<string, string>>;
}

const CHANGES: Readonly<Partial<Record<MinorVersion, SettingChanges>>> = {
  '1.36': {
    gates: {
      on: `
        AllowServiceExternalIPs AtomicFIFO CRDObservedGenerationTracking ClientsAllowCARotation ClientsAllowTLSCacheGC
        ComponentFlagz ComponentStatusz ConstrainedImpersonation CustomCPUCFSQuotaPeriod DRAConsumableCapacity
        DRADeviceBindingConditions DRADeviceTaints DRAExtendedResource DRAPartitionableDevices
        DRAResourceClaimGranularStatusAuthorization DeclarativeValidationBeta ExtendWebSocketsToKubelet
        InPlacePodLevelResourcesVerticalScaling InPlacePodVerticalScalingInitContainers
        MutablePodResourcesForSuspendedJobs MutableSchedulingDirectivesForSuspendedJobs MutatingAdmissionPolicy
        NodeDeclaredFeatures RelaxedServiceNameValidation ResourceHealthStatus
        ResourceHealthStatusMessage RestartAllContainersOnContainerExits ServiceCIDRStatusFieldWiping
        StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet
        StaleControllerConsistencyStatefulSet StrictIPCIDRValidation UnknownVersionInteroperabilityProxy
        UnlockWhileProcessingFIFO WatchCacheInitializationPostStartHook`,
      // Upstream enables PLEGOnDemandRelist and ReloadKubeletClientCAFile. They aren't simulated, so asking for them has to warn.
      off: `
        CRIListStreaming ControllerManagerReleaseLeaderElectionLockOnExit DRAListTypeAttributes
        DRANodeAllocatableResources DRAResourcePoolStatus DRAWorkloadResourceClaims ImageVolumeWithDigest
        ManifestBasedAdmissionControlConfig MaxUnavailableStatefulSet NativeHistograms PLEGOnDemandRelist
        PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI
        ReloadKubeletClientCAFile SchedulerAsyncAPICalls ShardedListAndWatch
        TopologyAwareWorkloadScheduling WorkloadAwarePreemption WorkloadWithJob`,
      locked: `
        CSIServiceAccountTokenSecrets DRAAdminAccess DeclarativeValidation DisableNodeKubeProxyVersion
        ExternalServiceAccountTokenSigner ImageVolume InOrderInformers KubeletFineGrainedAuthz KubeletPSI
        KubeletPodResourcesDynamicResources KubeletPodResourcesGet MutableCSINodeAllocatableCount NodeLogQuery
        ProcMountType SELinuxChangePolicy SELinuxMountReadWriteOncePod UserNamespacesSupport VolumeAttributesClass`,
      lockedOff: 'GitRepoVolumeDriver SeparateCacheWatchRPC',
      removed: `
        CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus
        InTreePluginPortworxUnregister MemoryManager ServiceTrafficDistribution StructuredAuthorizationConfiguration
        TopologyAwareHints WatchFromStorageWithoutResourceVersion`,
    },
    newFlags: {
      'kube-apiserver': 'tls-curve-preferences',
      'kube-controller-manager': 'concurrent-resourceclaim-syncs tls-curve-preferences',
      'kube-scheduler': 'tls-curve-preferences',
    },
  },
};

/** Oldest first. */
export const settingChanges = ({ version }: KubernetesRelease): readonly SettingChanges[] =>
  MINOR_VERSIONS.slice(0, MINOR_VERSIONS.indexOf(version) + 1).flatMap((minor) => CHANGES[minor] ?? []);
