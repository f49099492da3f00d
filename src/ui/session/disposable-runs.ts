// Decides which autosaves the page may delete without asking.
import { parseInput, SETUP_SESSION } from '../../cli/terminal/messages.ts';
import { deepEqual } from '../../lib/json.ts';
import { branchesOf, type Branch } from '../../recording/stored-branches.ts';
import type { Input, Recording } from '../../sim/session.ts';
import type { Files } from './laptop-files.ts';
import type { SavedRun } from './saved-run.ts';

/** The newest runs are kept whatever they hold. */
export const RECENT_RUNS = 10;

/** The older runs that hold nothing of the user's own, or nothing that a newer run lacks. `runs`: the newest comes first. */
export function disposableRuns(runs: readonly SavedRun[]): SavedRun[] {
  const kept = runs.slice(0, RECENT_RUNS);
  const disposable: SavedRun[] = [];
  for (const run of runs.slice(RECENT_RUNS)) {
    // A recent run without work of its own will be deleted one day, so it can't stand in for another.
    const isNeeded = holdsOwnWork(run) && !kept.some((newer) => holdsOwnWork(newer) && continues(newer, run));
    (isNeeded ? kept : disposable).push(run);
  }
  return disposable;
}

/** We can't tell what an unreadable recording holds, and `files` has only those of the shown branch. */
function holdsOwnWork({ recording, files, drafts }: SavedRun): boolean {
  if (typeof recording === 'string' || files.size > 0 || drafts.size > 0) return true;
  return recording.title !== undefined || recording.otherBranches !== undefined || recording.inputs.some(isEdit);
}

/** Text that the user wrote but that may be outside the home directory, as after `kubectl edit`, vi on a node or a here-document. */
function isEdit(input: Input): boolean {
  const message = input.kind === 'text' && input.process === 'laptop/terminal' ? parseInput(input.text) : undefined;
  if (message === undefined || message.session >= SETUP_SESSION) return false;
  if (message.kind === 'line') return /<<|(?<![\d&])>(?![&>]|\s*\/dev\/)|\btee\b|\bsed\b.*\s-i/.test(message.text);
  return message.kind === 'file' || (message.kind === 'answer' && message.text !== undefined);
}

/** Each reload of a lesson leaves such a pair. Only the same build is sure to replay the files that have changed since. */
function continues(newer: SavedRun, older: SavedRun): boolean {
  const [next, before] = [newer.recording, older.recording];
  if (typeof next === 'string' || typeof before === 'string' || !isSameStart(next, before)) return false;
  const keepsTitle = before.title === undefined || before.title === next.title;
  const keepsFiles = next.build === before.build || includes(newer.files, older.files);
  if (!keepsTitle || !keepsFiles || !includes(newer.drafts, older.drafts)) return false;
  const { branches } = branchesOf(next);
  return branchesOf(before).branches.every((branch) => branches.some((later) => extendsBranch(later, branch)));
}

const isSameStart = (a: Recording, b: Recording): boolean => a.seed === b.seed && a.epoch === b.epoch;

const includes = (all: Files, part: Files): boolean => [...part].every(([path, text]) => all.get(path) === text);

const extendsBranch = (later: Branch, { name, recording: { inputs } }: Branch): boolean =>
  (name === '' || name === later.name) && deepEqual(inputs, later.recording.inputs.slice(0, inputs.length));
