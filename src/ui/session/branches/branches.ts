import { createStore } from 'zustand';
import * as stored from '../../../recording/stored-branches.ts';
import { parseTopology } from '../../../cluster/topology.ts';
import { must } from '../../../lib/assert.ts';
import { MINUTE, type Micros } from '../../../sim/env.ts';
import type { BranchId, InputAction } from '../../../sim/session.ts';
import { instant } from '../../../observe/selectors/time-text.ts';
import { isGuided } from '../../stores/view-store.ts';
import { isPast } from '../../stores/trace-store.ts';
import { device } from '../device.ts';
import { REPLAYING, tell } from '../messages.ts';
import type { Page } from '../page.ts';
import { isLarge } from '../placement.ts';
import type { Run } from '../run.ts';
import { usesWorkers } from '../threads.ts';
import { unobservedUntil } from './arrive.ts';
import { alone, Branch } from './branch.ts';
import { emptyRun, forkRun } from './branch-run.ts';
import { actionText, lastAction, type LastAction } from './actions.ts';
import { planOf, type Wish } from './plan.ts';
import { aimAt, Standby, type StandbyState } from './standby.ts';

export interface BranchesState {
  /** In the order of their ids. A change of a branch's name or run replaces the list. */
  readonly list: readonly Branch[];
  readonly shown: BranchId;
  readonly standby: StandbyState;
  /** The action that Undo takes back. */
  readonly last?: LastAction | undefined;
  /** Says how the shown branch began. */
  readonly note?: string | undefined;
}

/** Milliseconds for which the branch that the page has just left keeps its session. */
const SLEEP_TIMEOUT = 60_000;
/** For a shorter standby, another hub worker would spend most of its time compiling. */
const LONG_REPLAY = 5 * MINUTE;
const FULL = `A run can have at most ${stored.BRANCH_IDS.length} branches. Delete one and try again.`;
const HANGS = 'The simulation is not responding, so no other branch can run now.';

/** A replay and the page keep two processors busy, so a standby on one of those would delay the user's first action. */
const hasSpareProcessor = (): boolean => usesWorkers() && (device().hardwareConcurrency ?? 1) > 2;

const known = new WeakMap<Page, Branches>();

export function branchesOf(page: Page): Branches {
  if (!known.has(page)) known.set(page, new Branches(page));
  return must(known.get(page));
}

/** The branches of the run that a page has opened. */
export class Branches {
  readonly state = createStore<BranchesState>()(() => ({ list: [], shown: 'A', standby: 'none' }));
  readonly #page: Page;
  readonly #standby = new Standby((standby) => this.state.setState({ standby }));
  /** The branch that took the last action of a run. Further actions of the same gesture follow it. */
  readonly #successors = new WeakMap<Run, Run>();
  /** The place to which Esc returns while the shown branch is on its way. */
  #before: { readonly id: BranchId; readonly moment?: Micros | undefined } | undefined;
  #unfollow: (() => void) | undefined;
  #sleepTimer: number | undefined;

  constructor(page: Page) {
    this.#page = page;
    this.#reset();
    page.state.subscribe((now, before) => {
      if (now.opened !== before.opened) this.#reset();
      else if (now.started !== before.started) this.#shown.adopt(this.#run, now.started);
    });
  }

  get(id: BranchId): Branch | undefined {
    return this.state.getState().list.find((branch) => branch.id === id);
  }

  /** Starts a branch and shows it. Resolves when it takes inputs, or to undefined if it was refused or given up. */
  async start(wish: Wish = {}, note?: string): Promise<Branch | undefined> {
    const parent = this.get(wish.from ?? this.#shown.id);
    const branch = parent && this.#fork(parent, wish, { note });
    return (await branch?.ready) ? branch : undefined;
  }

  /** Shows a paused branch that ends just before the last action. */
  async undo(): Promise<void> {
    const shown = this.#shown;
    if (!shown.isUndone && this.giveUp()) return;
    const last = this.#lastAction();
    if (last === undefined) return tell(this.#run, 'There is nothing to undo.');
    // A branch of an earlier Undo holds nothing that its parent lacks, so this one takes its place.
    const replaced = shown.isUndone && shown.from !== undefined && last.at < shown.from.at && !shown.isPinned;
    const kept = (replaced && shown.from?.branch) || shown.id;
    const note = `Back at ${instant(last.at)}, before: ${last.text}. ${kept} is kept.`;
    const branch = this.#fork(shown, { at: last.at, name: `before: ${last.text}` }, { note, replaces: replaced });
    if (branch !== undefined) branch.isUndone = true;
    await branch?.ready;
  }

  /** Deletes the shown branch if it is new and still on its way, and returns to the branch before. */
  giveUp(): boolean {
    const [shown, before] = [this.#shown, this.#before];
    if (before === undefined || this.#run.state.getState().arriving === undefined) return false;
    this.show(before.id);
    if (before.moment !== undefined) this.#run.playhead.lookAt(before.moment);
    this.remove(shown.id);
    return true;
  }

  get canGiveUp(): boolean {
    return this.#before !== undefined;
  }

  show(id: BranchId): void {
    const branch = this.get(id);
    if (branch === undefined || branch === this.#shown || this.isBlocked()) return;
    this.#give(branch);
    this.#display(branch);
  }

  /** Replays the shown branch with its whole trace, so that the page checks its invariants again. */
  replayWhole(): void {
    const old = this.#shown;
    const recording = old.recording();
    if (recording === undefined || old.isPinned) return;
    const branch = new Branch(old.label, this.#page, recording);
    this.#give(branch);
    if (branch.run !== undefined) branch.run.work.setUpUntil = this.#run.work.setUpUntil;
    this.#display(branch);
  }

  rename(id: BranchId, name: string): void {
    const branch = this.get(id);
    if (branch !== undefined) branch.name = name.slice(0, stored.MAX_BRANCH_NAME_LENGTH);
    this.#update();
  }

  pin(id: BranchId, isPinned: boolean): void {
    const branch = this.get(id);
    if (branch !== undefined) branch.isPinned = isPinned;
    this.#update();
  }

  /** The last branch stays. The children of a deleted branch have all its inputs that they need. */
  remove(id: BranchId): void {
    const branch = this.get(id);
    const others = this.state.getState().list.filter((one) => one !== branch);
    const next = others.find((one) => one.id === branch?.from?.branch) ?? others[0];
    if (branch === undefined || next === undefined || branch.isPinned) return;
    if (branch === this.#shown) this.show(next.id);
    if (branch === this.#shown) return;
    if (this.#before?.id === id) this.#before = undefined;
    this.#discard(branch);
    this.#update({ list: others });
  }

  get #shown(): Branch {
    return must(this.get(this.state.getState().shown));
  }

  get #run(): Run {
    return must(this.#shown.run);
  }

  #update(change: Partial<BranchesState> = {}): void {
    this.state.setState(({ list }) => ({ list: [...list], ...change }));
  }

  /** Tells the user why. */
  isBlocked(): boolean {
    const { replaying, hangs = false } = this.#run.state.getState();
    if (replaying || hangs) tell(this.#run, hangs ? HANGS : REPLAYING, true);
    return replaying || hangs;
  }

  #reset(): void {
    const { run, started } = this.#page.state.getState();
    if (run === undefined) this.#unfollow?.();
    for (const branch of this.state.getState().list) branch.stop();
    if (run === undefined) return this.#standby.aim(undefined);
    const { recording } = run.options;
    const { branches, shown } = recording === undefined ? FIRST : stored.branchesOf(recording);
    const list = branches.map((one) => new Branch(one, this.#page, one.id === shown ? undefined : one.recording));
    list.find(({ id }) => id === shown)?.adopt(run, started);
    this.#before = undefined;
    this.state.setState({ list, shown, note: undefined });
    this.#follow(run);
  }

  /** Gives a run to a branch that has only its inputs. */
  #give(branch: Branch): void {
    const recording = branch.recording();
    if (branch.run === undefined && recording !== undefined) branch.launch(emptyRun(this.#run, recording));
  }

  #fork(parent: Branch, wish: Wish, { note, replaces = false }: Details): Branch | undefined {
    const recording = parent.recording();
    if (recording === undefined || this.isBlocked()) return undefined;
    const id = replaces ? parent.id : this.#freeId();
    if (id === undefined) {
      this.#run.view.getState().set({ dialog: 'branches' });
      return void tell(this.#run, FULL, true);
    }
    const shown = parent.run?.trace.getState();
    const moment = shown !== undefined && isPast(shown) ? shown.status.now : undefined;
    const { at, recording: own } = planOf(alone(recording), wish, (moment ?? Infinity) + 1);
    const made = parent.run === undefined ? emptyRun(this.#run, own) : forkRun(parent.run, own, at);
    const from = { branch: (replaces && parent.from?.branch) || parent.id, at };
    const name = (wish.name ?? `from ${instant(at)}`).slice(0, stored.MAX_BRANCH_NAME_LENGTH);
    const branch = new Branch({ id, name, from }, this.#page);
    const speed = shown?.live.status.speed ?? 1;
    branch.pace = { running: wish.running === true, speed: speed === Infinity ? 1 : speed };
    // Later inputs name objects, so they need the parent's later choices. The standby lacks those.
    branch.launch(
      made,
      wish.recording === undefined ? this.#standby.take(own.inputs, unobservedUntil(made.route)) : undefined,
    );
    const before = replaces ? { id: from.branch } : { id: this.#shown.id, moment };
    this.#display(branch, note);
    this.#before = before;
    void branch.ready.then(() => this.#before === before && (this.#before = undefined));
    return branch;
  }

  /** New branches go on in the alphabet while they can. */
  #freeId(): BranchId | undefined {
    const newest = this.state.getState().list.at(-1)?.id ?? 'A';
    const free = stored.BRANCH_IDS.filter((id) => this.get(id) === undefined);
    return free.find((id) => id > newest) ?? free[0];
  }

  /** Shows a branch. It replaces one with the same id. */
  #display(branch: Branch, note?: string): void {
    const [left, replaced] = [this.#shown, this.get(branch.id)];
    const run = must(branch.run);
    const { list } = this.state.getState();
    run.view.getState().set({
      follow: undefined,
      isTouring: false,
      drawing: undefined,
      lit: undefined,
      armed: undefined,
      drag: undefined,
      toast: undefined,
    });
    if (note !== undefined) run.view.getState().say(note);
    // Unsaved texts and the title don't belong to a branch.
    const { drafts, title } = this.#run.work.state.getState();
    run.work.state.setState({ drafts, title });
    this.#before = undefined;
    this.#successors.delete(run);
    const others = list.filter((one) => one !== replaced);
    this.state.setState({ list: [...others, branch].sort((a, b) => (a.id < b.id ? -1 : 1)), shown: branch.id, note });
    branch.show();
    this.#follow(run);
    this.#page.state.setState(({ switched }) => ({ run, switched: switched + 1 }));
    if (replaced !== branch) replaced?.stop();
    if (left.id === branch.id) return;
    left.hide();
    for (const other of others) if (other !== left) other.sleep();
    clearTimeout(this.#sleepTimer);
    this.#sleepTimer = window.setTimeout(() => left.sleep(), SLEEP_TIMEOUT);
  }

  #discard(branch: Branch): void {
    branch.stop();
    for (const child of this.state.getState().list) {
      if (child.from?.branch !== branch.id) continue;
      child.from = branch.from && { branch: branch.from.branch, at: Math.min(branch.from.at, child.from.at) };
      child.isUndone = false;
    }
  }

  #lastAction(): LastAction | undefined {
    const { work } = this.#run;
    return lastAction(work.recording()?.inputs ?? [], work.setUpUntil);
  }

  /** Lets actions in the shown run's past start branches, and keeps the standby before its last action. */
  #follow(run: Run): void {
    run.acting = (action) => this.#acting(run, action);
    const look = (): void => {
      const { replaying, arriving, isRestoring, isReadOnly } = run.state.getState();
      const last = this.#lastAction();
      this.state.setState({ last: replaying ? undefined : last });
      // A second copy of a large cluster would cost too much memory.
      const isWanted = !isLarge(parseTopology(run.options.topology)) && isReadOnly !== true;
      const mayStart = replaying
        ? hasSpareProcessor() && (last?.at ?? 0) >= LONG_REPLAY
        : arriving === undefined || isRestoring;
      const waits = isWanted && last !== undefined && mayStart;
      this.#standby.aim(waits ? aimAt(run, last.at, must(this.#page.hub)) : undefined);
    };
    const stops = [
      run.work.state.subscribe((now, before) => now.actions !== before.actions && look()),
      run.state.subscribe((now, before) => now.replaying !== before.replaying && look()),
      run.state.subscribe((now, before) => now.session !== before.session && queueMicrotask(look)),
      run.state.subscribe((now, before) => now.arriving === undefined && before.arriving !== undefined && look()),
    ];
    this.#unfollow?.();
    this.#unfollow = () => stops.forEach((stop) => stop());
    look();
  }

  #acting(run: Run, action: InputAction): Run | undefined {
    if (run !== this.#run) return this.#successors.get(run) ?? run;
    if (isGuided(run.view.getState())) run.playhead.backToNow();
    const trace = run.trace.getState();
    if (!isPast(trace) && run.state.getState().isReadOnly !== true) return run;
    const [parent, text] = [this.#shown, actionText(action)];
    const start = `${this.#freeId()} starts at ${instant(trace.status.now)}${text === undefined ? '' : `: ${text}`}.`;
    const wish = { running: trace.live.status.running || parent.isPinned, ...(text !== undefined && { name: text }) };
    const branch = this.#fork(parent, wish, { note: `${start} ${parent.id} is unchanged.` });
    if (branch?.run !== undefined) this.#successors.set(run, branch.run);
    return branch?.run;
  }
}

interface Details {
  readonly note: string | undefined;
  /** The new branch takes the place of its parent. */
  readonly replaces?: boolean;
}

const FIRST = { branches: [{ id: 'A', name: '', recording: undefined }], shown: 'A' } as const;
