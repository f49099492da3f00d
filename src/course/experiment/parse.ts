// Reads a lesson of the kind `experiment`. docs/experiments.md describes the text.
import { blocksOf, textOfRows, type Block, type Row } from '../blocks.ts';
import { isExperiment, oneOf, readFrontMatter, wholeNumber, type FrontMatter } from '../header.ts';
import { LESSON_FORMAT, type Lesson, type Mistake } from '../lesson.ts';
import { limited, readScript } from '../parse-script.ts';
import { parseLesson, readFileText, readStart, type Parsed } from '../parse.ts';
import { MAX_PROSE, type Reader } from '../reader.ts';
import {
  SCORES,
  VARIANT_IDS,
  type Claim,
  type Conclusion,
  type Experiment,
  type Term,
  type Variant,
} from './experiment.ts';
import { readVariant } from './parse-variant.ts';

const BLOCKS = ['recording', 'file', 'files', 'setup', 'variant', 'action', 'conclusion'];
const LESSON_KEYS = ['learned', 'tray', 'rounds', 'replaces'];
const MAX_SPEED = 100;
const MAX_ACTIONS = 8;
const MAX_NAME = 80;

export interface ParsedExperiment {
  /** Undefined: the text has a mistake. */
  readonly experiment: Experiment | undefined;
  readonly mistakes: readonly Mistake[];
}

export function parseExperiment(text: string): ParsedExperiment {
  const { value, mistakes } = readFileText(text, readExperiment);
  return { experiment: value, mistakes };
}

/** For callers that take both kinds of file, and need only the header and the mistakes. */
export function parseLessonOrExperiment(text: string): Parsed {
  if (!isExperiment(text)) return parseLesson(text);
  const { experiment, mistakes } = parseExperiment(text);
  return { lesson: experiment?.lesson, mistakes };
}

function readExperiment(reader: Reader, lines: readonly string[]): Experiment {
  const front = readFrontMatter(lines, reader.mistakes);
  reader.isStrict = true;
  checkHeader(reader, front);
  if ('example' in front.header.machines)
    reader.fail(front.lines.get('machines') ?? 1, 'only a lesson can start from an example');
  const blocks = blocksOf(lines, front.length, reader.mistakes, BLOCKS);
  const all = (name: string): Block[] => blocks.filter(({ kind }) => kind === name);
  for (const { line } of all('heading')) reader.fail(line, 'an experiment has no steps, so remove this heading');
  // The page doesn't fill placeholders in prose, so it is read before the setup defines any.
  const intro = all('text').map(({ line, rows }) => reader.markdown({ line, text: textOfRows(rows) }));
  const conclusions = all('conclusion').map((block) =>
    readConclusion(reader, block, Math.max(2, all('variant').length)),
  );
  if (intro.join('').length > MAX_PROSE)
    reader.fail(all('text')[0]?.line ?? 1, `the text can have at most ${MAX_PROSE} characters`);
  const lesson = readStart(reader, front, blocks);
  const variants = readVariants(reader, named(reader, all('variant'), VARIANT_IDS.length), lesson);
  if (variants.length < 2)
    reader.fail(variants[0]?.line ?? (front.length || 1), 'an experiment needs two or three "variant" blocks');
  const actions = named(reader, all('action'), MAX_ACTIONS).map((block) => ({
    label: block.words,
    script: readScript(reader, block),
  }));
  if (conclusions[0] && actions.length === 0) reader.fail(conclusions[0].line, 'a conclusion needs an "action" block');
  return {
    question: lesson.title,
    intro: intro.join('\n\n'),
    view: lesson.view,
    score: front.field('score', 'failed', oneOf(SCORES)),
    speed: front.field('speed', 1, wholeNumber(1, MAX_SPEED)),
    lesson,
    variants,
    actions,
    conclusions,
  };
}

function checkHeader(reader: Reader, { header, lines, length }: FrontMatter): void {
  if (header.kind !== 'experiment') reader.fail(lines.get('kind') ?? (length || 1), 'expected "kind: experiment"');
  for (const [key, line] of lines) {
    if (LESSON_KEYS.includes(key)) reader.fail(line, `an experiment has no "${key}"`);
    if (key === 'format' && header.format !== LESSON_FORMAT) reader.fail(line, `expected "format: ${LESSON_FORMAT}"`);
  }
}

/** The page shows their names on columns and buttons. */
function named(reader: Reader, blocks: readonly Block[], max: number): Block[] {
  for (const [i, { kind, line, words }] of blocks.slice(0, max + 1).entries()) {
    if (i === max) reader.fail(line, `an experiment can have at most ${max} "${kind}" blocks`);
    else if (words === '' || words.length > MAX_NAME)
      reader.fail(line, `expected "${kind} NAME", with a name of up to ${MAX_NAME} characters`);
    else if (blocks.slice(0, i).some((other) => other.words === words))
      reader.fail(line, `the name "${words}" is taken`);
  }
  return blocks.slice(0, max);
}

/** Each variant has its own `let` names. Actions can use those that all variants define. */
function readVariants(reader: Reader, blocks: readonly Block[], lesson: Lesson): Variant[] {
  const variants: Variant[] = [];
  const namesOf = ({ script }: Variant): string[] =>
    script.flatMap((command) => (command.kind === 'let' ? command.name : []));
  for (const block of blocks) {
    const variant = readVariant(reader, block, lesson);
    for (const name of namesOf(variant)) reader.names.delete(name);
    variants.push(variant);
  }
  for (const name of variants.flatMap(namesOf))
    if (variants.every((variant) => namesOf(variant).includes(name))) reader.names.add(name);
  return variants;
}

/** Lines that start with `if` are its claims, and the others are its text. */
function readConclusion(reader: Reader, block: Block, variants: number): Conclusion {
  const { line } = block;
  const rows = limited(reader, block);
  const claims = rows.filter(({ text }) => text.startsWith('if '));
  const text = rows.flatMap((row) => (claims.includes(row) ? [] : row.text)).join(' ');
  if (rows.length > 0 && (text === '' || claims.length === 0))
    reader.fail(line, 'a conclusion needs a sentence and a claim to test, such as "if A.failed > B.failed"');
  reader.markdown({ line: line + 1, text });
  return { line, text, claims: claims.flatMap((row) => readClaim(reader, row, variants)) };
}

function readClaim(reader: Reader, { line, text: row }: Row, variants: number): Claim[] {
  const text = row.slice('if '.length).trim();
  const [first = '', operator, second = '', ...rest] = text.split(/(<=|>=|==|<|>)/).map((part) => part.trim());
  const [left, right] = [termOf(first, variants), termOf(second, variants)];
  if (left && right && (left.of ?? right.of) && rest.length === 0)
    return [{ line, text, left, operator: operator as Claim['operator'], right }];
  const known = `the variants ${VARIANT_IDS.slice(0, variants).join(', ')} and the scores ${SCORES.join(', ')}`;
  reader.fail(line, `expected a claim such as "if A.failed > 2 * B.failed", with ${known}`);
  return [];
}

function termOf(text: string, variants: number): Term | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return { factor: Number(text) };
  const [, factor = '1', id, name] = /^(?:(\d+(?:\.\d+)?)\s*\*\s*)?([A-Z])\.([\w-]+)$/.exec(text) ?? [];
  const variant = VARIANT_IDS.slice(0, variants).findIndex((known) => known === id);
  const score = SCORES.find((known) => known === name);
  return variant < 0 || score === undefined ? undefined : { factor: Number(factor), of: { variant, score } };
}
