import type { PodShape, PodView } from '../model/pods.ts';

/** One mark on the map, in words: a short one for the legend, a sentence for those who ask. */
export interface PodMarkText {
  readonly word: string;
  readonly means: string;
}

/** Reality: containers as the runtime of their machine has them. */
export const REAL_MARKS: Readonly<Record<PodShape, PodMarkText>> = {
  running: { word: 'running', means: 'All its containers run.' },
  pending: { word: 'starting', means: 'Not all its containers run yet.' },
  unready: { word: 'not Ready', means: 'All its containers run, but its kubelet does not report it Ready.' },
  pull: { word: 'pull failed', means: 'Its kubelet cannot pull the image of a container.' },
  crash: { word: 'crashed', means: 'A container ended with an error.' },
  terminating: { word: 'stopping', means: 'The runtime has asked its containers to end, and they still run.' },
  unknown: { word: 'gone', means: 'The API still lists it, but nothing of it runs.' },
  done: { word: 'ended', means: 'All its containers ended without an error.' },
};

/** Belief: pods as the API has them, in the words of `kubectl get pods`. */
export const API_MARKS: Readonly<Record<PodShape, PodMarkText>> = {
  running: { word: 'Running', means: 'Its phase is Running.' },
  pending: { word: 'Pending', means: 'Its phase is Pending.' },
  unready: { word: 'not Ready', means: 'Its phase is Running, and its Ready condition is False.' },
  pull: { word: 'pull failed', means: 'A container waits for an image that cannot be pulled.' },
  crash: {
    word: 'crashing',
    means: 'Its phase is Failed, or a container ended with an error or waits in CrashLoopBackOff.',
  },
  terminating: { word: 'Terminating', means: 'It is marked for deletion.' },
  unknown: { word: 'unknown', means: 'The control plane has not heard from the kubelet of its node.' },
  done: { word: 'Completed', means: 'Its phase is Succeeded.' },
};

export type PodMarks = typeof REAL_MARKS;

/** All shapes, the most alarming first. */
export const SHAPES: readonly PodShape[] = [
  'crash',
  'pull',
  'unknown',
  'unready',
  'terminating',
  'pending',
  'done',
  'running',
];

export const STAND_IN = 'stand-in';

/** The words for pods that do not simply run: `crashed` if it is true of all, else `2 crashed, 1 starting`. */
export function wordsOf(pods: readonly PodView[], marks: PodMarks): string {
  const counts = SHAPES.filter((shape) => shape !== 'running').map(
    (shape) => [marks[shape].word, pods.filter((pod) => pod.shape === shape).length] as const,
  );
  return [...counts, [STAND_IN, pods.filter((pod) => pod.standIn).length] as const]
    .flatMap(([word, count]) => (count === 0 ? [] : count === pods.length ? word : `${count} ${word}`))
    .join(', ');
}
