// The block `until`.
import { FAILURE_NAMES } from '../drill/result.ts';
import { fieldOf, type Block, type Row } from './blocks.ts';
import { isSurvival } from './drill-goal.ts';
import type { Caption, Expression, Goal, Run, Survival } from './lesson.ts';
import { limited, readLet, readRun, readWait, split } from './parse-script.ts';
import type { Reader } from './reader.ts';

/** The placeholder of `say:` for what the cluster has. */
export const FOUND = 'found';

const UNKNOWN_KEYWORD =
  'lines in "until" must start with acted (first line only), wait, run, let, speed, require or survive';

type Draft = { -readonly [Key in keyof Caption]: Caption[Key] };

export function readGoal(reader: Reader, block: Block): Goal {
  let acted: Expression | undefined;
  const stages: Goal['stages'][number][] = [];
  const requires: Expression[] = [];
  const captions: Draft[] = [];
  let words: Row | undefined;
  const withCaption = <T extends Expression | Run>(of: T): T => {
    captions.push({ of, words: words ? reader.markdown(words) : '', say: '', found: undefined });
    words = undefined;
    return of;
  };
  const rejectDanglingCaption = (): void =>
    words && reader.fail(words.line, 'this goal description must be followed by acted, wait, run or require');
  for (const row of limited(reader, block)) {
    const [word, rest] = split(row);
    const field = fieldOf(row, ['say', FOUND]);
    const last = captions.at(-1);
    if (word === '-' || field !== undefined) rejectDanglingCaption();
    if (word === '-') words = rest;
    else if (word === 'acted' && captions.length + stages.length === 0) acted = withCaption(reader.condition(rest));
    else if (word === 'wait') stages.push(withCaption(readWait(reader, rest, 'goal')));
    else if (word === 'run') stages.push(withCaption(readRun(reader, rest)));
    else if (word === 'require') requires.push(withCaption(reader.condition(rest)));
    else if (word === 'survive') requires.push(withCaption(readSurvival(reader, rest, words !== undefined)));
    else if (word === 'let') stages.push(readLet(reader, rest));
    else if (word === 'speed') stages.push({ kind: 'speed', line: row.line, speed: reader.speed(rest) });
    else if (field?.key === 'say' && last?.say === '') last.say = readSay(reader, field);
    else if (field?.key === FOUND && last !== undefined && last.found === undefined) last.found = reader.query(field);
    else reader.fail(row.line, UNKNOWN_KEYWORD);
  }
  rejectDanglingCaption();
  for (const { of, words, say } of captions)
    if (words + say === '' && requires.some((one) => one === of) && !isSurvival(of))
      reader.fail(of.line, 'add a line "say: …" that tells the learner why the result does not count');
  if (captions.length === 0) reader.fail(block.line, '"until" needs a line with acted, wait, run or require');
  // A drill is slow, so a step names its other requirements first.
  requires.sort((a, b) => Number(isSurvival(a)) - Number(isSurvival(b)));
  return { line: block.line, acted, stages, requires, captions };
}

function readSurvival(reader: Reader, { line, text }: Row, hasWords: boolean): Survival {
  const names = text === 'all' ? FAILURE_NAMES : text.split(/[\s,]+/);
  const failures = names.flatMap((word) => FAILURE_NAMES.filter((name) => name === word));
  if (failures.length < names.length)
    reader.fail(line, `expected "survive all" or one or more of: ${FAILURE_NAMES.join(', ')}`);
  if (!hasWords) reader.fail(line, 'name this goal: put a line such as "- It survives a drain." above it');
  return { line, text: `survive ${text}`, failures };
}

export function readSay(reader: Reader, row: Row): string {
  reader.markdown({ ...row, text: row.text.replaceAll(`{{${FOUND}}}`, FOUND) });
  return row.text;
}
