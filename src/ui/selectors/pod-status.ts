// Labels a Pod with the STATUS that `kubectl get pods` prints.
import { podTable } from '../../api/kinds/pod/table.ts';
import type { Pod } from '../../api/types.gen.ts';
import { reportOf, type PodReport } from '../../observe/diagnosis/pod-report.ts';
import { samePods, type PodShape, type PodView } from '../../observe/model/pods.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import type { PodMarks } from '../../observe/selectors/pod-marks.ts';
import { readAs } from '../../observe/store/stored.ts';

export interface ShownPod extends PodView {
  /** See `statusFor`. */
  readonly status?: string | undefined;
}

const STATUS_COLUMN = podTable.columns.findIndex(({ name }) => name === 'Status');

export function kubectlStatus(pod: Partial<Pod>): string {
  return pod.metadata === undefined ? '' : String(podTable.cells(pod as Pod, 0)[STATUS_COLUMN]);
}

/** The API reports that are consistent with each shape. kubectl has no status for a Pod that is unready or lost. */
const CONSISTENT: Partial<Record<PodShape, readonly PodReport['kind'][]>> = {
  pending: ['unscheduled', 'starting', 'bad-config', 'cannot-start', 'terminating'],
  pull: ['no-image', 'terminating'],
  crash: ['crashed', 'out-of-memory', 'cannot-start', 'failed', 'terminating'],
  terminating: ['terminating'],
  done: ['succeeded', 'crashed', 'terminating'],
};

/** kubectl's status, unless the API lags behind the machine and would contradict the shape. */
export function statusFor(shape: PodShape, pod: Partial<Pod>): string | undefined {
  if (!CONSISTENT[shape]?.includes(reportOf(pod).kind)) return undefined;
  return kubectlStatus(pod) || undefined;
}

/** Whether the status can change while the shape stays the same. */
export const hasStatus = ({ shape }: PodView): boolean => shape in CONSISTENT;

const SYMPTOM = /^(Init:)?(ContainerCreating|PodInitializing|CrashLoopBackOff|Terminating|\d+\/\d+)$/;

/** Hides a status such as OOMKilled, which names the cause that an exercise asks the learner to find. */
export function symptomOf(shape: PodShape, status: string): string {
  if (SYMPTOM.test(status)) return status;
  return shape === 'pending' ? 'Pending' : shape === 'crash' ? 'Error' : status;
}

export function withStatus(view: PodView, stored: StoredObject | undefined, isVeiled: boolean): ShownPod {
  const status = stored && statusFor(view.shape, readAs('pods', stored));
  return status === undefined ? view : { ...view, status: isVeiled ? symptomOf(view.shape, status) : status };
}

export function sameShownPods(a: readonly ShownPod[], b: readonly ShownPod[]): boolean {
  return samePods(a, b) && a.every(({ status }, i) => status === b[i]?.status);
}

/** Used when the API has no consistent status. A stopping container is not always a Terminating Pod, so it has none. */
const DEFAULTS: Partial<Record<PodShape, string>> = {
  running: 'Running',
  pull: 'ErrImagePull',
  crash: 'Error',
  done: 'Completed',
};

export function statusText({ shape, status }: Pick<ShownPod, 'shape' | 'status'>, marks: PodMarks): string {
  return status ?? DEFAULTS[shape] ?? marks[shape].word;
}

export function countStatuses(pods: readonly ShownPod[], marks: PodMarks): [string, number][] {
  const counts = new Map<string, number>();
  for (const pod of pods) {
    const text = statusText(pod, marks);
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return [...counts];
}

/** Splits `CrashLoopBackOff` at the places where it can be wrapped or cut. */
export const statusParts = (text: string): string[] => text.split(/(?<=[a-z:])(?=[A-Z])(?!Off)/);
