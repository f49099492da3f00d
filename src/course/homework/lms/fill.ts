// Writes a report's points into a Moodle or Canvas gradebook, and lists everyone who needs the teacher's attention.
import { normalName } from '../assignment.ts';
import { HomeworkError } from '../fields.ts';
import { resultLabel } from '../grade.ts';
import type { Report, Row, Table } from '../report.ts';
import { roundPoints } from '../scoring.ts';
import type { Platform } from './download-name.ts';
import { createMatcher, labelOf } from './match.ts';
import { readRoster, type Column, type Roster, type Student } from './roster.ts';
import { DELIMITERS, parseNumber, readSheet, writeExcerpt, writeSheet, type Cell, type Sheet } from './sheet.ts';

export interface FillOptions {
  /** A column's heading, or the title or ID of a Canvas assignment. */
  readonly column?: string | undefined;
  readonly overwrite?: boolean;
}

export const LISTS = [
  ['unmatched', 'Unmatched submissions'],
  ['skipped', 'Left for you to grade'],
  ['missing', 'Students without a matching submission'],
  ['weakMatches', 'Matches to check'],
] as const;

const IMPORT_ADVICE = {
  Moodle: `When you upload a regrade or a worksheet that isn't in English, tick "Allow updating records that have been modified more recently in Moodle than in the spreadsheet", or Moodle may ignore the grades. That can overwrite grades and comments entered since you downloaded the worksheet, so check the import preview.`,
  Canvas: `The file has only this column and the students who were filled in, so other grades stay as they are. The format follows Canvas's source, but no live installation was tried, so check the import preview.`,
};

type Lists = Readonly<Record<(typeof LISTS)[number][0], string[]>>;

export interface FilledGradebook extends Lists {
  readonly platform: Platform;
  readonly column: string;
  readonly columns: readonly string[];
  readonly filled: number;
  readonly summary: string;
  readonly importAdvice: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** The teacher has to choose one of `columns`. */
export class ColumnError extends HomeworkError {
  readonly columns: readonly string[];

  constructor(message: string, columns: readonly string[]) {
    super(message);
    this.columns = columns;
  }
}

export const gradedName = (path: string): string => path.replace(/(\.\w+)?$/, '-graded$1');

/** Throws HomeworkError. */
export function fillGradebook(bytes: Uint8Array, report: Report, options: FillOptions = {}): FilledGradebook {
  const names = report.tables.flatMap(({ rows }) => rows.flatMap(({ file, handIn }) => [file, handIn.name]));
  const sheet = readSheet(bytes, names);
  const roster = readRoster(sheet);
  const table = chooseTable(report);
  const { maxPoints } = table;
  if (maxPoints === undefined) throw new HomeworkError(table.warning);
  const column = chooseColumn(roster, table.title, options.column);
  const maximum = column.maximum || maxPoints;
  const lists: Lists = { unmatched: [], skipped: [], missing: [], weakMatches: [] };
  const submissions = matchRows(roster, report, table, lists);
  const values = new Map<Cell, string>();
  for (const student of roster.students) {
    const rows = submissions.get(student);
    const cell = student.cells[column.index];
    if (cell === undefined) throw new HomeworkError(`The gradebook's row for ${labelOf(student)} is incomplete.`);
    if (rows === undefined) {
      lists.missing.push(labelOf(student));
      continue;
    }
    const result = agreedPoints(rows, maximum / maxPoints);
    const problem = typeof result === 'string' ? result : whyProtected(student, cell, result, options);
    if (problem !== undefined) lists.skipped.push(`${labelOf(student)}: ${problem}`);
    else values.set(cell, String(result).replace('.', column.usesDecimalComma ? ',' : '.'));
  }
  const scaling = maximum === maxPoints ? '' : `, scaled from ${roundPoints(maxPoints)} points to ${maximum}`;
  return {
    platform: roster.platform,
    column: column.heading,
    columns: roster.columns.map(({ heading }) => heading),
    filled: values.size,
    summary: `Filled in "${column.heading}" for ${values.size} of ${roster.students.length} students${scaling}.`,
    ...lists,
    importAdvice: importAdvice(roster.platform, sheet),
    bytes: roster.identityColumns
      ? writeExcerpt(sheet, values, [...roster.identityColumns, column.index])
      : writeSheet(sheet, values),
  };
}

function chooseTable({ tables, total }: Report): Table {
  if (total === 0) throw new HomeworkError('There are no submissions to fill the gradebook with.');
  const [table, other] = tables.length === 1 ? tables : tables.filter(({ isReference }) => isReference);
  if (table !== undefined && other === undefined) return table;
  throw new HomeworkError(
    'The files contain several assignments. Include exactly one assignment file to choose yours.',
  );
}

/** A Moodle worksheet belongs to one assignment, but even the only column in Canvas could be last week's. */
function chooseColumn({ platform, columns }: Roster, title: string, choice: string | undefined): Column {
  const name = choice ?? title;
  const isNamed = ({ heading, aliases }: Column) => [heading, ...aliases].map(normalName).includes(normalName(name));
  const [column, other] = platform === 'Moodle' && choice === undefined ? columns : columns.filter(isNamed);
  if (column !== undefined && other === undefined) return column;
  const headings = columns.map(({ heading }) => heading);
  throw new ColumnError(`${other ? 'More than one' : 'No'} grade column matches "${name}".`, headings);
}

function matchRows(roster: Roster, { tables }: Report, table: Table, lists: Lists): Map<Student, Row[]> {
  const findStudent = createMatcher(roster);
  const submissions = new Map<Student, Row[]>();
  for (const row of tables.flatMap(({ rows }) => rows)) {
    const { name } = row.handIn;
    const match = table.rows.includes(row) ? findStudent(row) : { problem: 'It is for a different assignment.' };
    if ('problem' in match) {
      lists.unmatched.push(`${name} (${row.file}): ${match.problem}`);
      continue;
    }
    const { student, by, hasOtherName } = match;
    submissions.set(student, [...(submissions.get(student) ?? []), row]);
    if (by === 'name' || (hasOtherName && !student.name.endsWith(student.id)))
      lists.weakMatches.push(`${labelOf(student)}: submitted as "${name}", and matched only by ${by}.`);
  }
  return submissions;
}

/** The scaled points, or why there are none. Dates are self-reported, so the latest submission doesn't win. */
function agreedPoints(rows: readonly Row[], scale: number): number | string {
  const results = rows.map(({ points }) => (points === undefined ? undefined : roundPoints(points * scale)));
  if (new Set(results).size > 1) {
    const each = rows.map(({ file }, i) => `${results[i] ?? 'no result'} in ${file}`);
    return `Their submissions earn different points: ${each.join(', ')}.`;
  }
  const provisional = rows[0]?.provisionalPoints;
  if (provisional !== undefined)
    return `The work provisionally earns ${roundPoints(provisional * scale)}, which you haven't accepted.`;
  const open = (rows[0]?.grades ?? []).flatMap((grade, i) =>
    grade.kind === 'uncheckable' || grade.kind === 'waiting' ? `Item ${i + 1} is ${resultLabel(grade)}.` : [],
  );
  return results[0] ?? open.join(' ');
}

/** Canvas writes EX for an excused student, and N/A if the assignment is hidden from them or still anonymous. */
function whyProtected(student: Student, { text }: Cell, points: number, options: FillOptions): string | undefined {
  const existing = parseNumber(text);
  if (existing === points) return undefined;
  if (student.isLocked) return `The work earns ${points}, but the grade is locked.`;
  if (text === '' || (options.overwrite && existing !== undefined)) return undefined;
  return `The work earns ${points}, but the gradebook already has "${text}".`;
}

function importAdvice(platform: Platform, { encoding, delimiter, hasSepLine }: Sheet): string {
  const format = `The file still uses ${DELIMITERS[delimiter]} and appears to be ${encoding.toUpperCase()}`;
  const advice = hasSepLine ? ['Remove the "sep=" line before you import the file.'] : [];
  if (platform === 'Moodle' && (encoding !== 'utf-8' || delimiter !== ','))
    advice.push(`${format}, so select both in Moodle's upload form.`);
  if (platform === 'Canvas' && (encoding !== 'utf-8' || delimiter === '\t'))
    advice.push(`${format}, so save it as "CSV UTF-8" for Canvas.`);
  return [...advice, IMPORT_ADVICE[platform]].join(' ');
}
