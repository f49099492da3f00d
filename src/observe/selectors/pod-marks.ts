import type { PodShape } from '../model/pods.ts';

/** One mark on the map, in words: a short one for its label, a sentence for those who ask. */
export interface PodMarkText {
  readonly word: string;
  readonly means: string;
}

/** Reality: containers as the runtime of their machine has them. */
export const REAL_MARKS: Readonly<Record<PodShape, PodMarkText>> = {
  running: { word: 'running', means: 'All its containers are running.' },
  pending: { word: 'starting', means: 'Not all its containers are running yet.' },
  unready: { word: 'not Ready', means: 'Its containers are running, but the kubelet does not report it Ready.' },
  pull: { word: 'ErrImagePull', means: 'The kubelet cannot pull a container image.' },
  crash: { word: 'crashed', means: 'A container exited with an error.' },
  terminating: { word: 'stopping', means: 'Its containers were told to stop but are still running.' },
  unknown: { word: 'gone', means: 'The API still lists it, but nothing is running.' },
  done: { word: 'ended', means: 'All its containers exited successfully.' },
};

/** Belief: pods as the API has them, in the words of `kubectl get pods`. */
export const API_MARKS: Readonly<Record<PodShape, PodMarkText>> = {
  running: { word: 'Running', means: 'Its phase is Running.' },
  pending: { word: 'Pending', means: 'Its phase is Pending.' },
  unready: { word: 'not Ready', means: 'Its phase is Running, but its Ready condition is False.' },
  pull: { word: 'ErrImagePull', means: 'An image cannot be pulled. Includes ImagePullBackOff.' },
  crash: {
    word: 'crashing',
    means: 'Its phase is Failed, or a container exited with an error or is in CrashLoopBackOff.',
  },
  terminating: { word: 'Terminating', means: 'It is marked for deletion.' },
  unknown: { word: 'unknown', means: 'The control plane has not heard from the kubelet on its node.' },
  done: { word: 'Completed', means: 'Its phase is Succeeded.' },
};

export type PodMarks = typeof REAL_MARKS;

export const STAND_IN = 'stand-in';
