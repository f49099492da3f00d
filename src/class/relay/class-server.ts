import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import { ClassNames, MAX_STUDENT_BYTES, type Invitation, type Role } from '../protocol.ts';
import { protocolsOf } from '../../gateway/client-credentials.ts';
import { listenOn } from '../../gateway/listen.ts';
import type { PageGateway } from '../../gateway/page-gateway.ts';
import { createSiteHandler, type PageExtras } from '../../gateway/page-server.ts';
import { reject } from '../../gateway/upgrade-request.ts';
import { dropSilent } from '../../gateway/upgrade.ts';
import { hostOf } from './address.ts';
import { MAX_RUN_BYTES } from './held-run.ts';
import { Relay } from './relay.ts';

/** A browser opens six connections for the page's files, and one for the class. */
const MAX_CONNECTIONS = 2_000;
const MAX_CONNECTIONS_PER_ADDRESS = 1_000;
/** Milliseconds. */
const REQUEST_TIMEOUT = 15_000;
const IDLE_TIMEOUT = 60_000;
const PING_INTERVAL = 15_000;

export interface ClassOptions {
  /** The folder of the build. */
  readonly site: string;
  /** The server binds to this address only. */
  readonly address: string;
  readonly port: number;
  /** A host name under which students reach the address. */
  readonly name?: string | undefined;
}

/** The students' server. It serves the build and the class's socket, and knows neither the gateway nor its token. */
export interface ClassServer {
  readonly invitation: Invitation;
  readonly port: number;
  /** For the teacher's own server: its page gets the gateway, and may lead the class. */
  forTeacher(gateway: PageGateway): PageExtras;
  close(): Promise<void>;
}

export async function openClass({ site, address, port: wanted, name = address }: ClassOptions): Promise<ClassServer> {
  const serveFile = createSiteHandler(site, {
    front: 'class.html',
    html: (html) => withRole(html, 'student'),
    isRemote: true,
  });
  const server = createLimitedServer();
  const port = await listenOn(server, wanted, address);
  const hosts = [hostOf(name, port), hostOf(address, port)];
  const relay = new Relay(`http://${hostOf(name, port)}`);
  // A site that rebinds its own name to this address sends that name.
  const isOurs = ({ headers }: IncomingMessage): boolean => hosts.includes(headers.host?.toLowerCase() ?? '');
  server.on('request', (request, response) => {
    if (isOurs(request)) serveFile(request, response);
    else response.writeHead(403, { 'content-type': 'text/plain' }).end(`The class is at ${relay.invitation.address}\n`);
  });
  const students = socketServer(ClassNames.protocol, MAX_STUDENT_BYTES, server);
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy());
    const { headers, url = '' } = request;
    const [protocol, credential = ''] = protocolsOf(headers);
    const [path, query] = url.split('?');
    if (!isOurs(request) || headers.origin !== `http://${headers.host}`) return forbid(socket, 'wrong Host or Origin');
    if (path !== ClassNames.path || protocol !== ClassNames.protocol)
      return forbid(socket, 'this port only serves the class');
    const arrival = { credential, address: request.socket.remoteAddress ?? '', follows: query === 'follow' };
    students.handleUpgrade(request, socket, head, (client) => {
      students.emit('connection', client, request);
      relay.students.join(client, arrival);
    });
  });
  const teachers = socketServer(GatewayNames.protocol, 2 * MAX_RUN_BYTES, server);
  return {
    invitation: relay.invitation,
    port,
    forTeacher: (gateway) => extrasForTeacher(gateway, teachers, relay),
    close() {
      relay.close();
      for (const client of [...students.clients, ...teachers.clients]) client.terminate();
      return new Promise((resolve) => server.close(() => resolve()).closeAllConnections());
    },
  };
}

function extrasForTeacher(gateway: PageGateway, teachers: WebSocketServer, relay: Relay): PageExtras {
  return {
    html: (html) => gateway.html(withRole(html, 'teacher')),
    upgrade(request, socket, head) {
      if (request.url !== ClassNames.leadPath) return gateway.upgrade(request, socket, head);
      socket.on('error', () => socket.destroy());
      if (!gateway.isPage(request))
        forbid(socket, 'leading the class needs the token from the address that Kubarium printed');
      else
        teachers.handleUpgrade(request, socket, head, (client) => {
          teachers.emit('connection', client, request);
          relay.addTeacher(client);
        });
      return true;
    },
  };
}

function createLimitedServer(): Server {
  const server = createServer({ headersTimeout: REQUEST_TIMEOUT, requestTimeout: REQUEST_TIMEOUT });
  server.maxConnections = MAX_CONNECTIONS;
  server.timeout = IDLE_TIMEOUT;
  const open = new Map<string | undefined, number>();
  server.on('connection', (socket) => {
    const { remoteAddress } = socket;
    const count = (change: number): number => {
      const now = (open.get(remoteAddress) ?? 0) + change;
      if (now === 0) open.delete(remoteAddress);
      else open.set(remoteAddress, now);
      return now;
    };
    socket.once('close', () => count(-1));
    if (count(1) > MAX_CONNECTIONS_PER_ADDRESS) socket.destroy();
  });
  return server;
}

function socketServer(protocol: string, maxPayload: number, server: Server): WebSocketServer {
  const sockets = new WebSocketServer({ noServer: true, maxPayload, handleProtocols: () => protocol });
  dropSilent(sockets, PING_INTERVAL, server);
  return sockets;
}

const forbid = (socket: Duplex, why: string): void => reject(socket, 403, `forbidden: ${why}\n`, 'text/plain');

const withRole = (html: string, role: Role): string =>
  html.replace('<head>', `<head>\n    <meta name="${ClassNames.meta}" content="${role}" />`);
