// The tour's predictions. Each is asked before its stop, and a later slide carries the run's answer.
import { lostNode } from '../../explain/faults/lost-node.ts';
import type { Records } from '../inside/parts/story.ts';
import { guessText, type Guess, type Question } from '../lessons/question.ts';
import { applyStep, deadWorker, lastFaultAt, troubledVisits } from './evidence.ts';
import type { Answer, Slide } from './stop.ts';

export interface Prediction {
  /** The scene that asks the question. */
  readonly ask: () => Slide[];
  /** Undefined: none of the options describes this run. */
  readonly answer: (facts: Records) => Answer | undefined;
}

const INSTRUCTIONS =
  'Choose an answer, and the next steps will show what really happens. You can also skip the question.';

function prediction(
  name: string,
  text: string,
  labels: Readonly<Record<string, string>>,
  observe: (facts: Records) => string | undefined,
): Prediction {
  const options = Object.entries(labels).map(([id, label]) => ({ id, label }));
  const question: Question = { id: `architecture/${name}`, kind: 'choice', text, options, many: false, ordered: false };
  return {
    ask: () => [{ text: INSTRUCTIONS, question, drawing: { name: 'question' }, places: [] }],
    answer(facts) {
      const id = observe(facts);
      return id !== undefined && id in labels ? { question, fact: [id] } : undefined;
    },
  };
}

export const POD_CREATOR = prediction(
  'pod-creator',
  'etcd has stored our Deployment. Which component creates the Pod objects for it?',
  {
    'kube-apiserver': 'The API server',
    'kube-controller-manager': 'The controller manager',
    'kube-scheduler': 'The scheduler',
    kubelet: 'The kubelet',
  },
  (facts) => applyStep(facts, 'replicaset-controller')?.actors[0]?.program,
);

export const KUBELET_SOURCE = prediction(
  'kubelet-source',
  'The Pod now has a node. Which component tells that node’s kubelet about it?',
  { 'kube-scheduler': 'The scheduler', etcd: 'etcd', 'kube-apiserver': 'The API server' },
  (facts) => applyStep(facts, 'start')?.arrows?.find(({ to }) => to.program === 'kubelet')?.from.program,
);

export const DEAD_POD_STATUS = prediction(
  'dead-pod-status',
  'We are about to cut a worker’s power. Half a minute later, what status will the API report for its Pod?',
  { Failed: 'Failed', Unknown: 'Unknown', Terminating: 'Terminating', Running: 'Running' },
  (facts) => {
    const pod = lostNode(facts, deadWorker(facts) ?? '', 'shop').pods.find(({ isLost }) => isLost);
    return pod?.metadata?.deletionTimestamp ? 'Terminating' : pod?.status?.phase;
  },
);

export const LEADER_LOSS = prediction(
  'leader-loss',
  'Next, we cut the power to the control plane machine with etcd’s leader. What will the shop’s visitors notice?',
  { none: 'No interruption', brief: 'A short interruption', lasting: 'A lasting outage' },
  (facts) => {
    const latest = troubledVisits(facts).at(-1);
    if (latest === undefined || latest.at <= lastFaultAt(facts)) return 'none';
    return latest === facts.history.answers.items.at(-1) ? 'lasting' : 'brief';
  },
);

export function verdictText({ question, fact }: Answer, guess: Guess): string {
  const [actual, guessed] = [guessText(question, fact), guessText(question, guess)];
  return actual === guessed
    ? `You predicted “${actual}”, which is right.`
    : `The answer is “${actual}”, not “${guessed}”.`;
}
