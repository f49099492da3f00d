import { create } from 'zustand';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import {
  ClassNames,
  type FromTeacher,
  type HeldState,
  type Invitation,
  type Poll,
  type Roster,
  type ToTeacher,
} from '../../class/protocol.ts';
import type { LabRoster } from '../../class/lab.ts';
import { recall, remember } from '../base/remembered.ts';

/** This key in sessionStorage says that the tab has led the class before a reload. */
const HAS_LED = 'kubarium.leads';
/** Milliseconds between two tries to connect. */
const RETRY = 2_000;
const HIDES_NAMES = 'class-hides-names';

export interface Teacher {
  /** `waiting`: another page leads. */
  readonly link: 'connecting' | 'leading' | 'waiting' | 'lost';
  readonly invitation?: Invitation;
  readonly roster?: Roster;
  readonly poll?: Poll | undefined;
  readonly problem?: string | undefined;
  /** The class gets no more of the run, because the teacher hasn't agreed to share a Secret in it. */
  readonly withheld?: { readonly askAgain: () => void } | undefined;
  /** "Follow my eyes" */
  readonly sharesView: boolean;
  readonly hidesNames: boolean;
  readonly lab?: LabRoster | undefined;
}

export const useTeacher = create<Teacher>()(() => ({
  link: 'connecting',
  sharesView: false,
  hidesNames: recall(HIDES_NAMES) === 'true',
}));

export function toggleNames(): void {
  const hidesNames = !useTeacher.getState().hidesNames;
  remember(HIDES_NAMES, String(hidesNames));
  useTeacher.setState({ hidesNames });
}

export const connectToRelay = (token: string): WebSocket =>
  new WebSocket(`ws://${location.host}${ClassNames.leadPath}`, [GatewayNames.protocol, token]);

/** The connection of the teacher's page to the relay. The first page leads, and a later one waits until its user takes over. */
export class TeacherLink {
  /** Resolves with the first outcome: the class's run if this page leads. */
  readonly greeted: Promise<HeldState | undefined>;
  readonly #token: string;
  #greet: (held: HeldState | undefined) => void = () => undefined;
  #socket: WebSocket | undefined;

  constructor(token: string) {
    this.#token = token;
    this.greeted = new Promise((resolve) => (this.#greet = resolve));
    this.#connect();
  }

  send(message: FromTeacher): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }

  #connect(): void {
    const socket = connectToRelay(this.#token);
    this.#socket = socket;
    socket.onmessage = ({ data }) => this.#hear(JSON.parse(data));
    socket.onclose = () => {
      useTeacher.setState({ link: 'lost' });
      this.#greet(undefined);
      setTimeout(() => this.#connect(), RETRY);
    };
  }

  #hear(message: ToTeacher): void {
    switch (message.t) {
      case 'class':
        useTeacher.setState({ invitation: message.invitation });
        // After a reload, the relay may not yet have noticed the end of the old page.
        if (!message.isLed || hasLed()) return this.send({ t: 'lead' });
        useTeacher.setState({ link: 'waiting' });
        return this.#greet(undefined);
      case 'leading':
        hasLed(true);
        useTeacher.setState({ link: 'leading' });
        return this.#greet(message.held);
      case 'replaced':
        hasLed(false);
        return useTeacher.setState({ link: 'waiting', poll: undefined });
      case 'state':
        return useTeacher.setState({ roster: message.roster, poll: message.poll });
      case 'lab':
        return useTeacher.setState({ lab: message.lab });
      case 'problem':
        return useTeacher.setState({ problem: message.text });
    }
  }
}

function hasLed(value?: boolean): boolean {
  try {
    if (value !== undefined) sessionStorage.setItem(HAS_LED, String(value));
    return sessionStorage.getItem(HAS_LED) === 'true';
  } catch {
    // Without this storage, a reloaded page may need "Lead from this page".
    return false;
  }
}
