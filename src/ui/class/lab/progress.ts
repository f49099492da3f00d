import type { LabPrediction, LabProgress } from '../../../class/lab.ts';
import { RECENT_COMMANDS } from '../../../class/triage.ts';
import { goalsOf } from '../../../course/goals.ts';
import type { Judge } from '../../../course/judge.ts';
import type { Step } from '../../../course/lesson.ts';
import { verdictOf } from '../../../course/verdict.ts';
import type { Guesses, Help } from '../../lessons/place.ts';
import type { Position } from '../../lessons/position.ts';
import { withoutMarkdown } from '../../lessons/without-markdown.ts';

const INTERRUPTED = 130;

export type HelpCounts = Pick<LabProgress, 'hints' | 'solutions'>;
type StepProgress = Omit<LabProgress, 'item' | 'items' | keyof HelpCounts>;
type Command = Pick<Judge['facts']['commands'][number], 'line' | 'status' | 'output'>;

export const countHelp = ({ hints, shown }: Help): HelpCounts => ({
  hints: Object.values(hints).reduce((sum, count) => sum + count, 0),
  solutions: shown.length,
});

const countSteps = (steps: readonly Step[]): number =>
  steps.reduce((sum, { goal }) => sum + (goal?.isLadder ? goal.requires.length : 1), 0);

/** Describes the step that the student is looking at. */
export function stepProgress(judge: Judge, { index, step, stage, open }: Position): StepProgress {
  const { lesson, results, facts } = judge;
  const goals = stage === 'act' ? goalsOf(judge) : [];
  const isLadder = step.goal?.isLadder === true;
  const missed = isLadder ? undefined : goals.find(({ mark }) => mark === 'missed');
  const unmet = missed ?? goals.find(({ mark }) => mark !== 'met');
  const rung = isLadder ? unmet : undefined;
  const since = stage === 'reveal' ? Infinity : (results[index]?.since ?? Infinity);
  const commands = facts.commands.filter(({ at }) => at >= since);
  const question = open && `Answer: ${judge.fill(open.question)}`;
  return {
    step: countSteps(lesson.steps.slice(0, index)) + (rung ? goals.indexOf(rung) + 1 : countSteps([step])),
    steps: countSteps(lesson.steps),
    title: withoutMarkdown(rung?.words ?? (judge.fill(step.title) || lesson.title)),
    goal: withoutMarkdown(question ?? rung?.note ?? (unmet ? `${unmet.words} ${unmet.note}` : '')),
    // The builder is one long step, so its older errors probably belong to goals that are met by now.
    ...lastError(isLadder ? commands.slice(-RECENT_COMMANDS) : commands),
  };
}

/** The student's guesses in one lesson, without the questions that they skipped. */
export function predictionsOf(judge: Judge, position: Position, guesses: Guesses): Omit<LabPrediction, 'item'>[] {
  const asked = judge.lesson.steps.flatMap(({ predictions }, step) =>
    predictions.map((prediction) => ({ prediction, step })),
  );
  return asked.flatMap(({ prediction, step }, index) => {
    const guess = guesses.get(prediction.name) ?? undefined;
    if (guess === undefined || step > position.index) return [];
    const isRevealed = step < position.index || position.stage === 'reveal';
    const fact = isRevealed ? judge.results[step]?.facts[prediction.name] : undefined;
    const normalized = typeof guess === 'number' || prediction.isOrdered ? guess : guess.toSorted();
    const { guessed, isRight } = verdictOf(prediction, normalized, fact, (text) => judge.fill(text));
    return {
      number: index + 1,
      question: withoutMarkdown(judge.fill(prediction.question)),
      guess: withoutMarkdown(guessed),
      isRight: fact === undefined ? undefined : isRight,
    };
  });
}

/** Ctrl-C isn't an error, and neither is a silent failure such as `grep` without a match. */
export function lastError(commands: readonly Command[]): Pick<LabProgress, 'command' | 'error' | 'failures'> {
  const hasFailed = ({ status, output }: Command): boolean =>
    status !== 0 && status !== INTERRUPTED && output.trim() !== '';
  const { line = '', output = '' } = commands.findLast(hasFailed) ?? {};
  const lines = output
    .replace(/\p{Cc}\[[\d;]*[a-z]/giu, '')
    .trim()
    .split('\n');
  // The terminal merges stdout and stderr, and advice often follows the error itself.
  const start = lines.findIndex((text) => /^error\b|\[ERROR|is invalid|not found/i.test(text));
  const [first = '', detail = ''] = lines.slice(start);
  const error = first.trim().endsWith(':') ? `${first.trim()} ${detail}` : first;
  return { command: line, error, failures: commands.slice(-RECENT_COMMANDS).filter(hasFailed).length };
}
