// Finds the lessons that a lab consists of.
import type { Lab } from '../../../class/lab.ts';
import { assignedVersion, MAX_ASSIGNMENT, parseAssignment } from '../../../course/homework/assignment.ts';
import { unseal } from '../../../lib/sealed-text.ts';
import { sourceOf, type Source } from '../../lessons/address.ts';
import { SURPRISE } from '../../lessons/catalogue.ts';
import type { Opening } from '../../lessons/lesson-run.ts';
import { load, requireSteps } from '../../lessons/open-lesson.ts';

export type LabSource = Pick<Lab, 'kind' | 'source'>;

export const lessonSource = ({ kind, source }: LabSource): Source =>
  kind === 'name' ? { name: source } : { text: source };

/** The texts of the teacher's own lessons in a lab. */
export function ownLessons({ kind, source }: LabSource): string[] {
  if (kind === 'assignment') return parseAssignment(source).items.flatMap((item) => ('text' in item ? item.text : []));
  return kind === 'text' ? [source] : [];
}

/** `index` picks a lesson of an assignment. */
export async function loadLesson(lab: LabSource, index = 0): Promise<Opening> {
  if (lab.kind !== 'assignment') return requireSteps(await load(lessonSource(lab), {}));
  const item = parseAssignment(lab.source).items[index];
  if (item === undefined) throw new Error('The assignment has no lesson with this number.');
  return load(item, { version: assignedVersion(item) });
}

export function sourceOfLink(link: string): LabSource {
  const parameters = new URLSearchParams(link.slice(link.indexOf('#') + 1).trim());
  const sealed = parameters.get('assignment');
  if (sealed !== null) return { kind: 'assignment', source: unseal(sealed, { maxBytes: MAX_ASSIGNMENT }) };
  if (parameters.has('seed') || parameters.has('version'))
    throw new Error("A lab uses the lesson's own seed and version, so remove them from the link.");
  const source = sourceOf(parameters);
  if ('text' in source) return { kind: 'text', source: source.text };
  if (source.name === '' || source.name === SURPRISE)
    throw new Error("This link doesn't name a particular lesson or assignment.");
  return { kind: 'name', source: source.name };
}

/** Loads every lesson, so that an error reaches the teacher rather than the whole class. */
export async function prepareLab(lab: LabSource): Promise<Omit<Lab, 'id'>> {
  if (lab.kind !== 'assignment') return { ...lab, title: (await loadLesson(lab)).lesson.title };
  const { title, items, exam } = parseAssignment(lab.source);
  if (exam !== undefined)
    throw new Error("An exam can't be a lab, because it is scored only at the end. Give students its link instead.");
  await Promise.all(items.map((_, index) => loadLesson(lab, index)));
  return { ...lab, title };
}
