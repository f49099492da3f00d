import { CUTAWAY_NAMES } from '../observe/model/cutaways.ts';
import { checkedChoice } from '../observe/series/choice.ts';
import { fieldOf, statementsOf, textOfRows, type Block } from './blocks.ts';
import { oneOf } from './header.ts';
import { readBrowserShow } from './browser-lines.ts';
import type { Expression, Goal, Let, Otherwise, Part, Prediction, Script, Show, Step, Text, Why } from './lesson.ts';
import { readGoal } from './parse-goal.ts';
import { readLadder } from './parse-ladder.ts';
import { readPrediction, type OpenPrediction } from './parse-prediction.ts';
import { readConditions, readLets, readScript } from './parse-script.ts';
import type { Reader } from './reader.ts';

const MAX_PREDICTIONS = 4;
const MAX_CHEATS = 6;
const MAX_WRITES = 20;
const ASKING = ['predict', 'question'];
const SCRIPTS = ['do', 'cheat', 'otherwise'];
const BEFORE_GOAL = ['let', 'predict', 'question', 'do', 'hint', 'cheat'];
const SINGLE = ['do', 'until', 'otherwise'];
const WITH_WORDS = ['heading', 'predict', 'question', 'write', 'otherwise', 'cheat'];

const SHOW: Readonly<Record<string, (text: string) => Partial<Show>>> = {
  view: (text) => ({ view: oneOf(['machines', 'apps', 'calls'])(text) }),
  select: (select) => ({ select }),
  tab: (text) => ({ tab: oneOf(['why', 'yaml', 'events', 'logs', 'belief', 'rules'])(text) }),
  records: (text) => ({
    records: oneOf(['etcd', 'dashboard', 'messages', 'events', 'invariants', 'internet', 'off'])(text),
  }),
  belief: (text) => ({ belief: /\/|\{\{/.test(text) ? text : oneOf(['on', 'off', 'MACHINE/PROGRAM'])(text) }),
  traffic: (text) => ({ traffic: oneOf(['all', 'usual'])(text) }),
  details: (text) => ({ details: oneOf(['on', 'off'])(text) }),
  diagnosis: (text) => ({ diagnosis: oneOf(['on', 'off'])(text) }),
  charts: (text) => ({ charts: checkedChoice(text) }),
  editor: (editor) => ({ editor }),
  inside: (text) => ({ inside: oneOf([...CUTAWAY_NAMES, 'off'])(text) }),
  follow: (text) => ({ follow: oneOf(['on', 'off'])(text) }),
  browser: (text) => ({ browser: readBrowserShow(text) }),
};

function readShow(reader: Reader, block: Block): Show {
  let show: Show = { kind: 'show', line: block.line };
  const keys = [...Object.keys(SHOW), 'speed'];
  for (const row of statementsOf(block)) {
    const field = fieldOf(row, keys);
    try {
      if (field === undefined) throw new Error(`expected KEY: VALUE; valid keys: ${keys.join(', ')}`);
      show = { ...show, ...(SHOW[field.key]?.(reader.filled(field)) ?? { speed: reader.speed(field) }) };
    } catch (error) {
      reader.fail(row.line, error instanceof Error ? error.message : '');
    }
  }
  return show;
}

function readWhy(reader: Reader, block: Block, fallback: Why['from']): Why {
  const [subject, second, third] = statementsOf(block);
  const word = second === undefined ? fallback : fieldOf(second, ['from'])?.text;
  const from = (['do', 'setup', 'any'] as const).find((one) => one === word);
  if (subject === undefined || from === undefined || third !== undefined)
    reader.fail(block.line, 'expected a subject such as "node worker-2", optionally followed by "from: do|setup|any"');
  return { kind: 'why', line: block.line, target: subject ? reader.filled(subject) : '', from: from ?? 'any' };
}

const readText = (reader: Reader, { rows, line }: Block): Text => ({
  kind: 'text',
  line,
  markdown: reader.markdown({ line: rows[0]?.line ?? line, text: textOfRows(rows) }),
});

function readPart(reader: Reader, block: Block, from: Why['from']): Part[] {
  if (block.kind === 'text') return [readText(reader, block)];
  if (block.kind === 'show') return [readShow(reader, block)];
  return block.kind === 'why' ? [readWhy(reader, block, from)] : [];
}

function checkOrder(reader: Reader, blocks: readonly Block[]): void {
  const seen = new Set<string>();
  const hasGoal = blocks.some(({ kind }) => kind === 'until');
  const counts = { predict: MAX_PREDICTIONS, question: MAX_PREDICTIONS, cheat: MAX_CHEATS, write: MAX_WRITES };
  for (const [i, { kind, line, words }] of blocks.entries()) {
    if (SINGLE.includes(kind) && seen.has(kind))
      reader.fail(line, `a step can have only one "${kind}". Start the next step with a heading: ## Title`);
    else if (BEFORE_GOAL.includes(kind) && seen.has('until'))
      reader.fail(line, `"${kind}" must come before the step's "until". Start the next step with a heading: ## Title`);
    else if (BEFORE_GOAL.includes(kind) && kind !== 'let' && kind !== 'question' && !hasGoal)
      reader.fail(line, `a step with "${kind}" needs an "until"`);
    else if ((kind === 'expect' || kind === 'otherwise') && !seen.has('until'))
      reader.fail(line, `"${kind}" must come after the step's "until"`);
    else if ((kind === 'otherwise' || kind === 'cheat') && !blocks.some((one) => one.kind === 'do'))
      reader.fail(line, `a step with "${kind}" needs a "do"`);
    else if (kind === 'write' && ![...SCRIPTS, 'write'].includes(blocks[i + 1]?.kind ?? ''))
      reader.fail(line, '"write" must come directly before "do", "cheat" or "otherwise"');
    const isLadder = kind === 'until' && words === 'ladder';
    if (words !== '' && !isLadder && !WITH_WORDS.includes(kind)) reader.fail(line, `unexpected text after "${kind}"`);
    seen.add(kind);
  }
  for (const [name, most] of Object.entries(counts)) {
    const surplus = blocks.filter(({ kind }) => kind === name)[most];
    if (surplus !== undefined) reader.fail(surplus.line, `a step can have at most ${most} "${name}" blocks`);
  }
}

/** The script of a block, after the files of the `write` blocks before it. */
export function scriptAt(reader: Reader, blocks: readonly Block[], block: Block): Script {
  const before = blocks.slice(0, blocks.indexOf(block));
  const writes = before.slice(before.findLastIndex(({ kind }) => kind !== 'write') + 1);
  return [...writes.map((one) => reader.file(one)), ...readScript(reader, block)];
}

/** The blocks before `until`. */
function readOpening(reader: Reader, blocks: readonly Block[], index: number) {
  const lastPrediction = blocks.findLastIndex(({ kind }) => ASKING.includes(kind));
  const lets: Let[] = blocks.flatMap((block) => (block.kind === 'let' ? readLets(reader, block) : []));
  const intro: Part[] = [];
  const task: Part[] = [];
  const open: OpenPrediction[] = [];
  const hints: Text[] = [];
  const cheats: Script[] = [];
  let solution: Script = [];
  for (const [i, block] of blocks.entries()) {
    const section = lastPrediction < 0 || i < lastPrediction ? intro : task;
    section.push(...readPart(reader, block, 'any'));
    if (block.kind === 'hint') hints.push(readText(reader, block));
    if (block.kind === 'do') solution = scriptAt(reader, blocks, block);
    if (block.kind === 'cheat') cheats.push(scriptAt(reader, blocks, block));
    const prediction = ASKING.includes(block.kind) && readPrediction(reader, block, `p${index + 1}-${open.length + 1}`);
    if (prediction) open.push(prediction);
  }
  return { lets, intro, task, open, hints, cheats, solution };
}

function readReveal(reader: Reader, blocks: readonly Block[], from: Why['from']) {
  const reveal = blocks.flatMap((block) => readPart(reader, block, from));
  const expects: Expression[] = blocks.flatMap((one) => (one.kind === 'expect' ? readConditions(reader, one) : []));
  return { reveal, expects };
}

function readOtherwise(reader: Reader, blocks: readonly Block[], at: number): Otherwise | undefined {
  const [block, ...rest] = blocks.slice(at);
  if (block === undefined) return undefined;
  const { line, words } = block;
  if (words === '') reader.fail(line, 'name the alternative, as in "otherwise With a shorter toleration"');
  const script = scriptAt(reader, blocks, block);
  reader.hasBranch = true;
  const after = readReveal(reader, rest, 'any');
  reader.hasBranch = false;
  return { line, label: reader.filled({ line, text: words }), script, ...after };
}

function checkMeasure(reader: Reader, predictions: readonly Prediction[], goal: Goal, solution: Script): void {
  if (reader.isStrict && solution.length > 0 && goal.captions.every(({ words }) => words === ''))
    reader.fail(goal.line, 'name a goal: put a line such as "- Three Pods are Ready." above its condition');
  if (solution.length === 0 && goal.acted !== undefined)
    reader.fail(goal.acted.line, 'a step with "acted" needs a "do" with the model solution');
  if (solution.length > 0 && goal.acted === undefined && predictions.some(({ kind }) => kind === 'when'))
    reader.fail(
      goal.line,
      `"predict when" is timed from the learner's action, so start "until" with "acted CONDITION"`,
    );
}

/** `isExercise`: Why? then explains the fault of the set-up, and not the learner's action. */
export function readStep(reader: Reader, blocks: readonly Block[], index: number, isExercise: boolean): Step {
  checkOrder(reader, blocks);
  // Infinity for a missing block, so that a slice up to it takes everything and a slice after it is empty.
  const indexOf = (name: string): number => {
    const found = blocks.findIndex(({ kind }) => kind === name);
    return found < 0 ? Infinity : found;
  };
  const [goalAt, otherAt] = [indexOf('until'), indexOf('otherwise')];
  const heading = blocks.find(({ kind }) => kind === 'heading');
  const { open, ...opening } = readOpening(reader, blocks.slice(0, goalAt), index);
  const title = heading === undefined ? '' : reader.filled({ line: heading.line, text: heading.words });
  const until = blocks[goalAt];
  const goal = until?.words === 'ladder' ? readLadder(reader, until) : until && readGoal(reader, until);
  for (const { name } of open) reader.define(name);
  const predictions = open.map((one) => one.finish());
  if (goal !== undefined) checkMeasure(reader, predictions, goal, opening.solution);
  const from = isExercise || opening.solution.length === 0 ? 'any' : 'do';
  return {
    line: blocks[0]?.line ?? 1,
    title,
    ...opening,
    predictions,
    goal,
    ...readReveal(reader, blocks.slice(goalAt + 1, otherAt), from),
    otherwise: readOtherwise(reader, blocks, otherAt),
  };
}
