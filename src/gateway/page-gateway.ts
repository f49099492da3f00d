import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { gatewayInputText } from '../api/protocols/gateway.ts';
import {
  digestOfToken,
  GatewayNames as Names,
  parseFromPage,
  type GatewayPki,
  type FromPage,
  type ToPage,
} from '../api/protocols/page-gateway.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import type { IsShared } from './client-credentials.ts';
import { GatewayServer, type GatewayLimits } from './gateway-server.ts';
import { isPage, newSecret } from './guard.ts';
import { kubeconfigOf, writeKubeconfig } from './kubeconfig.ts';
import { listenLocally } from './listen.ts';
import { statusBody } from './status-body.ts';
import { reject } from './upgrade-request.ts';
import { dropSilent, Upgrades } from './upgrade.ts';

/** Pages connected at once. */
const PAGE_LIMIT = 64;
/** One message of a page: the longest answer that its cluster can give. */
const ANSWER_LIMIT = 256 * 1024 * 1024;
/** A page that leaves this much unread no longer runs, and loses the gateway. */
const BACKLOG_LIMIT = 512 * 1024 * 1024;
/** How often a page hears of clients that came or went: ms. */
const TELL_TIME = 300;

export interface PageGatewayOptions {
  /** The page's address without the token, because even anonymous clients get it while no page is open. */
  readonly page: string;
  /** A page needs it to connect. Other users of the computer can fetch the page, so only the printed address has it. */
  readonly token: string;
  /** The file for the kubeconfig. */
  readonly kubeconfig: string;
  readonly limits?: Partial<GatewayLimits>;
  /** A shared run's own certificates and tokens do not open the gateway. */
  readonly isShared?: IsShared;
}

interface Page {
  readonly socket: WebSocket;
  /** The run that the page shows. */
  run: Extract<FromPage, { page: 'open' }> | undefined;
  isShared: boolean;
}

/** The kubeconfig for the page at a port. A restarted server uses the same file. */
export function kubeconfigFor(root: string, port: number): string {
  return join(root, '.cache', `kubeconfig-${port}`);
}

/** The address to print for the user. */
export const addressWithToken = (page: string, token: string): string => `${page}?${Names.token}=${token}`;

/** Opens a gateway, at a port of its own, to the cluster in the page that owns the gateway. */
export async function openPageGateway(options: PageGatewayOptions): Promise<PageGateway> {
  const made = new PageGateway(options);
  await made.listen();
  return made;
}

/** A gateway to the cluster in a page. The page's own server passes upgrades and index.html through it. */
export class PageGateway {
  readonly #options: PageGatewayOptions;
  /** No run has a part in these certificates. */
  readonly #ownPki = gatewayPkiOf({ secret: newSecret() }, 0, Date.now() * 1_000);
  readonly #gateway: GatewayServer;
  readonly #sockets = new WebSocketServer({
    noServer: true,
    maxPayload: ANSWER_LIMIT,
    handleProtocols: () => Names.protocol,
  });
  /** Oldest first. When the owner closes, the oldest other page gets the gateway. */
  readonly #pages = new Set<Page>();
  #owner: Page | undefined;
  #told = '';
  #teller: NodeJS.Timeout | undefined;
  #address = '';
  #kubeconfig = '';

  constructor(options: PageGatewayOptions) {
    this.#options = options;
    this.#gateway = new GatewayServer(
      {
        send: (input) => this.#toOwner(gatewayInputText(input)),
        closed: () => this.#closed(),
        backlog: () => this.#owner?.socket.bufferedAmount ?? 0,
      },
      options.limits,
    );
    new Upgrades(this.#gateway);
    dropSilent(this.#sockets, this.#gateway.limits.pingTime, this.#gateway.server);
  }

  /** `https://127.0.0.1:N`, for clients. */
  get address(): string {
    return this.#address;
  }

  /** The path of the file. */
  get kubeconfig(): string {
    return this.#options.kubeconfig;
  }

  async listen(): Promise<void> {
    this.#address = `https://127.0.0.1:${await listenLocally(this.#gateway.server, 0)}`;
    // Until a page opens, clients with this kubeconfig get the answer that no page is open.
    this.#serve(this.#ownPki);
    this.#teller = setInterval(() => this.#tellOfClients(), TELL_TIME).unref();
  }

  /** Tells the page that its server has a gateway. */
  html(html: string): string {
    const meta = `<meta name="${Names.meta}" content="${digestOfToken(this.#options.token)}" />`;
    return html.replace('<head>', `<head>\n    ${meta}`);
  }

  /** Whether a page of this server makes this connection. */
  isPage(request: IncomingMessage): boolean {
    return isPage(request, this.#options.token);
  }

  /** Takes an upgrade of the page's server if it is for the gateway. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    if ((request.url ?? '').split('?')[0] !== Names.path) return false;
    socket.on('error', () => socket.destroy());
    if (!this.isPage(request))
      reject(
        socket,
        403,
        statusBody(403, 'forbidden: the gateway needs the token from the address that Kubarium printed'),
      );
    else if (this.#pages.size >= PAGE_LIMIT) reject(socket, 429, statusBody(429, 'too many pages are open'));
    else this.#sockets.handleUpgrade(request, socket, head, (client) => this.#join(client, request));
    return true;
  }

  async close(): Promise<void> {
    clearInterval(this.#teller);
    for (const { socket } of this.#pages) socket.terminate();
    await this.#gateway.close();
  }

  #closed(): string | undefined {
    if (this.#owner?.run !== undefined) return undefined;
    return this.#owner === undefined
      ? `no page is open: open the address that Kubarium printed (${addressWithToken(this.#options.page, '...')}) in a browser`
      : 'the page is about to start another cluster';
  }

  #join(socket: WebSocket, request: IncomingMessage): void {
    this.#sockets.emit('connection', socket, request);
    const page: Page = { socket, run: undefined, isShared: false };
    this.#pages.add(page);
    socket.on('error', () => socket.terminate());
    socket.on('close', () => this.#leave(page));
    socket.on('message', (message, isBinary) => {
      if (isBinary) return socket.terminate();
      const text = String(message);
      const own = parseFromPage(text);
      if (own !== undefined) this.#obey(page, own);
      else if (page === this.#owner && page.run !== undefined) this.#gateway.hear(text);
    });
    this.#owner ??= page;
  }

  #obey(page: Page, message: FromPage): void {
    switch (message.page) {
      case 'open':
        page.run = message;
        page.isShared = this.#options.isShared?.(message.pki.ca) === true;
        if (page === this.#owner) this.#startRun(page);
        else this.#tellStanding(page);
        return;
      case 'shut':
        page.run = undefined;
        if (page === this.#owner) this.#gateway.lose();
        return;
      case 'take':
        if (page !== this.#owner) this.#giveTo(page);
        return;
    }
  }

  #giveTo(page: Page | undefined): void {
    this.#owner = page;
    // The cluster of these exchanges is no longer behind the gateway.
    this.#gateway.lose();
    if (page !== undefined) this.#startRun(page);
  }

  #startRun({ run, isShared, socket }: Page): void {
    this.#gateway.lose();
    try {
      if (run !== undefined && isShared) this.#serve(this.#ownPki, run.pki.admin.certificate);
      else if (run !== undefined) this.#serve(run.pki);
    } catch {
      // The page's certificates cannot be read, or the kubeconfig cannot be written.
      socket.terminate();
      return;
    }
    if (run !== undefined) this.#gateway.countFrom(run.above);
    for (const page of this.#pages) this.#tellStanding(page);
  }

  /** Another run has another authority: clients that still use the old kubeconfig get a TLS error, as after a cluster was rebuilt. */
  #serve(pki: GatewayPki, actsAs?: string): void {
    this.#gateway.serve(pki, actsAs);
    this.#kubeconfig = kubeconfigOf(this.#address, pki);
    writeKubeconfig(this.#options.kubeconfig, this.#kubeconfig);
  }

  #leave(page: Page): void {
    this.#pages.delete(page);
    if (page === this.#owner) this.#giveTo([...this.#pages][0]);
  }

  #toOwner(text: string): void {
    const owner = this.#owner;
    if (owner?.run === undefined) return;
    if (owner.socket.bufferedAmount > BACKLOG_LIMIT) owner.socket.terminate();
    else owner.socket.send(text);
  }

  #tellStanding(page: Page): void {
    this.#told = '';
    this.#tell(page, {
      door: page === this.#owner ? 'yours' : 'held',
      address: this.#address,
      file: this.#options.kubeconfig,
      kubeconfig: this.#kubeconfig,
    });
  }

  #tellOfClients(): void {
    if (this.#owner === undefined) return;
    const message: ToPage = { door: 'clients', ...this.#gateway.activity() };
    const text = JSON.stringify(message);
    if (text === this.#told) return;
    this.#told = text;
    this.#tell(this.#owner, message);
  }

  #tell(page: Page, message: ToPage): void {
    if (page.socket.readyState === page.socket.OPEN) page.socket.send(JSON.stringify(message));
  }
}
