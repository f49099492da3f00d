// Replays one work and judges it again. It runs in a worker.
import { choicesFor } from '../../recording/choices.ts';
import { createGuard } from '../../observe/guard.ts';
import { programs } from '../../cluster/programs.ts';
import { actionsOf } from '../../proof/actions.ts';
import { fillPlaceholders } from '../../observe/queries/value.ts';
import { must } from '../../lib/assert.ts';
import { stableStringify } from '../../lib/json.ts';
import { BUILD } from '../../sim/build.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { awaitsDrill, drillNow } from '../check/drill-now.ts';
import { editionFor } from '../editions/editions.ts';
import { parseTask } from '../exam/parse-task.ts';
import { scoreRun } from '../exam/score-run.ts';
import { Judge } from '../judge.ts';
import { lessonTextFor } from '../kubernetes-version.ts';
import { loadLesson } from '../load-lesson.ts';
import { progressOf } from '../progress.ts';
import { isRightGuess } from '../verdict.ts';
import { assignedVersion, hashOf, seedOf } from './assignment.ts';
import { HomeworkError, plainLine } from './fields.ts';
import { MAX_RUN, scoredGrade, uncheckable, type GradedGuess, type Grade, type Task } from './grade.ts';
import { isVersionOf, type Edition, type Work } from './hand-in.ts';
import { replayOf } from './replayed-run.ts';
import { checkStart, followSetUp } from './set-up.ts';

/** The grader's steps can begin a moment later than those of the page. */
const GRACE = 2 * SECOND;

/** Gives a grade for every work. Throws only if the simulation fails. */
export async function gradeWork(given: Task, maxRun: Micros = MAX_RUN): Promise<Grade> {
  const task = { ...given, ...(await editionOf(given)) };
  if (task.assignment.exam !== undefined) return gradeExamTask(task, maxRun);
  const { assignment, index, student, text, work } = task;
  const { lesson, mistakes } = await loadLesson(text);
  if (lesson === undefined) return uncheckable(`The lesson has an error on line ${mistakes[0]?.line}.`);
  const seed = seedOf(assignment, index, student, lesson);
  const placement = createInThread(programs);
  let failure: string | undefined;
  const guard = createGuard((said) => (failure = said));
  const judge = new Judge(lesson, seed, undefined, guard);
  try {
    checkStart(lesson, seed, work.recording);
    const see = (event: TraceEvent): void => guard("The lesson's judge", () => judge.see(event));
    const choices = await choicesFor(work.recording);
    const replay = replayOf({ ...work.recording, ...(choices && { choices }) }, judge, { see, placement, maxRun });
    const start = await followSetUp(judge, replay);
    const end = work.recording.until + GRACE;
    while (!isSolved(judge) && replay.cluster.now < end) await replay.runTo(Math.min(end, replay.cluster.now + SECOND));
    if (awaitsDrill(judge)) await drillNow(judge);
    const grade = gradeOf(judge, task, start.at);
    const { done, total } = progressOf(judge);
    // Another version leaves no doubt if the student's own page got exactly as far.
    const mismatch = work.place?.stepsDone === done && work.place.steps === total ? undefined : versionMismatchOf(task);
    const doubt = mismatch ?? failure ?? (judge.errors.size > 0 ? 'A lesson query failed.' : undefined);
    if (grade.kind !== 'unsolved' || doubt === undefined) return grade;
    return { ...grade, kind: 'uncheckable', detail: `${doubt} The replay does not solve the lesson.` };
  } catch (error) {
    if (!(error instanceof HomeworkError)) throw error;
    return uncheckable([versionMismatchOf(task), error.message].filter(Boolean).join(' '));
  } finally {
    placement.stop();
  }
}

/** The edition that the work began on, for the Kubernetes version that was assigned. */
async function editionOf({ assignment, index, text, work }: Task): Promise<Edition> {
  const item = assignment.items[index];
  if (item === undefined || 'text' in item) return { text };
  if (assignment.exam !== undefined) return editionFor(`exam-tasks/${item.name}`, text, work.lessonHash);
  const edition = await editionFor(`lessons/${item.name}`, text, work.lessonHash);
  return { ...edition, text: lessonTextFor(edition.text, must(assignedVersion(item))) };
}

async function gradeExamTask(given: Task & Edition, maxRun: Micros): Promise<Grade> {
  const { assignment, index, student, text, work } = given;
  const { task, mistakes } = parseTask(text);
  if (task === undefined) return uncheckable(`The task has an error on line ${mistakes[0]?.line}.`);
  const mismatch = versionMismatchOf(given);
  try {
    const score = await scoreRun(task, seedOf(assignment, index, student, task.lesson), work.recording, maxRun);
    const grade = scoredGrade(score);
    if (grade.kind === 'alone' || mismatch === undefined) return grade;
    // The missing points may be due to the other version, so the score is provisional.
    return { ...uncheckable(`${mismatch} The replay scores ${grade.detail}.`), score };
  } catch (error) {
    if (!(error instanceof HomeworkError)) throw error;
    return uncheckable([mismatch, error.message].filter(Boolean).join(' '));
  }
}

const stepsDone = ({ results }: Judge): number => results.filter(({ doneAt }) => doneAt !== undefined).length;
const isSolved = (judge: Judge): boolean => stepsDone(judge) === judge.lesson.steps.length;

/** The reason why a replay may differ from the student's run. */
function versionMismatchOf({ work, ...edition }: Task & Edition): string | undefined {
  if (!isVersionOf(edition, work.lessonHash)) return 'The student used another version of the lesson.';
  return work.recording.build === BUILD ? undefined : 'The student used another version of Kubarium.';
}

function gradeOf(judge: Judge, { work, ...edition }: Task & Edition, start: Micros): Grade {
  const hints = Object.values(work.hints).reduce((sum, count) => sum + count, 0);
  const shown = new Set(work.shown).size;
  const steps = judge.lesson.steps.length;
  // Another text may have other questions, or another order of options.
  const answers = isVersionOf(edition, work.lessonHash) ? answersOf(judge, work) : [];
  const found = { answers, marks: marksOf(judge, work, start) };
  const { done, total, unit } = progressOf(judge);
  if (!isSolved(judge)) return { ...found, kind: 'unsolved', detail: `${done} of ${count(total, unit)}` };
  if (shown > 0) return { ...found, kind: 'shown', detail: `${shown} of ${count(steps, 'step')}` };
  return hints > 0
    ? { ...found, kind: 'hints', detail: count(hints, 'hint') }
    : { ...found, kind: 'alone', detail: '' };
}

const count = (number: number, thing: string): string => `${number} ${thing}${number === 1 ? '' : 's'}`;

/** The facts come from the replay. A `needed` prediction has none, because it takes further runs. */
function answersOf({ lesson, results }: Judge, work: Work): GradedGuess[] {
  const guesses = new Map(work.guesses);
  return lesson.steps.flatMap(({ predictions }, i) =>
    predictions.flatMap((prediction): GradedGuess[] => {
      const { name } = prediction;
      const [guess, fact] = [guesses.get(name) ?? undefined, results[i]?.facts[name]];
      if (guess === undefined || fact === undefined) return [];
      const question = plainLine(fillPlaceholders(prediction.question, () => '…'));
      return [{ name, question, isRight: isRightGuess(prediction, guess, fact) }];
    }),
  );
}

/**
 * A hash of the student's own actions with their times. The page waits for the first action at a fixed time, and Show me acts at fixed
 * times. So only later actions outside of shown steps tell two students apart.
 */
function marksOf({ results }: Judge, { recording, shown }: Work, start: Micros): string[] {
  const isOwn = (at: Micros): boolean => !shown.includes(results.findLastIndex(({ since }) => since <= at + 1));
  const own = actionsOf(recording.inputs.filter(({ at }) => at >= start && isOwn(at)));
  const span = (own.at(-1)?.at ?? 0) - (own[0]?.at ?? 0);
  return span < SECOND ? [] : [hashOf(stableStringify(own.map(({ at, text }) => [at, text])))];
}
