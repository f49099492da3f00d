import { create } from 'zustand';
import {
  MAX_PART_LENGTH,
  parseReport,
  type Lab,
  type LabPrediction,
  type LabReport,
  type PartRequest,
} from '../../../class/lab.ts';
import { parsePrediction, predictionKey } from '../../../class/predictions.ts';
import { parseObject } from '../../../class/protocol.ts';
import { assignmentId, parseAssignment } from '../../../course/homework/assignment.ts';
import { must } from '../../../lib/assert.ts';
import { openAssignment, openHomeworkAddress } from '../../homework/open-assignment.ts';
import { useHomework } from '../../homework/student-work.ts';
import { recall, remember } from '../../base/remembered.ts';
import { fragmentOf } from '../../lessons/address.ts';
import { presentName } from '../../lessons/catalogue.ts';
import type { Homework } from '../../lessons/lesson-run.ts';
import { CONTINUED } from '../../lessons/open-lesson.ts';
import { parsePlace, placeText } from '../../lessons/place.ts';
import { Player, usePlayer } from '../../lessons/player.ts';
import type { Page } from '../../session/page.ts';
import { useStudent, type StudentLink } from '../student-link.ts';
import { useName } from '../student-parts.tsx';
import { countHelp, predictionsOf, stepProgress, type HelpCounts } from './progress.ts';
import { mayShareWithTeacher } from '../secret-gate.ts';
import { packRun } from './run-copy.ts';
import { lessonSource, loadLesson } from './source.ts';

/** Milliseconds. */
const POLL_INTERVAL = 500;
const MAX_LISTED_COPIES = 10;
const ENROLMENT_KEY = 'class-lab';
const PLACE_KEY = 'class-lab-place';

/** Exists once the student has agreed to take part. It is stored for the duration of one lab. */
interface Enrolment {
  readonly lab: string;
  readonly name: string;
  /** The indexes of the finished lessons. */
  readonly finished: readonly number[];
  /** By lesson index. Homework carries over the help of earlier attempts, which isn't part of the lab. */
  readonly earlierHelp: Readonly<Record<number, HelpCounts>>;
  /** When the teacher fetched the run, in milliseconds since the Unix epoch. */
  readonly copiedAt: readonly number[];
  /** The lesson that was open last. */
  readonly item?: Homework['item'];
}

interface Participation {
  readonly participant?: Participant;
  readonly enrolment?: Enrolment | undefined;
  /** The last report that was sent. */
  readonly report?: LabReport | undefined;
  /** Those that were sent, by `predictionKey`. */
  readonly predictions?: Readonly<Record<string, LabPrediction>>;
  /** `earlier`: a lesson of the lab's assignment is open, but its run began outside the lab. */
  readonly showing?: 'lab' | 'earlier' | 'other';
  readonly isUnsaved?: boolean;
}

export const useParticipation = create<Participation>()(() => ({}));

/** Creates a participant for each lab that the teacher starts. */
export function attendLabs(page: Page, link: StudentLink): void {
  const current = (): Participant | undefined => useParticipation.getState().participant;
  useStudent.subscribe(({ lab, wantedPart, link: status }, before) => {
    if (lab?.id !== before.lab?.id)
      useParticipation.setState(
        lab ? { participant: new Participant(page, link, lab), enrolment: storedEnrolment(lab) } : {},
        true,
      );
    // The last report may have been lost with the connection.
    if (status === 'in' && before.link !== 'in') useParticipation.setState({ report: undefined, predictions: {} });
    if (wantedPart && JSON.stringify(wantedPart) !== JSON.stringify(before.wantedPart))
      void current()?.sendPart(wantedPart);
  });
  usePlayer.subscribe(({ player }) => player && current()?.adopt(player));
  setInterval(() => useStudent.getState().link !== 'replaced' && current()?.poll(), POLL_INTERVAL);
}

function storedEnrolment({ id }: Lab): Enrolment | undefined {
  const stored = parseObject(recall(ENROLMENT_KEY) ?? '');
  // A lab lasts no longer than its server, so a matching id means that this build wrote it.
  return stored?.['lab'] === id ? (stored as unknown as Enrolment) : undefined;
}

function saveEnrolment(enrolment: Enrolment): void {
  const text = JSON.stringify(enrolment);
  if (text === JSON.stringify(useParticipation.getState().enrolment)) return;
  remember(ENROLMENT_KEY, text);
  useParticipation.setState({ enrolment });
}

/** The student's side of a lab. It shares a run only if that run began in this lab, after the student agreed. */
export class Participant {
  readonly lab: Lab;
  readonly #page: Page;
  readonly #link: StudentLink;
  readonly #assignment: { readonly id: string; readonly items: number } | undefined;
  #upload: { readonly request: number; readonly data: string } | undefined;
  #savedStates: readonly unknown[] = [];

  constructor(page: Page, link: StudentLink, lab: Lab) {
    this.lab = lab;
    this.#page = page;
    this.#link = link;
    const assignment = lab.kind === 'assignment' ? parseAssignment(lab.source) : undefined;
    this.#assignment = assignment && { id: assignmentId(assignment), items: assignment.items.length };
  }

  enrol(name: string): void {
    saveEnrolment({ lab: this.lab.id, name, finished: [], earlierHelp: {}, copiedAt: [] });
  }

  /** Starts the lab's work, or returns to it. */
  async open(): Promise<void> {
    const { lab } = this;
    const item = useParticipation.getState().enrolment?.item;
    if (item !== undefined && useHomework.getState().all.has(item.key))
      return openHomeworkAddress(this.#page, new URLSearchParams({ homework: item.key, item: String(item.index + 1) }));
    if (lab.kind === 'assignment') return openAssignment(this.#page, lab.source);
    const opening = await loadLesson(lab);
    const place = parsePlace(opening, recall(PLACE_KEY) ?? '');
    new Player(this.#page, opening, place?.lab === lab.id ? { ...place, note: CONTINUED } : undefined);
    history.replaceState(null, '', `#${fragmentOf(lessonSource(lab))}`);
  }

  /** Marks a new run of one of the lab's lessons as lab work. */
  adopt(player: Player): void {
    const { enrolment } = useParticipation.getState();
    if (enrolment === undefined || player.isResumed || !this.#includes(player)) return;
    player.lab = this.lab.id;
    const earlierHelp = { [indexOf(player)]: countHelp(player.state.getState().help), ...enrolment.earlierHelp };
    saveEnrolment({ ...enrolment, earlierHelp });
  }

  poll(): void {
    const { enrolment, report: sent, showing: shown } = useParticipation.getState();
    if (enrolment === undefined) return;
    const { player } = usePlayer.getState();
    const isAssigned = player?.opening.homework !== undefined && this.#includes(player);
    const showing = this.#player ? 'lab' : isAssigned ? 'earlier' : 'other';
    if (showing !== shown) useParticipation.setState({ showing });
    if (this.#player !== undefined) this.#save(this.#player, enrolment);
    const report = must(parseReport(this.#report()));
    if (useStudent.getState().link !== 'in') return;
    if (JSON.stringify(report) !== JSON.stringify(sent)) {
      this.#link.send({ t: 'report', lab: this.lab.id, report });
      useParticipation.setState({ report });
    }
    if (this.#player !== undefined) this.#sendPrediction(this.#player);
  }

  /** Sends at most one, so that catching up after a reload stays within the relay's rate limit. */
  #sendPrediction(player: Player): void {
    const { home, position } = player;
    if (home === undefined || position === undefined) return;
    const { predictions: sent = {} } = useParticipation.getState();
    const prediction = predictionsOf(home.judge, position, player.state.getState().guesses)
      .map((made) => must(parsePrediction({ ...made, item: indexOf(player) + 1 })))
      .find((made) => JSON.stringify(made) !== JSON.stringify(sent[predictionKey(made)]));
    if (prediction === undefined) return;
    this.#link.send({ t: 'prediction', lab: this.lab.id, prediction });
    useParticipation.setState({ predictions: { ...sent, [predictionKey(prediction)]: prediction } });
  }

  async sendPart({ request, part }: PartRequest): Promise<void> {
    const isAllowed = part > 0 || (await mayShareWithTeacher(this.#player?.home?.run.work.recording()?.inputs ?? []));
    const { enrolment } = useParticipation.getState();
    if (part === 0 && isAllowed && enrolment !== undefined) {
      const data = this.#player && packRun(this.#player, indexOf(this.#player));
      this.#upload = data === undefined ? undefined : { request, data };
      const copiedAt = [...enrolment.copiedAt, Date.now()].slice(-MAX_LISTED_COPIES);
      if (data !== undefined) saveEnrolment({ ...enrolment, copiedAt });
    }
    const whole = this.#upload?.request === request ? this.#upload.data : '';
    const data = whole.slice(part * MAX_PART_LENGTH, (part + 1) * MAX_PART_LENGTH);
    this.#link.send({ t: 'run-part', request, part, parts: Math.ceil(whole.length / MAX_PART_LENGTH), data });
  }

  /** The open lesson, if it is lab work. Everything that is shared comes from here. */
  get #player(): Player | undefined {
    const { player } = usePlayer.getState();
    return player?.lab === this.lab.id ? player : undefined;
  }

  #includes({ opening: { homework, name, text, seed, lesson, isSurprise } }: Player): boolean {
    const { kind, source } = this.lab;
    if (kind === 'assignment') {
      const handIn = useHomework.getState().all.get(homework?.item?.key ?? '');
      return handIn !== undefined && assignmentId(handIn.assignment) === this.#assignment?.id;
    }
    if (homework !== undefined || isSurprise === true || seed !== lesson.seed) return false;
    return kind === 'name' ? name === presentName(source) : text === source;
  }

  #save(player: Player, enrolment: Enrolment): void {
    const { homework, lesson } = player.opening;
    const { index, stage } = player.position ?? {};
    const finished = new Set(enrolment.finished);
    if (index === lesson.steps.length - 1 && stage === 'reveal') finished.add(indexOf(player));
    saveEnrolment({
      ...enrolment,
      finished: [...finished],
      name: homework?.student ?? (useName.getState() || enrolment.name),
      item: homework?.item,
    });
    // Homework saves itself. A lesson would forget its place when the student returns to the class or closes the tab.
    const states = [
      player.state.getState(),
      player.home?.run.work.state.getState(),
      player.home?.judge.facts.commands.at(-1),
    ];
    if (homework !== undefined || states.every((state, i) => state === this.#savedStates[i])) return;
    this.#savedStates = states;
    const place = player.place();
    if (place === undefined) return;
    const text = placeText(player.opening, place);
    remember(PLACE_KEY, text);
    useParticipation.setState({ isUnsaved: recall(PLACE_KEY) !== text });
  }

  #report(): LabReport {
    const { name, finished, earlierHelp } = must(useParticipation.getState().enrolment);
    const player = this.#player;
    const items = this.#assignment?.items ?? 1;
    const isDone = finished.length === items;
    if (player === undefined) return { name, activity: isDone ? 'done' : 'away' };
    const { home, position } = player;
    const { phase, help } = player.state.getState();
    if (phase === 'failed') return { name, activity: 'failed' };
    if (phase === 'boot' || phase === 'setup') return { name, activity: isDone ? 'done' : 'starting' };
    const activity = isDone ? 'done' : 'working';
    if (home === undefined || position === undefined) return { name, activity };
    const [total, earlier] = [countHelp(help), earlierHelp[indexOf(player)]];
    const progress = {
      ...stepProgress(home.judge, position),
      item: indexOf(player) + 1,
      items,
      hints: Math.max(0, total.hints - (earlier?.hints ?? 0)),
      solutions: Math.max(0, total.solutions - (earlier?.solutions ?? 0)),
    };
    return { name, activity, progress };
  }
}

const indexOf = ({ opening }: Player): number => opening.homework?.item?.index ?? 0;
