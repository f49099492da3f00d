// The only fields of a user's cluster that enter a run.
import { fieldOf, type Shape } from '../api/schema.ts';
import { isObject, type JsonObject } from '../lib/json.ts';

const WORKLOAD = 'replicas selector template minReadySeconds';
const TERMS = 'requiredDuringSchedulingIgnoredDuringExecution preferredDuringSchedulingIgnoredDuringExecution';

/** Fields by the name of their type in the API's schema. A type without a row, such as that of `emptyDir`, keeps no fields. */
const ALLOWED: Readonly<Record<string, string>> = {
  ObjectMeta: 'name namespace labels ownerReferences creationTimestamp',
  OwnerReference: 'apiVersion kind name controller',
  LabelSelector: 'matchLabels matchExpressions',
  LabelSelectorRequirement: 'key operator values',

  Namespace: 'metadata',
  Node: 'metadata spec status',
  NodeSpec: 'taints unschedulable',
  Taint: 'key value effect',
  NodeStatus: 'capacity allocatable conditions',
  NodeCondition: 'type status',

  Pod: 'metadata spec status',
  PodSpec: `nodeName containers initContainers resources overhead runtimeClassName hostNetwork volumes nodeSelector affinity
    topologySpreadConstraints tolerations priority priorityClassName preemptionPolicy schedulingGates restartPolicy
    terminationGracePeriodSeconds`,
  Container: 'name image resources ports restartPolicy startupProbe readinessProbe',
  Probe: 'initialDelaySeconds periodSeconds successThreshold',
  ContainerPort: 'containerPort hostPort hostIP protocol',
  ResourceRequirements: 'requests limits',
  Volume: 'name emptyDir persistentVolumeClaim ephemeral',
  PersistentVolumeClaimVolumeSource: 'claimName',
  EphemeralVolumeSource: 'volumeClaimTemplate',
  PersistentVolumeClaimTemplate: 'spec',
  Affinity: 'nodeAffinity podAffinity podAntiAffinity',
  NodeAffinity: TERMS,
  PreferredSchedulingTerm: 'weight preference',
  NodeSelector: 'nodeSelectorTerms',
  NodeSelectorTerm: 'matchExpressions matchFields',
  NodeSelectorRequirement: 'key operator values',
  PodAffinity: TERMS,
  PodAntiAffinity: TERMS,
  WeightedPodAffinityTerm: 'weight podAffinityTerm',
  PodAffinityTerm: 'labelSelector topologyKey namespaces namespaceSelector matchLabelKeys mismatchLabelKeys',
  TopologySpreadConstraint: `labelSelector topologyKey maxSkew whenUnsatisfiable minDomains nodeAffinityPolicy nodeTaintsPolicy
    matchLabelKeys`,
  Toleration: 'key operator value effect tolerationSeconds',
  PodSchedulingGate: 'name',
  PodStatus: 'phase conditions',
  PodCondition: 'type status',

  PodTemplateSpec: 'metadata spec',
  Deployment: 'metadata spec',
  DeploymentSpec: `${WORKLOAD} strategy paused`,
  DeploymentStrategy: 'type rollingUpdate',
  RollingUpdateDeployment: 'maxSurge maxUnavailable',
  ReplicaSet: 'metadata spec',
  ReplicaSetSpec: WORKLOAD,
  ReplicationController: 'metadata spec',
  ReplicationControllerSpec: WORKLOAD,
  StatefulSet: 'metadata spec status',
  StatefulSetSpec: `${WORKLOAD} serviceName podManagementPolicy ordinals volumeClaimTemplates`,
  StatefulSetOrdinals: 'start',
  StatefulSetStatus: 'updateRevision',
  DaemonSet: 'metadata spec',
  DaemonSetSpec: 'selector template minReadySeconds',

  PodDisruptionBudget: 'metadata spec status',
  PodDisruptionBudgetSpec: 'selector minAvailable maxUnavailable unhealthyPodEvictionPolicy',
  PodDisruptionBudgetStatus: 'currentHealthy desiredHealthy disruptionsAllowed expectedPods',
  PriorityClass: 'metadata value globalDefault preemptionPolicy',
  RuntimeClass: 'metadata handler overhead scheduling',
  Overhead: 'podFixed',
  Scheduling: 'nodeSelector tolerations',

  PersistentVolumeClaim: 'metadata spec',
  PersistentVolumeClaimSpec: 'accessModes resources selector storageClassName volumeMode volumeName',
  VolumeResourceRequirements: 'requests',
  PersistentVolume: 'metadata spec',
  PersistentVolumeSpec: 'accessModes capacity claimRef nodeAffinity storageClassName volumeMode',
  ObjectReference: 'namespace name',
  VolumeNodeAffinity: 'required',
  StorageClass: 'metadata provisioner volumeBindingMode allowedTopologies',
  TopologySelectorTerm: 'matchLabelExpressions',
  TopologySelectorLabelRequirement: 'key values',
};

const NAMES = new Map(Object.entries(ALLOWED).map(([type, names]) => [type, names.split(/\s+/)]));

/** Copies the allowed fields. A value of the wrong type is left for the decoder to reject. */
export function allowedFields(type: string, object: Readonly<Record<string, unknown>>): JsonObject {
  const kept: Record<string, unknown> = {};
  for (const name of NAMES.get(type) ?? []) {
    const shape = fieldOf(type, name)?.shape;
    if (shape !== undefined && object[name] !== undefined) kept[name] = allowedValue(shape, object[name]);
  }
  // Only a probe's timing matters, but it needs a handler to be valid.
  if (type === 'Probe') kept['exec'] = { command: ['not-simulated'] };
  // Without its source, a volume of another type would default to an emptyDir, which blocks a drain.
  if (Array.isArray(kept['volumes']))
    kept['volumes'] = kept['volumes'].filter((volume) => isObject(volume) && Object.keys(volume).length > 1);
  return kept as JsonObject;
}

function allowedValue(shape: Shape, value: unknown): unknown {
  if (shape.form === 'struct' && isObject(value)) return allowedFields(shape.type, value);
  if (shape.form === 'list' && Array.isArray(value)) return value.map((item) => allowedValue(shape.of, item));
  return value;
}
