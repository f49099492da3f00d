// A student's homework. The browser stores it as a hand-in, in which each work also has the student's place.
import { openDB } from 'idb';
import { create } from 'zustand';
import { assignmentId, hashOf, normalName, type Assignment } from '../../course/homework/assignment.ts';
import * as file from '../../course/homework/hand-in.ts';
import { isObject } from '../../lib/json.ts';
import { BUILD } from '../../sim/build.ts';
import { messageOf } from '../session/messages.ts';
import { storageName } from '../base/remembered.ts';

const STORE = 'hand-ins';

export interface Work extends file.Work {
  /** For `readPlace`, and for the student's list. The grader reads only these two counts. */
  readonly place?: { readonly steps: number; readonly stepsDone: number; readonly unit?: unknown };
}

export interface HandIn extends file.HandIn {
  readonly works: readonly (Work | null)[];
}

/** Keeps the places. Throws HomeworkError. */
export function parseOwnHandIn(text: string): HandIn {
  const handIn = file.parseHandIn(text);
  const { works: raw } = JSON.parse(text.trim()) as { readonly works: readonly (Record<string, unknown> | null)[] };
  const withPlace = (work: Work, place: unknown): Work =>
    isObject(place)
      ? { ...work, place: { ...place, steps: Number(place['steps']), stepsDone: Number(place['stepsDone']) } }
      : work;
  return { ...handIn, works: handIn.works.map((work, i) => work && withPlace(work, raw[i]?.['place'])) };
}

interface State {
  /** The assignment of a link or file, before the student has given a name. */
  readonly offered?: Assignment | undefined;
  /** The key of the homework that the dialog shows. */
  readonly shown?: string | undefined;
  /** By their keys. */
  readonly all: ReadonlyMap<string, HandIn>;
  /** The reason why the browser has not stored or read something. */
  readonly problem?: string | undefined;
}

export const useHomework = create<State>()(() => ({ all: new Map() }));

/** Several students can share one browser. */
export const keyOf = ({ assignment, name, studentId }: Pick<HandIn, 'assignment' | 'name' | 'studentId'>): string =>
  hashOf(`${assignmentId(assignment)} ${normalName(name)}${studentId ? `\n${normalName(studentId)}` : ''}`);

export const newHandIn = (assignment: Assignment, name: string, studentId?: string): HandIn =>
  dated({ name, studentId, assignment, works: assignment.items.map(() => null) });

export const dated = (handIn: Omit<HandIn, 'date' | 'build'>): HandIn => ({
  ...handIn,
  date: new Date().toISOString(),
  build: BUILD,
});

export const isSolved = (work: Work | null | undefined): boolean =>
  work?.place !== undefined && work.place.stepsDone >= work.place.steps;

/** A solved lesson stays solved, with the help that it took. Help adds up before that, and a question keeps its first guess. */
export function mergedWork(old: Work | null, next: Work | null): Work | null {
  if (old === null || next === null) return next ?? old;
  const guesses = [...new Map([...next.guesses, ...old.guesses.filter(([, guess]) => guess !== null)])];
  if (isSolved(old)) return isSolved(next) && next.lessonHash === old.lessonHash ? { ...old, guesses } : old;
  const hints = { ...old.hints };
  for (const [step, count] of Object.entries(next.hints)) hints[+step] = Math.max(count, hints[+step] ?? 0);
  return { ...next, guesses, hints, shown: [...new Set([...old.shown, ...next.shown])] };
}

const merged = (old: HandIn | undefined, next: HandIn): HandIn => ({
  ...next,
  works: next.works.map((work, i) => mergedWork(old?.works[i] ?? null, work)),
});

/** A student can open last week's file. Its works must not replace those that have come further since. */
export function withoutOutdated(opened: HandIn, stored: HandIn | undefined): HandIn {
  const lead = (work: Work, own: Work): number =>
    (work.place?.stepsDone ?? 0) - (own.place?.stepsDone ?? 0) || work.recording.until - own.recording.until;
  const works = opened.works.map((work, i) => {
    const own = stored?.works[i];
    return work && own && lead(work, own) < 0 ? null : work;
  });
  return dated({ ...opened, works });
}

const database = () =>
  openDB(storageName('kubarium-homework'), 1, { upgrade: (made) => void made.createObjectStore(STORE) });

function remember(handIn: HandIn): void {
  useHomework.setState(({ all }) => ({ all: new Map(all).set(keyOf(handIn), handIn) }));
}

/** Adds these works to the homework. It reads the stored one again, because another tab may have added something. */
export async function addWork(handIn: HandIn): Promise<void> {
  const key = keyOf(handIn);
  const own = merged(useHomework.getState().all.get(key), handIn);
  remember(own);
  try {
    const connection = await database();
    const { store, done } = connection.transaction(STORE, 'readwrite');
    const stored: unknown = await store.get(key);
    const whole = useHomework.getState().problem === undefined ? handIn : own;
    const text = file.handInText(merged(typeof stored === 'string' ? parseOwnHandIn(stored) : undefined, whole));
    await Promise.all([store.put(text, key), done]).finally(() => connection.close());
    useHomework.setState({ problem: undefined });
  } catch (error) {
    const problem = `This browser can't save your homework. Hand it in before you leave the page. ${messageOf(error)}`;
    useHomework.setState({ problem });
  }
}

/** Reads what the browser has stored. */
export async function readHomework(): Promise<void> {
  if (useHomework.getState().problem !== undefined) return;
  try {
    const connection = await database();
    const texts: unknown[] = await connection.getAll(STORE).finally(() => connection.close());
    // This tab's own work can be newer than the stored one.
    for (const stored of texts.map((text) => parseOwnHandIn(String(text)))) {
      const own = useHomework.getState().all.get(keyOf(stored));
      if (own === undefined || own.date <= stored.date) remember(stored);
    }
  } catch (error) {
    useHomework.setState({ problem: `This browser cannot read your stored homework. ${messageOf(error)}` });
  }
}

export async function deleteHomework(key: string): Promise<void> {
  const connection = await database();
  await connection.delete(STORE, key).finally(() => connection.close());
  useHomework.setState(({ all }) => ({ all: new Map([...all].filter(([one]) => one !== key)), shown: undefined }));
}
