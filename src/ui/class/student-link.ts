import { create } from 'zustand';
import {
  ClassNames,
  HEARTBEAT,
  type Credential,
  type FromStudent,
  type Refusal,
  type StudentState,
  type ToStudent,
} from '../../class/protocol.ts';
import type { Lab } from '../../class/lab.ts';
import { recall, remember } from '../base/remembered.ts';

const TICKET = 'class-ticket';
/** Milliseconds between two tries to connect. A random part spreads the students. */
const RETRY = 1_000;
const SLOW_RETRY = 5_000;
const SILENCE_TIMEOUT = 3 * HEARTBEAT;

export interface Student extends StudentState {
  /** `outside`: the student must type the code. `lost`: the page tries again by itself. */
  readonly link: 'outside' | 'connecting' | 'in' | 'lost' | 'replaced';
  /** The student has a ticket that the relay knew. */
  readonly hasJoined: boolean;
  readonly refusal?: Refusal | undefined;
  readonly lab?: Lab | undefined;
}

export const useStudent = create<Student>()(() => ({
  link: 'connecting',
  hasJoined: false,
  hasTeacher: true,
  poll: undefined,
  answer: undefined,
  isHandUp: false,
}));

/** The address names a run, a lesson, an example or a new cluster, and no way into the class. */
export function namesRun(hash: string): boolean {
  const words = new URLSearchParams(hash.slice(1));
  return hash.includes('=') && !words.has('ticket') && !words.has('key');
}

/** A student's connection to the relay. It connects again after every loss. */
export class StudentLink {
  /** Undefined: the page only answers questions. */
  readonly #follow: ((message: ToStudent) => void) | undefined;
  /** The next one is tried if the relay does not know the first. */
  #credentials: Credential[] = [];
  #socket: WebSocket | undefined;
  #timer: number | undefined;

  constructor(follow?: (message: ToStudent) => void) {
    this.#follow = follow;
  }

  /** A ticket comes first, so a student who scans the QR code again remains the same student. */
  start(): void {
    const words = new URLSearchParams(location.hash.slice(1));
    const given: Credential[] = [
      { kind: 'ticket', value: words.get('ticket') ?? recall(TICKET) ?? '' },
      { kind: 'key', value: words.get('key') ?? '' },
    ];
    if (words.has('ticket') || words.has('key')) history.replaceState(null, '', location.pathname);
    this.#credentials = given.filter(({ value }) => /^\w+$/.test(value));
    this.connect();
  }

  join(code: string): void {
    this.#credentials = [{ kind: 'code', value: code.replace(/[^a-z\d]/gi, '') }];
    useStudent.setState({ link: 'connecting', refusal: undefined });
    this.connect();
  }

  /** The address of the page with the cluster. It carries the ticket, because the browser may refuse storage. */
  clusterAddress(): string {
    return `index.html#ticket=${this.#credentials[0]?.value ?? ''}`;
  }

  connect(): void {
    this.#drop();
    const [credential] = this.#credentials;
    if (credential === undefined) return useStudent.setState({ link: 'outside', hasJoined: false, lab: undefined });
    const url = `ws://${location.host}${ClassNames.path}${this.#follow === undefined ? '' : '?follow'}`;
    const socket = new WebSocket(url, [ClassNames.protocol, `${credential.kind}.${credential.value}`]);
    this.#socket = socket;
    this.#expectMessage();
    socket.onclose = () => this.#retry(RETRY);
    socket.onmessage = ({ data }) => {
      this.#expectMessage();
      this.#hear(JSON.parse(data));
    };
  }

  send(message: FromStudent): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  #hear(message: ToStudent): void {
    if (message.t === 'refused') return this.#refused(message.reason, message.wait);
    if (message.t === 'welcome') {
      this.#credentials = [{ kind: 'ticket', value: message.ticket }];
      remember(TICKET, message.ticket);
      return useStudent.setState({ link: 'in', hasJoined: true, refusal: undefined, wantedPart: undefined });
    }
    if (message.t === 'lab') return useStudent.setState({ lab: message.lab });
    if (message.t !== 'state') return this.#follow?.(message);
    const { hasTeacher, poll, answer, isHandUp, wantedPart } = message;
    useStudent.setState({ hasTeacher, poll, answer, isHandUp, wantedPart });
  }

  #refused(refusal: Refusal, wait = SLOW_RETRY): void {
    if (refusal === 'wrong-code') {
      const wasTicket = this.#credentials.shift()?.kind === 'ticket';
      if (wasTicket) remember(TICKET, '');
      useStudent.setState({ refusal: wasTicket ? undefined : refusal });
      return this.connect();
    }
    if (refusal !== 'replaced') return this.#retry(wait, refusal);
    this.#drop();
    useStudent.setState({ link: 'replaced' });
  }

  #retry(after: number, refusal?: Refusal): void {
    this.#drop();
    useStudent.setState({ link: 'lost', refusal });
    this.#timer = window.setTimeout(() => this.connect(), after + Math.random() * RETRY);
  }

  /** A dead connection can stay open for minutes. */
  #expectMessage(): void {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#retry(0), SILENCE_TIMEOUT);
  }

  #drop(): void {
    clearTimeout(this.#timer);
    if (this.#socket === undefined) return;
    this.#socket.onclose = null;
    this.#socket.onmessage = null;
    this.#socket.close();
    this.#socket = undefined;
  }
}

/** The trouble with the connection, if there is one. */
export function troubleOf({ link, refusal, hasTeacher }: Student): string | undefined {
  if (link === 'connecting') return 'Connecting to the class.';
  if (link === 'replaced') return "You've joined the class in another tab.";
  if (link === 'in') return hasTeacher ? undefined : "Waiting for the teacher's page.";
  if (refusal === 'wrong-code') return 'That code is incorrect. Check it against the one your teacher is showing.';
  if (refusal === 'locked')
    return 'Too many wrong codes came from your network. This page will retry within a minute, or you can scan the QR code to join now.';
  if (refusal === 'full') return 'The class is full. Waiting for a free seat.';
  return link === 'lost' ? 'No connection to the class. Trying to reconnect.' : undefined;
}
