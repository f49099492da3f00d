// The report as a file for a spreadsheet.
import { cellOf } from '../../lib/csv.ts';
import { RESULTS, type Grade } from './grade.ts';
import type { Report, Table } from './report.ts';

/** Excel reads a file without this mark in the system's old encoding. */
const BYTE_ORDER_MARK = '\ufeff';

export const gradeText = ({ kind, detail }: Grade): string => RESULTS[kind] + (detail === '' ? '' : ` (${detail})`);

/** Each assignment has its own block of lines. The last block lists the files without a row. */
export function csvOf({ tables, problems }: Report, separator: ',' | ';' = ','): string {
  const unread = [['File', 'Problem'], ...problems.map(({ file, message }) => [file, message])];
  const blocks = [...tables.map(linesOf), ...(problems.length > 0 ? [unread] : [])];
  const texts = blocks.map((lines) => lines.map((cells) => `${cells.map(cellOf).join(separator)}\r\n`).join(''));
  return BYTE_ORDER_MARK + texts.join('\r\n');
}

function linesOf({ title, warning, lessons, rows }: Table): string[][] {
  return [
    ['Student', ...lessons, 'Right guesses', 'Guesses', 'Notes', 'Date', 'Assignment', 'File', 'Total solved'],
    ...rows.map(({ handIn: { name, date }, grades, right, answered, notes, file }) => [
      ...[name, ...grades.map(gradeText), String(right), String(answered)],
      ...[[warning, ...notes].join(' ').trim(), date, title, file],
      String(grades.filter(({ kind }) => kind === 'alone' || kind === 'hints').length),
    ]),
  ];
}
