import { reportOf, statusesOf } from '../observe/diagnosis/pod-report.ts';
import { isConditionTrue } from '../api/conditions.ts';
import type { DaemonSetStatus, DeploymentStatus, IngressStatus, JobStatus, ObjectMeta } from '../api/types.gen.ts';
import { withoutGeneratedEnds } from '../observe/generated-names.ts';
import { readyOf } from '../observe/notices/endpoints.ts';
import { nameIn, objectOf, PREFIX, readAs, type Objects, type Stored } from '../observe/store/stored.ts';

/** A bad state, and its words without a full stop. */
export interface Symptom {
  /** Tells the symptoms of one subject apart. Absent: the subject's main symptom. */
  readonly kind?: string;
  /** `worker-2 is NotReady` */
  readonly says: string;
  /** `worker-2 would be Ready` */
  readonly otherwise: string;
}

/** Undefined stands for a subject that is well. */
export function isSameSymptom(a: Symptom | undefined, b: Symptom | undefined): boolean {
  return a === undefined || b === undefined ? a === b : a.kind === b.kind;
}

/** The fields in which workloads, claims and some other kinds report their state. */
interface Reporting {
  readonly metadata: ObjectMeta;
  readonly spec: { readonly replicas?: number };
  readonly status: Partial<DaemonSetStatus & DeploymentStatus & IngressStatus> &
    Pick<JobStatus, 'failed'> & { readonly phase?: string; readonly disruptionsAllowed?: number };
}

const GENERATING = [PREFIX.pods, PREFIX.replicasets, PREFIX.jobs];

/** The key without generated suffixes. All pods of a workload have the same one, in every run. */
export function familyOf(key: string): string {
  return GENERATING.some((prefix) => key.startsWith(prefix)) ? withoutGeneratedEnds(key) : key;
}

/** Undefined: the object is well. */
export function symptomOf(cluster: Objects, stored: Stored): Symptom | undefined {
  try {
    return symptomByKind(cluster, stored);
  } catch (error) {
    // With etcdctl, users can store JSON of any shape under an object's key.
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

function symptomByKind(cluster: Objects, stored: Stored): Symptom | undefined {
  const name = nameIn(familyOf(stored.key));
  const { metadata, spec, status = {} } = objectOf(stored) as Partial<Reporting>;
  const when = (
    isBad: boolean,
    subject: string,
    is: string,
    otherwise: string,
    kind = 'unwell',
  ): Symptom | undefined =>
    isBad ? { kind, says: `${subject} ${is}`, otherwise: `${subject} would ${otherwise}` } : undefined;
  const lacksPods = (kind: string, ready = 0, wanted = spec?.replicas ?? 1): Symptom | undefined =>
    when(ready < wanted, `${kind} ${name}`, 'has too few Ready Pods', 'have enough Ready Pods') ??
    when(
      (status.replicas ?? 0) > wanted,
      `${kind} ${name}`,
      'has not replaced its old Pods',
      'be up to date',
      'outdated',
    );
  const resource = stored.key.split('/')[2];
  if (resource === 'pods') return symptomOfPod(stored, name);
  if (metadata?.deletionTimestamp !== undefined)
    return when(true, name, 'is Terminating', 'not be Terminating', 'terminating');
  switch (resource) {
    case 'minions':
      return when(!isConditionTrue(status.conditions, 'Ready'), name, 'is NotReady', 'be Ready');
    case 'services':
      return symptomOfService(cluster, stored, name);
    case 'deployments':
      return lacksPods('Deployment', status.readyReplicas);
    case 'replicasets':
      return lacksPods('ReplicaSet', status.readyReplicas);
    case 'statefulsets':
      return lacksPods('StatefulSet', status.readyReplicas);
    case 'controllers':
      return lacksPods('ReplicationController', status.readyReplicas);
    case 'daemonsets':
      return lacksPods('DaemonSet', status.numberReady, status.desiredNumberScheduled ?? 0);
    case 'jobs': {
      const fails = (status.failed ?? 0) > 0 || isConditionTrue(status.conditions, 'Failed');
      return when(
        fails && !isConditionTrue(status.conditions, 'Complete'),
        `Job ${name}`,
        'is failing',
        'not be failing',
      );
    }
    case 'persistentvolumeclaims':
      return when(status.phase !== 'Bound', `PersistentVolumeClaim ${name}`, 'is not bound', 'be bound');
    case 'ingress':
      return when(!status.loadBalancer?.ingress?.length, `Ingress ${name}`, 'has no address', 'have an address');
    case 'poddisruptionbudgets':
      return when(
        !status.disruptionsAllowed,
        `PodDisruptionBudget ${name}`,
        'allows no evictions',
        'allow an eviction',
      );
    case 'horizontalpodautoscalers':
      return when(
        !isConditionTrue(status.conditions, 'ScalingActive'),
        `HorizontalPodAutoscaler ${name}`,
        'is inactive',
        'be active',
      );
    default:
      return undefined;
  }
}

function symptomOfPod(stored: Stored, name: string): Symptom | undefined {
  const pod = readAs('pods', stored);
  const { kind } = reportOf(pod);
  const isOne = name === nameIn(stored.key);
  const told = (is: string, would: string, symptom: string = kind): Symptom => ({
    kind: symptom,
    says: isOne ? `Pod ${name} ${is}` : `one of the ${name} Pods ${is}`,
    otherwise: isOne ? `Pod ${name} would not ${would}` : `no ${name} Pod would ${would}`,
  });
  if (kind === 'succeeded' || kind === 'ready') return undefined;
  if (kind === 'terminating') return told('is Terminating', 'be Terminating');
  if (kind === 'failed') return told('has failed', 'have failed');
  if (kind === 'unscheduled') return told('is waiting to be scheduled', 'be waiting to be scheduled');
  if (kind === 'no-image') return told('cannot pull its image', 'fail to pull its image');
  if (statusesOf(pod).some(({ restartCount }) => restartCount > 0))
    return told('is restarting', 'be restarting', 'restarts');
  return told('is not Ready', 'be unready', 'not-ready');
}

function symptomOfService(cluster: Objects, stored: Stored, name: string): Symptom | undefined {
  const { spec, status } = readAs('services', stored);
  const { selector = {}, type } = spec ?? {};
  const told = (is: string, would: string, kind: string): Symptom => ({
    kind,
    says: `Service ${name} ${is}`,
    otherwise: `Service ${name} would ${would}`,
  });
  if (Object.keys(selector).length > 0 && type !== 'ExternalName' && readyOf(cluster, stored.key) === 0)
    return told('has no endpoints', 'have endpoints', 'no-endpoints');
  if (type === 'LoadBalancer' && !status?.loadBalancer?.ingress?.length)
    return told('has no external IP', 'have an external IP', 'no-address');
  return undefined;
}
