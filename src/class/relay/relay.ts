import { randomUUID } from 'node:crypto';
import type { WebSocket } from 'ws';
import {
  isAnswer,
  parseClock,
  parseObject,
  parseQuestion,
  type Clock,
  type Invitation,
  type ToStudent,
  type ToTeacher,
} from '../protocol.ts';
import { isObject } from '../../lib/json.ts';
import { parseLab } from '../lab.ts';
import { Ballot } from './ballot.ts';
import { HeldLab } from './held-lab.ts';
import { Broadcast, encode, HeldRun } from './held-run.ts';
import { Students, type Lecture } from './students.ts';

/** Milliseconds between two updates of the teacher's figures, and of students whose network was full. */
const UPDATE_INTERVAL = 100;
/** The lab's roster is larger and its times always change, so it goes out less often. */
const ROSTER_INTERVAL = 400;
const MAX_LOOK_LENGTH = 8 * 1024;

const lookText = (look: unknown): string =>
  JSON.stringify({ t: 'look', look: isObject(look) ? look : undefined } satisfies ToStudent);

/** Passes the teacher's run and questions on to the students. It keeps both, so the class outlasts the teacher's page. */
export class Relay {
  readonly students: Students;
  readonly invitation: Invitation;
  readonly #lecture: Lecture = { run: undefined, ballot: undefined, look: lookText(undefined), hasTeacher: false };
  readonly #timer = setInterval(() => this.#update(), UPDATE_INTERVAL).unref();
  readonly #rosterTimer = setInterval(
    () => this.#lecture.lab && this.#teacher?.bufferedAmount === 0 && this.#sendRoster(),
    ROSTER_INTERVAL,
  ).unref();
  #teacher: WebSocket | undefined;
  /** It stays while the class sees an experiment. */
  #run: HeldRun | undefined;
  /** The teacher's steps continue the held run. After a refused message, they would leave a gap. */
  #takesSteps = false;
  #runs = 0;
  #polls = 0;
  #told = '';

  /** `address`: the class's page. */
  constructor(address: string) {
    this.students = new Students(this.#lecture);
    const { code, key } = this.students.admission;
    this.invitation = { address, code, link: `${address}/#key=${key}` };
  }

  /** A page of the teacher. The caller has checked its secret. */
  addTeacher(socket: WebSocket): void {
    socket.on('error', () => socket.terminate());
    socket.on('close', () => {
      if (socket === this.#teacher) this.#setTeacher(undefined);
    });
    socket.on('message', (data) => {
      const message = parseObject(String(data)) ?? {};
      try {
        if (message['t'] === 'lead') this.#setTeacher(socket);
        else if (message['t'] === 'fetch-run') this.#fetchRun(socket, Number(message['seat']));
        else if (socket === this.#teacher) this.#obey(message);
      } catch (error) {
        tellProblem(socket, error);
      }
      this.students.update();
    });
    tell(socket, { t: 'class', invitation: this.invitation, isLed: this.#teacher !== undefined });
  }

  close(): void {
    clearInterval(this.#timer);
    clearInterval(this.#rosterTimer);
  }

  #setTeacher(socket: WebSocket | undefined): void {
    if (this.#teacher !== undefined && this.#teacher !== socket) tell(this.#teacher, { t: 'replaced' });
    this.#teacher = socket;
    this.#lecture.hasTeacher = socket !== undefined;
    this.#takesSteps = false;
    this.#told = '';
    if (socket !== undefined) tell(socket, { t: 'leading', held: this.#run?.state() });
    this.#sendRoster();
  }

  #sendRoster(): void {
    if (this.#teacher !== undefined) tell(this.#teacher, { t: 'lab', lab: this.students.labRoster() });
  }

  #fetchRun(socket: WebSocket, seat: number): void {
    const held = valid(this.#lecture.lab, 'No lab is running.');
    held.fetchRun(seat).then(
      (data) => tell(socket, { t: 'student-run', lab: held.lab, data }),
      (error: unknown) => tellProblem(socket, error),
    );
  }

  #setLab(given: unknown): void {
    const lab =
      given === undefined ? undefined : valid(parseLab(given, randomUUID()), 'The lab is invalid or too large.');
    this.#lecture.lab?.end();
    this.#lecture.lab = lab && new HeldLab(lab, performance.now());
    this.#sendRoster();
  }

  /** Only the pages interpret an experiment's moves. */
  #extend(added: unknown, clock: Clock): void {
    const { run } = this.#lecture;
    if (run instanceof HeldRun) return run.extend(added, clock, performance.now());
    if (!Array.isArray(added)) throw new Error("The experiment's moves are invalid.");
    run?.append(added.length === 0 ? [] : [encode({ t: 'moves', moves: added })], clock, performance.now());
  }

  #obey({
    t,
    recording,
    inputs,
    play,
    moves,
    clock,
    look,
    question,
    fact,
    lab,
  }: Readonly<Record<string, unknown>>): void {
    const lecture = this.#lecture;
    switch (t) {
      case 'run':
        this.#takesSteps = false;
        lecture.run = this.#run = new HeldRun(++this.#runs, recording, performance.now());
        this.#takesSteps = true;
        return;
      case 'experiment':
        this.#takesSteps = false;
        if (typeof play !== 'string') throw new Error('The experiment is invalid.');
        lecture.run = new Broadcast({ t, run: ++this.#runs, play });
        this.#takesSteps = true;
        return;
      case 'step':
      case 'moves':
        if (!this.#takesSteps) return;
        this.#takesSteps = false;
        this.#extend(t === 'step' ? inputs : moves, valid(parseClock(clock), "The run's time is invalid."));
        this.#takesSteps = true;
        return;
      case 'look':
        lecture.look = lookText(lookText(look).length > MAX_LOOK_LENGTH ? undefined : look);
        return;
      case 'ask':
        lecture.ballot =
          question === undefined
            ? undefined
            : new Ballot(++this.#polls, valid(parseQuestion(question), 'The question is too long for a class.'));
        return;
      case 'reveal':
        return lecture.ballot?.reveal(isAnswer(fact) ? fact : undefined);
      case 'lower-hands':
        return this.students.lowerHands();
      case 'lab':
        return this.#setLab(lab);
      default:
        throw new Error('The server does not recognize this message. Reload the page.');
    }
  }

  #update(): void {
    this.students.update();
    const teacher = this.#teacher;
    if (teacher === undefined || teacher.bufferedAmount > 0) return;
    const state: ToTeacher = { t: 'state', roster: this.students.roster(), poll: this.#lecture.ballot?.poll };
    const text = JSON.stringify(state);
    if (text !== this.#told) teacher.send(text);
    this.#told = text;
  }
}

function valid<T>(value: T | undefined, problem: string): T {
  if (value === undefined) throw new Error(problem);
  return value;
}

function tellProblem(socket: WebSocket, error: unknown): void {
  tell(socket, { t: 'problem', text: error instanceof Error ? error.message : String(error) });
}

function tell(socket: WebSocket, message: ToTeacher): void {
  if (socket.readyState === socket.OPEN) socket.send(JSON.stringify(message));
}
