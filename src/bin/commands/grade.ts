import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lessonName } from '../../course/header.ts';
import { csvOf } from '../../course/homework/csv.ts';
import { RESULTS } from '../../course/homework/grade.ts';
import { Gradebook, type Graders } from '../../course/homework/gradebook.ts';
import type { Report, Row, Table } from '../../course/homework/report.ts';
import { isClutter, type Source } from '../../course/homework/unpack.ts';
import { parseWords } from '../../lib/node-arguments.ts';
import { columnsOf, listOf, showProgress } from '../output.ts';

const SYNTAX = { flags: ['csv'], switches: ['json'], operands: ['FILE'], takesMore: true };
const CANCELLED = 130;
const TEXTS = import.meta.glob<string>('../../lessons/*.md', { query: '?raw', import: 'default' });

const lessonText = async (name: string): Promise<string | undefined> =>
  Object.entries(TEXTS).find(([path]) => lessonName(path) === name)?.[1]();

/** Prints the report, and returns the exit code. */
export async function gradeFiles(words: readonly string[], graders: Graders): Promise<number> {
  const { flags, operands } = parseWords(words, SYNTAX);
  const book = new Gradebook(lessonText);
  for (const source of operands.flatMap(sourcesOf)) await book.add(source);
  const isWhole = await gradeWithProgress(book, graders);
  const report = book.report();
  console.log(flags.has('json') ? JSON.stringify(jsonOf(report), null, 2) : textOf(report));
  if (!isWhole) {
    console.error(`Cancelled after ${report.graded} of ${report.total} tasks.`);
    return CANCELLED;
  }
  const csv = flags.get('csv');
  if (csv !== undefined) writeFileSync(csv, csvOf(report));
  if (report.total === 0) console.error('There are no submissions to grade.');
  return report.total === 0 ? 1 : 0;
}

/** Follows no link inside a folder, and opens no pipe or device. */
function sourcesOf(path: string): Source[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true)
    return readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !isClutter(name))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .flatMap((entry) => (entry.isSymbolicLink() ? unread : sourcesOf)(join(path, entry.name)));
  if (stats?.isFile() !== true) return unread(path, stats === undefined ? 'there is no such file' : undefined);
  return [{ name: path, size: stats.size, read: async () => readFileSync(path) }];
}

function unread(name: string, reason = 'it is not a regular file'): Source[] {
  return [{ name, size: 0, read: () => Promise.reject(new Error(`${reason}.`)) }];
}

/** Returns false after Ctrl-C. */
async function gradeWithProgress(book: Gradebook, graders: Graders): Promise<boolean> {
  const cancelling = new AbortController();
  const cancel = (): void => cancelling.abort();
  const tell = (): void => {
    const { graded, total } = book.report();
    showProgress(`Graded ${graded} of ${total} tasks. Press Ctrl-C to cancel.`);
  };
  process.on('SIGINT', cancel);
  tell();
  await book.grade(graders, cancelling.signal, tell);
  process.off('SIGINT', cancel);
  showProgress('');
  return !cancelling.signal.aborted;
}

function jsonOf({ tables, problems }: Report): object {
  const studentOf = ({ file, handIn: { name, date }, grades, right, answered, notes }: Row): object => {
    const results = grades.map(({ kind, detail }) => ({ result: RESULTS[kind], detail }));
    return { name, date, file, results, right, answered, notes };
  };
  return { assignments: tables.map(({ rows, ...rest }) => ({ ...rest, students: rows.map(studentOf) })), problems };
}

function textOf({ tables, problems }: Report): string {
  const unread = problems.map(({ file, message }) => `${file}: ${message}`);
  return [...tables.flatMap(paragraphsOf), listOf('Not graded', unread)].filter(Boolean).join('\n\n');
}

function paragraphsOf({ id, title, warning, lessons, rows, questions }: Table): string[] {
  const cells = rows.map(({ handIn, grades, right, answered }) => [
    handIn.name,
    ...grades.map(
      ({ kind, detail }) => RESULTS[kind] + (detail === '' || kind === 'uncheckable' ? '' : ` (${detail})`),
    ),
    `${right} of ${answered}`,
    handIn.date.slice(0, 10),
  ]);
  const notes = rows.flatMap(({ handIn, grades, notes }) => {
    const reasons = grades.flatMap(({ kind, detail }, i) =>
      kind === 'uncheckable' ? `Lesson ${i + 1}: ${detail}` : [],
    );
    return [...reasons, ...notes].map((note) => `${handIn.name}: ${note}`);
  });
  const wrong = questions.map((one) => `${one.wrong} of ${one.answered} wrong in "${one.lesson}": ${one.question}`);
  const head = [`${title} (${id})`, ...lessons.map((lesson, i) => `  Lesson ${i + 1}: ${lesson}`)];
  return [
    [...head, ...(warning === '' ? [] : [`WARNING: ${warning}`])].join('\n'),
    columnsOf([['STUDENT', ...lessons.map((_, i) => `LESSON ${i + 1}`), 'RIGHT GUESSES', 'DATE'], ...cells]),
    listOf('Notes', notes),
    listOf('Most missed questions', wrong),
  ];
}
