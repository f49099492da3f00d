// Grades the teacher's files in the page's pool.
import { hashOf } from '../../course/homework/assignment.ts';
import { MAX_REPLAY_MS } from '../../course/homework/grade.ts';
import { Gradebook, isHandIn, type Graders } from '../../course/homework/gradebook.ts';
import { uploaderOf } from '../../course/homework/lms/download-name.ts';
import { isClutter, MAX_ZIP, unpack, type Source } from '../../course/homework/unpack.ts';
import { decodeText } from '../../lib/decode-text.ts';
import type { Picked } from '../files/user-files.ts';
import { COURSE } from '../lessons/catalogue.ts';
import { replayPool } from '../session/replay-pool.ts';
import type { Run } from '../session/run.ts';
import { useGrades, type GradebookFile } from './grades-store.ts';
import * as stored from './stored-grading.ts';

const GRADERS: Graders = {
  size: replayPool.size,
  async grade(task, signal) {
    const key = hashOf(JSON.stringify(task));
    const known = await stored.storedGrade(key);
    if (known !== undefined) return known;
    signal.throwIfAborted();
    const grade = await replayPool.run((worker) => worker.grade(task), signal, MAX_REPLAY_MS);
    if (!signal.aborted) await stored.storeGrade(key, grade);
    return grade;
  },
};

const newBook = (): Gradebook =>
  new Gradebook(async (name, isExam) =>
    isExam
      ? (await import('./exam-tasks.ts')).TASK_TEXTS.get(name)
      : COURSE.find((entry) => entry.name === name)?.load(),
  );

let book = newBook();
let cancelling = new AbortController();
/** Each call of `gradeFiles` waits for the one before it. */
let turn = Promise.resolve();
/** Gives the book the files of earlier visits, before any others. */
let restoring: Promise<void> | undefined;
/** The last file of each name that was added to the book. */
let added = new Map<string, Uint8Array>();

const sourceOf = ([name, file]: Picked): Source => ({
  name,
  size: file.size,
  read: async () => new Uint8Array(await file.arrayBuffer()),
});

export async function hasHandIn(files: readonly Picked[]): Promise<boolean> {
  for (const file of files)
    if ((await unpack(sourceOf(file))).some((one) => 'text' in one && isHandIn(one.text))) return true;
  return false;
}

export function chooseForGradebook(file: GradebookFile): void {
  setGradebook(file);
  stored.storeChoices();
}

export function acceptProvisionalScores(acceptsProvisional: boolean): void {
  useGrades.setState({ acceptsProvisional });
  stored.storeChoices();
}

function setGradebook(file: GradebookFile): void {
  useGrades.setState(({ gradebooks }) => ({ gradebooks: new Map(gradebooks).set(file.path, file) }));
}

/** A spreadsheet is a gradebook unless a student uploaded it. Excel's tab-separated files end in .txt. */
async function addFile(target: Gradebook, source: Source): Promise<void> {
  const { name: path, size } = source;
  if (!/\.(?:csv|tsv|txt|xlsx?|ods)$/i.test(path) || uploaderOf(path) || size > MAX_ZIP) return target.add(source);
  const bytes = await source.read();
  if (/^\s*\{/.test(decodeText(bytes.subarray(0, 100)))) return target.add(source);
  if (target === book) setGradebook({ path, bytes });
}

function addBytes(target: Gradebook, { name, bytes }: stored.StoredFile): Promise<void> {
  if (target === book) added.set(name, bytes);
  return addFile(target, { name, size: bytes.length, read: async () => bytes });
}

/** A teacher may well drop the same files again after a reload, and they aren't duplicates. */
async function addAndStore(target: Gradebook, source: Source): Promise<void> {
  const { name, size } = source;
  // The book reports a file that is too large or can't be read.
  const bytes = size > MAX_ZIP ? undefined : await source.read().catch(() => undefined);
  if (bytes === undefined) return addFile(target, source);
  const known = added.get(name);
  if (target !== book || (known?.length === bytes.length && known.every((byte, i) => byte === bytes[i]))) return;
  await Promise.all([addBytes(target, { name, bytes }), stored.storeFile({ name, bytes })]);
  if (target === book) stored.storeChoices();
}

async function restore(target: Gradebook): Promise<void> {
  const [files, choices] = await Promise.all([stored.storedFiles(), stored.storedChoices()]);
  for (const file of files) await addBytes(target, file);
  if (target !== book || choices === undefined) return;
  useGrades.setState({ acceptsProvisional: choices.acceptsProvisional });
  for (const options of choices.gradebooks) {
    const file = useGrades.getState().gradebooks?.get(options.path);
    if (file !== undefined) setGradebook({ ...file, ...options });
  }
}

/** Brings back the table of an earlier visit. Only works that had no result yet are replayed. */
export async function reopenGrades(): Promise<void> {
  if (restoring === undefined && (await stored.hasStoredFiles())) await addAndGrade([]);
}

/** Adds the files to the table, and replays all works that have no result. */
export function gradeFiles({ view }: Run, files: readonly Picked[]): Promise<void> {
  view.getState().set({ dialog: 'grades', toast: undefined });
  return addAndGrade(files);
}

function addAndGrade(files: readonly Picked[]): Promise<void> {
  const [own, { signal }] = [book, cancelling];
  const tell = (isBusy: boolean): void => void (own === book && useGrades.setState({ report: own.report(), isBusy }));
  tell(true);
  const adding = (async () => {
    await (restoring ??= restore(own));
    for (const file of files) if (!isClutter(file[0])) await addAndStore(own, sourceOf(file));
    tell(true);
  })();
  const grading = Promise.all([adding, turn]).then(() => own.grade(GRADERS, signal, () => tell(true)));
  // The caller gets the error.
  const ended = (): void => void (turn === mine && tell(false));
  const mine: Promise<void> = grading.then(ended, ended);
  turn = mine;
  return grading;
}

export function cancelGrading(): void {
  cancelling.abort();
  cancelling = new AbortController();
}

export function clearGrades(): void {
  cancelGrading();
  book = newBook();
  added = new Map();
  restoring = stored.clearStoredGrading().then(() => undefined);
  useGrades.setState({ isBusy: false }, true);
}
