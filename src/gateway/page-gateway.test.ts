import { chmodSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { skipOnWindows } from '../lib/posix.testing.ts';
import { WebSocket } from 'ws';
import { GatewayNames as Names, parseToPage, type GatewayPki, type ToPage } from '../api/protocols/page-gateway.ts';
import { HttpsClient } from './https-client.testing.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import { newSecret } from './guard.ts';
import { listenLocally } from './listen.ts';
import { openPageGateway, type PageGateway } from './page-gateway.ts';

const TOKEN = newSecret();
const HTML = '<!doctype html>\n<html>\n  <head>\n  </head>\n</html>\n';

/** The certificates of two clusters. */
const pkiOf = (seed: number): GatewayPki => gatewayPkiOf({ secret: '' }, seed, Date.now() * 1_000);
const [pki, otherPki] = [pkiOf(1), pkiOf(2)];

/** A client that uses the present kubeconfig. */
const client = (): HttpsClient => new HttpsClient(readFileSync(kubeconfig, 'utf8'));

/** The server of a page, as in `npm start`. */
let gateway: PageGateway;
let server: Server;
let port: number;
let kubeconfig: string;

beforeEach(async () => {
  kubeconfig = join(mkdtempSync(join(tmpdir(), 'kubarium-page-')), 'kubeconfig');
  server = createServer((_, response) => response.end(gateway.html(HTML)));
  server.on('upgrade', (request, socket, head) => {
    if (!gateway.upgrade(request, socket, head)) socket.destroy();
  });
  port = await listenLocally(server, 0);
  gateway = await openPageGateway({ page: `http://127.0.0.1:${port}/`, token: TOKEN, kubeconfig });
});

afterEach(async () => {
  await gateway.close();
  server.closeAllConnections();
  server.close();
});

class TestPage {
  readonly socket: WebSocket;
  readonly told: ToPage[] = [];
  readonly inputs: string[] = [];
  #wake: () => void = () => undefined;

  constructor(socket: WebSocket) {
    this.socket = socket;
    socket.on('message', (data) => {
      const message = parseToPage(String(data));
      if (message === undefined) this.inputs.push(String(data));
      else this.told.push(message);
      this.#wake();
    });
  }

  static async open(ownPki = pki): Promise<TestPage> {
    const page = new TestPage(socketWith({}, TOKEN));
    await new Promise((resolve, reject) => page.socket.once('open', resolve).once('error', reject));
    page.say({ page: 'open', above: 0, pki: ownPki });
    await page.until(() => page.standing());
    return page;
  }

  say(message: object): void {
    this.socket.send(JSON.stringify(message));
  }

  async until<T>(look: () => T | undefined): Promise<T> {
    for (;;) {
      const found = look();
      if (found !== undefined) return found;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  standing(): string | undefined {
    return this.told.findLast(({ door: kind }) => kind !== 'clients')?.door;
  }

  becomes(standing: string): Promise<string> {
    return this.until(() => (this.standing() === standing ? standing : undefined));
  }

  request(path: string): Promise<{ readonly id: number; readonly conn: number }> {
    return this.until(() => {
      const text = this.inputs.find((input) => input.includes(`"path":"${path}"`));
      return text === undefined ? undefined : JSON.parse(text);
    });
  }

  async close(): Promise<void> {
    this.socket.close();
    await new Promise((resolve) => this.socket.once('close', resolve));
  }
}

function socketWith(headers: Record<string, string>, token: string): WebSocket {
  return new WebSocket(`ws://127.0.0.1:${port}${Names.path}`, [Names.protocol, token], {
    headers: { origin: `http://127.0.0.1:${port}`, ...headers },
  });
}

function statusOf(socket: WebSocket): Promise<unknown> {
  return new Promise((resolve) => {
    socket.on('unexpected-response', (_request, response) => resolve(response.statusCode));
    socket.on('open', () => resolve('it was let in'));
    socket.on('error', () => undefined);
  }).finally(() => socket.terminate());
}

describe('who may be the page', () => {
  it('any user of the computer can fetch the page, but nothing in it opens the gateway', async () => {
    const html = await (await fetch(`http://127.0.0.1:${port}/`)).text();
    const [, content = ''] = /content="(\w+)"/.exec(html) ?? [];
    expect(html).not.toContain(TOKEN);
    expect(await statusOf(socketWith({}, content))).toBe(403);
  });

  it.each([
    ['another site', { origin: 'https://evil.example' }],
    ['another port of this computer', { origin: 'http://127.0.0.1:1' }],
    ['a sandboxed frame', { origin: 'null' }],
    ['a rebound name', { host: 'rebound.example', origin: 'http://rebound.example' }],
    ['a page with a wrong token', {}],
  ])('%s: 403', async (name, headers) => {
    expect(await statusOf(socketWith(headers, name.includes('wrong') ? newSecret() : TOKEN))).toBe(403);
  });

  it('the address of clients is no way to be a page, and what a page says before it has the gateway is nobody’s', async () => {
    const first = await TestPage.open();
    const second = await TestPage.open();
    await second.becomes('held');
    const asked = client().fetch('/a');
    const { id } = await first.request('/a');
    second.socket.send(`{"t":"answer","id":${id},"status":200,"headers":{},"body":"forged"}`);
    second.socket.send('{"page":"open","above":-1}');
    second.socket.send('{"page":');
    await new Promise((resolve) => second.socket.once('pong', resolve).ping());
    first.socket.send(`{"t":"answer","id":${id},"status":200,"headers":{},"body":"true"}`);
    expect(await (await asked).text()).toBe('true');
    await first.close();
    await second.close();
  });
});

describe('one page at a time', () => {
  it('no page: 503, and it says where the page is', async () => {
    const answer = await client().fetch('/api');
    expect(answer.status).toBe(503);
    expect(await answer.json()).toMatchObject({
      kind: 'Status',
      reason: 'ServiceUnavailable',
      message: `no page is open: open the address that Kubarium printed (http://127.0.0.1:${port}/?token=...) in a browser`,
    });
  });

  it('a second page waits, takes over, and hands back; what was under way ends at once', async () => {
    const first = await TestPage.open();
    await first.becomes('yours');
    const second = await TestPage.open();
    await second.becomes('held');
    const lost = client().fetch('/one');
    await first.request('/one');
    second.say({ page: 'take' });
    await expect(lost).rejects.toThrow();
    await Promise.all([first.becomes('held'), second.becomes('yours')]);
    const watch = await watching(second, '/two');
    await second.close();
    await expect(watch.text()).rejects.toThrow();
    await first.becomes('yours');
    await first.close();
  });

  it('another run of the page ends what was under way in the one before', async () => {
    const page = await TestPage.open();
    const watch = await watching(page, '/one');
    page.say({ page: 'shut' });
    await expect(watch.text()).rejects.toThrow();
    const answer = await client().fetch('/two');
    expect(answer.status).toBe(503);
    expect(await answer.text()).toContain('about to start another cluster');
    await page.close();
  });

  it('numbers that a recording has used are not used again, not even for connections that outlive the run', async () => {
    const page = await TestPage.open();
    const answered = async (path: string): Promise<{ id: number; conn: number }> => {
      const asked = client().fetch(path);
      const numbers = await page.request(path);
      page.socket.send(`{"t":"answer","id":${numbers.id},"status":200,"headers":{},"body":"ok"}`);
      await (await asked).text();
      return numbers;
    };
    await answered('/one');
    page.say({ page: 'open', above: 4_000, pki });
    await new Promise((resolve) => page.socket.once('pong', resolve).ping());
    const { id, conn } = await answered('/two');
    expect(id).toBeGreaterThan(4_000);
    expect(conn).toBeGreaterThan(4_000);
    await page.close();
  });
});

async function watching(page: TestPage, path: string): Promise<Response> {
  const asked = client().fetch(path);
  const { id } = await page.request(path);
  page.socket.send(`{"t":"head","id":${id},"status":200,"headers":{}}`);
  return asked;
}

describe('the certificates', () => {
  it('are those of the run in the page; clients of the run before get a TLS error', async () => {
    const waiting = client();
    expect((await waiting.fetch('/api')).status).toBe(503);
    const page = await TestPage.open();
    await expect(waiting.fetch('/api')).rejects.toThrow(/certificate/);
    const before = client();
    const watch = await watching(page, '/one');
    page.say({ page: 'shut' });
    page.say({ page: 'open', above: 10, pki: otherPki });
    await expect(watch.text()).rejects.toThrow();
    await page.until(() =>
      page.told.find((told) => 'kubeconfig' in told && told.kubeconfig.includes(base64(otherPki.ca))),
    );
    await expect(before.fetch('/api')).rejects.toThrow(/certificate/);
    const asked = client().fetch('/two');
    await page.request('/two');
    await page.close();
    await expect(asked).rejects.toThrow();
    expect((await client().fetch('/api')).status).toBe(503);
  });

  it('a page whose certificates cannot be read loses the gateway, and the server goes on', async () => {
    const page = await TestPage.open();
    page.say({ page: 'open', above: 0, pki: { ...pki, server: { certificate: 'none', key: 'none' } } });
    await new Promise((resolve) => page.socket.once('close', resolve));
    expect((await client().fetch('/api')).status).toBe(503);
  });
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');

describe('what the page is told', () => {
  it('the address, the file and what is in it; who is connected', async () => {
    const page = await TestPage.open();
    await page.becomes('yours');
    expect(page.told.findLast((told) => told.door === 'yours')).toEqual({
      door: 'yours',
      address: gateway.address,
      file: kubeconfig,
      kubeconfig: readFileSync(kubeconfig, 'utf8'),
    });
    const watch = await watching(page, '/one');
    await page.until(() => page.told.find((told) => told.door === 'clients' && told.clients === 1 && told.asked === 1));
    await page.close();
    await expect(watch.text()).rejects.toThrow();
  });

  it('the kubeconfig is its owner’s only, whatever was there before', async (context) => {
    skipOnWindows(context, 'file modes');
    expect(statSync(kubeconfig).mode & 0o777).toBe(0o600);
    const before = join(mkdtempSync(join(tmpdir(), 'kubarium-page-')), 'kubeconfig');
    writeFileSync(before, 'old');
    chmodSync(before, 0o644);
    const other = await openPageGateway({ page: '', token: TOKEN, kubeconfig: before });
    expect(statSync(before).mode & 0o777).toBe(0o600);
    expect(readFileSync(before, 'utf8')).toContain(other.address);
    await other.close();
  });
});
