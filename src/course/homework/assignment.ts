// The lessons that a teacher sets as homework. fixtures/assignment-1.json is an example.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { isObject } from '../../lib/json.ts';
import type { Lesson } from '../lesson.ts';
import { fieldsOf, HomeworkError, lineOf, parseJson, plainLine } from './fields.ts';

export const ASSIGNMENT_FORMAT = 'kubarium-assignment/1';
/** Characters of a student's name, of a title, and of the whole file. */
export const MAX_NAME = 80;
export const MAX_TITLE = 120;
export const MAX_ASSIGNMENT = 2_000_000;
export const MAX_ITEMS = 20;
const SEEDS = 1_000;

/** A lesson of the course, or the text of the teacher's own lesson. */
export type Item = { readonly name: string } | { readonly text: string };

export interface Assignment {
  readonly title: string;
  readonly items: readonly Item[];
}

/** Throws HomeworkError. It does not parse the lessons. */
export function parseAssignment(text: string): Assignment {
  return readAssignment(parseJson(text, 'assignment', MAX_ASSIGNMENT));
}

/** As `parseAssignment`, for parsed JSON. */
export function readAssignment(value: unknown): Assignment {
  const { title, items } = fieldsOf(value, 'assignment', ASSIGNMENT_FORMAT);
  if (!Array.isArray(items) || items.length === 0) throw new HomeworkError('The assignment has no lessons.');
  if (items.length > MAX_ITEMS) throw new HomeworkError(`The assignment has more than ${MAX_ITEMS} lessons.`);
  return { title: lineOf(title, 'The title of the assignment', MAX_TITLE), items: items.map(readItem) };
}

function readItem(value: unknown, index: number): Item {
  const { name, text } = isObject(value) ? value : { name: undefined, text: undefined };
  if (typeof name === 'string' && /^[a-z0-9-]{1,60}$/.test(name) && text === undefined) return { name };
  if (typeof text === 'string' && name === undefined) return { text };
  throw new HomeworkError(`Lesson ${index + 1} of the assignment needs either a "name" of the course or a "text".`);
}

/** The assignment as JSON data, with its format. */
export function assignmentJson({ title, items }: Assignment): object {
  const plain = items.map((item) => ('name' in item ? { name: item.name } : { text: item.text }));
  return { format: ASSIGNMENT_FORMAT, title: plainLine(title), items: plain };
}

export const assignmentText = (assignment: Assignment): string =>
  `${JSON.stringify(assignmentJson(assignment), null, 2)}\n`;

/** Sixteen hexadecimal digits. */
export const hashOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 16);

/** Equal assignments have the same id. */
export const assignmentId = (assignment: Assignment): string => hashOf(JSON.stringify(assignmentJson(assignment)));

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
