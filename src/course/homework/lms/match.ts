// Finds the gradebook row for a submission: by the download name, then by the student's ID or email, and then by name.
import { normalName } from '../assignment.ts';
import { groupBy, type Row } from '../report.ts';
import { uploaderOf } from './download-name.ts';
import type { Roster, Student } from './roster.ts';

export type MatchedBy = 'download name' | 'ID or email' | 'name';
export type Match =
  { readonly student: Student; readonly by: MatchedBy; readonly hasOtherName: boolean } | { readonly problem: string };

export const labelOf = ({ name, id }: Student): string => `${name} (${id})`;

const wordsOf = (name: string): string[] => normalName(name).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [name];
/** "Last, First" equals "First Last". */
const exactName = (name: string): string => wordsOf(name.split(',').reverse().join(' ')).join(' ');
/** Also ignores accents and word order. */
const looseName = (name: string): string =>
  wordsOf(name.normalize('NFD').replace(/[\u0300-\u036f'’]/g, ''))
    .sort()
    .join(' ');
/** Moodle removes some punctuation from file names. */
const groupKey = (name: string): string => wordsOf(name).join('');
/** Excel drops the leading zeros of numbers. */
const idKey = (id: string): string => normalName(id).replace(/^0+(?=\d+$)/, '');

/** Whether both are email addresses or both are numbered IDs, so that a difference between them means something. */
const areComparable = (a: string, b: string): boolean =>
  [a, b].every((id) => id.includes('@')) || [a, b].every((id) => /\d/.test(id) && !/[@\s]/.test(id));

export function createMatcher({ platform, students }: Roster): (row: Pick<Row, 'file' | 'handIn'>) => Match {
  const byName = groupBy(students, ({ name }) => [looseName(name)]);
  const byId = groupBy(students, ({ details }) => [...new Set(details.map(idKey))]);
  // A Moodle group's download has the group's ID, which may equal an unrelated student's number.
  const groups = new Set(platform === 'Moodle' ? students.flatMap(({ details }) => details.map(groupKey)) : []);
  // A username can spell the student's name, which doesn't make it a group.
  for (const { name } of students) groups.delete(groupKey(name));
  return ({ file, handIn: { name, studentId } }) => {
    const withName = byName.get(looseName(name)) ?? [];
    const withId = studentId === undefined ? [] : (byId.get(idKey(studentId)) ?? []);
    const confirm = (candidates: readonly Student[], by: MatchedBy): Match => {
      const [student] = candidates;
      if (student === undefined) return { problem: `No student in the gradebook matches the ${by}.` };
      const found = `The ${by} matches ${candidates.map(labelOf).join(' and ')}`;
      if (candidates.length > 1) return { problem: `${found}, so it is ambiguous.` };
      const others = [withId, withName].find((list) => list.length > 0 && !list.includes(student));
      if (others !== undefined)
        return { problem: `${found}, but the work was done as ${others.map(labelOf).join(' or ')}.` };
      if (by === 'name' && studentId && student.details.some((detail) => areComparable(detail, studentId)))
        return { problem: `${found}, but their ID or email isn't ${studentId}.` };
      return { student, by, hasOtherName: withName.length === 0 };
    };
    const uploader = uploaderOf(file, platform);
    if (uploader !== undefined && !groups.has(groupKey(uploader.name))) {
      const withNumber = students.filter(({ id }) => id === uploader.id);
      return confirm(withNumber, 'download name');
    }
    if (withId.length > 0) return confirm(withId, 'ID or email');
    const exact = withName.filter((student) => exactName(student.name) === exactName(name));
    return confirm(exact.length > 0 ? exact : withName, 'name');
  };
}
