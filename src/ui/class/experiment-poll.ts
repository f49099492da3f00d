// The prediction of an experiment as the class's poll.
import { useEffect, useMemo, useSyncExternalStore } from 'react';
import type { ClassQuestion, FromStudent, FromTeacher, Poll, Vote } from '../../class/protocol.ts';
import { VARIANT_IDS } from '../../course/experiment/experiment.ts';
import { verdictOf } from '../../course/experiment/score.ts';
import { measure } from '../../observe/selectors/measures.ts';
import type { Comparison, ComparisonState } from '../experiment/comparison.ts';
import { useOpenExperiment } from '../experiment/open-experiment.ts';
import { hasTaken, winnersAmong } from '../experiment/outcome.ts';
import { useStudent } from './student-link.ts';
import { useTeacher } from './teacher-link.ts';

const SAME = 'same';

/** Undefined: it has no action, so its result is already on the screen. */
function questionOf({ experiment: { question, variants, actions }, play }: Comparison): ClassQuestion | undefined {
  if (actions.length === 0) return undefined;
  const options = variants.map(({ name }, i) => ({ id: String(i), label: `${VARIANT_IDS[i]} · ${name}` }));
  return {
    id: `experiment/${play.epoch}/${play.seed}`,
    kind: 'choice',
    text: question,
    options: [...options, { id: SAME, label: 'No difference' }],
    many: false,
    ordered: false,
  };
}

const hasEnded = ({ experiment, state }: Comparison): boolean => {
  const { phase, moves, acting } = state.getState();
  return phase === 'ready' && acting === undefined && experiment.actions.every((_, i) => hasTaken(moves, i));
};

function winnersOf({ experiment, state, play }: Comparison): Vote | undefined {
  const { columns, from, start } = state.getState();
  const span = { from, until: start + play.duration };
  const results = columns.map(({ run, failure }) =>
    failure ? undefined : measure(run.trace.getState().live.model, span),
  );
  const { winners } = verdictOf(experiment, results, true);
  if (winners.length === 0) return undefined;
  return winnersAmong(winners, results).length === 0 ? [SAME] : winners.map(String);
}

export interface Prediction {
  readonly question: ClassQuestion | undefined;
  /** The measured winners, once all actions have ended. */
  readonly fact: Vote | undefined;
}

/** Asks the class when the teacher opens an experiment, and ends the question when they leave it. */
export function useExperimentPrediction(link: { send(message: FromTeacher): void }): Prediction {
  const comparison = useOpenExperiment((open) => open?.comparison);
  const mayAsk = useTeacher(({ link, roster }) => link === 'leading' && roster !== undefined);
  const isOver = useSyncExternalStore(comparison?.state.subscribe ?? never, () => comparison && hasEnded(comparison));
  const question = useMemo(() => comparison && questionOf(comparison), [comparison]);
  useEffect(() => {
    if (!mayAsk || question === undefined) return undefined;
    const isAsked = (): boolean => useTeacher.getState().poll?.question.id === question.id;
    if (!isAsked() && comparison?.play.moves.length === 0) link.send({ t: 'ask', question });
    return () => void (isAsked() && link.send({ t: 'ask', question: undefined }));
  }, [link, mayAsk, comparison, question]);
  return {
    question,
    fact: useMemo(() => (comparison && isOver ? winnersOf(comparison) : undefined), [comparison, isOver]),
  };
}

const never = () => () => undefined;

function guessOf(vote: Vote | undefined): ComparisonState['guess'] {
  const id = typeof vote === 'object' ? vote[0] : undefined;
  return id === undefined || id === SAME ? id : Number(id);
}

/** Makes the student's pick on the experiment's screen their answer, and the reverse. False: the poll is about something else. */
export function useExperimentVote(link: { send(message: FromStudent): void }, poll: Poll | undefined): boolean {
  const comparison = useOpenExperiment((open) => (open?.comparison.options.isReadOnly ? open.comparison : undefined));
  const isOwn = poll !== undefined && comparison !== undefined && poll.question.id === questionOf(comparison)?.id;
  const voted = useStudent(({ answer }) => guessOf(answer));
  const [number, isOpen] = [poll?.number ?? 0, poll?.counts === undefined];
  useEffect(() => {
    if (!isOwn) return undefined;
    const vote = (): void => {
      const { guess } = comparison.state.getState();
      if (guess === voted) return;
      if (isOpen && guess !== undefined) link.send({ t: 'answer', poll: number, answer: [String(guess)] });
      else if (!isOpen) comparison.predict(voted);
    };
    if (voted !== undefined) comparison.predict(voted);
    vote();
    return comparison.state.subscribe((now, before) => now.guess !== before.guess && vote());
  }, [link, comparison, isOwn, voted, number, isOpen]);
  return isOwn;
}
