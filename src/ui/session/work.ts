import { createStore, type StoreApi } from 'zustand';
import { Dashboard } from '../../api/protocols/gateway.ts';
import { SAMPLE_TEXTS } from '../../api/protocols/samples.ts';
import { parseInput } from '../../cli/terminal/messages.ts';
import type { ReplayMatch } from '../../observe/story/compare.ts';
import { withNeededFormat } from '../../recording/format.ts';
import { ChoiceLog } from '../../sim/choices.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Choices, Input, InputAction, Recording, SessionStatus, Story } from '../../sim/session.ts';
import { TERMINAL } from '../stores/trace-store.ts';
import type { Report } from './hub.ts';
import { visibleFiles, type Files } from './laptop-files.ts';
import type { SavedPicture } from './saved-picture.ts';

/** The lesson or lab start in which a run began. */
export interface RunOrigin {
  readonly title: string;
  /** The `lessonHash` of a lab start, by which its link finds the run again. */
  readonly labStart?: string;
}

/** Work that a new run takes over. */
export interface EarlierWork {
  readonly files: Files;
  readonly drafts: Files;
  /** Default: the recording's. */
  readonly title?: string | undefined;
  readonly origin?: RunOrigin | undefined;
  /** The autosave that the run continues. */
  readonly saved?: { readonly id: string; readonly savedAt: number };
  /** The user began the earlier run in this browser. */
  readonly isOwn?: boolean;
  /** The run stays paused after the replay. */
  readonly isPaused?: boolean | undefined;
  /** The page shows it during the replay. */
  readonly picture?: SavedPicture | undefined;
  /** The page says this after the replay, and does not compare the results. */
  readonly note?: string;
}

export interface WorkState {
  /** The files of the laptop's home directory, without untouched samples. */
  readonly files: Files;
  /** The samples that differ from today's, for `samplesFor`. */
  readonly sampleTexts?: readonly string[] | undefined;
  /** Texts in the editor that the user has not saved. */
  readonly drafts: Files;
  /** The title in Share. It may be empty. */
  readonly title: string;
  /** Counts the user's actions in this run. Zero: the run is not worth saving. */
  readonly actions: number;
}

/** The run had this hash at this time. */
export interface Mark {
  readonly at: Micros;
  readonly hash: string;
}

/** A longer run loses every second mark. */
const MAX_MARKS = 10_000;

/** The page's own copy of what the user made in a run. It needs no answer of the hub. */
export class Work {
  readonly state: StoreApi<WorkState>;
  readonly earlier: EarlierWork | undefined;
  /** No part of the run comes from a link or a file, so its downloads need no consent. */
  readonly isOwn: boolean;
  /** The replay was whole and has told the recorded story, so this run contains the earlier one. */
  hasSameStory = false;
  /** At most one for each virtual second. Replays are checked against them. */
  readonly marks: Mark[] = [];
  /** The inputs up to this time have set the scene, so Undo leaves them alone. */
  setUpUntil: Micros = -1;
  /** When the builder's set-up ended. Recordings carry it, so that links and saved runs reopen with the tray and the goals. */
  builderStart: Micros | undefined;
  /** A command has replaced a file whose draft now has another name. */
  onDraftAside: ((path: string, aside: string) => void) | undefined;
  origin: RunOrigin | undefined;
  readonly #story: (() => Story) | undefined;
  #replayed: Recording | undefined;
  /** The earlier files stay in view until the laptop has them. */
  #isRestoring: boolean;
  #start: Recording | undefined;
  #end = { until: 0, hash: '' };
  readonly #inputs: Input[] = [];
  readonly #choices: (readonly [subject: string, value: string])[] = [];
  readonly #disk = new Map<string, string>();
  /** The files that the page has sent and the disk doesn't have yet. A write takes time, so a paused run doesn't finish it. */
  readonly #saves = new Map<string, { readonly text: string; readonly at: Micros }>();
  readonly #setUp = new Set<string>();

  constructor(replayed: Recording | undefined, earlier?: EarlierWork, story?: () => Story) {
    this.#story = story;
    this.#replayed = replayed;
    this.builderStart = builderStartOf(replayed);
    this.earlier = earlier;
    this.origin = earlier?.origin;
    this.isOwn = earlier?.isOwn ?? replayed === undefined;
    this.#isRestoring = earlier !== undefined;
    const none: Files = new Map();
    const { files = none, drafts = none, title = replayed?.title ?? '' } = earlier ?? {};
    this.state = createStore(() => ({ files, drafts, title, actions: 0 }));
  }

  get end(): Pick<Recording, 'until' | 'hash'> {
    return this.#end;
  }

  /** `start`: the hub's recording of the run at its start. */
  begin(start: Recording): void {
    this.#start = start;
    const sampleTexts = start.choices?.[SAMPLE_TEXTS];
    if (sampleTexts !== undefined) this.state.setState({ sampleTexts });
  }

  reached({ now, hash, error }: SessionStatus): void {
    // An error ends the run in the middle of a window, so no replay could reach that hash.
    this.#end = { until: now, hash: error === undefined ? hash : '' };
    if (error !== undefined) return;
    const failedSaves = [...this.#saves].filter(([, { at }]) => now > at + SECOND);
    for (const [path] of failedSaves) this.#saves.delete(path);
    if (failedSaves.length > 0) this.#publishFiles();
    const { marks } = this;
    if (now < (marks.at(-1)?.at ?? 0) + SECOND || marks.push({ at: now, hash }) <= MAX_MARKS) return;
    marks.push(...marks.splice(0).filter((_, index) => index % 2 === 0));
  }

  hear({ input, files, choices = [] }: Report): void {
    for (const choice of choices) this.#choices.push(choice);
    if (input !== undefined) {
      this.#inputs.push(input);
      const isSetUp = input.kind === 'text' && this.#setUp.delete(input.text);
      if (isSetUp) this.setUpUntil = input.at;
      if (this.#replayed === undefined && !isSetUp && input.at >= this.setUpUntil && isAction(input)) this.#count();
      if (this.#replayed === undefined) this.#noteSave(input);
    }
    if (files === undefined) return;
    for (const [path, text] of files) {
      if (text === undefined) this.#disk.delete(path);
      else this.#disk.set(path, text);
    }
    for (const [path, text] of files) if (this.#saves.get(path)?.text === text) this.#saves.delete(path);
    if (this.#isRestoring) return;
    this.#publishFiles();
    for (const [path, text] of files) if (text !== undefined) this.#noteWrite(path, text);
  }

  #noteSave(input: Input): void {
    const message = input.kind === 'text' && input.process === TERMINAL ? parseInput(input.text) : undefined;
    if (message?.kind !== 'file' || message.path.startsWith('/') || this.#isRestoring) return;
    if (this.#disk.get(message.path) === message.text && !this.#saves.has(message.path)) return;
    this.#saves.set(message.path, { text: message.text, at: input.at });
    this.#publishFiles();
  }

  #publishFiles(): void {
    const saves = [...this.#saves].map(([path, { text }]) => [path, text] as const);
    this.state.setState({ files: new Map([...this.#disk, ...saves]) });
  }

  /** Announces an input of an example, which is not the user's work. */
  expectSetUp(action: InputAction): void {
    if (action.kind === 'text') this.#setUp.add(action.text);
  }

  /** Undefined: the editor's text is that of the file. */
  setDraft(path: string, text: string | undefined): void {
    const drafts = new Map(this.state.getState().drafts);
    if (drafts.get(path) === text) return;
    if (text === undefined) drafts.delete(path);
    else drafts.set(path, text);
    this.state.setState({ drafts });
    this.#count();
  }

  /** Makes way for a file's new text, which the editor would hide behind the draft. Returns the draft's new name, if there was one. */
  setDraftAside(path: string, text?: string): string | undefined {
    const { files, drafts } = this.state.getState();
    const draft = drafts.get(path);
    if (draft === undefined || draft === text) return undefined;
    let aside = path;
    while (drafts.has(aside) || files.has(aside)) aside = aside.replace(/[^/]*$/, 'my-$&');
    this.setDraft(aside, draft);
    this.setDraft(path, undefined);
    return aside;
  }

  /** The user may have typed on since a save, so only the writes of commands displace a draft. */
  #noteWrite(path: string, text: string): void {
    if (this.#replayed !== undefined || !this.state.getState().drafts.has(path)) return;
    const isSave = (input: Input): boolean => {
      const message = input.kind === 'text' && input.process === TERMINAL ? parseInput(input.text) : undefined;
      return message?.kind === 'file' && message.path === path && message.text === text;
    };
    if (this.#inputs.some(isSave)) return;
    const aside = this.setDraftAside(path, text);
    if (aside !== undefined) this.onDraftAside?.(path, aside);
  }

  setTitle(title: string): void {
    this.state.setState({ title });
    this.#count();
  }

  /** The run has booted, or its replay has ended. Returns the earlier files that its laptop lacks. */
  handOver(verdict?: ReplayMatch['kind']): Files {
    const isExact = verdict === 'exact';
    const wasReplayed = this.#replayed !== undefined;
    this.#replayed = undefined;
    this.#isRestoring = false;
    this.hasSameStory = isExact || verdict === 'same';
    if (this.earlier === undefined) return new Map();
    const { files } = this.earlier;
    const lacking = isExact ? [] : [...visibleFiles(files)].filter(([path, text]) => this.#disk.get(path) !== text);
    this.state.setState({ files: new Map([...this.#disk, ...lacking]) });
    if (wasReplayed || files.size + this.earlier.drafts.size > 0) this.#count();
    return new Map(lacking);
  }

  /** The run so far. During a replay, it is the whole recording. */
  recording(): Recording | undefined {
    if (this.#replayed !== undefined || this.#start === undefined) return this.#replayed;
    return withNeededFormat({
      ...this.#start,
      inputs: [...this.#inputs],
      choices: this.#allChoices(),
      ...this.#end,
      ...(this.builderStart !== undefined && { view: { builderStart: this.builderStart } }),
      ...(this.#story && { story: this.#story() }),
    });
  }

  /** The run up to the last action that the hub began, and that action. */
  beforeLastAction(): { readonly recording: Recording; readonly last: Input } | undefined {
    const index = this.#inputs.findLastIndex(isAction);
    const last = this.#inputs[index];
    if (last === undefined || this.#start === undefined) return undefined;
    const inputs = this.#inputs.slice(0, index);
    return { recording: withNeededFormat({ ...this.#start, inputs, until: last.at, hash: '' }), last };
  }

  #allChoices(): Choices {
    const log = new ChoiceLog(this.#start?.choices);
    for (const [subject, value] of this.#choices) log.add(subject, value);
    return log.all();
  }

  #count(): void {
    this.state.setState(({ actions }) => ({ actions: actions + 1 }));
  }
}

function builderStartOf(recording: Recording | undefined): Micros | undefined {
  const at = recording?.view?.['builderStart'];
  return typeof at === 'number' && at >= 0 && at <= (recording?.until ?? 0) ? at : undefined;
}

/** The dashboard reads by itself, and the browser ends workers by itself. */
function isAction(input: Input): boolean {
  if (input.kind !== 'text') return input.kind !== 'worker-lost';
  return input.process !== Dashboard.process || /"method":"(?:POST|PUT|PATCH|DELETE)"/.test(input.text);
}
