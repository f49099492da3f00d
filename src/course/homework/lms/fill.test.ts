import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { must } from '../../../lib/assert.ts';
import { assignmentText, type Assignment } from '../assignment.ts';
import { csvOf } from '../csv.ts';
import { plainGrade, type Task } from '../grade.ts';
import { Gradebook } from '../gradebook.ts';
import { handInText, parseHandIn, type HandIn, type Work } from '../hand-in.ts';
import type { Report } from '../report.ts';
import { uploaderOf } from './download-name.ts';
import { fillGradebook, type FillOptions } from './fill.ts';

const fixture = parseHandIn(readFileSync(join(import.meta.dirname, '../fixtures/hand-in-1.json'), 'utf8'));
const scoring = { points: [8, 2], hintPercent: 10, showMePercent: 50 };
const assignment: Assignment = { ...fixture.assignment, title: 'Week 1', scoring };
const UNCHECKABLE = { lessonHash: '0'.repeat(16) };
const HINT = { hints: { 0: 1 } };

/** Solves the first of two lessons, which earns 8 of 10 points, or 7.2 with a hint. */
function submission(name: string, work: Partial<Work> = {}, rest: Partial<HandIn> = {}): string {
  const works = [{ ...must(fixture.works[0]), hints: {}, shown: [], ...work }, null];
  return handInText({ ...fixture, assignment, name, works, ...rest });
}

async function grade(files: Record<string, string>): Promise<Report> {
  const book = new Gradebook(async () => undefined);
  for (const [name, text] of Object.entries(files))
    await book.add({ name, size: 1, read: async () => Buffer.from(text) });
  const replay = async ({ work }: Task) =>
    plainGrade(work.lessonHash === UNCHECKABLE.lessonHash ? 'uncheckable' : 'alone');
  await book.grade({ size: 1, grade: replay }, new AbortController().signal, () => {});
  return book.report();
}

/** Moodle gets the whole template back. Canvas gets its header and filled rows, without the other columns of `canvas`. */
function expectedFile(template: string): string {
  const filledRows = template.split(/(?<=\n)/).filter((line, i) => i === 0 || line.includes('<'));
  const forCanvas = filledRows.join('').replace(/,(?:Week 10 \(8\)|Current Score \(2026\)|4\.50|90\.00)/g, '');
  return (template.includes('Points Possible') ? forCanvas.replace('" ,', '",') : template).replace(/[<>]/g, '');
}

/** In `template`, `<7.2>` is an empty cell that must get 7.2. */
function roundTrip(
  template: string,
  report: Report,
  options?: FillOptions,
  encode = (text: string) => Buffer.from(text),
) {
  const result = fillGradebook(encode(template.replace(/<.*?>/g, '')), report, options);
  expect(Buffer.from(result.bytes).toString('latin1')).toBe(encode(expectedFile(template)).toString('latin1'));
  return result;
}

const NAMES = ['Ä', 'Twin', 'Twin', 'D', 'E'];
const moodle = (...grades: string[]): string =>
  [
    '\ufeffIdentifier,"Full name","ID number","Email address",Status,Group,Grade,"Maximum grade","Grade can be changed","Last modified (grade)","Feedback comments"',
    ...NAMES.map(
      (name, i) =>
        `"Participant 1${i}","Student ${name}",70${i},s${i}@example.org,"Said ""hi"",\nlate","Team X",${grades[i] ?? ''},100.00,Yes,-,=1`,
    ),
    '',
  ].join('\n');
const canvas = (...grades: string[]): string =>
  [
    'Student,ID,SIS User ID,SIS Login ID,Section,Week 10 (8),Week 1 (9),Current Score (2026)',
    ',,,,,,Manual Posting,',
    '    Points Possible,,,,,5.00,10.00,(read only)',
    ...NAMES.map((name, i) => `"${name}, Student",1${i},70${i},s${i}@example.org,A,4.50,${grades[i] ?? ''},90.00`),
  ].join('\r\n');
const moodleFile = (id: number, name = 'Student'): string => `all.zip/${name}_${id}_assignsubmission_file/a.json`;
const canvasFile = (id: number): string => `all.zip/ästudent_LATE_${id}_555_a_14_1_.json`;

describe.each([
  ['Moodle', moodle, moodleFile, '<80>', '<72>'],
  ['Canvas', canvas, canvasFile, '<8>', '<7.2>'],
])('a gradebook from %s', (_, sheet, download, alone, withHint) => {
  it('survives the round trip with accents, namesakes, an uncheckable run and a missing student', async () => {
    const report = await grade({
      'mailed.json': submission('student a'),
      [download(11)]: submission('Student Twin', HINT),
      [download(12)]: submission('Student Twin'),
      [download(13)]: submission('Student D', UNCHECKABLE),
    });
    expect(roundTrip(sheet(alone, withHint, alone), report)).toMatchObject({
      unmatched: [],
      skipped: [expect.stringContaining('(13): Item 1 is not checkable.')],
      missing: [expect.stringContaining('(14)')],
      weakMatches: [expect.stringContaining('only by name')],
    });
    expect(csvOf(report)).not.toContain('same name');
    expect(csvOf(report, ';')).toMatch(/;"";"10"\r\n.*;"7,2";"10"\r\n/);
  });

  it('tells namesakes apart by their ID or email', async () => {
    const a = submission('Student Twin', HINT, { studentId: '00702' });
    const b = submission('Student Twin', {}, { studentId: 'S1@example.org' });
    roundTrip(sheet('', alone, withHint), await grade({ a, b }));
  });

  it.each([
    ['a', 'Student Twin', undefined, 'ambiguous'],
    ['a', 'Student', undefined, 'No student'],
    ['a', 'Student D', '704', 'was done as'],
    ['a', 'Student D', '999', "isn't 999"],
    [download(11), 'Student Twin', '702', 'was done as'],
    [download(99), 'Student D', undefined, 'No student'],
  ])('never guesses: %s from %s with ID %s', async (file, name, studentId, problem) => {
    const { unmatched } = roundTrip(sheet(), await grade({ [file]: submission(name, {}, { studentId }) }));
    expect(unmatched).toEqual([expect.stringContaining(problem)]);
  });

  it('credits the author of a file that someone else uploaded too', async () => {
    const file = submission('Student Ä');
    roundTrip(sheet(alone), await grade({ [download(13)]: file, [download(10)]: file }));
  });

  it('leaves the choice between two different results to the teacher', async () => {
    const report = await grade({ a: submission('Student D'), b: submission('Student D', HINT) });
    expect(roundTrip(sheet(), report).skipped).toEqual([expect.stringContaining('different points')]);
  });

  it('replaces an existing grade only on request, and never an excuse', async () => {
    const report = await grade({ a: submission('Student Ä'), b: submission('Student D') });
    expect(roundTrip(sheet('0', '', '', 'EX'), report).skipped).toHaveLength(2);
    const { bytes } = fillGradebook(Buffer.from(sheet('0', '', '', 'EX')), report, { overwrite: true });
    expect(Buffer.from(bytes).toString()).toBe(expectedFile(sheet(alone, '', '', 'EX')));
  });
});

describe('the layout and encoding', async () => {
  const report = await grade({ a: submission('Student Ä', HINT) });
  const german =
    'ID;Vollständiger Name;Status;Bewertung;Bestwertung;Bewertung kann geändert werden\r\nTeilnehmer/in10;Student Ä;Abgegeben;<7,2>;10,00;Ja\r\n;;;;;\r\n';
  const latin1 = (text: string) => Buffer.from(text, 'latin1');

  it('can be those of Excel in another locale', async () => {
    const tabs = `\ufeff${german.replaceAll(';', '\t')}`;
    expect(roundTrip(german, report, {}, latin1).importAdvice).toMatch(/semicolons .* WINDOWS-1252/);
    roundTrip(tabs, report, {}, (text) => Buffer.from(text, 'utf16le'));
    roundTrip(tabs, report, {}, (text) => Buffer.from(text, 'utf16le').swap16());
    roundTrip(`sep=;\r${german.replaceAll('\n', '')}`, report);
    roundTrip('Student,ID,Week 1 (9)\nPoints Possible,,"10,00"\r\n"Ä, Student" ,1,<"7,2">\r\n', report);
    for (const [letter, bytes] of Object.entries({ Š: '\x8a', Ł: '\xa3', Ж: '\xc6', 表: '\x95\x5c' }))
      roundTrip(german.replace('Ä', bytes), await grade({ a: submission(`Student ${letter}`, HINT) }), {}, latin1);
  });

  it('gives Canvas no cell that could undo a change made since the export', () => {
    const identity = '\ufeffStudent;ID;SIS User ID;SIS Login ID;Integration ID;Root Account;Section';
    const exported = [
      `${identity};Notes;Lab (8);Week 1 (9);Override Score`,
      'Points Possible;;;;;;;;5,00;10,00;',
      'D, Student;2;8;d;j;example.org;A;;3;4;',
      '"Ä, Student";1;7;a;i;example.org;"A;B";"two\nlines";;;90',
    ];
    const { bytes } = fillGradebook(Buffer.from(exported.join('\n')), report);
    expect(Buffer.from(bytes).toString()).toBe(`${identity};Week 1 (9)\n"Ä, Student";1;7;a;i;example.org;"A;B";7,2`);
  });

  it('names the option without which Moodle ignores a regrade', () => {
    expect(roundTrip(moodle('<72>'), report).importAdvice).toContain('"Allow updating records that have been modified');
  });

  it('keeps the decimal point for an English Moodle, which would truncate at a comma', () => {
    roundTrip(german.replace('ID', 'Identifier').replace('Bewertung', 'Grade').replace('7,2', '7.2'), report);
  });

  it("respects Moodle's locks, anonymous grading and groups", async () => {
    expect(roundTrip(moodle().replace('Yes', 'No'), report).skipped).toEqual([expect.stringContaining('locked')]);
    const anonymous = await grade({ [moodleFile(10, 'Participant')]: submission('Student Ä', HINT) });
    expect(roundTrip(german.replace(/Vollständiger Name;|Student Ä;/g, ''), anonymous).weakMatches).toEqual([]);
    const twin = await grade({ [moodleFile(11, 'Student Twin')]: submission('Student Twin') });
    roundTrip(moodle('', '<80>').replace('701', 'student.twin'), twin);
    roundTrip(moodle('<80>'), await grade({ [moodleFile(14, 'Team X')]: submission('Student Ä') }));
  });

  it("reads Canvas's split names, chosen columns and anonymous downloads", () => {
    const sheet = 'LastName,FirstName,ID,Lab (9)\nPoints Possible,,,"1,000.00"\nÄ,Student,1,<720>';
    expect(() => roundTrip(sheet, report)).toThrow('No grade column matches "Week 1"');
    for (const column of ['lab', '9', 'Lab (9)']) roundTrip(sheet, report, { column });
    expect(uploaderOf('z/LATE_anon_12345_6_a.json')).toBeUndefined();
  });

  it.each([
    ['', 'neither'],
    ['First name,Last name', 'tick "Offline grading worksheet"'],
    [`A title,,\n${moodle()}`, 'neither'],
    ['PK\x03\x04\0', "isn't a CSV"],
    ['a,b\n"c', 'Row 2'],
    [moodle().replaceAll('100.00', '"Fail\nPass"'), 'scale'],
    [canvas().replace('Week 10', 'Week 1'), 'More than one'],
    [canvas().slice(0, -12), 'incomplete'],
  ])('is rejected with a reason: %#', (text, reason) => expect(() => roundTrip(text, report)).toThrow(reason));
});

it("takes the points from the teacher's file, and never from a student's edited copy", async () => {
  const edited = { ...assignment, scoring: { ...scoring, showMePercent: 0 } };
  const files = {
    a: submission('Student Ä', { ...HINT, shown: [0] }, { assignment: edited }),
    b: submission('Student D', { shown: [0, 1, 2] }),
    [canvasFile(10)]: assignmentText(edited),
  };
  const unchecked = await grade(files);
  expect(() => roundTrip(canvas(), unchecked)).toThrow('disagree about the points');
  roundTrip(canvas('<3.2>', '', '', '<0>'), await grade({ ...files, own: assignmentText(assignment) }));
});
