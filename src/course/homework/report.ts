// The tables that a teacher sees, as data.
import { compareStrings } from '../../lib/order.ts';
import { normalName, type Assignment } from './assignment.ts';
import type { Grade } from './grade.ts';
import type { HandIn } from './hand-in.ts';

const MAX_QUESTIONS = 5;
/** A note names this many other students. */
const MAX_NAMED = 5;

/** One hand-in. Its grades change as the replays end. */
export interface Entry {
  readonly file: string;
  readonly handIn: HandIn;
  readonly grades: Grade[];
  /** For each work, a mark that its copies share. */
  readonly origins: readonly (string | undefined)[];
  /** For each task, whether its run has the seed that belongs to this student's name. */
  readonly hasOwnSeed: readonly boolean[];
}

/** The hand-ins that contain the same assignment. */
export interface Group {
  readonly id: string;
  readonly assignment: Assignment;
  readonly lessons: readonly { readonly title: string; readonly text: string | undefined }[];
  readonly entries: Entry[];
  /** The file of this assignment is among the files. */
  isReference: boolean;
}

/** A file that has no row. */
export interface Problem {
  readonly file: string;
  readonly message: string;
}

export interface Row {
  readonly file: string;
  readonly handIn: HandIn;
  readonly grades: readonly Grade[];
  /** The student's guesses that the replays have decided. */
  readonly right: number;
  readonly answered: number;
  readonly notes: readonly string[];
}

export interface Question {
  readonly lesson: string;
  readonly question: string;
  readonly wrong: number;
  readonly answered: number;
}

export interface Table {
  readonly id: string;
  readonly title: string;
  /** The reason to doubt that this is the teacher's assignment. May be empty. */
  readonly warning: string;
  readonly lessons: readonly string[];
  readonly rows: readonly Row[];
  /** The questions with the most wrong guesses. */
  readonly questions: readonly Question[];
}

export interface Report {
  readonly tables: readonly Table[];
  readonly problems: readonly Problem[];
  /** The works of all rows, and those among them that have their result. */
  readonly total: number;
  readonly graded: number;
}

export function reportOf(groups: readonly Group[], problems: readonly Problem[]): Report {
  const sorted = groups.toSorted((a, b) => +b.isReference - +a.isReference || b.entries.length - a.entries.length);
  const tables = sorted.map((group) => ({
    id: group.id,
    title: group.assignment.title,
    warning: warningOf(group, sorted),
    lessons: group.lessons.map(({ title }) => title),
    rows: rowsOf(group),
    questions: questionsOf(group),
  }));
  const grades = groups.flatMap(({ entries }) => entries.flatMap((entry) => entry.grades));
  return { tables, problems, total: grades.length, graded: grades.filter(({ kind }) => kind !== 'waiting').length };
}

function warningOf({ isReference, assignment }: Group, groups: readonly Group[]): string {
  const references = groups.filter((group) => group.isReference).length;
  if (isReference)
    return references > 1 ? `The files contain ${references} assignment files. Check that this one is yours.` : '';
  if (references > 0) return 'This assignment differs from the assignment file. A student may have changed it.';
  const remedy = 'Add your assignment file to check it.';
  if (groups.length > 1) return `The hand-ins contain ${groups.length} different assignments. ${remedy}`;
  return assignment.items.some((item) => 'text' in item)
    ? `The text of a lesson comes from the hand-ins. ${remedy}`
    : '';
}

function rowsOf({ entries, lessons }: Group): Row[] {
  const names = new Map(entries.map((entry) => [entry, normalName(entry.handIn.name)]));
  const nameOf = (entry: Entry): string => names.get(entry) ?? '';
  const marksOf = ({ origins, grades }: Entry, i: number): string[] =>
    [origins[i] ?? [], grades[i]?.marks ?? []].flat().map((mark) => `${i} ${mark}`);
  const byName = groupBy(entries, (entry) => [nameOf(entry)]);
  const byMark = groupBy(entries, (entry) => lessons.flatMap((_, i) => marksOf(entry, i)));
  const notesOf = (entry: Entry): string[] => {
    const sameNameFiles = (byName.get(nameOf(entry)) ?? []).filter((other) => other !== entry).map(({ file }) => file);
    const equal = lessons.flatMap(({ title }, i) => {
      const others = marksOf(entry, i).flatMap((mark) => byMark.get(mark) ?? []);
      const copies = others.filter((other) => nameOf(other) !== nameOf(entry));
      const students = copies.map(({ handIn }) => handIn.name);
      if (copies.length > 0 && entry.hasOwnSeed[i] && !copies.some(({ hasOwnSeed }) => hasOwnSeed[i]))
        return [`The run of "${title}" was started under this name, and ${listOf(students)} submitted a copy.`];
      return students.length === 0 ? [] : [`The run of "${title}" equals that of ${listOf(students)}.`];
    });
    return [...equal, ...(sameNameFiles.length === 0 ? [] : [`The same name is in ${listOf(sameNameFiles)}.`])];
  };
  // Without its accents, "Émile" stands among the names with E.
  const keyOf = (entry: Entry): string => nameOf(entry).normalize('NFD').replace(/\p{M}/gu, '');
  return entries
    .toSorted((a, b) => compareStrings(keyOf(a), keyOf(b)) || compareStrings(a.handIn.date, b.handIn.date))
    .map((entry) => {
      const { file, handIn, grades } = entry;
      const answers = grades.flatMap((grade) => grade.answers);
      const right = answers.filter(({ isRight }) => isRight).length;
      return { file, handIn, grades: [...grades], right, answered: answers.length, notes: notesOf(entry) };
    });
}

function groupBy<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items)
    for (const key of keysOf(item)) {
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
  return groups;
}

function listOf(names: readonly string[]): string {
  const all = [...new Set(names)];
  return all.slice(0, MAX_NAMED).join(', ') + (all.length > MAX_NAMED ? ` and ${all.length - MAX_NAMED} more` : '');
}

function questionsOf({ entries, lessons }: Group): Question[] {
  const questions = lessons.flatMap(({ title: lesson }, i) => {
    const answers = entries.flatMap(({ grades }) => grades[i]?.answers ?? []);
    return [...groupBy(answers, ({ name }) => [name]).values()].map((same) => ({
      lesson,
      question: same[0]?.question ?? '',
      wrong: same.filter(({ isRight }) => !isRight).length,
      answered: same.length,
    }));
  });
  return questions
    .filter(({ wrong }) => wrong > 0)
    .sort((a, b) => b.wrong - a.wrong)
    .slice(0, MAX_QUESTIONS);
}
