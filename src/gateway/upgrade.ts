import type { IncomingMessage } from 'node:http';
import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { asBytes, COMMAND_PROTOCOLS, FORWARD_PROTOCOLS, READ_PROTOCOLS } from './channels.ts';
import { adoptToken, protocolsOf } from './client-credentials.ts';
import { isUpgradeOnly, UNREAD_LIMIT, type GatewayServer } from './gateway-server.ts';
import { serveForward } from './forward-streams.ts';
import { serveRead } from './read-stream.ts';
import { serveRemoteCommand } from './remote-command.ts';
import { COMMAND_PROTOCOL, serveSpdyCommand } from './spdy-command.ts';
import { FORWARD_PROTOCOL, serveSpdyForward, TUNNEL_PROTOCOL } from './spdy-forward.ts';
import { statusBody } from './status-body.ts';
import { reject, type Accept, type Upgrade } from './upgrade-request.ts';

/** A message from a client of at most this: what kubectl sends is 32 KiB. */
const MESSAGE_LIMIT = 1024 * 1024;

/** The WebSocket library accepts no name with a slash, so it gets this one instead of TUNNEL_PROTOCOL. */
const TUNNEL_NAME = 'spdy-portforward.k8s.io';

const isLog = (resource: string): boolean => /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/log$/.test(resource);

/** Requests that leave HTTP: exec, attach and port-forward over WebSocket or SPDY; logs over WebSocket. */
export class Upgrades {
  readonly #gateway: GatewayServer;
  readonly #sockets = new WebSocketServer({
    noServer: true,
    maxPayload: MESSAGE_LIMIT,
    // #upgrade has left only the one that the gateway chose.
    handleProtocols: (chosen) => [...chosen][0] ?? false,
  });

  constructor(gateway: GatewayServer) {
    this.#gateway = gateway;
    dropSilent(this.#sockets, gateway.limits.pingTime, gateway.server);
    this.#sockets.on('headers', (headers) => {
      const at = headers.indexOf(`Sec-WebSocket-Protocol: ${TUNNEL_NAME}`);
      if (at >= 0) headers[at] = `Sec-WebSocket-Protocol: ${TUNNEL_PROTOCOL}`;
    });
    gateway.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      socket.on('error', () => socket.destroy());
      adoptToken(request);
      const admitted = gateway.admit(request);
      if ('code' in admitted) reject(socket, admitted.code, statusBody(admitted.code, admitted.message));
      else this.#upgrade({ request, socket, head, path: admitted.path });
    });
  }

  #upgrade(upgrade: Upgrade): void {
    const { request, path } = upgrade;
    const [resource = ''] = path.split('?');
    const asksFor = request.headers.upgrade?.toLowerCase();
    const isForward = resource.endsWith('/portforward');
    if (asksFor === 'spdy/3.1' && isUpgradeOnly(path))
      return isForward ? this.#spdy(upgrade) : this.#spdyCommand(upgrade);
    if (isForward && protocolsOf(request.headers).includes(TUNNEL_PROTOCOL)) return this.#tunnel(upgrade);
    if (isForward) this.#serve(upgrade, FORWARD_PROTOCOLS, serveForward);
    else if (isUpgradeOnly(path)) this.#serve(upgrade, COMMAND_PROTOCOLS, serveRemoteCommand);
    else if (isLog(resource)) this.#serve(upgrade, READ_PROTOCOLS, serveRead);
    else reject(upgrade.socket, 400, statusBody(400, 'this request cannot be upgraded'));
  }

  /** Serves a WebSocket in the first subprotocol that the client offers and the gateway knows, or in none if it offers none. */
  #serve(upgrade: Upgrade, known: readonly string[], serve: ServeWebSocket): void {
    const { headers } = upgrade.request;
    const offered = protocolsOf(headers);
    const chosen = offered.find((name) => known.includes(name));
    if (headers.upgrade?.toLowerCase() !== 'websocket' || (chosen === undefined && offered.length > 0))
      return reject(upgrade.socket, 400, statusBody(400, `unable to upgrade: the server supports ${known.join(', ')}`));
    if (chosen !== undefined) headers['sec-websocket-protocol'] = chosen;
    serve(this.#gateway, upgrade, (then) => this.#accept(upgrade, then));
  }

  /** SPDY in WebSocket messages: kubectl tries this first. */
  #tunnel(upgrade: Upgrade): void {
    const { request, socket, path } = upgrade;
    // The `headers` event puts the real name into the answer.
    request.headers['sec-websocket-protocol'] = TUNNEL_NAME;
    this.#accept(upgrade, (client) => {
      const spdy = serveSpdyForward(this.#gateway, request, path, {
        send: (bytes) => {
          if (client.bufferedAmount > UNREAD_LIMIT) client.terminate();
          else client.send(bytes);
        },
        close: () => client.close(1000),
      });
      client.on('error', () => client.terminate());
      client.on('message', (message) => spdy.receive(asBytes(message)));
      socket.once('close', () => spdy.lost());
    });
  }

  /** SPDY after an HTTP upgrade, for older clients. */
  #spdy({ request, socket, head, path }: Upgrade): void {
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${FORWARD_PROTOCOL}\r\n\r\n`,
    );
    const spdy = serveSpdyForward(this.#gateway, request, path, {
      send: (bytes) => {
        if (socket.writableLength > UNREAD_LIMIT) socket.destroy();
        else socket.write(bytes);
      },
      close: () => socket.end(),
    });
    socket.on('data', (bytes: Buffer) => spdy.receive(bytes));
    socket.once('close', () => spdy.lost());
    if (head.length > 0) spdy.receive(head);
  }

  #spdyCommand(upgrade: Upgrade): void {
    const offered = String(upgrade.request.headers['x-stream-protocol-version'] ?? '');
    if (offered.split(',').some((name) => name.trim() === COMMAND_PROTOCOL))
      return serveSpdyCommand(this.#gateway, upgrade);
    reject(upgrade.socket, 403, statusBody(403, `unable to upgrade: the server supports ${COMMAND_PROTOCOL}`));
  }

  #accept({ request, socket, head }: Upgrade, then: (client: WebSocket) => void): void {
    this.#sockets.handleUpgrade(request, socket, head, (client) => {
      this.#sockets.emit('connection', client, request);
      then(client);
    });
  }
}

/** Pings all clients regularly and ends connections that did not answer the last ping. A half-open connection gives no other sign. */
export function dropSilent(sockets: WebSocketServer, interval: number, server: EventEmitter): void {
  const answered = new WeakSet<WebSocket>();
  const timer = setInterval(() => {
    for (const client of sockets.clients) {
      if (!answered.delete(client)) client.terminate();
      else client.ping();
    }
  }, interval);
  timer.unref();
  sockets.on('connection', (client) => {
    answered.add(client);
    client.on('pong', () => answered.add(client));
  });
  server.once('close', () => clearInterval(timer));
}

type ServeWebSocket = (gateway: GatewayServer, upgrade: Upgrade, accept: Accept) => void;
