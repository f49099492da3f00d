import type { WebSocket } from 'ws';
import {
  MAX_STUDENTS,
  parseFromStudent,
  type FromStudent,
  type Refusal,
  type Roster,
  type ToStudent,
} from '../protocol.ts';
import type { LabRoster } from '../lab.ts';
import { Admission, newTicket, type CodeCheck } from './admission.ts';
import type { Ballot } from './ballot.ts';
import { Connection, refuse } from './connection.ts';
import type { HeldLab } from './held-lab.ts';
import { encode, type Broadcast } from './held-run.ts';

/** The relay remembers so many students, also absent ones. */
const MAX_TICKETS = 1_000;
const NO_LAB = encode({ t: 'lab', lab: undefined });

/** The teacher's part of the class. */
export interface Lecture {
  run: Broadcast | undefined;
  ballot: Ballot | undefined;
  /** The encoded message `look`. */
  look: string;
  hasTeacher: boolean;
  lab?: HeldLab | undefined;
}

/** A new connection. `credential` is `KIND.VALUE`. */
export interface Arrival {
  readonly credential: string;
  readonly address: string;
  readonly follows: boolean;
}

interface Student {
  readonly ticket: string;
  readonly seat: number;
  here: Extract<FromStudent, { t: 'here' }> | undefined;
  differs: boolean;
}

/** The students of a class, by their tickets. */
export class Students {
  readonly admission = new Admission();
  readonly #lecture: Lecture;
  readonly #all = new Map<string, Student>();
  readonly #present = new Map<Student, Connection>();
  /** Raised hands with their names, oldest first. */
  readonly #hands = new Map<Student, string>();
  #seats = 0;

  constructor(lecture: Lecture) {
    this.#lecture = lecture;
  }

  join(socket: WebSocket, { credential, address, follows }: Arrival): void {
    socket.on('error', () => setTimeout(() => socket.terminate(), 1_000).unref());
    const [kind, value = ''] = credential.split('.');
    const known = kind === 'ticket' ? this.#all.get(value) : undefined;
    const verdict = known === undefined ? this.#check(kind, value, address) : 'right';
    if (verdict !== 'right') return refuse(socket, verdict.reason, 'wait' in verdict ? verdict.wait : undefined);
    if (known !== undefined) this.#dismiss(known, 'replaced');
    if (this.#present.size >= MAX_STUDENTS) return refuse(socket, 'full');
    const student = known ?? this.#enroll();
    const connection = new Connection(socket, follows, performance.now());
    student.here = undefined;
    student.differs = false;
    this.#present.set(student, connection);
    const isPresent = (): boolean => this.#present.get(student) === connection;
    const mayRead = (): boolean => {
      if (isPresent() && !connection.allows(performance.now())) this.#dismiss(student, 'too-fast');
      return isPresent();
    };
    socket.on('close', () => isPresent() && this.#present.delete(student));
    // The library answers each ping, so pings count as messages.
    socket.on('ping', () => mayRead() || socket.terminate());
    socket.on('message', (data, isBinary) => {
      if (mayRead()) this.#hear(student, isBinary ? undefined : parseFromStudent(String(data)));
    });
    socket.send(JSON.stringify({ t: 'welcome', ticket: student.ticket } satisfies ToStudent));
    this.#update(student, connection);
  }

  /** Sends each student what has changed. */
  update(): void {
    this.#lecture.lab?.tick(performance.now(), new Set([...this.#present.keys()].map(({ seat }) => seat)));
    for (const [student, connection] of this.#present) this.#update(student, connection);
  }

  lowerHands(): void {
    this.#hands.clear();
  }

  roster(): Roster {
    const { run, ballot } = this.#lecture;
    const due = run?.due(performance.now()) ?? 0;
    const counts = { behind: 0, differs: 0, trying: 0 };
    for (const [{ here, differs }, { follows }] of this.#present) {
      if (!follows || run === undefined) continue;
      if (here?.isTrying === true) counts.trying++;
      else if (here?.run === run.number && differs) counts.differs++;
      else if (here?.run !== run.number || here.at < due) counts.behind++;
    }
    const hands = [...this.#hands].filter(([student]) => this.#present.has(student)).map(([, name]) => name);
    return { here: this.#present.size, ...counts, answered: ballot?.size ?? 0, hands };
  }

  labRoster(): LabRoster | undefined {
    const { lab } = this.#lecture;
    if (lab === undefined) return undefined;
    const rows = [...this.#all.values()].flatMap(
      (student) => lab.rowOf(student.seat, this.#present.has(student), this.#hands.get(student)) ?? [],
    );
    return { title: lab.lab.title, rows, predictions: lab.predictions() };
  }

  /** An unknown ticket is no wrong try: after a restart, a whole class brings such tickets. */
  #check(kind: string | undefined, value: string, address: string): CodeCheck {
    if (kind === 'code') return this.admission.checkCode(value, address, performance.now());
    return kind === 'key' ? this.admission.checkKey(value) : { reason: 'wrong-code' };
  }

  #enroll(): Student {
    const absent =
      this.#all.size < MAX_TICKETS ? undefined : [...this.#all.values()].find((one) => !this.#present.has(one));
    if (absent !== undefined) {
      this.#all.delete(absent.ticket);
      this.#hands.delete(absent);
      this.#lecture.ballot?.withdraw(absent.ticket);
      this.#lecture.lab?.forget(absent.seat);
    }
    const student: Student = { ticket: newTicket(), seat: ++this.#seats, here: undefined, differs: false };
    this.#all.set(student.ticket, student);
    return student;
  }

  #dismiss(student: Student, reason: Refusal): void {
    const connection = this.#present.get(student);
    this.#present.delete(student);
    if (connection !== undefined) refuse(connection.socket, reason);
  }

  #hear(student: Student, message: FromStudent | undefined): void {
    const { run, ballot, lab } = this.#lecture;
    switch (message?.t) {
      case undefined:
        return this.#dismiss(student, 'bad-message');
      case 'here': {
        const hash = message.run === run?.number ? run.hashAt(message.at) : message.hash;
        if (hash !== undefined) student.differs = hash !== message.hash;
        student.here = message;
        return;
      }
      case 'answer':
        if (message.poll === ballot?.poll.number) ballot.vote(student.ticket, message.answer);
        return;
      case 'report':
        if (message.lab === lab?.lab.id) lab.report(student.seat, message.report);
        return;
      case 'prediction':
        if (message.lab === lab?.lab.id) lab.predict(student.seat, message.prediction);
        return;
      case 'run-part':
        return lab?.transfers.get(student.seat)?.receive(message);
      case 'hand':
        if (message.isUp) this.#hands.set(student, message.name);
        else this.#hands.delete(student);
    }
  }

  #update(student: Student, connection: Connection): void {
    const { run, ballot, look, hasTeacher, lab } = this.#lecture;
    const state: ToStudent = {
      t: 'state',
      hasTeacher,
      poll: ballot?.poll,
      answer: ballot?.answerOf(student.ticket),
      isHandUp: this.#hands.has(student),
      wantedPart: lab?.transfers.get(student.seat)?.wanted,
    };
    connection.update({ state: JSON.stringify(state), look, run, lab: lab?.message ?? NO_LAB }, performance.now());
  }
}
