// The lessons or exam tasks that a teacher assigns. fixtures/ has an example of each format.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { IMPLIED_VERSION, MINOR_VERSIONS, type MinorVersion } from '../../api/releases.ts';
import { isObject } from '../../lib/json.ts';
import { EXAM_NAMES, type ExamName } from '../exam/curricula.ts';
import type { Lesson } from '../lesson.ts';
import { fieldsOf, HomeworkError, lineOf, parseJson, plainLine, type Fields } from './fields.ts';
import { readScoring, type Scoring } from './scoring.ts';

const FIRST_FORMAT = 'kubarium-assignment/1';
/** Adds `version` to items. It is a new format because older releases would ignore that field and derive other seeds. */
const VERSIONED_FORMAT = 'kubarium-assignment/2';
/** Adds `exam`, `askFor` and `scoring`. */
const SCORED_FORMAT = 'kubarium-assignment/3';
/** Characters of a student's name, of a title, and of the whole file. */
export const MAX_NAME = 80;
export const MAX_TITLE = 120;
export const MAX_ASSIGNMENT = 2_000_000;
export const MAX_ITEMS = 20;
export const MAX_EXAM_MINUTES = 240;
const SEEDS = 1_000;

/** What an assignment can ask for besides the student's name. */
export const ID_LABELS = { id: 'student ID', email: 'email address' } as const;

/** A lesson of the course with the Kubernetes version that it had when it was assigned, or the text of the teacher's own lesson. */
export type Item = { readonly name: string; readonly version?: MinorVersion } | { readonly text: string };

/** Undefined for a teacher's own lesson, whose text sets the version. */
export const assignedVersion = (item: Item | undefined): MinorVersion | undefined =>
  item !== undefined && 'name' in item ? (item.version ?? IMPLIED_VERSION) : undefined;

export interface Assignment {
  readonly title: string;
  readonly items: readonly Item[];
  /** In an exam, each item names a task in src/exam-tasks, whose text sets the Kubernetes version. */
  readonly exam?: { readonly name: ExamName; readonly minutes: number } | undefined;
  readonly askFor?: keyof typeof ID_LABELS | undefined;
  readonly scoring?: Scoring | undefined;
}

/** Throws HomeworkError. It does not parse the lessons. */
export function parseAssignment(text: string): Assignment {
  return readAssignment(parseJson(text, 'assignment', MAX_ASSIGNMENT));
}

/** As `parseAssignment`, for parsed JSON. */
export function readAssignment(value: unknown): Assignment {
  const fields = fieldsOf(value, 'assignment', FIRST_FORMAT, VERSIONED_FORMAT, SCORED_FORMAT);
  const { title, items, exam, askFor, scoring } = fields;
  if (!Array.isArray(items) || items.length === 0) throw new HomeworkError('The assignment has no lessons.');
  if (items.length > MAX_ITEMS) throw new HomeworkError(`The assignment has more than ${MAX_ITEMS} lessons.`);
  if (askFor !== undefined && askFor !== 'id' && askFor !== 'email')
    throw new HomeworkError(`The assignment's "askFor" must be "id" or "email".`);
  const content = { title: lineOf(title, "The assignment's title", MAX_TITLE), items: items.map(readItem) };
  return {
    ...content,
    ...(exam !== undefined && { exam: readExam(exam, content.items) }),
    ...(askFor !== undefined && { askFor }),
    ...(scoring !== undefined && { scoring: readScoring(scoring, items.length) }),
  };
}

function readExam(value: unknown, items: readonly Item[]): Assignment['exam'] {
  const { name: given, minutes }: Fields = isObject(value) ? value : {};
  const name = EXAM_NAMES.find((known) => known === given);
  if (name === undefined) throw new HomeworkError(`The exam's "name" must be "${EXAM_NAMES.join('" or "')}".`);
  if (typeof minutes !== 'number' || !Number.isInteger(minutes) || minutes < 1 || minutes > MAX_EXAM_MINUTES)
    throw new HomeworkError(`The exam's time limit must be a whole number of minutes from 1 to ${MAX_EXAM_MINUTES}.`);
  if (items.some((item) => 'text' in item || 'version' in item))
    throw new HomeworkError('An exam lists its tasks by "name" only, without a "text" or a "version".');
  return { name, minutes };
}

function readItem(value: unknown, index: number): Item {
  const { name, text, version }: Fields = isObject(value) ? value : {};
  if (typeof name === 'string' && /^[a-z0-9-]{1,60}$/.test(name) && text === undefined)
    return version === undefined ? { name } : { name, version: readVersion(version, index) };
  if (typeof text === 'string' && version !== undefined)
    throw new HomeworkError(`Lesson ${index + 1} of the assignment has a "text", so set its version in "machines".`);
  if (typeof text === 'string' && name === undefined) return { text };
  throw new HomeworkError(
    `Lesson ${index + 1} of the assignment needs either the "name" of a bundled lesson or its own "text".`,
  );
}

function readVersion(value: unknown, index: number): MinorVersion {
  const version = MINOR_VERSIONS.find((known) => known === value);
  if (version !== undefined) return version;
  const choices = MINOR_VERSIONS.map((known) => `"${known}"`).join(' or ');
  throw new HomeworkError(`The "version" of lesson ${index + 1} must be ${choices}. For a later one, update Kubarium.`);
}

/** The assignment as JSON data, in the oldest format that can hold it, because its id and seeds depend on every byte. */
export function assignmentJson({ title, items, exam, askFor, scoring }: Assignment): object {
  const plain = items.map((item) =>
    'name' in item ? { name: item.name, ...(item.version && { version: item.version }) } : { text: item.text },
  );
  const format = plain.some((item) => 'version' in item) ? VERSIONED_FORMAT : FIRST_FORMAT;
  const json = { format, title: plainLine(title), items: plain };
  if (!exam && !askFor && !scoring) return json;
  return { ...json, format: SCORED_FORMAT, exam: exam && { name: exam.name, minutes: exam.minutes }, askFor, scoring };
}

export const assignmentText = (assignment: Assignment): string =>
  `${JSON.stringify(assignmentJson(assignment), null, 2)}\n`;

/** Sixteen hexadecimal digits. */
export const hashOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16);

/** Covers only what students work on, so a teacher can change the points without invalidating submissions. */
export const assignmentId = ({ title, items, exam }: Assignment): string =>
  hashOf(JSON.stringify(assignmentJson({ title, items, exam })));

/** Case, spaces and the encoding of accents do not make another student. */
export const normalName = (name: string): string => plainLine(name.normalize('NFKC')).toLowerCase();

/** The seed with which a student does one lesson of the assignment. */
export function seedOf(
  assignment: Assignment,
  itemIndex: number,
  studentName: string,
  { seed, recording }: Pick<Lesson, 'seed' | 'recording'>,
): number {
  if (recording !== undefined) return seed;
  const hash = hashOf(`${assignmentId(assignment)} ${itemIndex} ${normalName(studentName)}`);
  return seed + (parseInt(hash.slice(0, 8), 16) % SEEDS);
}
