// Files between the user's computer and the laptop of the cluster.
import { parseRecording } from '../../recording/recording.ts';
import { textToBytes } from '../../lib/byte-text.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { isProgressFile, MAX_PROGRESS_BYTES, openProgress } from '../saved-work/progress.ts';
import { inputs } from '../session/inputs.ts';
import type { Files } from '../session/laptop-files.ts';
import { tell } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { isPlayFile, MAX_RECORDING_MB, openShared } from '../share/open-shared.ts';
import { download } from '../base/save-file.ts';
import { closeDialog } from '../widgets/modal.tsx';
import { installCommand } from './install-command.ts';
import { isSnapshot } from './is-snapshot.ts';

export { downloadFiles, ownFiles } from '../saved-work/saved-work.tsx';
import { contentsOf, isSingleFile } from '../../lib/carried-contents.ts';

/** Each file becomes an input of the run, so recordings and links contain it. */
const MAX_FILES = 1_000;
const MAX_MB = 10;
const SKIPPED = /(?:^|\/)(?:\.git|node_modules)(?:\/|$)/;
export const FILE_LIMITS = `${MAX_FILES} files and ${MAX_MB} MB at a time, excluding .git and node_modules`;
const TOO_MUCH = `No files were copied. The limit is ${FILE_LIMITS}.`;
const IS_SNAPSHOT =
  "These files are a snapshot of a cluster, so they weren't copied. Choose “Open your cluster” for them.";

/** A path below the home directory, and the file for it. */
export type Picked = readonly [string, File];

/** Grades hand-ins. Opens a snapshot, or a single recording, lesson, assignment or progress file outside of a folder. Copies everything else to the laptop. */
export async function takeFiles(page: Page, run: Run, picked: readonly Picked[]): Promise<void> {
  const files = picked.filter(([path]) => !SKIPPED.test(path));
  if (await takeHandIns(run, files)) return;
  if (run.view.getState().dialog === 'snapshot' || (await isSnapshot(files)))
    return (await import('../snapshot/open-snapshot.ts')).openSnapshot(page, files);
  const [only] =
    files.length === 1 && megabytesOf(files) <= MAX_RECORDING_MB ? files.filter(([path]) => !path.includes('/')) : [];
  const text = only === undefined ? '' : await textOf(only[1]);
  if (isSingleFile(text)) return (await import('../single-file/open-contents.ts')).openContents(page, contentsOf(text));
  if (/^\s*\{/.test(text) && /"format"\s*:\s*"kubarium-assignment\//.test(text))
    return (await import('../homework/open-assignment.ts')).openAssignment(page, text);
  if (isPlayFile(text)) return (await import('../experiment/link-opening.ts')).openPlayText(page, text);
  if (text.trimStart().startsWith('{') && /"format"\s*:\s*"kubarium\//.test(text))
    return openShared(page, parseRecording(text));
  if (only !== undefined && isProgressFile(text)) return takeProgress(run, only[1]);
  if (isLesson(only?.[0] ?? '', text)) return (await import('../lessons/open-lesson.ts')).openLesson(page, { text });
  await writeFiles(
    run,
    await readPicked(files),
    picked.length > files.length ? ', excluding .git and node_modules' : '',
  );
}

const megabytesOf = (files: readonly Picked[]): number =>
  files.reduce((sum, [, { size }]) => sum + size, 0) / 1_000_000;

export async function readPicked(picked: readonly Picked[]): Promise<Files> {
  const files = picked.filter(([path]) => !SKIPPED.test(path));
  if (await isSnapshot(files)) throw new Error(IS_SNAPSHOT);
  if (files.length > MAX_FILES || megabytesOf(files) > MAX_MB) throw new Error(TOO_MUCH);
  if (files.length === 0) throw new Error('There are no files to copy.');
  return new Map(await Promise.all(files.map(async ([path, file]) => [path, await textOf(file)] as const)));
}

/** Returns false if the files are for another purpose. The open table of grades takes all files. */
async function takeHandIns(run: Run, files: readonly Picked[]): Promise<boolean> {
  const heads = await Promise.all(
    files.map(([path, file]) => (/\.json$/i.test(path) ? textOf(file.slice(0, 200)) : '')),
  );
  const isSure = run.view.getState().dialog === 'grades' || heads.some((head) => head.includes('"kubarium-hand-in/'));
  const zips = files.filter(([path]) => /\.zip$/i.test(path));
  if (!isSure && zips.length === 0) return false;
  const { gradeFiles, hasHandIn } = await import('../homework/grading.ts');
  if (!isSure && !(await hasHandIn(zips))) return false;
  await gradeFiles(run, files);
  return true;
}

/** The list of lessons shows the result. */
export async function takeProgress({ view }: Run, file: File): Promise<void> {
  if (file.size > MAX_PROGRESS_BYTES) throw new Error(`${file.name} is too large for a progress file.`);
  openProgress(await textOf(file));
  view.getState().set({ dialog: 'lessons', toast: undefined });
}

/** Other Markdown files can have a header too, but not these blocks. */
const isLesson = (path: string, text: string): boolean =>
  path.endsWith('.md') &&
  text.startsWith('---') &&
  /^(?:`{3,}|~{3,}) *(?:files|setup|predict|question|until|variant)\b/m.test(text);

const textOf = async (file: Blob): Promise<string> => decodeText(new Uint8Array(await file.arrayBuffer()));

export async function writeFiles(run: Run, files: Files, remark = ''): Promise<void> {
  if (run.state.getState().session === undefined) return tell(run, 'The cluster is still starting', true);
  const written = await Promise.all([...files].map(([path, text]) => run.control.file(path, text, true)));
  if (!written.every(Boolean)) return;
  closeDialog(run);
  const [first] = files.keys();
  const copied = `Copied ${files.size === 1 ? first : `${files.size} files`} to the laptop's home directory${remark}`;
  const { work } = run.acting(inputs.file(first ?? '', '')) ?? run;
  const asides = [...files].flatMap(([path, text]) => work.setDraftAside(path, text) ?? []);
  const install = await installCommand(files);
  const sentences = [
    copied,
    ...(asides.length === 0 ? [] : [`The editor has your unsaved text as ${asides.join(', ')}`]),
    ...(install === undefined ? [] : [`To install the chart, run: ${install}`]),
  ];
  tell(run, sentences.join('. '));
}

/** Reads dropped files and folders. The caller must not wait before this call, because the browser then empties the transfer. */
export async function droppedFiles(transfer: DataTransfer): Promise<Picked[]> {
  const items = [...transfer.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile());
  const found: Picked[] = [];
  for (const item of items) {
    if (item instanceof File) found.push([item.name, item]);
    else if (item !== null) await collect(item, found);
  }
  return found;
}

const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;
const isDirectory = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;

async function collect(entry: FileSystemEntry, found: Picked[]): Promise<void> {
  const path = entry.fullPath.slice(1);
  // An empty file stands for a skipped folder, so that the message can name it.
  if (SKIPPED.test(path)) return void found.push([path, new File([], entry.name)]);
  // By now only a snapshot can be opened, and `cluster-info dump` writes a log for every Pod.
  if (found.length > MAX_FILES && entry.name === 'logs.txt') return;
  if (found.length > 2 * MAX_FILES) throw new Error(TOO_MUCH);
  if (isFile(entry)) found.push([path, await new Promise<File>((resolve, reject) => entry.file(resolve, reject))]);
  if (!isDirectory(entry)) return;
  const reader = entry.createReader();
  const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  for (let entries = await next(); entries.length > 0; entries = await next())
    for (const child of entries) await collect(child, found);
}

export function downloadFile(path: string, text: string): void {
  download(path.slice(path.lastIndexOf('/') + 1), new Uint8Array(textToBytes(text)), 'application/octet-stream');
}
