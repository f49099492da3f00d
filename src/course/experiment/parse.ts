// Reads a lesson of the kind `experiment`. docs/experiments.md describes the text.
import { normalText } from '../../lib/decode-text.ts';
import { blocksOf, statementsOf, textOfRows, type Block, type Row } from '../blocks.ts';
import { oneOf, readFrontMatter, wholeNumber } from '../header.ts';
import type { Mistake } from '../lesson.ts';
import { readScript } from '../parse-script.ts';
import { readStart } from '../parse.ts';
import { Reader } from '../reader.ts';
import { SCORES, VARIANT_IDS, type Claim, type Conclusion, type Experiment, type Term } from './experiment.ts';
import { readVariant } from './parse-variant.ts';

const BLOCKS = ['recording', 'file', 'files', 'setup', 'variant', 'action', 'conclusion'];
const MAX_SPEED = 100;

export interface ParsedExperiment {
  /** Undefined: the text has a mistake. */
  readonly experiment: Experiment | undefined;
  readonly mistakes: readonly Mistake[];
}

export function parseExperiment(text: string): ParsedExperiment {
  const reader = new Reader();
  const experiment = readExperiment(reader, normalText(text).split('\n'));
  const mistakes = reader.mistakes.sort((a, b) => a.line - b.line);
  return { experiment: mistakes.length === 0 ? experiment : undefined, mistakes };
}

function readExperiment(reader: Reader, lines: readonly string[]): Experiment {
  const front = readFrontMatter(lines, reader.mistakes);
  reader.isStrict = true;
  const blocks = blocksOf(lines, front.length, reader.mistakes, BLOCKS);
  const all = (name: string): Block[] => blocks.filter(({ kind }) => kind === name);
  const lesson = readStart(reader, front, blocks);
  const variants = all('variant').map((block) => readVariant(reader, block));
  if (variants.length < 2 || variants.length > VARIANT_IDS.length)
    reader.fail(all('variant').at(-1)?.line ?? 1, 'an experiment needs two or three "variant" blocks');
  return {
    question: lesson.title,
    intro: all('text')
      .map(({ line, rows }) => reader.markdown({ line, text: textOfRows(rows) }))
      .join('\n\n'),
    view: lesson.view,
    score: front.field('score', 'failed', oneOf(SCORES)),
    speed: front.field('speed', 1, wholeNumber(1, MAX_SPEED)),
    lesson,
    variants,
    actions: all('action').map((block) => ({ label: block.words, script: readScript(reader, block) })),
    conclusions: all('conclusion').map((block) => readConclusion(reader, block, variants.length)),
  };
}

/** Lines that start with `if` are its claims, and the others are its text. */
function readConclusion(reader: Reader, block: Block, variants: number): Conclusion {
  const rows = statementsOf(block);
  const isClaim = ({ text }: Row): boolean => text.startsWith('if ');
  const text = rows.flatMap((row) => (isClaim(row) ? [] : row.text)).join(' ');
  return { line: block.line, text, claims: rows.filter(isClaim).flatMap((row) => readClaim(reader, row, variants)) };
}

function readClaim(reader: Reader, { line, text: row }: Row, variants: number): Claim[] {
  const text = row.slice('if '.length).trim();
  const [first = '', operator, second = ''] = text.split(/\s*(<=|>=|==|<|>)\s*/);
  const [left, right] = [termOf(first, variants), termOf(second, variants)];
  if (left && right) return [{ line, text, left, operator: operator as Claim['operator'], right }];
  reader.fail(line, 'expected a claim such as "if A.failed > 2 * B.failed"');
  return [];
}

function termOf(text: string, variants: number): Term | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return { factor: Number(text) };
  const [, factor = '1', id, name] = /^(?:(\d+(?:\.\d+)?)\s*\*\s*)?([A-Z])\.([\w-]+)$/.exec(text) ?? [];
  const variant = VARIANT_IDS.slice(0, variants).findIndex((known) => known === id);
  const score = SCORES.find((known) => known === name);
  return variant < 0 || score === undefined ? undefined : { factor: Number(factor), of: { variant, score } };
}
