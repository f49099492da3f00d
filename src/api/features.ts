// Every simulated difference between releases. Other code asks `hasFeature` and never compares versions.
import { RELEASES, type KubernetesRelease, type MinorVersion } from './releases.ts';

/** The first version with each behaviour. It has the name of upstream's feature gate, if there is one. */
const FEATURES = {
  // Admission
  /** The API server mutates objects with CEL policies. */
  MutatingAdmissionPolicy: '1.36',
  /** Admission rejects a resize that exceeds the Node's allocatable resources. */
  PodResizeValidator: '1.36',
  /** The flags accept the admission plugins of PodGroups, which do nothing while their feature gates are off. */
  PodGroupAdmissionPlugins: '1.36',

  // The API
  /** Ambiguous addresses, such as 192.168.0.5/24, are errors. */
  StrictIPCIDRValidation: '1.36',
  /** A Service's name may start with a digit. */
  RelaxedServiceNameValidation: '1.36',
  /** A Service with externalIPs gets a warning. */
  ExternalIPsDeprecated: '1.36',
  /** A suspended Job's container resources can change. */
  MutablePodResourcesForSuspendedJobs: '1.36',
  /** Custom resources must fit the formats int32 and float, and an unknown format of any type gets a warning. */
  CRDNumericFormats: '1.36',
  /** Applying a custom resource's status takes no ownership of its metadata. */
  CustomStatusIgnoresMetadata: '1.36',
  /** Five DRA gates are on upstream. Their fields get the warnings in devices/warnings.ts. */
  DRABetaFields: '1.36',
  /** Writing a claim's status needs resourceclaims/binding or resourceclaims/driver. */
  DRAResourceClaimGranularStatusAuthorization: '1.36',
  /** RBAC can limit what a user may do while impersonating. */
  ConstrainedImpersonation: '1.36',
  /** The API server has /flagz and /statusz. */
  ComponentZPages: '1.36',
  /** The health endpoints have two more checks. */
  StorageAndLoopbackHealthChecks: '1.36',
  /** An audit policy can match the group "*". */
  AuditWildcardGroup: '1.36',
  /** 100 old audit logs are kept by default, and a maximum size of 0 turns rotation off. */
  AuditLogRetention: '1.36',
  /** A Node's kernel version is printed with its architecture. */
  NodeArchitectureColumn: '1.36',
  /** The default IngressClass is printed with "(default)". */
  DefaultIngressClassMarker: '1.36',
  /** Changing a StorageClass gives the usual "field is immutable". */
  StorageClassImmutableErrors: '1.36',

  // Nodes and controllers
  /** The scheduler scores how a Pod changes a node's balance, rather than the resulting balance. */
  BalancedAllocationScoresChange: '1.36',
  /** /configz includes apiVersion and kind. */
  ConfigzTypeMeta: '1.36',
  /** PodReadyToStartContainers becomes True before the images are pulled. */
  EarlySandboxReady: '1.36',
  /** Nodes declare it. Simulated streams are the same either way. */
  ExtendWebSocketsToKubelet: '1.36',
  /** ImageLocality counts image volumes. */
  ImageVolumeLocality: '1.36',
  /** spec.resources can be resized, and a Pod's status has its total resources. */
  InPlacePodLevelResourcesVerticalScaling: '1.36',
  /** Init containers can be resized while they run. */
  InPlacePodVerticalScalingInitContainers: '1.36',
  /** Suspending a Job clears its startTime, and its scheduling directives can change again. */
  MutableSchedulingDirectivesForSuspendedJobs: '1.36',
  /** Nodes list their features, and the scheduler filters by them. */
  NodeDeclaredFeatures: '1.36',
  /** The kubelet rejects a negative imageMinimumGCAge. */
  NonNegativeImageGCAge: '1.36',
  /** A restart rule can restart the whole Pod in place. */
  RestartAllContainersOnContainerExits: '1.36',
  /** The scheduler tries devices in the order of their driver, pool and ResourceSlice names. */
  SortedDevicePools: '1.36',

  // kubectl and Helm
  /** `apply --dry-run=client` merges the manifest into the live object. */
  KubectlApplyDryRunMerge: '1.36',
  /** `run` prints the output from before it attached, and a session ends by saying how to resume it. */
  KubectlAttachSession: '1.36',
  /** Words of other tools, such as `ls` and `inspect`, get a suggestion. */
  KubectlCommandSuggestions: '1.36',
  /** The error for a wrong container name lists the Pod's containers. */
  KubectlContainerChoices: '1.36',
  /** `debug` defaults to the general profile. */
  KubectlDebugGeneralProfile: '1.36',
  /** `describe` adds time zones, appProtocol and ResourceSlices, keeps acronyms, and drops the kube-proxy version. */
  KubectlDescribeFields: '1.36',
  /** `describe` shows events only for a single object. */
  KubectlDescribeSingleEvents: '1.36',
  /** `attach` and `run` have `--detach-keys`. */
  KubectlDetachKeys: '1.36',
  /** `diff` has `--show-secrets`. */
  KubectlDiffShowSecrets: '1.36',
  /** `drain` no longer says "cannot delete" twice. */
  KubectlDrainMessage: '1.36',
  /** `explain` prints externalDocs. */
  KubectlExplainExternalDocs: '1.36',
  /** `explain` has `-R`. */
  KubectlExplainShorthand: '1.36',
  /** `alpha kuberc` becomes `kuberc`, and `--overwrite` keeps what the command leaves out. */
  KubectlKubercBeta: '1.36',
  /** `label` says "modified" when it both adds and removes. */
  KubectlLabelModified: '1.36',
  /** `logs -f` waits for the container to start. */
  KubectlLogsRetry: '1.36',
  /** `scale -o` prints the new replica count. */
  KubectlScaleOutput: '1.36',
  /** `rollout undo` warns about objects that `apply` manages. */
  KubectlUndoWarning: '1.36',
  /** `wait` takes `--for` several times. */
  KubectlWaitConditions: '1.36',
  /** The targets of replacements are regular expressions. */
  KustomizeReplacementPatterns: '1.36',
  /** A replacement can reach into a string of JSON or YAML, which is rejected as not simulated. */
  KustomizeStructuredReplacements: '1.36',
  /** A null in a chart's own values.yaml is left out of `.Values`. */
  HelmDropsNullDefaults: '1.36',
  /** Errors about dependencies, version constraints and server-side apply are reworded. */
  HelmErrorTexts: '1.36',
  /** A template's last document keeps its trailing whitespace. */
  HelmKeepsTrailingSpace: '1.36',
  /** Templates have `mustToToml`. */
  HelmMustToToml: '1.36',

  // kubeadm
  /** kube-controller-manager's manifest no longer mounts the FlexVolume folder. */
  KubeadmFlexVolumeRemoved: '1.36',
  /** The API server's kubelet client is bound to system:kubelet-api-admin instead of being a cluster admin. */
  KubeadmKubeletAPIAdmin: '1.36',
  /** An upgrade's health check Job gets 60 s instead of 15 s. */
  KubeadmLongerHealthCheck: '1.36',
  /** join and upgrade keep trying to read kubeadm-config for a minute. */
  KubeadmConfigRetry: '1.36',
  /** extraArgs follow kubeadm's sorted flags in the user's order. */
  KubeadmOrderedExtraArgs: '1.36',
  /** init calls its own API server, so the load balancer needn't work yet. */
  KubeadmInitLocalEndpoint: '1.36',
  /** `config validate` has --allow-deprecated-api. */
  KubeadmAllowDeprecatedAPI: '1.36',
  /** `join --v=1` logs the discovered CA, which isn't simulated. */
  KubeadmLogsDiscoveredCA: '1.36',
} as const satisfies Record<string, MinorVersion>;

export type Feature = keyof typeof FEATURES;

export const hasFeature = (release: KubernetesRelease, feature: Feature): boolean =>
  release.minor >= RELEASES[FEATURES[feature]].minor;
