import { podTable } from '../../../api/kinds/pod/table.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { answerOfPod } from '../../../explain/answers/pod.ts';
import { reportOf } from '../../../observe/diagnosis/pod-report.ts';
import { MAX_LIFECYCLE_ENTRIES, type LifecycleEntry } from '../../../observe/model/pod-lifecycles.ts';
import { lightNodeText } from '../../../contracts/light-node.ts';
import { isLight } from '../../../observe/model/light-nodes.ts';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import { hostOf } from '../../../observe/model/world.ts';
import { machineOfPod } from '../../../observe/model/node-names.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';
import { nameIn, PREFIX, readAs } from '../../../observe/store/stored.ts';
import { parseTime } from '../../../lib/time.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { PodStepNote } from '../../../contracts/notes/node.ts';
import { oldest } from '../../stores/journal.ts';
import { lastVersion } from '../parts/pods.ts';
import { MAX_SUBJECTS, type Records, type Step, type Story, type Subject } from '../parts/story.ts';
import { captionOf } from './captions.ts';

export interface NodeStep extends Step {
  /** The Pod's lifecycle up to this step. */
  readonly entries: readonly LifecycleEntry[];
  readonly current?: LifecycleEntry;
}

export interface PodSubject extends Subject {
  readonly path: string;
  readonly node: string;
  /** When it was created, or deleted. */
  readonly at: Micros;
  /** Undefined: it is gone from the API. */
  readonly pod?: Partial<Pod>;
}

export interface NodeStory extends Story<NodeStep> {
  readonly subject: PodSubject | undefined;
  readonly pod?: Partial<Pod>;
  readonly neighbours: readonly PodSubject[];
  /** The start of the lifecycle is no longer on record. */
  readonly isTruncated?: boolean;
}

/** `id` is a Pod's uid, or a node's name for its latest Pod. */
export function nodeStory(records: Records, id: string | undefined): NodeStory {
  const { world, history, journal, epoch } = records;
  const pods = podSubjects(records);
  const subjects = pods.slice(0, MAX_SUBJECTS);
  const subject = pods.find((other) => id === undefined || other.id === id || other.node === id);
  const pod = subject && lastVersion(records, subject);
  const host = subject?.node ?? id ?? '';
  if (isLight(world, host)) {
    const steps = [{ title: 'There is no runtime to show.', text: lightNodeText(host), entries: [] }];
    return { subjects, subject: undefined, neighbours: [], steps };
  }
  if (subject === undefined || pod === undefined) {
    const text =
      id === undefined
        ? 'Try kubectl run web --image=nginx.'
        : 'It has no node at this moment, or its history has been dropped.';
    return {
      subjects,
      subject: undefined,
      neighbours: [],
      steps: [{ title: 'There is no Pod to show.', text, entries: [] }],
    };
  }
  const entries = history.lifecycles.get(runtimeUid(pod)) ?? [];
  const steps = entries
    .map((current, index): NodeStep => ({
      ...captionOf(current),
      at: current.at,
      current,
      entries: entries.slice(0, index + 1),
    }))
    .filter(({ at = 0 }) => at >= oldest(journal));
  const isTruncated = entries.length === MAX_LIFECYCLE_ENTRIES || steps.length < entries.length;
  const stored = subject.pod && world.pods.get(PREFIX.pods + subject.path);
  const name = nameIn(subject.path);
  const answer = stored && answerOfPod(world, history, stored, epoch);
  steps.push(
    answer
      ? { title: `${name}: ${statusOf(pod)}.`, text: answer.says, failed: answer.bad, entries }
      : { title: `${name} has been deleted.`, text: 'Step back to see how it ended.', entries },
  );
  const neighbours = pods.filter(({ node }) => node === subject.node);
  return { subjects, subject, pod, steps, neighbours, isTruncated };
}

/** The kubelet's calls to the runtime, in the order in which it made them. A failure takes the place of its call. */
export function callsOf(entries: readonly LifecycleEntry[]): Extract<LifecycleEntry, PodStepNote>[] {
  return entries
    .filter((entry) => entry.type === 'pod.step')
    .filter(({ step }) => step !== 'back-off' && step !== 'preStop')
    .filter((call, index, all) => call.error ?? (!all[index + 1]?.error || all[index + 1]?.step !== call.step));
}

/** The STATUS and READY columns of `kubectl get pods`. */
export function statusOf({ metadata, spec, status = {} }: Partial<Pod>): string {
  if (metadata === undefined || spec === undefined) return '';
  const [, ready, reason] = podTable.cells({ apiVersion: 'v1', kind: 'Pod', metadata, spec, status }, 0);
  return `${reason}, ${ready} Ready`;
}

/** Users' Pods first, then those that aren't Ready, then the latest. */
function podSubjects({ world, history, epoch }: Records): PodSubject[] {
  const subjects = new Map<string, Omit<PodSubject, 'label'>>();
  for (const [id, entries] of history.lifecycles) {
    const last = entries.at(-1);
    if (last) subjects.set(id, { id, path: last.pod, node: hostOf(last.source), at: last.at });
  }
  for (const stored of world.pods.values()) {
    const pod = readAs('pods', stored);
    const { uid: id = '', deletionTimestamp = '', deletionGracePeriodSeconds = 0 } = pod.metadata ?? {};
    const deadline = parseTime(deletionTimestamp);
    const at =
      deadline === undefined ? stored.createdAt : deadline - epoch - Number(deletionGracePeriodSeconds) * SECOND;
    if (pod.spec?.nodeName)
      subjects.set(runtimeUid(pod), {
        id,
        path: stored.key.slice(PREFIX.pods.length),
        node: machineOfPod(world, pod),
        at,
        pod,
      });
  }
  return [...subjects.values()]
    .map((subject) => {
      const isSettled =
        subject.pod === undefined || ['ready', 'succeeded', 'failed'].includes(reportOf(subject.pod).kind);
      const rank = 2 * Number(isSystem(subject.path.slice(0, subject.path.indexOf('/')))) + Number(isSettled);
      return { ...subject, rank, label: `${nameIn(subject.path)} on ${subject.node}` };
    })
    .sort((a, b) => a.rank - b.rank || b.at - a.at);
}
