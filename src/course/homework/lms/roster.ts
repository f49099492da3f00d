// Finds the students and grade columns in Moodle's offline grading worksheet or Canvas's gradebook export.
import { HomeworkError, plainLine } from '../fields.ts';
import type { Platform } from './download-name.ts';
import { parseNumber, type Cell, type Sheet } from './sheet.ts';

export interface Student {
  /** As in download names. */
  readonly id: string;
  readonly name: string;
  /** The other cells that describe the student, such as an email address, an ID number or a Moodle group. */
  readonly details: readonly string[];
  readonly isLocked: boolean;
  readonly cells: readonly Cell[];
}

export interface Column {
  readonly index: number;
  readonly heading: string;
  /** What else a teacher may call it: the title or the ID of a Canvas assignment. */
  readonly aliases: readonly string[];
  /** Zero if the platform sets none. */
  readonly maximum: number;
  readonly usesDecimalComma: boolean;
}

export interface Roster {
  readonly platform: Platform;
  readonly students: readonly Student[];
  readonly columns: readonly Column[];
  /**
   * Only for Canvas, which imports every cell that differs from its gradebook, so an old export would undo newer grades. Its
   * lib/gradebook_importer.rb needs these columns, but neither all students nor the "Points Possible" row.
   */
  readonly identityColumns?: readonly number[];
}

export const ENABLE_WORKSHEET = `Moodle offers the worksheet only after you tick "Offline grading worksheet" under "Feedback types" in the assignment's settings.`;

/** "No" under "Grade can be changed". In other languages the cell gets its points, and Moodle skips it on import. */
const NO = /^(?:no|nein|non|nee|nej|nei|não|nie|ne|ei|nem|нет)$/i;
const CANVAS_IDENTITY =
  /^(?:Student|LastName|FirstName|(?:SIS User |SIS Login |Integration )?ID|Root Account|Section)$/;
const PARTICIPANT = /^\D+(\d+)$/;
const DECIMAL_COMMA = /,\d+$/;

const textAt = (cells: readonly Cell[] | undefined, index: number): string => plainLine(cells?.[index]?.text ?? '');
const textsOf = (cells: readonly Cell[]): string[] => cells.map(({ text }) => plainLine(text));

/** Throws HomeworkError. */
export function readRoster({ rows: [header = [], ...rows], delimiter }: Sheet): Roster {
  const headings = textsOf(header);
  if (/^(?:Student|LastName,FirstName),ID,/.test(headings.join())) return readCanvas(headings, rows, delimiter);
  const participants = rows.filter((cells) => PARTICIPANT.test(textAt(cells, 0)));
  if (PARTICIPANT.test(textAt(rows[0], 0)) && headings[0] !== 'Student') return readMoodle(headings, participants);
  throw new HomeworkError(
    `The file is neither Moodle's grading worksheet, whose rows start like "Participant 12", nor Canvas's gradebook export, whose first columns are "Student" and "ID". ${ENABLE_WORKSHEET}`,
  );
}

/** See lib/gradebook_exporter.rb, which doesn't translate the headings. */
function readCanvas(headings: readonly string[], rows: Sheet['rows'], delimiter: string): Roster {
  const idIndex = headings.indexOf('ID');
  const maxima = rows.find((cells) => textAt(cells, 0) === 'Points Possible');
  if (maxima === undefined) throw new HomeworkError('The gradebook has no "Points Possible" row. Export it again.');
  const columns = headings.flatMap((heading, index) => {
    const [, ...aliases] = /^(.*) \((\d+)\)$/.exec(heading) ?? [];
    const text = textAt(maxima, index);
    const maximum = parseNumber(text || '0');
    const usesDecimalComma = DECIMAL_COMMA.test(text) || (delimiter === ';' && !text.includes('.'));
    return aliases.length === 0 || maximum === undefined ? [] : { index, heading, aliases, maximum, usesDecimalComma };
  });
  if (columns.length === 0)
    throw new HomeworkError('The gradebook has no assignments. Publish yours in Canvas, then export it again.');
  const students = rows.map((cells) => ({
    id: textAt(cells, idIndex),
    name: textsOf(cells.slice(0, idIndex)).join(', '),
    details: ['SIS User ID', 'SIS Login ID', 'Integration ID'].map((name) => textAt(cells, headings.indexOf(name))),
    isLocked: false,
    cells,
  }));
  const identityColumns = headings.flatMap((heading, index) => (CANVAS_IDENTITY.test(heading) ? index : []));
  return { platform: 'Canvas', columns, identityColumns, students: students.filter(({ id }) => id !== '') };
}

/**
 * Moodle translates the headings, so this relies on the order in mod/assign/gradingtable.php: the identifier, the name and
 * identity fields (unless grading is anonymous), the status, optional columns, the grade, its maximum or scale, an optional
 * workflow state, and whether the grade can be changed.
 */
function readMoodle(headings: readonly string[], rows: Sheet['rows']): Roster {
  const isEnglish = headings[0] === 'Identifier' && headings.includes('Grade');
  const columns = headings.flatMap((heading, index) => {
    const text = textAt(rows[0], index + 1);
    const maximum = parseNumber(text) ?? 0;
    const fitsLayout = (cells: readonly Cell[]): boolean =>
      !/\p{L}/u.test(textAt(cells, index)) && /\p{L}/u.test(textAt(cells, index + 2));
    const isGrade = isEnglish ? heading === 'Grade' : rows.every(fitsLayout);
    const hasMaximum = maximum > 0 && rows.every((cells) => parseNumber(textAt(cells, index + 1)) === maximum);
    // Moodle reads a decimal point in every language, but a comma only in those that use one.
    const usesDecimalComma = !isEnglish && DECIMAL_COMMA.test(text);
    return isGrade && hasMaximum ? { index, heading, aliases: [], maximum, usesDecimalComma } : [];
  });
  const gradeIndex = columns.at(-1)?.index;
  if (gradeIndex === undefined)
    throw new HomeworkError(
      `The worksheet has no grade column with the same maximum in every row. If the assignment uses a scale, change its grade type to "Point".`,
    );
  const isAnonymous = gradeIndex === 2 || headings[1] === 'Status';
  const students = rows.map((cells) => ({
    id: textAt(cells, 0).replace(PARTICIPANT, '$1'),
    name: textAt(cells, isAnonymous ? 0 : 1),
    details: textsOf(cells.slice(2, gradeIndex)),
    isLocked: NO.test(textAt(cells, gradeIndex + 2)) || NO.test(textAt(cells, gradeIndex + 3)),
    cells,
  }));
  return { platform: 'Moodle', columns, students };
}
