import { X509Certificate } from 'node:crypto';
import { Agent } from 'node:https';
import { gunzipSync } from 'node:zlib';
import { afterEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { encodeFrame } from '../sim/net/http-frame.ts';
import { UNREAD_LIMIT, type GatewayLimits } from './gateway-server.ts';
import { BareGateway, closed } from './gateway.testing.ts';

let gateway: BareGateway;
afterEach(() => gateway.close());

async function open(limits: Partial<GatewayLimits> = {}): Promise<void> {
  gateway = await BareGateway.open(limits);
}

/** Other clients still get answers. */
async function othersAreAnswered(): Promise<void> {
  expect(await gateway.ask('/now/others')).toEqual({ status: 200, body: '/now/others' });
}

const TOO_MANY = {
  kind: 'Status',
  reason: 'TooManyRequests',
  code: 429,
  message: 'Too many requests, please try again later.',
};

describe('a connection with an unfinished large answer', () => {
  it.each([8 * 1024, 200 * 1024])(
    'serves the next request, which has %i bytes in several TLS records',
    async (size) => {
      await open();
      const socket = gateway.raw(gateway.head('GET /large'));
      const { id } = await gateway.input('request');
      gateway.say({ t: 'answer', id, status: 200, headers: {}, body: 'x'.repeat(12 * 1024 * 1024) });
      socket.setMaxSendFragment(4096);
      const body = 'y'.repeat(size);
      socket.write(gateway.head('POST /now/next', `content-length: ${size}`, 'connection: close') + body);
      // The gateway reads the POST before this later request, while the large answer still waits.
      await othersAreAnswered();
      let tail = '';
      socket.on('data', (data: Buffer) => (tail = (tail + data.toString()).slice(-500))).resume();
      await closed(socket);
      expect(tail).toMatch(/xHTTP\/1\.1 200 OK\r\n[^]*\/now\/next$/);
      expect(await gateway.input('request', ({ method }) => method === 'POST')).toMatchObject({ body });
    },
  );
});

it('only a large answer gets gzip, and only for a client that accepts it', async () => {
  await open();
  gateway.answers = ({ id, path }) => ({
    t: 'answer',
    id,
    status: 200,
    headers: {},
    body: 'é'.repeat(Number(path.slice(1))),
  });
  const headers = { 'accept-encoding': 'gzip' };
  const large = await gateway.client.fetch('/100000', { headers });
  expect(large.headers.get('content-encoding')).toBe('gzip');
  expect(String(gunzipSync(await large.arrayBuffer()))).toBe('é'.repeat(100_000));
  expect((await gateway.ask('/100000')).body).toBe('é'.repeat(100_000));
  expect((await gateway.ask('/1000', { headers })).body).toBe('é'.repeat(1_000));
});

describe('the limits of clients', () => {
  it('refuse more connections than the limit and keep the existing ones', async () => {
    await open({ connections: 3 });
    const first = gateway.raw(gateway.head('GET /now/first'));
    await gateway.input('request');
    const idle = [gateway.raw(), gateway.raw()];
    await Promise.all(idle.map((socket) => new Promise((resolve) => socket.once('secureConnect', resolve))));
    const refused = gateway.raw(gateway.head('GET /now/refused')).resume();
    await closed(refused);
    first.write(gateway.head('GET /now/again'));
    await gateway.input('request', ({ path }) => path === '/now/again');
    idle[0]?.destroy();
    await expect.poll(() => gateway.ask('/now/next').catch(() => undefined)).toMatchObject({ status: 200 });
    expect(gateway.inputs.some((input) => input.t === 'request' && input.path === '/now/refused')).toBe(false);
    first.destroy();
    idle[1]?.destroy();
  });

  it('answer 429 to more requests at once than the limit, without an input', async () => {
    await open({ open: 2 });
    const waiting = [gateway.ask('/wait/1'), gateway.ask('/wait/2')];
    await gateway.count('request', 2);
    const { status, body } = await gateway.ask('/now/third');
    expect(status).toBe(429);
    expect(JSON.parse(body)).toMatchObject(TOO_MANY);
    expect(gateway.inputs).toHaveLength(2);
    const { id } = await gateway.input('request');
    gateway.say({ t: 'answer', id, status: 200, headers: {}, body: 'ok' });
    await Promise.race(waiting);
    await othersAreAnswered();
    const rest = gateway.inputs.filter((input) => input.t === 'request').map((input) => input.id);
    for (const left of rest) gateway.say({ t: 'answer', id: left, status: 200, headers: {}, body: 'ok' });
    await Promise.all(waiting);
  });

  it('stop one connection from using all of them', async () => {
    await open({ openPerConnection: 2 });
    const greedy = gateway.raw(gateway.head('GET /wait').repeat(10));
    await gateway.count('request', 2);
    await othersAreAnswered();
    expect(gateway.inputs.filter((input) => input.t === 'request' && input.path === '/wait')).toHaveLength(2);
    greedy.destroy();
  });

  it('answer 429 when waiting bodies together exceed the limit', async () => {
    await open({ waitingBytes: 1_000 });
    const big = { method: 'POST', body: 'x'.repeat(600) };
    const first = gateway.ask('/wait/1', big);
    const { id } = await gateway.input('request');
    expect(JSON.parse((await gateway.ask('/wait/2', big)).body)).toMatchObject(TOO_MANY);
    await othersAreAnswered();
    gateway.say({ t: 'answer', id, status: 200, headers: {}, body: 'ok' });
    await first;
    expect(await gateway.ask('/now/after', big)).toMatchObject({ status: 200 });
  });

  it('passwords, cookies and names that a client gives itself are not passed on', async () => {
    await open();
    const secrets = { authorization: 'Basic abc', cookie: 'a=abc', 'x-forwarded-for': 'abc', 'x-remote-user': 'abc' };
    await gateway.ask('/now', { headers: { ...secrets, 'user-agent': 'k' } });
    expect((await gateway.input('request')).headers).toEqual({ 'user-agent': 'k' });
    expect(JSON.stringify(gateway.inputs)).not.toContain('abc');
  });
});

describe('the certificate of a connection', () => {
  it('comes with its first request, and again when the cluster has started anew', async () => {
    await open();
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const certificates = async (path: string): Promise<string | undefined> => {
      await gateway.ask(path, { agent });
      return (await gateway.input('request', (input) => input.path === path)).certificate;
    };
    const own = new X509Certificate(String(gateway.client.options.cert)).toString();
    expect(await certificates('/now/1')).toBe(own);
    expect(await certificates('/now/2')).toBeUndefined();
    gateway.say({ t: 'started' });
    expect(await certificates('/now/3')).toBe(own);
    expect(gateway.inputs.filter(({ t }) => t === 'gone')).toEqual([]);
    agent.destroy();
  });

  it('is known after a resumed TLS session, too', async () => {
    await open();
    const agent = new Agent({ keepAlive: false });
    const resumed: boolean[] = [];
    gateway.server.server.on('secureConnection', (socket) => resumed.push(socket.isSessionReused()));
    for (const path of ['/now/1', '/now/2', '/now/3']) await gateway.ask(path, { agent });
    expect(resumed.at(-1)).toBe(true);
    const asked = gateway.inputs.filter((input) => input.t === 'request');
    expect(new Set(asked.map(({ certificate }) => certificate)).size).toBe(1);
    expect(asked[0]?.certificate).toContain('BEGIN CERTIFICATE');
  });

  it('a client without one is passed on without one', async () => {
    await open();
    await gateway.client.anonymous.fetch('/now');
    expect(await gateway.input('request')).not.toHaveProperty('certificate');
  });
});

describe('clients that stop half-way', () => {
  it('a handshake, a head or a body that never ends is given up', async () => {
    await open({ headTime: 500, requestTime: 700, checkTime: 50 });
    const silent = gateway.tcp();
    const head = gateway.raw(`GET /`).resume();
    const slow = setInterval(() => head.write('x'), 10);
    const body = gateway.raw(`${gateway.head('POST /wait', 'content-length: 10')}half`).resume();
    await othersAreAnswered();
    await Promise.all([closed(silent), closed(head), closed(body)]);
    clearInterval(slow);
    expect(gateway.inputs.filter((input) => input.t === 'request' && input.path === '/wait')).toEqual([]);
  });

  it('a client may stay as long as it does with a real API server', async () => {
    await open();
    const socket = gateway.raw(gateway.head('GET /now/first')).setEncoding('utf8');
    const answer = new Promise<string>((resolve) => socket.once('data', resolve));
    socket.resume();
    expect(await answer).toContain('Keep-Alive: timeout=90\r\n');
    socket.destroy();
  });

  it('an answer that nobody reads is given up', async () => {
    await open({ readTime: 400 });
    const socket = gateway.raw(gateway.head('GET /wait'));
    const { id, conn } = await gateway.input('request');
    gateway.say({ t: 'answer', id, status: 200, headers: {}, body: 'x'.repeat(32 * 1024 * 1024) });
    await othersAreAnswered();
    await gateway.input('gone', (input) => input.conn === conn);
    socket.destroy();
  });

  it('a WebSocket that was asked for and left before it was there is an input', async () => {
    await open();
    const asked = gateway.raw(gateway.head('GET /api/v1/namespaces/a/pods/b/exec?command=sh', ...HANDSHAKE));
    const { id, conn } = await gateway.input('request');
    asked.destroy();
    expect(await gateway.input('cancel')).toMatchObject({ id });
    expect(await gateway.input('gone')).toEqual({ t: 'gone', conn });
  });

  it('a WebSocket that answers no ping is ended; one that does stays', async () => {
    await open({ pingTime: 400 });
    gateway.answers = ({ id }) => ({ t: 'head', id, status: 200, headers: {} });
    const path = '/api/v1/namespaces/a/pods/b/exec?command=sh&stdout=true';
    const alive = new WebSocket(gateway.url(path), ['v5.channel.k8s.io'], gateway.client.options);
    let pings = 0;
    alive.on('ping', () => pings++);
    await new Promise((resolve) => alive.once('open', resolve));
    const silent = gateway.raw(gateway.head(`GET ${path}`, ...HANDSHAKE)).resume();
    await closed(silent);
    expect(await gateway.input('gone')).toBeDefined();
    const seen = pings;
    await expect.poll(() => pings).toBeGreaterThan(seen);
    expect(alive.readyState).toBe(WebSocket.OPEN);
    alive.terminate();
  });
});

const HANDSHAKE = [
  'connection: Upgrade',
  'upgrade: websocket',
  'sec-websocket-version: 13',
  'sec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==',
  'sec-websocket-protocol: v4.channel.k8s.io',
];

describe('clients that do not read what they asked for', () => {
  const piece = 'x'.repeat(1024 * 1024);
  const pieces = 2 + UNREAD_LIMIT / piece.length;

  it.each([
    ['a watch', '/wait', [], () => piece],
    ['the output of a command', '/api/v1/namespaces/a/pods/b/exec?command=sh', HANDSHAKE, () => piece],
    [
      'a forwarded port',
      '/api/v1/namespaces/a/pods/b/portforward?ports=80',
      HANDSHAKE,
      (i: number) => (i === 0 ? encodeFrame(1, { t: 'head', c: 200 }) : encodeFrame(1, { t: 'data' }, piece)),
    ],
  ])('%s: cut off at a limit, as an input', async (_name, path, headers, data) => {
    await open();
    const socket = gateway.raw(gateway.head(`GET ${path}`, ...headers));
    const { id, conn } = await gateway.input('request');
    gateway.say({ t: 'head', id, status: 200, headers: {} });
    await new Promise((resolve) => socket.once('readable', resolve).read(0));
    // A masked message on channel 0: what is asked of the forwarded port.
    if (path.includes('portforward')) socket.write(masked('\0GET / HTTP/1.1\r\n\r\n'));
    if (path.includes('portforward')) await gateway.input('data');
    for (let i = 0; !gateway.inputs.some(({ t }) => t === 'cancel' || t === 'gone'); i++) {
      if (i > 40 * pieces) throw new Error('it was never cut off');
      gateway.say({ t: 'data', id, channel: path.includes('portforward') ? 0 : 1, data: data(i) });
      await new Promise(setImmediate);
    }
    await othersAreAnswered();
    await gateway.input('gone', (input) => input.conn === conn);
    socket.destroy();
  });
});

it('a client that sends faster than the cluster takes it is not read from meanwhile; nothing is lost', async () => {
  await open();
  gateway.answers = ({ id, path }) =>
    path.startsWith('/now')
      ? { t: 'answer', id, status: 200, headers: {}, body: path }
      : { t: 'head', id, status: 200, headers: {} };
  const path = '/api/v1/namespaces/a/pods/b/exec?command=cat&stdin=true';
  const client = new WebSocket(gateway.url(path), ['v5.channel.k8s.io'], gateway.client.options);
  await new Promise((resolve) => client.once('open', resolve));
  gateway.backlog = Infinity;
  const piece = Buffer.alloc(512 * 1024, 0);
  for (let i = 0; i < 100; i++) client.send(piece);
  await gateway.input('data');
  for (let i = 0; i < 100; i++) await othersAreAnswered();
  expect(client.bufferedAmount).toBeGreaterThan(0);
  gateway.backlog = 0;
  await gateway.count('data', 100);
  client.terminate();
});

/** A WebSocket's text, with a mask of zeros. */
function masked(text: string): Buffer {
  return Buffer.concat([Buffer.of(0x82, 0x80 | text.length, 0, 0, 0, 0), Buffer.from(text)]);
}
