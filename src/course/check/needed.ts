import type { Lesson, Script } from '../lesson.ts';
import { loadLesson } from '../load-lesson.ts';
import { neededClaim } from '../verdict.ts';
import { LessonRun, withChoices } from './lesson-run.ts';

/** The set-up without one suspect. The commands after it must go on, whatever the cluster does without it. */
function setUpWithout(setup: Script, index: number): Script {
  const first = setup.findIndex((command) => command.kind === 'line' && command.isSuspect);
  return setup.flatMap((command, i): Script => {
    if (i === index) return [];
    if (i < first || command.kind !== 'line' || command.result !== 'success') return [command];
    return [{ ...command, result: 'any' }];
  });
}

/** For each `needed CONDITION`: the suspects without which the condition is false at the end of the set-up. */
export async function neededSuspects(lesson: Lesson, seed: number): Promise<Record<string, readonly string[]>> {
  const asked = lesson.steps
    .flatMap(({ predictions }) => predictions)
    .flatMap((prediction) => {
      const claim = neededClaim(prediction);
      return claim === undefined ? [] : [{ name: prediction.name, claim, needed: new Array<string>() }];
    });
  for (const [i, command] of lesson.setup.entries()) {
    if (asked.length === 0 || command.kind !== 'line' || !command.isSuspect) continue;
    const run = new LessonRun({ ...lesson, setup: setUpWithout(lesson.setup, i) }, seed);
    await run.prepare();
    for (const { claim, needed } of asked) if (!run.judge.holds(claim, 0)) needed.push(run.judge.command(command.text));
  }
  return Object.fromEntries(asked.map(({ name, needed }) => [name, needed]));
}

export async function findNeeded(text: string, seed: number): Promise<Record<string, readonly string[]>> {
  const { lesson } = await loadLesson(text);
  return lesson === undefined ? {} : neededSuspects(await withChoices(lesson), seed);
}
