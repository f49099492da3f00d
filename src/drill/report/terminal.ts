// The command's text output. The verdict comes last, where a terminal still shows it.
import type { CellStatus, DrillResult } from '../result.ts';
import { allCells, drillStatus } from '../status.ts';
import { assumptionLines, failureDetails } from './details.ts';
import { fixSections, fixStateText, resultSections, rowOf, type FixOutcome, type Section } from './sections.ts';
import { CELL_LABELS, locationText, summaryOf, titleOf } from './summary.ts';

export interface TextOptions {
  readonly columns: number;
  readonly colour: boolean;
  /** Otherwise a program may be reading, so a patch must keep every byte. */
  readonly isTerminal: boolean;
  readonly verbose: boolean;
  readonly strict: boolean;
}

const STYLES = { bold: 1, dim: 2, red: 31, green: 32, yellow: 33, cyan: 36 };
type Style = keyof typeof STYLES;

export const MARKS: Readonly<Record<CellStatus, { readonly text: string; readonly style: Style }>> = {
  passed: { text: 'pass', style: 'green' },
  failed: { text: 'FAIL', style: 'red' },
  accepted: { text: 'acc.', style: 'cyan' },
  'not-judged': { text: '?', style: 'yellow' },
  'not-applicable': { text: '-', style: 'dim' },
};
const GAP = '  ';

export function resultText(result: DrillResult, options: TextOptions): string {
  const hasFailed = allCells(result).some(({ status }) => status === 'failed');
  const hint = `Run with --fix to look for a tested patch${options.verbose ? '' : ', or with --verbose for details'}.`;
  return paragraphs([
    ...(options.verbose ? [...details(result, options), ...proposals(result, options)] : []),
    matrix(result, options),
    ...resultSections(result).map((part) => section(part, options)),
    [...verdict('', result, options), ...(hasFailed ? wrap(hint, options, '', 'dim') : [])],
  ]);
}

/** `git apply` skips the text around the patch. `advice` says how to apply it. */
export function fixText(fix: FixOutcome, advice: string, options: TextOptions): string {
  const { before, after, patch } = fix;
  const hasPatch = patch !== '';
  return paragraphs([
    ...(options.verbose ? details(after, options) : []),
    ...(hasPatch
      ? [patchLines(patch, options), matrix(before, options, 'Before'), matrix(after, options, 'After')]
      : [matrix(before, options)]),
    ...[...resultSections(after), ...fixSections(fix)].map((part) => section(part, options)),
    [
      ...(hasPatch ? wrap(`Before: ${titleOf(before, options.strict)}.`, options) : []),
      ...verdict(hasPatch ? 'After: ' : '', after, options),
      ...wrap(`${fixStateText(fix)} ${hasPatch && !fix.written ? advice : ''}`, options),
    ],
  ]);
}

/** A manifest's text must not control the terminal. */
export const printable = (text: string): string => text.replace(/(?!\t)[\p{Cc}\p{Bidi_Control}]/gu, ' ');

export const paragraphs = (all: readonly (readonly string[])[]): string =>
  all.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');

const paint = (text: string, style: Style | undefined, { colour }: TextOptions): string =>
  colour && style !== undefined ? `\x1b[${STYLES[style]}m${text}\x1b[0m` : text;

/** Words are never split, so that paths stay clickable. */
export function wrap(text: string, options: TextOptions, indent = '', style?: Style): string[] {
  const lines: string[] = [];
  for (const word of printable(text).match(/[^ \t]+/g) ?? []) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < options.columns) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(indent + word);
  }
  return lines.map((line) => paint(line, style, options));
}

function verdict(label: string, result: DrillResult, options: TextOptions): string[] {
  const { style } = MARKS[drillStatus(result, options.strict)];
  return [
    // An error keeps its own lines, so that it can be searched for.
    ...(result.obstacle?.reason.split('\n').map(printable) ?? []),
    ...wrap(`${label}${titleOf(result, options.strict)}.`, options, '', style),
    ...wrap(summaryOf(result), options),
  ];
}

/** When space is short, headings break at their hyphen, and then long names get a line of their own. */
function matrix(result: DrillResult, options: TextOptions, corner = 'Workload'): string[] {
  if (allCells(result).length === 0) return [];
  const names = result.failures.map(({ name }) => name);
  const longest = Math.max('Workload'.length, ...result.workloads.map(({ id }) => id.length));
  const fits = longest + GAP.length + names.join(GAP).length <= options.columns;
  const headings = names.map((name) => (fits ? [name] : name.split(/(?<=-)/)));
  const widths = headings.map((parts) => Math.max(...parts.map(({ length }) => length)));
  const room = widths.reduce((left, width) => left - width - GAP.length, options.columns);
  const nameWidth = Math.min(longest, Math.max(room, 'Workload'.length));
  const line = (name: string, cells: readonly { text: string; style: Style }[]): string => {
    const padded = cells.map(
      ({ text, style }, i) => paint(text, style, options) + ''.padEnd((widths[i] ?? 0) - text.length),
    );
    return [name.padEnd(nameWidth), ...padded].join(GAP).trimEnd();
  };
  const heading = (name: string, part: number): string =>
    line(
      name,
      headings.map((parts) => ({ text: parts.at(part) ?? '', style: 'bold' })),
    );
  const legend = (['accepted', 'not-judged', 'not-applicable'] as const)
    .filter((status) => allCells(result).some((cell) => cell.status === status))
    .map((status) => `${MARKS[status].text} ${CELL_LABELS[status]}`);
  return [
    ...(headings.some(({ length }) => length > 1) ? [heading('', -2)] : []),
    heading(corner, -1),
    ...result.workloads.flatMap(({ id }) => {
      const marks = rowOf(result, id).map((status) => MARKS[status]);
      return id.length > nameWidth ? [printable(id), line('', marks)] : line(printable(id), marks);
    }),
    ...(legend.length === 0 ? [] : wrap(`(${legend.join(', ')})`, options, '', 'dim')),
  ];
}

export function section({ title, items }: Section, options: TextOptions): string[] {
  return [
    paint(`${title}:`, 'bold', options),
    ...items.flatMap(({ subject, location, text }) => [
      ...wrap(`${location ? locationText(location) : ''} ${subject}`, options, GAP, 'cyan'),
      ...wrap(text, options, GAP + GAP),
    ]),
  ];
}

function details(result: DrillResult, options: TextOptions): string[][] {
  return [{ title: 'Assumptions', lines: assumptionLines(result) }, ...failureDetails(result)].map(
    ({ title, lines }) => [
      paint(`${title}:`, 'bold', options),
      ...lines.map((text) =>
        wrap(text, options, GAP + GAP)
          .join('\n')
          .slice(GAP.length),
      ),
    ],
  );
}

function proposals({ failures }: DrillResult, options: TextOptions): string[][] {
  const byDiff = new Map(failures.flatMap((failure) => failure.proposals.map((proposal) => [proposal.diff, proposal])));
  return [...byDiff.values()].map(({ title, caution = '', diff }) => [
    ...wrap(`Untested suggestion: ${title}`, options, '', 'bold'),
    ...wrap(caution, options),
    ...patchLines(diff, options),
  ]);
}

function patchLines(patch: string, options: TextOptions): string[] {
  const lines = patch.replace(/\n$/, '').split('\n');
  if (!options.isTerminal) return lines;
  const styles: Readonly<Record<string, Style>> = { '+': 'green', '-': 'red', '@': 'cyan' };
  return lines.map((line) => paint(printable(line.replace(/\r$/, '')), styles[line.charAt(0)], options));
}
