// Grades the teacher's files in the page's pool.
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

const GRADERS: Graders = {
  size: replayPool.size,
  grade: (task, signal) => replayPool.run((worker) => worker.grade(task), signal, MAX_REPLAY_MS),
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

export function setGradebook(file: GradebookFile): void {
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

/** Adds the files to the table, and replays all works that have no result. */
export function gradeFiles({ view }: Run, files: readonly Picked[]): Promise<void> {
  view.getState().set({ dialog: 'grades', toast: undefined });
  const [own, { signal }] = [book, cancelling];
  const tell = (isBusy: boolean): void => void (own === book && useGrades.setState({ report: own.report(), isBusy }));
  tell(true);
  const adding = (async () => {
    for (const file of files) if (!isClutter(file[0])) await addFile(own, sourceOf(file));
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
  useGrades.setState({ isBusy: false }, true);
}
