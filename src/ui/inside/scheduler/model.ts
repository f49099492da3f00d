import type { Pod } from '../../../api/types.gen.ts';
import { colourOf, revisionOf } from '../../../observe/model/colours.ts';
import { objectAt, type Observed } from '../../../observe/model/writes.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';
import { nameIn, PREFIX, readAs } from '../../../observe/store/stored.ts';
import type { Micros } from '../../../sim/env.ts';
import { instancesOf, leaseWaitText } from '../parts/outage.ts';
import { lastVersion } from '../parts/pods.ts';
import { MAX_SUBJECTS, type Story, type Subject } from '../parts/story.ts';
import { cycleSteps, type SchedulerStep } from './steps.ts';

export const PROGRAM = 'kube-scheduler';

export interface PodSubject extends Subject {
  /** `namespace/name` */
  readonly path: string;
  readonly at: Micros;
  /** Set while the Pod exists and has no node. */
  readonly queue?: 'Waiting' | 'Unschedulable' | 'Gated';
}

export interface SchedulerStory extends Story<SchedulerStep> {
  readonly pending: readonly PodSubject[];
  readonly pod: Partial<Pod> | undefined;
  readonly colour: number;
  /** What limits the Pod's placement, apart from its requests. */
  readonly constraints: readonly string[];
}

export function schedulerStory(records: Observed, uid: string | undefined): SchedulerStory {
  const { world, history } = records;
  const pods = podSubjects(records);
  const subject = uid === undefined ? pods[0] : pods.find(({ id }) => id === uid);
  const pod = subject && lastVersion(records, subject);
  const cycles = history.schedules.get(subject?.id ?? '') ?? [];
  return {
    subjects: pods.slice(0, MAX_SUBJECTS),
    subject,
    steps:
      pod && cycles.length > 0
        ? cycleSteps(records, pod, cycles)
        : [{ stage: 'queue', ...withoutCycle(pod, uid, world) }],
    pending: pods.filter(({ queue }) => queue !== undefined),
    pod,
    colour: colourOf(world, revisionOf(pod ?? {})),
    constraints: pod ? constraintsOf(records, pod, cycles.at(-1)?.at ?? world.now) : [],
  };
}

/** Users' Pods first, and among them the latest news first. */
function podSubjects({ world, history }: Observed): PodSubject[] {
  const subjects = new Map<string, PodSubject>();
  for (const [id, cycles] of history.schedules) {
    const last = cycles.at(-1);
    // A Pod that never got a node is only of interest while it exists.
    if (last?.node !== undefined)
      subjects.set(id, {
        id,
        path: last.pod,
        label: `${nameIn(last.pod)} → ${last.node}`,
        at: last.at,
      });
  }
  for (const stored of world.pods.values()) {
    const { metadata: { uid: id = '', name = '' } = {}, spec, status } = readAs('pods', stored);
    if (subjects.has(id)) continue;
    const path = stored.key.slice(PREFIX.pods.length);
    const cycles = history.schedules.get(id) ?? [];
    const untried = spec?.schedulingGates?.length ? 'Gated' : 'Waiting';
    const queue = cycles.length > 0 ? 'Unschedulable' : untried;
    // While a preemptor waits, its victims' replacements mustn't push it off the screen.
    const at = status?.nominatedNodeName ? world.now + 1 : (cycles[0]?.at ?? stored.createdAt);
    if (spec?.nodeName) subjects.set(id, { id, path, label: name, at: 0 });
    else
      subjects.set(id, {
        id,
        path,
        queue,
        label: `${name} (Pending)`,
        at,
      });
  }
  const isSystemPod = ({ path }: PodSubject): number => Number(isSystem(path.slice(0, path.indexOf('/'))));
  return [...subjects.values()].reverse().sort((a, b) => isSystemPod(a) - isSystemPod(b) || b.at - a.at);
}

function withoutCycle(
  pod: Partial<Pod> | undefined,
  uid: string | undefined,
  world: Observed['world'],
): Omit<SchedulerStep, 'stage'> {
  if (pod === undefined)
    return uid === undefined
      ? { title: 'No Pod has been scheduled yet.', text: 'Try kubectl run web --image=nginx.' }
      : {
          title: 'This Pod is not on record.',
          text: 'It doesn’t exist at this moment, or its history has been dropped.',
        };
  const { nodeName, schedulingGates = [], schedulerName } = pod.spec ?? {};
  const name = pod.metadata?.name;
  if (nodeName)
    return {
      title: `No scheduling cycle is on record for ${name}.`,
      text: `Either it got its nodeName without kube-scheduler, as a static Pod does, or that history has been dropped.`,
    };
  if (schedulingGates[0])
    return {
      title: `${name} is gated.`,
      text: `The scheduler skips it until the scheduling gate ${schedulingGates[0].name} is removed.`,
    };
  if (schedulerName !== 'default-scheduler')
    return {
      title: `${name} is waiting for the scheduler ${schedulerName}.`,
      text: 'The default scheduler ignores Pods that ask for a different scheduler.',
    };
  const title = `${name} is waiting for the scheduler.`;
  const instances = instancesOf(world, PROGRAM);
  const leader = instances.find(({ role }) => role === 'leader');
  if (instances.some(({ role, outage }) => role && !outage))
    return { title, text: 'No scheduling cycle is on record for it yet.' };
  if (instances.every(({ outage }) => outage))
    return {
      title,
      failed: true,
      text: 'No scheduler is working, so new Pods stay Pending. Running Pods are not affected.',
    };
  const problem = leader
    ? `The leader on ${leader.host} is ${leader.outage}`
    : (leaseWaitText(world, PROGRAM) ?? 'No running scheduler holds the Lease');
  return { title, failed: true, text: `${problem}. A standby does nothing until it acquires the Lease.` };
}

function constraintsOf(records: Observed, { metadata, spec }: Partial<Pod>, at: Micros): string[] {
  const volumes = (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) => {
    if (persistentVolumeClaim === undefined) return [];
    const { claimName } = persistentVolumeClaim;
    const claim = objectAt(records, 'persistentvolumeclaims', `${metadata?.namespace}/${claimName}`, at);
    const volume = objectAt(records, 'persistentvolumes', claim?.spec?.volumeName ?? '', at);
    const rules = (volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).flatMap(
      (term) => term.matchExpressions ?? [],
    );
    const places = rules.flatMap(({ operator, values = [] }) => (operator === 'In' ? values : []));
    return `PVC ${claimName}${places.length > 0 ? `: its volume is in ${places.join(', ')}` : ''}`;
  });
  const selectors = Object.entries(spec?.nodeSelector ?? {}).map(([key, value]) => `nodeSelector ${key}=${value}`);
  return [...(spec?.priority ? [`priority ${spec.priority}`] : []), ...selectors, ...volumes];
}
