import { code, codeBlock, escaped } from '../../explain/markdown.ts';
import type { CellStatus, DrillResult } from '../result.ts';
import { assumptionLines, failureDetails } from './details.ts';
import {
  fixSections,
  fixStateText,
  resultSections,
  rowOf,
  type FixOutcome,
  type Item,
  type Section,
} from './sections.ts';
import { CELL_LABELS, locationText, summaryOf, titleOf } from './summary.ts';

export const ICONS: Readonly<Record<CellStatus, string>> = {
  passed: '✅ ',
  failed: '❌ ',
  accepted: '☑️ ',
  'not-judged': '❓ ',
  'not-applicable': '',
};

export function markdownOf(result: DrillResult, strict = false, fix?: FixOutcome): string {
  const paragraphs = [
    `# ${escaped(titleOf(result, strict))}`,
    escaped(result.obstacle?.reason ?? ''),
    escaped(summaryOf(result)),
    matrix(result),
    ...resultSections(result).map((part) => section('##', part)),
    ...(fix === undefined ? [] : fixParagraphs(fix, strict)),
    '<details><summary>Rules and assumptions</summary>',
    bullets(assumptionLines(result).map(escaped)),
    ...failureDetails(result).flatMap(({ title, lines }) => [`### ${title}`, bullets(lines.map(escaped))]),
    '</details>',
  ];
  return documentOf(paragraphs);
}

export const documentOf = (paragraphs: readonly string[]): string =>
  `${paragraphs.filter(Boolean).join('\n\n')}\n`.replace(/(?!\r?\n|\t)\p{Cc}/gu, ' ');

function fixParagraphs(fix: FixOutcome, strict: boolean): string[] {
  // The report opens with the files on disk, so this part shows the other side of the patch.
  const [label, other] = fix.written ? ['Before', fix.before] : ['After', fix.after];
  const comparison = [
    `${label} the patch, ${escaped(titleOf(other, strict))}.`,
    matrix(other),
    codeBlock('diff', fix.patch),
  ];
  return [
    '## Fix',
    escaped(fixStateText(fix)),
    ...(fix.patch === '' ? [] : comparison),
    ...fixSections(fix).map((part) => section('###', part)),
  ];
}

function matrix(result: DrillResult): string {
  if (result.failures.length === 0 || result.workloads.length === 0) return '';
  const head = ['Workload', ...result.failures.map(({ name }) => name)];
  const rows = result.workloads.map(({ id }) => [
    escaped(id),
    ...rowOf(result, id).map((status) => ICONS[status] + CELL_LABELS[status]),
  ]);
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

export const bullets = (lines: readonly string[]): string => lines.map((line) => `- ${line}`).join('\n');

export const section = (level: string, { title, items }: Section): string =>
  `${level} ${title}\n\n${bullets(items.map(itemText))}`;

function itemText({ subject, location, text }: Item): string {
  const head = [location && code(locationText(location)), subject && `**${escaped(subject)}**`];
  return [head.filter(Boolean).join(' '), escaped(text)].filter(Boolean).join(': ');
}
