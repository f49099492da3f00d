// `kubarium --class` for page tests: the real relay, without its HTTP servers. The gateway for kubectl accepts pages and stays silent.
import { expect } from 'vitest';
import type { WebSocket } from 'ws';
import { digestOfToken, GatewayNames } from '../../src/api/protocols/page-gateway.ts';
import { ClassNames, type Invitation, type ToStudent } from '../../src/class/protocol.ts';
import { Relay } from '../../src/class/relay/relay.ts';
import type { Browser, Context, Page } from './harness/page.ts';
import type { ProfileOptions } from './harness/profile.ts';
import { ClientSocket, ServerProcess, type ServerSocket } from './harness/sockets.ts';

/** Plain http under a name, so a student's page is no secure context. */
const STUDENTS_ORIGIN = 'http://teacher.test:4180';
const TOKEN = 'the-printed-token';

const meta = (name: string, content: string): string => `<meta name="${name}" content="${content}" />`;
const STUDENT_HEAD = meta(ClassNames.meta, 'student');
const TEACHER_HEAD = meta(ClassNames.meta, 'teacher') + meta(GatewayNames.meta, digestOfToken(TOKEN));

export class Classroom {
  /** The teacher's address. */
  readonly own = `http://127.0.0.1:4398/?${GatewayNames.token}=${TOKEN}`;
  readonly invitation: Invitation;
  readonly #browser: Browser;
  readonly #server: ServerProcess;
  readonly #relay: Relay;
  readonly #sockets = new Map<Context, ClientSocket[]>();
  readonly #offline = new Set<Context>();

  constructor(browser: Browser) {
    this.#browser = browser;
    this.#server = new ServerProcess((error) => browser.errors.push(error));
    this.#relay = this.#server.run(() => new Relay(STUDENTS_ORIGIN));
    this.invitation = this.#relay.invitation;
  }

  /** An empty tab on another computer in the room. */
  async newPage(options?: ProfileOptions): Promise<Page> {
    const context = await this.#browser.newContext(options);
    const { profile } = context;
    const sockets: ClientSocket[] = [];
    this.#sockets.set(context, sockets);
    profile.frontPage = ({ origin }) => (origin === STUDENTS_ORIGIN ? 'class' : 'index');
    profile.serve = (html, { origin }) =>
      html.replace('<head>', `$&${origin === STUDENTS_ORIGIN ? STUDENT_HEAD : TEACHER_HEAD}`);
    profile.openSocket = (url, [, credential = ''], realm) => {
      const accept = this.#offline.has(context) ? undefined : this.#acceptorOf(new URL(url), credential);
      const socket = new ClientSocket(realm, this.#server, accept);
      sockets.push(socket);
      return socket;
    };
    return context.newPage();
  }

  /** As `newPage`, but without the APIs that browsers keep from plain http. */
  newStudentPage(options?: ProfileOptions): Promise<Page> {
    return this.newPage({ ...options, navigator: { clipboard: undefined, storage: undefined } });
  }

  /** A student without a page, who keeps all messages. */
  addPeer(): { readonly heard: readonly ToStudent[]; send(message: object): void } {
    const url = new URL(`${ClassNames.path}?follow`, STUDENTS_ORIGIN);
    const socket = new ClientSocket(undefined, this.#server, this.#acceptorOf(url, `code.${this.invitation.code}`));
    const heard: ToStudent[] = [];
    socket.onmessage = ({ data }) => heard.push(JSON.parse(data));
    return { heard, send: (message) => socket.send(JSON.stringify(message)) };
  }

  /** Every message that has left this page's computer. */
  sentBy(page: Page): string[] {
    return this.#socketsOf(page).flatMap(({ sent }) => sent);
  }

  disconnect(page: Page): void {
    this.#offline.add(page.context());
    for (const socket of this.#socketsOf(page)) socket.close();
  }

  reconnect(page: Page): void {
    this.#offline.delete(page.context());
  }

  /** The server dies without a word. */
  stop(): void {
    this.#server.isAlive = false;
  }

  #socketsOf(page: Page): ClientSocket[] {
    return this.#sockets.get(page.context()) ?? [];
  }

  #acceptorOf({ pathname, search }: URL, credential: string): ((socket: ServerSocket) => void) | undefined {
    const asWs = (socket: ServerSocket) => socket as unknown as WebSocket;
    const arrival = { credential, address: '', follows: search === '?follow' };
    if (pathname === ClassNames.path) return (socket) => this.#relay.students.join(asWs(socket), arrival);
    if (credential !== TOKEN) return undefined;
    return pathname === ClassNames.leadPath ? (socket) => this.#relay.addTeacher(asWs(socket)) : () => undefined;
  }
}

/** Returns a check that the page has not started its run again. */
export async function keepsRun(page: Page): Promise<() => Promise<void>> {
  const session = () => page.evaluate(() => ({ current: window.kubarium.session() }));
  const { current } = await session();
  return async () => expect(current !== undefined && (await session()).current === current).toBe(true);
}
