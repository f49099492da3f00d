// The messages of exec, attach, port-forward and logs in each subprotocol of upstream's API server.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import type { GatewayOutput } from '../api/protocols/gateway.ts';
import { encodeFrame } from '../sim/net/http-frame.ts';
import { BareGateway } from './gateway.testing.ts';

const POD = '/api/v1/namespaces/a/pods/b';
const FAILED = '{"kind":"Status","status":"Failure","message":"command terminated with exit code 3","code":500}';
const SUCCEEDED = '{"kind":"Status","status":"Success"}';

let gateway: BareGateway;
beforeAll(async () => {
  gateway = await BareGateway.open();
});
afterAll(() => gateway.close());

class Client {
  readonly socket: WebSocket;
  readonly messages: (string | number[])[] = [];
  readonly over: Promise<number>;

  constructor(path: string, protocols: readonly string[], headers: Readonly<Record<string, string>> = {}) {
    this.socket = new WebSocket(gateway.url(path), [...protocols], { ...gateway.client.options, headers });
    this.socket.on('message', (data: Buffer, isBinary) => this.messages.push(isBinary ? [...data] : data.toString()));
    this.over = new Promise((resolve, reject) => this.socket.on('error', reject).on('close', resolve));
  }
}

type Said = GatewayOutput extends infer O ? (O extends { readonly id: number } ? Omit<O, 'id'> : never) : never;

/** Everything that a client gets when the cluster says this. */
async function heard(
  path: string,
  protocols: readonly string[],
  ...said: readonly Said[]
): Promise<Client['messages']> {
  const unique = `${path}${path.includes('?') ? '&' : '?'}test=${gateway.inputs.length}`;
  const client = new Client(unique, protocols);
  const { id } = await gateway.input('request', (input) => input.path === unique);
  for (const output of said) gateway.say({ ...output, id } as GatewayOutput);
  expect(await client.over).toBe(1000);
  expect(client.socket.protocol).toBe(protocols[0] ?? '');
  return client.messages;
}

const head: Said = { t: 'head', status: 200, headers: {} };
const data = (channel: number, text: string): Said => ({ t: 'data', channel, data: text });
const bytes = (channel: number, text: string): number[] => [channel, ...Buffer.from(text)];

describe('exec', () => {
  const exec = `${POD}/exec?command=ls&stdout=true`;
  const output = [head, data(1, 'hi'), data(3, FAILED), { t: 'end' }] as const;

  it.each([['v5.channel.k8s.io'], ['v4.channel.k8s.io']])('%s ends with a Status', async (protocol) => {
    expect(await heard(exec, [protocol], ...output)).toEqual([[1], bytes(1, 'hi'), bytes(3, FAILED)]);
  });

  it.each([[['channel.k8s.io']], [[]]])('%j ends with a message, and only after a failure', async (protocols) => {
    const message = 'command terminated with exit code 3';
    expect(await heard(exec, protocols, ...output)).toEqual([[1], bytes(1, 'hi'), bytes(3, message)]);
    expect(await heard(exec, protocols, head, data(3, SUCCEEDED), { t: 'end' })).toEqual([[1]]);
  });

  it('base64.channel.k8s.io sends and takes text', async () => {
    const path = `${POD}/exec?command=cat&stdin=true&stderr=true`;
    const client = new Client(path, ['base64.channel.k8s.io']);
    const { id } = await gateway.input('request', (input) => input.path === path);
    gateway.say({ ...head, id } as GatewayOutput);
    await new Promise((resolve) => client.socket.once('open', resolve));
    client.socket.send(`0${btoa('typed')}`);
    expect(await gateway.input('data')).toMatchObject({ id, channel: 0, data: 'typed' });
    gateway.say({ t: 'data', id, channel: 1, data: 'grüß' });
    gateway.say({ t: 'end', id });
    await client.over;
    expect(client.messages).toEqual(['2', `1${Buffer.from('grüß').toString('base64')}`]);
  });

  it('an unknown subprotocol: 400', async () => {
    await expect(new Client(exec, ['v9.channel.k8s.io']).over).rejects.toThrow('400');
  });

  it('the error of the cluster is the answer', async () => {
    const path = `${POD}/exec?command=none`;
    const client = new Client(path, ['channel.k8s.io']);
    const { id } = await gateway.input('request', (input) => input.path === path);
    gateway.say({ t: 'answer', id, status: 404, headers: {}, body: '{}' });
    await expect(client.over).rejects.toThrow('404');
  });
});

describe('logs', () => {
  it.each([
    [['binary.k8s.io'], [[], [...Buffer.from('line\n')]]],
    [[], [[], [...Buffer.from('line\n')]]],
    [['base64.binary.k8s.io'], ['', btoa('line\n')]],
    [['channel.k8s.io'], [[1], bytes(1, 'line\n')]],
  ])('%j', async (protocols, messages) => {
    const answer: Said = { t: 'answer', status: 200, headers: {}, body: 'line\n' };
    expect(await heard(`${POD}/log`, protocols, answer)).toEqual(messages);
    expect(await heard(`${POD}/log?follow=1`, protocols, head, data(0, 'line\n'), { t: 'end' })).toEqual(messages);
  });

  it('other paths are no WebSocket: 400', async () => {
    await expect(new Client(`${POD}/status`, []).over).rejects.toThrow('400');
  });
});

it('port-forward: v4.base64.channel.k8s.io begins with the port on both channels', async () => {
  const path = `${POD}/portforward?ports=80`;
  const client = new Client(path, ['v4.base64.channel.k8s.io']);
  const { id } = await gateway.input('request', (input) => input.path === path);
  gateway.say({ ...head, id } as GatewayOutput);
  await new Promise((resolve) => client.socket.once('open', resolve));
  client.socket.send(`0${btoa('GET / HTTP/1.1\r\n\r\n')}`);
  await gateway.input('data', (input) => input.id === id);
  gateway.say({ t: 'data', id, channel: 0, data: encodeFrame(1, { t: 'answer', c: 200 }, 'pong') });
  gateway.say({ t: 'end', id });
  await client.over;
  const port = Buffer.of(80, 0).toString('base64');
  expect(client.messages.slice(0, 2)).toEqual([`0${port}`, `1${port}`]);
  const answer = client.messages.slice(2).map((message) => atob(String(message).slice(1)));
  expect(answer.join('')).toMatch(/^HTTP\/1\.1 200 OK\r\n[^]*pong$/);
});

describe('a client that cannot set headers', () => {
  const token = 'base64url.bearer.authorization.k8s.io.';

  it('names its token as a subprotocol', async () => {
    const path = `${POD}/exec?command=token`;
    const client = new Client(path, [`${token}${Buffer.from('a.b.c').toString('base64url')}`, 'v4.channel.k8s.io']);
    const { id, headers } = await gateway.input('request', (input) => input.path === path);
    expect(headers).toEqual({ authorization: 'Bearer a.b.c' });
    gateway.say({ ...head, id } as GatewayOutput);
    gateway.say({ t: 'end', id });
    await client.over;
    expect(client.socket.protocol).toBe('v4.channel.k8s.io');
  });
});

it('Go’s WebSocket client names an Origin and is let in; a browser’s Origin is not', async () => {
  const path = `${POD}/log?origin=1`;
  const client = new Client(path, ['binary.k8s.io'], { origin: 'http://localhost' });
  const { id } = await gateway.input('request', (input) => input.path === path);
  gateway.say({ t: 'answer', id, status: 200, headers: {}, body: 'ok' });
  expect(await client.over).toBe(1000);
  for (const origin of ['http://localhost:4173', 'https://localhost', 'https://evil.example', 'null'])
    await expect(new Client(path, ['binary.k8s.io'], { origin }).over).rejects.toThrow('403');
});
