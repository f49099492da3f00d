// The dashboard for real clusters, against an API server on loopback.
import type { ServerResponse } from 'node:http';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { fakeTimeouts, openLoopback, until, type Loopback } from '../session/loopback.testing.ts';
import type { Cluster } from './cluster.ts';
import { create } from './create.ts';
import { useDashboard } from './dashboard-store.ts';
import { createFetchClient } from './fetch-client.ts';
import { followTable, NOTHING, type TableState } from './follow-table.ts';
import { runKubectl } from './kubectl.ts';

const LIST = '/api/v1/namespaces/default/configmaps';
const metadata = { name: 'a', namespace: 'default', uid: '1', resourceVersion: '5' };
const RESOURCE = { name: 'configmaps', kind: 'ConfigMap', namespaced: true, verbs: ['get', 'list', 'patch'] };
const BODIES: Readonly<Record<string, object>> = {
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': { kind: 'APIResourceList', groupVersion: 'v1', resources: [RESOURCE] },
  [LIST]: { metadata, rows: [{ cells: ['a'], object: { metadata } }] },
  [`${LIST}/a`]: { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { colour: 'red' } },
};

type Trouble = (response: ServerResponse) => unknown;
const forbids: Trouble = (response) =>
  response.writeHead(403).end(JSON.stringify({ kind: 'Status', code: 403, reason: 'Forbidden', message: 'no role' }));
const hangs: Trouble = () => undefined;
const stalls: Trouble = (response) => response.write('{');

let server: Loopback;
let trouble: { readonly method: string; readonly act: Trouble } | undefined;
let requests: string[];
let watches: { readonly seconds: number; readonly response: ServerResponse }[];

beforeEach(async () => {
  [trouble, requests, watches] = [undefined, [], []];
  server = await openLoopback(({ method = '', url = '' }, response) => {
    const { pathname, searchParams } = new URL(url, 'http://localhost');
    requests.push(method);
    if (method === trouble?.method) return trouble.act(response);
    response.writeHead(pathname in BODIES ? 200 : 404, { 'content-type': 'application/json' }).flushHeaders();
    if (!searchParams.has('watch')) return response.end(JSON.stringify(BODIES[pathname] ?? {}));
    return watches.push({ seconds: Number(searchParams.get('timeoutSeconds')), response });
  });
  vi.stubGlobal('fetch', server.fetch);
  vi.stubGlobal('location', { host: 'localhost:8001' });
  fakeTimeouts();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function follow(client = createFetchClient(() => false)): { state: TableState } {
  const table = { state: NOTHING };
  onTestFinished(followTable(client, LIST, {}, true, (state) => (table.state = state)));
  return table;
}

/** Lets simulated seconds pass, with real I/O between them. */
const passTimeUntil = (isMet: () => unknown) => until(() => isMet() || void vi.advanceTimersByTime(1_000));

it.each([
  ['refuses', forbids, 'Error from server (Forbidden): no role'],
  ['hangs', hangs, 'timed out'],
  ['stalls in a response', stalls, 'timed out'],
])('a list says so when the server %s, and recovers', async (_, act, cause) => {
  trouble = { method: 'GET', act };
  const table = follow();
  await until(() => (act === forbids ? table.state.error : requests.length > 0));
  await passTimeUntil(() => table.state.error);
  expect(table.state.error).toContain(cause);
  trouble = undefined;
  vi.advanceTimersByTime(1_000);
  await until(() => table.state.loaded);
  expect([table.state.rows.size, table.state.error]).toEqual([1, undefined]);
});

it.each([
  ['a watch hangs', () => undefined, 'timed out'],
  ['the proxy ends', () => server.close(), 'localhost:8001'],
])('the rows stay when %s, with the cause', async (_, breakServer, cause) => {
  const table = follow();
  await until(() => watches.length > 0);
  const object = { rows: [{ cells: ['b'], object: { metadata: { ...metadata, uid: '2' } } }] };
  watches[0]?.response.write(`${JSON.stringify({ type: 'ADDED', object })}\n`);
  await until(() => table.state.rows.size === 2);
  vi.advanceTimersByTime(60_000);
  expect(table.state.error).toBeUndefined();
  breakServer();
  await passTimeUntil(() => table.state.error);
  expect([table.state.rows.size, table.state.error]).toEqual([2, expect.stringContaining(cause)]);
});

it("leaves some of the browser's six connections free for actions", async () => {
  const client = createFetchClient(() => false);
  for (let kind = 0; kind < 10; kind++) follow(client);
  await until(() => watches.length === 10);
  expect(watches.filter(({ seconds }) => seconds !== 1)).toHaveLength(3);
});

it.each([
  ['refuses it', forbids, 'no role'],
  ['hangs', hangs, 'timed out'],
])('an edit is downloaded when the server %s, and is sent only once', async (_, act, cause) => {
  trouble = { method: 'PATCH', act };
  const saved = vi.spyOn(URL, 'createObjectURL');
  onTestFinished(() => saved.mockRestore());
  vi.stubGlobal('document', { createElement: () => ({ click: () => undefined }) });
  const cluster: Cluster = {
    client: createFetchClient(() => true),
    server: 'http://localhost:8001',
    now: () => 0,
    edit: async (_path, text) => text.replace('colour: red', 'colour: blue'),
  };
  let printed = '';
  const { ended } = runKubectl(cluster, ['edit', 'configmaps/a'], (text) => (printed += text));
  await until(() => requests.includes('PATCH') || printed);
  if (act === hangs) vi.advanceTimersByTime(30_000);
  expect([await ended, printed]).toEqual([1, expect.stringContaining(cause)]);
  expect(printed).toContain('has downloaded kubectl-edit-');
  expect(await (saved.mock.calls[0]?.[0] as Blob).text()).toContain('colour: blue');
  expect(requests.filter((method) => method === 'PATCH')).toHaveLength(1);
});

it('Create reopens a rejected manifest with the error, until the server accepts it', async () => {
  trouble = { method: 'POST', act: forbids };
  const opened: string[] = [];
  const cluster: Cluster = {
    client: createFetchClient(() => true),
    server: 'http://localhost:8001',
    now: () => 0,
    async edit(_path, text) {
      if (opened.push(text) === 3) trouble = undefined;
      return opened.length > 3 ? undefined : text;
    },
  };
  const names = { plural: 'configmaps', singular: '', shortNames: [], categories: [], subresources: [] };
  await create(cluster, { ...RESOURCE, ...names, group: '', version: 'v1', preferred: true });
  expect(opened[0]).toMatch(/kind: ConfigMap\n.*name: my-configmap\n {2}namespace: default/s);
  expect(opened[1]).toMatch(/^#! .*no role\n# Saving creates/);
  expect(opened.slice(2)).toEqual([opened[1]]);
  expect(useDashboard.getState().said).toMatchObject({ text: expect.stringContaining('created'), bad: false });
});
