// The list of goals that a learner sees.
import { FAILURE_TEXTS } from '../drill/failures/texts.ts';
import { spanText } from '../observe/queries/value.ts';
import { SECOND } from '../sim/env.ts';
import { isSurvival } from './drill-goal.ts';
import { answerText, asCode, asProse, clausesOf, stuckPodOf, subjectOf } from './findings.ts';
import type { Judge } from './judge.ts';
import type { Caption, Goal, Survival } from './lesson.ts';
import type { GoalStatus, StepResult } from './step-watch.ts';

export interface ShownGoal {
  readonly line: number;
  /** `next`: the first goal that is not met. `missed`: the learner has done something that does not meet it. */
  readonly mark: 'met' | 'next' | 'missed' | 'later';
  /** Both are Markdown. The note says what the cluster has instead, and may be empty. */
  readonly words: string;
  readonly note: string;
  /** Only time is missing, and the note counts it down. */
  readonly isLasting?: boolean;
  /** In a ladder, the Markdown answer to the question in the note. */
  readonly hint?: string;
}

/** The goals of the open step, or of an earlier ladder. A line without words appears only when the step is stuck there. */
export function goalsOf(judge: Judge, index = judge.results.length - 1): ShownGoal[] {
  const { goalStatuses, results, lesson, facts } = judge;
  const result = results[index];
  if (result === undefined) return [];
  const goal = lesson.steps[index]?.goal;
  if (goal?.isLadder) return ladderOf(judge, goal, result);
  if (index < results.length - 1) return [];
  const isListed = ({ caption }: GoalStatus): boolean => caption.words !== '';
  const open = goalStatuses.filter(({ state, caption }) => state !== 'met' && !isSurvival(caption.of));
  const next = open.find(({ state }) => state !== 'later');
  const nextListed = open.find(isListed);
  // The symptom of an exercise is the learner's to find.
  const stuck = lesson.kind === 'lesson' && next?.state !== 'lasting' ? stuckPodOf(facts, result.since) : undefined;
  return goalStatuses.flatMap((status): ShownGoal[] => {
    const { caption, state } = status;
    const { line } = caption.of;
    const words = judge.fill(caption.words);
    if (state === 'met') return isListed(status) ? [{ line, mark: 'met', words, note: '' }] : [];
    if (isSurvival(caption.of)) {
      const note = drillFailureNote(judge, caption.of, caption.say);
      // The findings stay while the learner works on them.
      if (note !== '' && judge.verdict === undefined)
        return [{ line, mark: 'later', words, note: `In the last drill: ${note}` }];
      return [{ line, mark: note === '' ? 'later' : 'missed', words, note }];
    }
    const isNext = status === next;
    const isMissed =
      state === 'broken' || (isNext && state === 'open' && (stuck !== undefined || isOverdue(judge, status, result)));
    if (!isMissed && !isListed(status)) return [];
    const showsNote = isMissed || (status === nextListed && state !== 'later');
    const said = showsNote ? noteOf(judge, status, result) : '';
    // The author's words about a requirement say more than the Pod's state.
    const note =
      isNext && stuck !== undefined && (said === '' || 'kind' in caption.of) ? `${said} ${stuck}`.trim() : said;
    const mark = isMissed ? 'missed' : status === nextListed ? 'next' : 'later';
    return [
      {
        line,
        mark,
        words,
        isLasting: state === 'lasting',
        note: words + note === '' ? conditionText(judge, caption, result) : note,
      },
    ];
  });
}

/** Only the first unmet goal shows a symptom, since the later ones usually follow from it. A finished ladder stays live. */
function ladderOf(judge: Judge, { captions, requires }: Goal, { origin, doneAt }: StepResult): ShownGoal[] {
  const { goalStatuses, fill } = judge;
  const isMet = requires.map(({ text }) => judge.holds(text, origin));
  return captions.map((caption, index): ShownGoal => {
    const { met = '', symptoms = [] } = caption.rung ?? {};
    const shown = { line: caption.of.line, words: fill(caption.words) };
    if (isMet[index]) return { ...shown, mark: 'met', note: fill(met) };
    const wasMet = doneAt !== undefined || goalStatuses[index]?.state === 'broken';
    if (index > isMet.indexOf(false)) return { ...shown, mark: wasMet ? 'missed' : 'later', note: '' };
    const symptom = symptoms.find(({ condition }) => condition === undefined || judge.holds(condition.text, origin));
    const note = judge.say({ ...caption, ...symptom }, origin);
    return { ...shown, mark: wasMet ? 'missed' : 'next', note, ...(symptom?.hint && { hint: fill(symptom.hint) }) };
  });
}

/** The failures that the last drill has not survived. */
function drillFailureNote({ verdict, verdicts, fill }: Judge, { failures }: Survival, say: string): string {
  const reasons = failures.flatMap((name) => {
    const reason = (verdict ?? [...verdicts.values()].at(-1))?.failures[name];
    if (typeof reason !== 'string') return [];
    return asProse(failures.length === 1 ? reason : `${FAILURE_TEXTS[name].title}: ${reason}`);
  });
  return reasons.length === 0 ? '' : [...reasons, fill(say)].join('\n\n').trim();
}

/** The learner's work has met the goal before this one, and this one needs no time, or has had its time. */
function isOverdue({ goalStatuses, lesson, results }: Judge, { caption }: GoalStatus, { isLate }: StepResult): boolean {
  if ('kind' in caption.of) return isLate;
  const isRequired = lesson.steps[results.length - 1]?.goal?.acted !== caption.of;
  return isRequired && caption.words !== '' && goalStatuses.some((one) => one.isAchieved);
}

function noteOf(judge: Judge, { caption, endsAt }: GoalStatus, { origin }: StepResult): string {
  if (endsAt === undefined) return judge.say(caption, origin);
  return `${spanText(Math.max(1, Math.ceil((endsAt - judge.facts.now) / SECOND)) * SECOND)} to go.`;
}

/** For a goal whose author gave no words. */
function conditionText(judge: Judge, { of }: Caption, { origin }: StepResult): string {
  if (!('text' in of) || judge.lesson.kind === 'exercise') return 'The cluster has not reached the goal.';
  const clause = clausesOf(of.text).find((one) => !judge.holds(one, origin)) ?? of.text;
  const answer = answerText(judge.ask(subjectOf(clause), origin));
  return `Waiting for \`${asCode(judge.command(clause))}\`. Current value: \`${asCode(answer)}\`.`;
}
