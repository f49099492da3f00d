import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebSocket, type ClientOptions } from 'ws';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import { ClassNames, type ToStudent, type ToTeacher } from '../protocol.ts';
import { listenLocally } from '../../gateway/listen.ts';
import { openPageGateway, type PageGateway } from '../../gateway/page-gateway.ts';
import { createPageServer } from '../../gateway/page-server.ts';
import { openClass, type ClassServer } from './class-server.ts';
import { sharedRuns } from './shared-runs.ts';

export const GATEWAY_TOKEN = 'the-printed-token';

/** A plain client that keeps all messages. */
export class Peer<Message extends { readonly t: string }> {
  readonly socket: WebSocket;
  readonly heard: Message[] = [];
  /** The code with which the socket closed, or the status with which the server refused it. */
  readonly ended: Promise<number>;
  readonly #listeners = new Set<() => void>();

  constructor(url: string, protocols: readonly string[], options: ClientOptions = {}) {
    this.socket = new WebSocket(url, [...protocols], {
      origin: new URL(url.replace('ws:', 'http:')).origin,
      ...options,
    });
    this.socket.on('error', () => undefined);
    this.socket.on('message', (data) => {
      this.heard.push(JSON.parse(String(data)));
      for (const listener of this.#listeners) listener();
      this.#listeners.clear();
    });
    this.ended = new Promise((resolve) => {
      this.socket.on('close', resolve);
      this.socket.on('unexpected-response', (_, { statusCode = 0 }) => {
        resolve(statusCode);
        this.socket.terminate();
      });
    });
  }

  send(message: object): void {
    this.socket.send(JSON.stringify(message));
  }

  all<T extends Message['t']>(kind: T): Extract<Message, { t: T }>[] {
    return this.heard.filter((message): message is Extract<Message, { t: T }> => message.t === kind);
  }

  /** Resolves when the newest message of this kind is the wanted one. */
  async last<T extends Message['t']>(
    kind: T,
    isWanted: (message: Extract<Message, { t: T }>) => boolean = () => true,
  ): Promise<Extract<Message, { t: T }>> {
    for (;;) {
      const message = this.all(kind).at(-1);
      if (message !== undefined && isWanted(message)) return message;
      await new Promise<void>((resolve) => this.#listeners.add(resolve));
    }
  }
}

export function student(port: number, credential: string, options?: ClientOptions, query = '?follow'): Peer<ToStudent> {
  return new Peer(`ws://127.0.0.1:${port}${ClassNames.path}${query}`, [ClassNames.protocol, credential], options);
}

export interface Classroom {
  readonly server: ClassServer;
  readonly gateway: PageGateway;
  readonly folder: string;
  /** The port of the teacher's own server. */
  readonly port: number;
  /** A page of the teacher that leads. */
  teacher(): Promise<Peer<ToTeacher>>;
  /** An admitted student. */
  join(query?: string): Promise<Peer<ToStudent>>;
  close(): Promise<void>;
}

/** The servers of `kubarium --class` on loopback, with a tiny build. */
export async function openClassroom(): Promise<Classroom> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-class-'));
  const site = join(folder, 'dist');
  mkdirSync(join(site, 'assets'), { recursive: true });
  writeFileSync(join(site, 'index.html'), '<head></head>cluster');
  writeFileSync(join(site, 'class.html'), 'join');
  writeFileSync(join(site, 'assets', 'a.js'), 'code');
  const server = await openClass({ site, address: '127.0.0.1', port: 0, name: 'teacher.test' });
  const isShared = sharedRuns(join(folder, 'class-runs'), true);
  const gateway = await openPageGateway({
    page: '',
    token: GATEWAY_TOKEN,
    kubeconfig: join(folder, 'kubeconfig'),
    isShared,
  });
  const own = createPageServer(site, () => server.forTeacher(gateway));
  const port = await listenLocally(own, 0);
  return {
    server,
    gateway,
    folder,
    port,
    async teacher() {
      const peer = new Peer<ToTeacher>(`ws://127.0.0.1:${port}${ClassNames.leadPath}`, [
        GatewayNames.protocol,
        GATEWAY_TOKEN,
      ]);
      await peer.last('class');
      peer.send({ t: 'lead' });
      await peer.last('leading');
      return peer;
    },
    async join(query) {
      const peer = student(server.port, `code.${server.invitation.code}`, {}, query);
      await peer.last('welcome');
      return peer;
    },
    async close() {
      await Promise.all([server.close(), gateway.close()]);
      own.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    },
  };
}
