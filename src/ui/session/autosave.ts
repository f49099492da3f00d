import { bytesToHex } from '@noble/hashes/utils.js';
import { create } from 'zustand';
import type { Micros } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { singleFile } from '../base/single-file.ts';
import { useGuide } from '../stores/guide.ts';
import { recordingOfAll } from './branches/branch.ts';
import { branchesOf, type BranchesState } from './branches/branches.ts';
import { messageOf } from './messages.ts';
import { ownRun } from './own-run.ts';
import type { Page } from './page.ts';
import type { Run } from './run.ts';
import { newsOf, pictureOf } from './saved-picture.ts';
import { AUTOSAVE_FORMAT, type SavedRun, type StoredRun } from './saved-run.ts';
import {
  deleteOldRuns,
  deletePictures,
  listSavedRuns,
  retireRun,
  storePicture,
  storeRun,
  unsaved,
} from './saved-runs.ts';

/** Milliseconds between two saves: after a change of the user, and while only time passes. */
const AFTER_CHANGE = 300;
const WHILE_RUNNING = 5_000;
/** Each save of a snapshot can write megabytes. */
const WHILE_SNAPSHOT_RUNS = 30_000;
/** A picture takes about a megabyte, so it is saved less often while only time passes. */
const PICTURE_INTERVAL = 30_000;

const FULL = "The browser's storage is full. You can make room by deleting saved runs.";

export interface AutosaveState {
  /** The run that the page offers to continue. */
  readonly offer?: SavedRun | undefined;
  /** The reason why the last save failed. */
  readonly problem?: string | undefined;
  /** The problem whose message the user has closed. */
  readonly dismissed?: string;
  /** The autosave of the run that the page shows. */
  readonly id?: string;
}

export const useAutosave = create<AutosaveState>()(() => ({}));

const savedPages = new WeakSet<Page>();
let saver: Saver | undefined;

export function wholeRun(page: Page): Recording | undefined {
  return recordingOfAll(branchesOf(page).state.getState());
}

/** Saves without the usual delay. Rejects unless the storage then holds the current run. */
export async function saveNow(): Promise<void> {
  await saver?.save();
  const saved = await listSavedRuns();
  const { id, problem } = useAutosave.getState();
  if (problem !== undefined || !saved.some((run) => run.id === id))
    throw new Error(problem ?? "Autosave hasn't started yet.");
}

/** Saves each run of the page under an id of its own, so tabs never overwrite each other. */
export function startAutosave(page: Page): void {
  if (savedPages.has(page)) return;
  savedPages.add(page);
  const follow = (): void => {
    const { run, opened } = page.state.getState();
    if (run === undefined || opened === saver?.opened) return;
    if (saver !== undefined) useAutosave.setState({ offer: undefined });
    saver?.close();
    saver = new Saver(page, run);
  };
  // The branches must hear of a new run first.
  branchesOf(page);
  // A storage that cannot be read has no run to offer. The first save reports its problem.
  void findOffer(page).catch(() => undefined);
  follow();
  page.state.subscribe(follow);
  document.addEventListener('visibilitychange', () => void saver?.save(true));
  addEventListener('beforeunload', (event) => {
    void saver?.save(true);
    if (useAutosave.getState().problem !== undefined || unsaved.size > 0) event.preventDefault();
  });
}

/** A tab offers its own last run. A new tab offers the newest one, unless it opens a link. */
async function findOffer(page: Page): Promise<void> {
  // A lesson continues by itself.
  if (/[#&](?:lesson(?:-text)?=[^&]|build\b)/.test(location.hash)) return;
  const own = ownRun();
  const isLink = /[#&](?:r|run|example)=/.test(location.hash) || Boolean(singleFile?.contents);
  const runs = await listSavedRuns();
  const last = runs.find(({ id }) => id === own) ?? (isLink ? undefined : runs[0]);
  const shown = [useAutosave.getState().id, page.state.getState().run?.work.earlier?.saved?.id];
  if (last?.isClosed === false && !shown.includes(last.id)) useAutosave.setState({ offer: last });
}

/** A lab's link always opens its start, and offers the work that the student has done on it since. */
export async function offerLabRun(page: Page, labStart: string): Promise<void> {
  const { opened } = page.state.getState();
  // A storage that cannot be read has no run to offer.
  const runs = (await listSavedRuns().catch(() => [])).filter(({ origin }) => origin?.labStart === labStart);
  const offer = runs.find(({ id }) => id === ownRun()) ?? runs[0];
  if (offer !== undefined && page.state.getState().opened === opened) useAutosave.setState({ offer });
}

/** The run stays in the list of saved runs. */
export function declineOffer(): void {
  const { offer } = useAutosave.getState();
  useAutosave.setState({ offer: undefined });
  // After a failure, the page only offers the run once more.
  if (offer !== undefined) retireRun(offer, 'close').catch(() => undefined);
}

function withTitleAndView({ title: _title, ...recording }: Recording, title: string, showsBrowser: boolean): Recording {
  return {
    ...recording,
    ...(title !== '' && { title }),
    ...(showsBrowser && { view: { ...recording.view, browser: true } }),
  };
}

/** A replay keeps the state that its run was saved in. A simulation that stopped on an error wasn't paused. */
function isPausedRun({ state, trace, work }: Run): boolean {
  const { replaying, isRestoring, failure } = state.getState();
  if (replaying || isRestoring) return work.earlier?.isPaused === true;
  return failure === undefined && !trace.getState().live.status.running;
}

/** Saves an opened run with all its branches. The files are those of the shown branch. */
class Saver {
  readonly run: Run;
  readonly opened: number;
  #branches: BranchesState;
  readonly #id = bytesToHex(crypto.getRandomValues(new Uint8Array(8)));
  readonly #stop: () => void;
  #soon: number | undefined;
  #writing = 0;
  #isClosed = false;
  #isStored = false;
  #hasReplaced = false;
  #hasRoom = true;
  /** The state, the branches and the virtual time of the last save. */
  #saved: readonly unknown[] | undefined;
  /** What the stored picture shows, and when it was saved. */
  #pictured: { readonly run: Run; readonly savedAt: number; readonly now: Micros; readonly news: string } | undefined;

  constructor(page: Page, run: Run) {
    const { state } = branchesOf(page);
    this.run = run;
    this.opened = page.state.getState().opened;
    this.#branches = state.getState();
    const saveSoon = (): void => {
      this.#soon ??= window.setTimeout(() => {
        this.#soon = undefined;
        // Saves of a large run must not pile up in memory.
        if (this.#writing > 0) saveSoon();
        else void this.save();
      }, AFTER_CHANGE);
    };
    let unsubscribe = run.work.state.subscribe(saveSoon);
    const unfollow = state.subscribe((now, before) => {
      if (page.state.getState().opened !== this.opened || now.list === before.list) return;
      this.#branches = now;
      unsubscribe();
      unsubscribe = this.#shown.work.state.subscribe(saveSoon);
      saveSoon();
    });
    const timer = setInterval(saveSoon, run.options.topology['snapshot'] ? WHILE_SNAPSHOT_RUNS : WHILE_RUNNING);
    this.#stop = () => {
      unsubscribe();
      unfollow();
      clearInterval(timer);
    };
    useAutosave.setState({ id: this.#id });
    const earlier = run.work.earlier?.saved;
    if (earlier !== undefined) ownRun(earlier.id);
    saveSoon();
  }

  get #shown(): Run {
    const { list, shown } = this.#branches;
    return list.find(({ id }) => id === shown)?.run ?? this.run;
  }

  close(): void {
    this.#stop();
    this.#isClosed = true;
    this.#saved = undefined;
    void this.save(true);
  }

  /** `isLeaving`: this may be the last save, so it includes the picture. */
  async save(isLeaving = false): Promise<void> {
    clearTimeout(this.#soon);
    this.#soon = undefined;
    const { list } = this.#branches;
    const state = this.#shown.work.state.getState();
    const recording = recordingOfAll(this.#branches);
    const { browser, mode, example } = this.run.view.getState();
    const isPaused = isPausedRun(this.#shown);
    const present = [state, list, recording?.until, browser, mode, example, isPaused];
    const isWorthSaving = state.actions > 0 || this.#shown !== this.run || this.#isStored;
    if (!isWorthSaving) return;
    if (present.every((part, i) => part === this.#saved?.[i])) return this.#savePicture(isLeaving);
    this.#saved = present;
    const stored: StoredRun = {
      format: AUTOSAVE_FORMAT,
      id: this.#id,
      savedAt: Date.now(),
      isClosed: this.#isClosed,
      isOwn: this.run.work.isOwn,
      isPaused,
      view: { mode, example },
      origin: this.run.work.origin,
      recording: recording && withTitleAndView(recording, state.title.trim(), browser === true),
      files: [...state.files],
      drafts: [...state.drafts],
    };
    this.#writing++;
    try {
      // The run goes first, because a page that closes may not finish both.
      await Promise.all([this.#store(stored), this.#savePicture(isLeaving)]);
      useAutosave.setState({ problem: undefined });
    } catch (error) {
      this.#saved = undefined;
      if (stored.isClosed) unsaved.set(stored.id, stored);
      const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
      // The user's work needs the room more. The next save reports the problem again if this doesn't help.
      this.#hasRoom &&= !isFull;
      if (isFull) deletePictures().catch(() => undefined);
      useAutosave.setState({
        problem: isFull ? FULL : `Browser storage is blocked: ${messageOf(error)}`,
      });
    } finally {
      this.#writing--;
    }
  }

  async #savePicture(isLeaving: boolean): Promise<void> {
    const [run, last, savedAt] = [this.#shown, this.#pictured, performance.now()];
    // A lesson's goals aren't part of the picture, so it replays in view.
    const picture = useGuide.getState().isOpen || !this.#hasRoom ? undefined : pictureOf(run);
    if (picture === undefined && last === undefined) return;
    const next = picture && { run, savedAt, now: picture.status.now, news: newsOf(picture) };
    if (next && last?.run === run && last.news === next.news) {
      const mayWait = !isLeaving && savedAt < last.savedAt + PICTURE_INTERVAL;
      if (mayWait || last.now === next.now) return;
    }
    this.#pictured = next;
    // The run opens without its picture too.
    await storePicture(this.#id, picture).catch(() => undefined);
  }

  async #store(stored: StoredRun): Promise<void> {
    const { earlier, hasSameStory } = this.run.work;
    await storeRun(stored);
    if (!this.#isClosed) ownRun(this.#id);
    if (hasSameStory && earlier?.saved !== undefined && !this.#hasReplaced) {
      this.#hasReplaced = true;
      await retireRun(earlier.saved, 'delete');
    }
    if (!this.#isStored) await deleteOldRuns();
    this.#isStored = true;
  }
}
