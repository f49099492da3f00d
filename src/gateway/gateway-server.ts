import { X509Certificate } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { Socket } from 'node:net';
import { gzipSync } from 'node:zlib';
import { standsForBytes, textToBytes } from '../lib/byte-text.ts';
import { parseGatewayOutput, type GatewayInput, type GatewayOutput } from '../api/protocols/gateway.ts';
import type { GatewayPki } from '../api/protocols/page-gateway.ts';
import { certificateOf, passedHeaders } from './client-credentials.ts';
import { encodingFor } from './compression.ts';
import { isFromProgram } from './guard.ts';
import { readBody } from './request-body.ts';
import { refuse, statusBody, TOO_MANY, type Refusal } from './status-body.ts';

/** The gateway ends the connection of a client that leaves this much of an answer unread. */
export const UNREAD_LIMIT = 16 * 1024 * 1024;

/** The limits of all clients together, and how long a client may take: ms. */
export interface GatewayLimits {
  readonly connections: number;
  /** Exchanges at once: over all connections, and over one connection (HTTP/1.1 answers them one after the other). */
  readonly open: number;
  readonly openPerConnection: number;
  /** Bytes of requests that the run has not answered yet. */
  readonly waitingBytes: number;
  /** To finish the TLS handshake or a request's head; to send the whole request. */
  readonly headTime: number;
  readonly requestTime: number;
  /** Between two requests of a connection. Go's clients keep an idle connection for 90 seconds, so the server must, too. */
  readonly idleTime: number;
  /** Without reading anything of an answer that waits for it. */
  readonly readTime: number;
  /** Between two pings of a WebSocket. A client that has not answered the last ping is gone. */
  readonly pingTime: number;
  /** How often `headTime` and `requestTime` are checked. */
  readonly checkTime: number;
}

export const GATEWAY_LIMITS: GatewayLimits = {
  connections: 1_024,
  open: 4_096,
  openPerConnection: 64,
  waitingBytes: 256 * 1024 * 1024,
  headTime: 15_000,
  requestTime: 60_000,
  idleTime: 90_000,
  readTime: 60_000,
  pingTime: 30_000,
  checkTime: 5_000,
};

/** kubectl hides the message of a 401, and prints that of a 403. */
const SHARED: Refusal = {
  code: 403,
  message:
    "students have this run's keys, so only the client certificate in the kubeconfig that Kubarium wrote is accepted",
};

/** The way into a run: everything sent becomes an input of the run. */
export interface ClusterLink {
  send(input: GatewayInput): void;
  /** The reason if there is no cluster now. */
  closed(): string | undefined;
  /** Bytes that were sent and have not arrived yet. */
  backlog?(): number;
}

/** With this many bytes on their way, the gateway stops reading from clients that stream. It checks again after so many ms. */
const BACKLOG_LIMIT = 8 * 1024 * 1024;
const BACKLOG_LOOK = 10;

/** How an exchange handles the answers of the simulated gateway. */
export interface Answering {
  hear(output: Exclude<GatewayOutput, { readonly t: 'started' }>): void;
  /** The cluster is gone. */
  lost(): void;
}

interface Exchange {
  readonly answering: Answering;
  readonly connection: ClientConnection;
}

interface ClientConnection {
  conn: number;
  /** The run knows this connection. */
  known: boolean;
  /** Exchanges under way. */
  open: number;
}

/** The cluster's address in the real network: turns requests into inputs of the run, and the simulated gateway's output into answers. */
export class GatewayServer {
  readonly server: Server;
  readonly limits: GatewayLimits;
  readonly #link: ClusterLink;
  readonly #open = new Map<number, Exchange>();
  /** TCP connections, with or without TLS as yet. */
  readonly #sockets = new Set<Socket>();
  readonly #connections = new Map<Socket, ClientConnection>();
  /** Connections that the gateway does not read from at present. */
  readonly #held = new Set<Socket>();
  #authority = '';
  /** The only certificate that gets in, and the certificate that the run sees in its place. */
  #only: { readonly admin: string; readonly actsAs: string } | undefined;
  #waitingBytes = 0;
  #asked = 0;
  #nextId = 1;
  #nextConnection = 1;

  constructor(link: ClusterLink, limits: Partial<GatewayLimits> = {}) {
    this.#link = link;
    this.limits = { ...GATEWAY_LIMITS, ...limits };
    this.server = createServer({
      // As upstream: a client without a valid certificate may still have a token, or be anonymous.
      requestCert: true,
      rejectUnauthorized: false,
      handshakeTimeout: this.limits.headTime,
      headersTimeout: this.limits.headTime,
      requestTimeout: this.limits.requestTime,
      keepAliveTimeout: this.limits.idleTime,
      connectionsCheckingInterval: this.limits.checkTime,
    });
    this.server.maxConnections = this.limits.connections;
    this.server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
    });
    this.server.on('secureConnection', parseFromStream);
    this.server.on('request', (request, response) => this.handle(request, response));
    this.server.on('checkContinue', (request, response) => this.handle(request, response));
    this.server.on('clientError', (_error, socket) => socket.destroy());
  }

  /**
   * Serves the cluster that has these certificates. Connections to a cluster with another authority end. With `actsAs`, the certificates
   * are foreign to the cluster: only their administrator gets in, and the cluster sees the certificate `actsAs`.
   */
  serve({ ca, server, admin }: GatewayPki, actsAs?: string): void {
    this.server.setSecureContext({ ca, cert: server.certificate, key: server.key });
    this.#only =
      actsAs === undefined ? undefined : { admin: new X509Certificate(admin.certificate).toString(), actsAs };
    if (this.#authority !== ca) this.#disconnect();
    this.#authority = ca;
  }

  #disconnect(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  /** A message that the simulated gateway printed. */
  hear(text: string): void {
    const output = parseGatewayOutput(text);
    if (output === undefined) return;
    if (output.t === 'started') this.lose();
    else this.#open.get(output.id)?.answering.hear(output);
  }

  /** Ends all exchanges and forgets which connections are known: the cluster, or its gateway, started anew. */
  lose(): void {
    for (const connection of this.#connections.values()) connection.known = false;
    const all = [...this.#open];
    for (const [id] of all) this.#forget(id);
    for (const [, { answering }] of all) answering.lost();
  }

  /** Uses only higher numbers from now on: the run has used these. */
  countFrom(above: number): void {
    this.#nextId = Math.max(this.#nextId, above + 1);
    this.#nextConnection = Math.max(this.#nextConnection, above + 1);
    // Connections of clients outlive a run.
    for (const connection of this.#connections.values()) connection.conn = this.#nextConnection++;
  }

  /** How many connections there are now, and how many requests there have been. */
  activity(): { readonly clients: number; readonly asked: number } {
    return { clients: this.#connections.size, asked: this.#asked };
  }

  /** Ends everything at once. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.server.close(() => resolve());
      this.lose();
      this.#disconnect();
    });
  }

  handle(request: IncomingMessage, response: ServerResponse): void {
    response.on('error', () => response.destroy());
    const admitted = this.admit(request);
    if ('code' in admitted) return refuse(request, response, admitted);
    const { path } = admitted;
    if (isUpgradeOnly(path)) return refuse(request, response, { code: 400, message: 'Upgrade request required' });
    let held = 0;
    response.on('close', () => (this.#waitingBytes -= held));
    const hold = (more: number): boolean => {
      held += more;
      this.#waitingBytes += more;
      return this.#waitingBytes <= this.limits.waitingBytes;
    };
    readBody(request, response, hold, (body) => this.#ask(request, response, path, body));
  }

  /** The requested path, or the reason why the gateway does not serve it. */
  admit(request: IncomingMessage): { readonly path: string } | Refusal {
    if (!isFromProgram(request)) return { code: 403, message: 'forbidden: wrong Host or Origin' };
    if (this.#only !== undefined && certificateOf(request.socket) !== this.#only.admin) return SHARED;
    const closed = this.#link.closed();
    if (closed !== undefined) return { code: 503, message: closed };
    return this.#isFull(request) ? TOO_MANY : { path: request.url ?? '/' };
  }

  #isFull({ socket }: IncomingMessage): boolean {
    const here = this.#connections.get(socket)?.open ?? 0;
    return this.#open.size >= this.limits.open || here >= this.limits.openPerConnection;
  }

  /** Starts an exchange; returns how to speak further to it. */
  begin(request: IncomingMessage, path: string, body: string, answering: Answering): Speaking {
    const id = this.#nextId++;
    const connection = this.#connectionOf(request.socket);
    const { conn, known } = connection;
    this.#open.set(id, { answering, connection });
    connection.open++;
    this.#asked++;
    const certificate = known ? undefined : (this.#only?.actsAs ?? certificateOf(request.socket));
    connection.known = true;
    const { method = 'GET' } = request;
    const identity = certificate === undefined ? {} : { certificate };
    const headers = passedHeaders(request);
    // The certificate decides, and students would receive the token.
    if (this.#only !== undefined) delete headers['authorization'];
    this.#link.send({ t: 'request', id, conn, ...identity, method, path, headers, body });
    return {
      data: (data, channel) => {
        if (!this.#open.has(id)) return;
        this.#link.send({ t: 'data', id, channel, data });
        this.#holdBack(request.socket);
      },
      end: () => {
        if (this.#open.has(id)) this.#link.send({ t: 'end', id });
      },
      cancel: (why) => {
        if (this.#forget(id)) this.#link.send({ t: 'cancel', id, why });
      },
      over: () => void this.#forget(id),
    };
  }

  #holdBack(socket: Socket): void {
    const isFull = (): boolean => (this.#link.backlog?.() ?? 0) > BACKLOG_LIMIT;
    if (this.#held.has(socket) || !isFull()) return;
    this.#held.add(socket);
    socket.pause();
    const timer = setInterval(() => {
      if (isFull() && !socket.destroyed) return;
      clearInterval(timer);
      this.#held.delete(socket);
      socket.resume();
    }, BACKLOG_LOOK);
  }

  #forget(id: number): boolean {
    const exchange = this.#open.get(id);
    if (exchange === undefined) return false;
    this.#open.delete(id);
    exchange.connection.open--;
    return true;
  }

  #ask(request: IncomingMessage, response: ServerResponse, path: string, body: string): void {
    if (response.destroyed) return;
    // Other requests may have come first while the body was read.
    if (this.#isFull(request)) return refuse(request, response, TOO_MANY);
    const speaking = this.begin(request, path, body, {
      hear: (output) => answer(response, output, speaking, this.limits),
      lost: () => response.destroy(),
    });
    response.on('close', () => {
      if (response.writableFinished) speaking.over();
      else speaking.cancel('the client went away');
    });
  }

  #connectionOf(socket: Socket): ClientConnection {
    const known = this.#connections.get(socket);
    if (known !== undefined) return known;
    const connection: ClientConnection = { conn: this.#nextConnection++, known: false, open: 0 };
    this.#connections.set(socket, connection);
    socket.once('close', () => {
      this.#connections.delete(socket);
      if (connection.known) this.#link.send({ t: 'gone', conn: connection.conn });
    });
    return connection;
  }
}

/**
 * Node pauses its HTTP parser when a request arrives before a large answer has left. The TLS layer still passes on the records that it has
 * read, and the paused parser fails with HPE_PAUSED. After a `data` listener was added, Node feeds the parser from the socket's stream,
 * which keeps these records until the pause ends.
 */
function parseFromStream(socket: Socket): void {
  const ignore = (): void => {};
  socket.on('data', ignore).off('data', ignore);
}

export interface Speaking {
  data(data: string, channel: number): void;
  end(): void;
  cancel(why: string): void;
  /** The exchange ended in order. */
  over(): void;
}

const UPGRADE_ONLY = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)$/;

export function isUpgradeOnly(path: string): boolean {
  return UPGRADE_ONLY.test(path.split('?')[0] ?? '');
}

/** Node sends a short text together with its head. Of a long one it makes slow copies. */
const SHORT_TEXT = 8 * 1024;

function sendable(text: string): string | Uint8Array {
  return text.length > SHORT_TEXT || standsForBytes(text) ? textToBytes(text) : text;
}

/** Models apiserver/pkg/endpoints/handlers/responsewriters: only large answers get gzip, at its fastest level. */
const GZIP_THRESHOLD = 128 * 1024;
const GZIPPED = { 'content-encoding': 'gzip', vary: 'Accept-Encoding' };

function answer(
  response: ServerResponse,
  output: Exclude<GatewayOutput, { readonly t: 'started' }>,
  speaking: Speaking,
  { readTime }: GatewayLimits,
): void {
  switch (output.t) {
    case 'answer': {
      const plain = sendable(output.body);
      const isLarge = plain.length > GZIP_THRESHOLD && output.headers['content-encoding'] === undefined;
      const compresses = isLarge && encodingFor(response.req, ['gzip']) !== undefined;
      const body = compresses ? gzipSync(plain, { level: 1 }) : plain;
      speaking.over();
      // Ends the connection when the client reads nothing for this long. Node resets the time when the answer is out.
      response.setTimeout(readTime);
      response.writeHead(output.status, {
        ...output.headers,
        ...(compresses && GZIPPED),
        'content-length': Buffer.byteLength(body),
      });
      response.end(body);
      return;
    }
    case 'head':
      response.writeHead(output.status, output.headers);
      response.flushHeaders();
      return;
    case 'data':
      if (response.writableLength > UNREAD_LIMIT) {
        speaking.cancel(`it left more than ${UNREAD_LIMIT} bytes unread`);
        response.destroy();
        return;
      }
      response.write(textToBytes(output.data));
      return;
    case 'end':
      speaking.over();
      response.end();
      return;
    case 'fail':
      speaking.over();
      if (response.headersSent || !output.definite) response.destroy();
      else {
        const body = statusBody(503, output.text);
        response.writeHead(503, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) });
        response.end(body);
      }
  }
}
