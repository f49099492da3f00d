// Which of a workload's Pods kubectl prefers. Models pkg/util/podutils of kubectl.
import { compareStrings } from '../../lib/order.ts';
import { list, num, str } from './object.ts';
import type { Obj } from './server.ts';

/** Negative: the first Pod is preferred. */
type PodOrder = (a: Obj, b: Obj) => number;

const higher =
  (rank: (pod: Obj) => number | boolean): PodOrder =>
  (a, b) =>
    Number(rank(b)) - Number(rank(a));

const earlier =
  (timeOf: (pod: Obj) => string): PodOrder =>
  (a, b) =>
    compareStrings(timeOf(a), timeOf(b));

const inTurn =
  (...orders: readonly PodOrder[]): PodOrder =>
  (a, b) =>
    orders.map((order) => order(a, b)).find((result) => result !== 0) ?? 0;

const readyCondition = (pod: Obj): Obj | undefined =>
  list(pod, 'status', 'conditions').find((each) => str(each, 'type') === 'Ready' && str(each, 'status') === 'True');
const phase = (pod: Obj): string => str(pod, 'status', 'phase');
const deletedAt = (pod: Obj): string => str(pod, 'metadata', 'deletionTimestamp');
const restarts = (pod: Obj): number =>
  Math.max(0, ...list(pod, 'status', 'containerStatuses').map((status) => num(status, 'restartCount') ?? 0));

const assigned = higher((pod) => str(pod, 'spec', 'nodeName') !== '');
const ready = higher((pod) => readyCondition(pod) !== undefined);
const readyLonger = earlier((pod) => str(readyCondition(pod) ?? {}, 'lastTransitionTime'));
const older = earlier((pod) => str(pod, 'metadata', 'creationTimestamp'));

/** For exec, attach and port-forward: the reverse of ActivePods. */
export const byActivity = inTurn(
  assigned,
  higher((pod) => ['Unknown', 'Running'].indexOf(phase(pod))),
  ready,
  higher((pod) => deletedAt(pod) === ''),
  (a, b) => compareStrings(deletedAt(b), deletedAt(a)),
  readyLonger,
  higher((pod) => -restarts(pod)),
  older,
);

/** ByLogging wants the longest log, so it does choose a terminating Pod, and it counts a finished one as running. */
export const byLogging = inTurn(
  assigned,
  higher((pod) => -['Unknown', 'Pending'].indexOf(phase(pod))),
  ready,
  readyLonger,
  higher(restarts),
  older,
);
