import { create, createStore } from 'zustand';
import { browserLinesOf } from '../../course/browser-lines.ts';
import type { Prediction, Script } from '../../course/lesson.ts';
import { progressOf } from '../../course/progress.ts';
import { preparationOf } from '../../course/rounds.ts';
import { ScriptError } from '../../course/script.ts';
import { needsProof } from '../../course/verdict.ts';
import { openPanel, showLayout, useScreen } from '../widgets/panes/frame-store.ts';
import { isHiddenInput } from '../session/branches/actions.ts';
import { recordingOfAll } from '../session/branches/branch.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { messageOf, tell } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import { useGuide } from '../stores/guide.ts';
import { replayPool } from '../session/replay-pool.ts';
import { BUILDER } from './address.ts';
import type { JudgedRun } from './judged-run.ts';
import { Judges } from './judges.ts';
import { lineName } from './lab-preview.ts';
import { disownSetUp, openRun, recordingUntil, setUp, workOf, type Opening } from './lesson-run.ts';
import { Pace, skipLimitOf, skipToNextGoal, skipWait } from './pace.ts';
import { keepPlace, NO_HELP, type Guesses, type Help, type Place, type Resume } from './place.ts';
import { isInRound, mustHold, partsUpTo, positionOf, veilOf, type Position } from './position.ts';
import { valueOf } from './predictions.ts';
import { prepareRound } from './prepare-round.ts';
import { usePresentQuestion } from './present-question.ts';
import type { Guess } from './question.ts';
import { reportProgress, reportQuestion } from './reports.ts';
import { applyShow, loadShownPage } from './shows.ts';
import { Scripts, startsOf, type Starts } from './solution.ts';
import { archiveLatestPlace } from './stored-places.ts';

/** The learner tries a step again in a branch. */
export interface Trial {
  /** The lesson's own run. */
  readonly home: JudgedRun;
  /** The branch runs the step's `otherwise` script. */
  readonly isScripted: boolean;
}

export interface PlayerState {
  readonly phase: 'boot' | 'setup' | 'steps' | 'end' | 'failed';
  /** The finished share of the set-up. */
  readonly share: number;
  /** The reason why the set-up or a script has failed. */
  readonly problem?: string | undefined;
  /** The reason why the further runs of a proof have failed. */
  readonly proofProblem?: string;
  readonly cursor: number;
  readonly guesses: Guesses;
  readonly help: Help;
  /** The number of hints that the step shows. */
  readonly hints: number;
  readonly solution: 'hidden' | 'running' | 'shown';
  /** The running script isn't the solution, but the hidden start of a round. */
  readonly isPreparing: boolean;
  readonly trial?: Trial | undefined;
  /** Changes with the shown run and with its judge. */
  readonly version: number;
}

const FRESH_STEP = { hints: 0, solution: 'hidden', isPreparing: false, problem: undefined } as const;
/** Milliseconds between two saves of the learner's place. */
const SAVE_INTERVAL = 2_000;

/** The open lesson. */
export const usePlayer = create<{ readonly player?: Player | undefined }>()(() => ({}));

/** Leads a learner through one lesson on one run and its branches. A restart makes a new player. */
export class Player {
  readonly state = createStore<PlayerState>()(() => ({
    phase: 'boot',
    share: 0,
    cursor: 0,
    guesses: new Map(),
    help: NO_HELP,
    version: 0,
    ...FRESH_STEP,
  }));
  readonly opening: Opening;
  /** Resolves when the learner can begin, or the set-up has failed. */
  readonly ready: Promise<void>;
  /** Whether it continues an earlier run rather than starting a new cluster. */
  readonly isResumed: boolean;
  lab: Place['lab'];
  readonly #page: Page;
  readonly #pace = new Pace();
  readonly #ending = new AbortController();
  #judges: Judges | undefined;
  readonly #scripts: Scripts;
  /** The speed that the goal has asked for. */
  #speed: number | undefined;
  #saving: number | undefined;
  /** What the place was made of at its last save. */
  #saved: readonly unknown[] = [];
  /** The last `home`, for while the page shows a branch that the lesson can't follow. */
  #lastHome: JudgedRun | undefined;
  /** The state for which the page was last arranged. */
  #arranged = { key: '', isHolding: false, parts: 0, version: -1 };
  /** The run stands as the set-up, a script or a trial has left it, so it needs its pace in any case. */
  #needsPace = true;

  /** Replaces the page's run, and the open lesson. */
  constructor(page: Page, opening: Opening, resume?: Resume) {
    this.opening = opening;
    this.isResumed = resume !== undefined;
    this.lab = resume?.lab;
    this.#page = page;
    this.#scripts = new Scripts(page, this.#pace, () => this.shown);
    const before = usePlayer.getState().player;
    if (before !== undefined) before.#stop();
    archiveLatestPlace();
    keepPlace(opening, resume);
    const { cursor = 0, guesses = new Map(), help = opening.homework?.help ?? NO_HELP } = resume ?? {};
    this.state.setState({ cursor, guesses, help });
    usePlayer.setState({ player: this });
    // A replay would show a round's part being removed.
    const hidesCluster =
      opening.lesson.rounds > 0 &&
      resume?.recording.inputs.some((input) => input.at > resume.start.at && isHiddenInput(input)) === true;
    const usualVeil = opening.lesson.tray ? 'symptoms' : 'future';
    const veil = opening.lesson.kind === 'exercise' || hidesCluster ? 'exercise' : usualVeil;
    useGuide.setState({
      isOpen: true,
      inspects: false,
      veil,
      hidesCluster,
      hasAsked: false,
      tray: opening.lesson.tray ? 'waiting' : undefined,
    });
    showLayout('work');
    for (const panel of ['dock', 'editor', 'records', 'lesson'] as const) openPanel(panel, true);
    this.ready = this.#begin(resume).catch((error: unknown) =>
      this.state.setState({ phase: 'failed', problem: this.#textOf(error) }),
    );
  }

  /** The run that the page shows. Undefined: the lesson cannot follow it. */
  get shown(): JudgedRun | undefined {
    return this.#judges?.of(this.#page.state.getState().run);
  }

  /** The run in which the learner does the lesson. */
  get home(): JudgedRun | undefined {
    return this.state.getState().trial?.home ?? this.shown;
  }

  get position(): Position | undefined {
    const { cursor, guesses } = this.state.getState();
    return positionOf(this.opening.lesson, this.home?.judge.results ?? [], cursor, guesses);
  }

  /** Undefined: the learner skips the question. */
  guess(prediction: Prediction, guess: Guess | undefined): void {
    const guesses = new Map(this.state.getState().guesses);
    guesses.set(prediction.name, guess === undefined ? null : valueOf(prediction, guess));
    this.#change({ guesses });
  }

  /** Shows another step, or after the last one the end. */
  goTo(cursor: number): void {
    this.#change({ ...FRESH_STEP, cursor, phase: cursor < this.opening.lesson.steps.length ? 'steps' : 'end' });
  }

  hint(): void {
    const step = this.position?.step;
    if (step?.goal?.isLadder) return this.countHint();
    const hints = this.state.getState().hints + 1;
    this.state.setState({ hints });
    if (step?.round === undefined) this.#countHints(hints);
    else this.countHint();
  }

  /** Ladders and rounds have no fixed list of hints, so their count continues after an Undo or a reload. */
  countHint(): void {
    this.#countHints((this.state.getState().help.hints[this.position?.index ?? 0] ?? 0) + 1);
  }

  async startRound(): Promise<void> {
    const { shown, position, opening } = this;
    if (shown === undefined || position === undefined || this.state.getState().solution === 'running') return;
    const isWanted = (): boolean => this.shown === shown && !this.#ending.signal.aborted;
    this.state.setState({ solution: 'running', isPreparing: true, problem: undefined });
    let problem: string | undefined;
    try {
      await this.#pace.handOver(shown.run);
      await prepareRound(shown, preparationOf(opening.lesson, opening.seed, position.step), isWanted);
    } catch (error) {
      problem = `The round needs a working cluster. Restart the step to get yours back. (${messageOf(error)})`;
    }
    if (!isWanted()) return;
    this.#needsPace = true;
    this.#change({ ...FRESH_STEP, problem });
  }

  /** Puts back the part that the learner has identified. Unlike Show me, this isn't help. */
  async restorePart(): Promise<void> {
    const { position } = this;
    if (position !== undefined) await this.#play(position.step.solution, [undefined], position.index);
  }

  #countHints(count: number): void {
    const { help } = this.state.getState();
    const index = this.position?.index ?? 0;
    this.#change({ help: { ...help, hints: { ...help.hints, [index]: Math.max(count, help.hints[index] ?? 0) } } });
  }

  async skip(): Promise<void> {
    const { shown, position } = this;
    if (shown === undefined || position === undefined) return;
    if (position.step.goal?.isLadder) return skipToNextGoal(shown);
    const speed = this.#speed;
    await skipWait(
      shown.run,
      () => this.shown === shown && shown.judge.results[position.index]?.doneAt === undefined && this.#speed === speed,
      skipLimitOf(position.step),
    );
  }

  /** After a change of the learner, the solution runs in a branch from the start of the step, or else of the lesson. */
  async showMe(): Promise<void> {
    const { shown, position } = this;
    const { help, solution } = this.state.getState();
    if (shown === undefined || position === undefined) return;
    const { index, step } = position;
    const { isLate, blocked } = shown.judge.results[index] ?? {};
    const starts = startsOf(shown, index, solution === 'shown' && (isLate === true || blocked !== undefined));
    this.state.setState({ help: { ...help, shown: [...new Set([...help.shown, index])] } });
    await this.#play([...browserLinesOf([...step.intro, ...step.task]), ...step.solution], starts, index);
  }

  /** Shows a drill of the present objects over the lesson. */
  async drill(): Promise<void> {
    const { shown, position } = this;
    const goal = shown?.judge.drill;
    if (shown === undefined || position === undefined || goal === undefined) return;
    const file = partsUpTo(this.opening.lesson, position)
      .flatMap((part) => (part.kind === 'show' && part.editor !== 'off' && part.editor) || [])
      .at(-1);
    try {
      const { openDrill } = await import('../drill/open-drill.ts');
      openDrill(this.#page, goal.input, {
        onResult: (result, input) => {
          this.#judges?.provideDrill(goal.verdictOf(input, result));
          this.#change();
        },
        edit: () => file && shown.run.view.getState().set({ left: { kind: 'editor', file } }),
      });
    } catch (error) {
      this.state.setState({ problem: this.#textOf(error) });
    }
  }

  stopScript(): void {
    this.#scripts.stop();
  }

  /** Starts a branch from before the step. */
  async tryDifferently(isScripted: boolean): Promise<void> {
    const { home, position } = this;
    const at = position && home?.judge.results[position.index]?.since;
    if (home === undefined || at === undefined) return;
    const otherwise = isScripted ? position?.step.otherwise : undefined;
    this.#change({ ...FRESH_STEP, trial: { home, isScripted } });
    const name = otherwise === undefined ? 'another try' : home.judge.fill(otherwise.label);
    const branch = await branchesOf(this.#page).start({ at, name, running: otherwise === undefined });
    if (branch === undefined) this.#change({ trial: undefined });
    else if (otherwise !== undefined && this.shown !== home) await this.#play(otherwise.script);
  }

  /** Shows the lesson's own run again: after a trial, or from a branch that the lesson cannot follow. */
  backToLesson(): void {
    const branches = branchesOf(this.#page);
    const { trial } = this.state.getState();
    const isHome = ({ run }: { readonly run?: JudgedRun['run'] | undefined }): boolean =>
      trial === undefined ? this.#judges?.of(run) !== undefined : run === trial.home.run;
    const branch = branches.state.getState().list.find(isHome);
    if (branch === undefined) this.restartStep();
    else void branches.show(branch.id);
  }

  /** Replays the run up to the start of the step, and asks its questions again. */
  restartStep(): void {
    const { home, position } = this;
    const start = this.#judges?.start;
    const since = position && home?.judge.results[position.index]?.since;
    // The judge must see the record that ended the step before.
    const recording = home && since !== undefined ? recordingUntil(home.run, since + 1, since) : undefined;
    if (position === undefined || start === undefined || recording === undefined) return this.restart();
    const asked = this.opening.lesson.steps.slice(0, position.index).flatMap(({ predictions }) => predictions);
    const guesses = new Map([...this.state.getState().guesses].filter(([name]) => asked.some((p) => p.name === name)));
    const place = {
      help: this.state.getState().help,
      drafts: [...(home?.run.work.state.getState().drafts ?? [])],
      ...(home?.run.view.getState().browser === true && { showsBrowser: true }),
    };
    const note = 'The cluster is back at the start of this step.';
    const resume = { ...place, start, recording, cursor: position.index, guesses, note, lab: this.lab };
    new Player(this.#page, this.opening, resume);
  }

  restart(): void {
    const { homework } = this.opening;
    const { help } = this.state.getState();
    new Player(this.#page, { ...this.opening, isShared: false, ...(homework && { homework: { ...homework, help } }) });
  }

  /** Ends the lesson. Its cluster stays. */
  close(): void {
    const { shown } = this;
    const isFree = !this.#arranged.isHolding && !this.#needsPace && this.state.getState().solution !== 'running';
    this.#stop();
    if (shown !== undefined && !isFree) this.#pace.set(shown, false, 1);
    if (shown !== undefined) shown.run.work.builderStart = undefined;
    keepPlace(this.opening, undefined);
    usePlayer.setState({ player: undefined });
    useGuide.setState({ isOpen: false, tray: undefined, veil: undefined, hidesCluster: false });
    if (this.opening.lesson.kind !== 'start' && /^#(lesson|lesson-text|homework|build)=/.test(location.hash))
      history.replaceState(null, '', `#seed=${this.opening.seed}`);
  }

  async #begin(resume: Resume | undefined): Promise<void> {
    const { lesson } = this.opening;
    const opened = resume?.replayed ?? openRun(this.#page, this.opening, resume);
    this.#needsPace = resume?.replayed === undefined;
    const { run } = this.#page.state.getState();
    if (run === undefined) return;
    run.view
      .getState()
      .set({ mode: lesson.view, tab: 'why', right: 'etcd', showsRecords: false, isSplit: false, details: false });
    const judges = new Judges(this.#page, this.opening, resume?.start, {
      changed: (judged) => judged === this.shown && judged.judge.version !== this.#arranged.version && this.#change(),
      acted: (judged, isTyped) => {
        const { phase, solution } = this.state.getState();
        if (judged === this.shown)
          this.#pace.allowAction(judged, isTyped && (phase === 'steps' || phase === 'end') && solution !== 'running');
      },
    });
    this.#judges = judges;
    judges.verdicts = resume?.verdicts ?? [];
    const judged = judges.add(run);
    this.#listen();
    if (resume !== undefined) run.work.setUpUntil = resume.start.at;
    if ((await opened) === undefined) throw new Error('The cluster did not start.');
    if (this.#ending.signal.aborted) return;
    this.state.setState({ phase: 'setup' });
    judges.start ??= await setUp(judged, (share) => this.state.setState({ share }));
    disownSetUp(run, judges.start.at);
    if (lesson.kind === 'start') return this.#handOver(run);
    if (this.opening.name === BUILDER) run.work.builderStart = judges.start.at;
    if (lesson.tray && !this.#ending.signal.aborted) useGuide.setState({ tray: 'ready' });
    this.#findNeeded(judges);
    // A saved or shared run has no cursor, so it opens at the round that it had reached.
    const { results } = judged.judge;
    const round = lesson.steps.findLastIndex(
      (step, i) => step.round !== undefined && results[i]?.actedAt !== undefined,
    );
    this.goTo(Math.max(round, this.state.getState().cursor));
    if (resume?.showsBrowser === true) run.view.getState().set({ browser: true });
  }

  /** A start has nothing to show after its set-up. */
  #handOver(run: JudgedRun['run']): void {
    if (this.#ending.signal.aborted) return;
    this.close();
    openPanel('dock', true);
    tell(run, `“${this.opening.lesson.title}” is ready. Follow your lab sheet in the terminal.`);
  }

  #findNeeded(judges: Judges): void {
    const { lesson, text, seed } = this.opening;
    if (!lesson.steps.some(({ predictions }) => predictions.some(needsProof))) return;
    replayPool
      .run((checker) => checker.findNeeded(text, seed), this.#ending.signal)
      .then(
        (facts) => {
          judges.provide(facts);
          this.#change();
        },
        (error: unknown) => {
          if (!this.#ending.signal.aborted) this.state.setState({ proofProblem: this.#textOf(error) });
        },
      );
  }

  /** Another run ends the lesson. Another branch of its run continues it. */
  #listen(): void {
    const { signal } = this.#ending;
    const stop = this.#page.state.subscribe(({ run, opened }, before) => {
      if (opened !== before.opened) return this.close();
      if (run === before.run) return;
      const { trial } = this.state.getState();
      this.#pace.reset();
      this.#arranged.isHolding = false;
      const goesOn = this.#scripts.survivesSwitch();
      this.#needsPace = run === trial?.home.run;
      this.#change({ ...(!goesOn && FRESH_STEP), trial: this.#needsPace ? undefined : trial });
    });
    signal.addEventListener('abort', stop);
    // The diagnosis of an exercise counts as a hint.
    signal.addEventListener(
      'abort',
      useGuide.subscribe((now, before) => {
        if (now.hasAsked === before.hasAsked || !now.isOpen || !before.isOpen) return;
        if (!now.hasAsked) this.#change();
        else if (before.veil === 'symptoms') this.countHint();
        else this.#countHints(1);
      }),
    );
    addEventListener('pagehide', () => this.keepPlace(), { signal });
    // A browser does not finish a write to its database while the page closes.
    this.#saving = window.setInterval(() => this.keepPlace(), SAVE_INTERVAL);
  }

  /** Stores the learner's place for a reload, for a later visit and in the homework. */
  keepPlace(): void {
    const [home, place] = [this.home ?? this.#lastHome, this.place()];
    if (home === undefined || place === undefined) return;
    const { cursor, guesses, help, verdicts, showsBrowser, lab, recording } = place;
    const { list } = branchesOf(this.#page).state.getState();
    const work = this.#page.state.getState().run?.work.state.getState();
    const parts = [
      cursor,
      guesses,
      help,
      verdicts,
      showsBrowser,
      lab,
      recording.until,
      recording.inputs.length,
      list,
      work,
    ];
    if (parts.some((part, i) => part !== this.#saved[i])) keepPlace(this.opening, place);
    this.#saved = parts;
    this.opening.homework?.keep(place, progressOf(home.judge).done);
  }

  /** Undefined until the learner can begin, and once another run has replaced the lesson's. */
  place(): Place | undefined {
    const home = this.home ?? this.#lastHome;
    const { cursor, guesses, help, phase } = this.state.getState();
    const start = this.#judges?.start;
    if (home === undefined || start === undefined || (phase !== 'steps' && phase !== 'end')) return undefined;
    const { list } = branchesOf(this.#page).state.getState();
    const [branch, own] = [list.find(({ run }) => run === home.run), workOf(home, start)];
    const recording = branch && own && recordingOfAll({ list, shown: branch.id }, own);
    const { run = home.run } = this.#page.state.getState();
    const drafts = [...run.work.state.getState().drafts];
    const verdicts = this.#judges?.verdicts ?? [];
    const showsBrowser = run.view.getState().browser === true;
    return recording && { start, recording, cursor, guesses, help, drafts, verdicts, showsBrowser, lab: this.lab };
  }

  /** `starts`: see `Scripts.play`. */
  async #play(script: Script, starts: Starts = [undefined], index = 0): Promise<void> {
    if (this.state.getState().solution === 'running') return;
    this.state.setState({ solution: 'running', problem: undefined });
    const { isShown, error } = await this.#scripts.play(script, starts, index);
    const problem = error === undefined ? undefined : `The solution failed. ${this.#textOf(error)}`;
    this.#needsPace ||= isShown;
    if (isShown) this.#change({ solution: 'shown', problem });
  }

  #change(change: Partial<PlayerState> = {}): void {
    if (this.#ending.signal.aborted) return;
    this.#lastHome = this.home ?? this.#lastHome;
    this.#arranged.version = this.shown?.judge.version ?? -1;
    this.state.setState(({ version }) => ({ ...change, version: version + 1 }));
    this.#followSpeed();
    const { phase, solution } = this.state.getState();
    if ((phase === 'steps' || phase === 'end') && solution !== 'running') this.#arrange();
  }

  #followSpeed(): void {
    const { shown } = this;
    const speed = shown?.judge.results[this.state.getState().cursor]?.speed;
    if (shown === undefined || speed === this.#speed) return;
    this.#speed = speed;
    this.#pace.setSpeed(shown.run, speed ?? 1);
  }

  /** Makes the run's pace, the page's panels and the reports agree with the learner's position. */
  #arrange(): void {
    const { shown, home, position, opening } = this;
    const { guesses, solution } = this.state.getState();
    if (shown === undefined || home === undefined || position === undefined) return this.#pace.release();
    const { results } = home.judge;
    const hasAsked = useGuide.getState().hasAsked === true;
    const isUnsolvedRound = position.step.round !== undefined && results[position.index]?.doneAt === undefined;
    const hidesCluster = (isUnsolvedRound || isInRound(opening.lesson, results)) && solution === 'hidden';
    const veil = hidesCluster ? 'exercise' : veilOf(opening.lesson, results, position, { guesses, hasAsked });
    useGuide.setState({ veil, hidesCluster });
    reportQuestion(opening, home.judge, position);
    if (position.stage === 'reveal') reportProgress(opening, home.judge, position, this.state.getState());
    if (position.stage === 'reveal' && opening.homework !== undefined) this.keepPlace();
    const before = this.#arranged;
    const isDone = shown.judge.results[position.index]?.doneAt !== undefined;
    const key = [position.index, position.stage, position.open?.name, isDone].join();
    const isHolding = shown === home && mustHold(opening.lesson, results, position, guesses);
    const needsPace = this.#needsPace || isHolding !== before.isHolding;
    if (key === before.key && !needsPace) return;
    const parts = partsUpTo(opening.lesson, position);
    this.#arranged = { ...before, key, isHolding, parts: parts.length };
    // A phone may discard the tab without a pagehide event.
    if (opening.homework === undefined) this.keepPlace();
    // The status reports the speed of a skip only after a moment.
    const isFast = shown.run.state.getState().skipping || shown.run.trace.getState().live.status.speed > 1;
    const slows = before.key === '' ? needsPace : isFast && isDone;
    if (needsPace || slows) this.#pace.set(shown, isHolding, slows ? 1 : undefined);
    this.#needsPace = false;
    for (const part of parts.slice(before.parts)) {
      if (part.kind === 'show') applyShow(shown.run, home.judge, part);
      if (part.kind === 'show' && part.speed !== undefined) this.#pace.setSpeed(shown.run, part.speed);
    }
    loadShownPage(shown, position, parts.slice(before.parts));
    useGuide.setState({ inspects: false, hasNews: useScreen.getState().tab !== 'lesson' });
  }

  #stop(): void {
    if (!this.#ending.signal.aborted) this.keepPlace();
    clearInterval(this.#saving);
    this.#ending.abort();
    this.#judges?.stop();
    this.#pace.release();
    usePresentQuestion.setState({ facts: {} }, true);
  }

  #textOf(error: unknown): string {
    if (!(error instanceof ScriptError)) return messageOf(error);
    return `${lineName(this.opening.text, error.line)}: ${error.message}`;
  }
}
