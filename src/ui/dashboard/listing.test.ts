import { describe, expect, it } from 'vitest';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import type { HttpResponse, RequestInit, StreamHandlers } from '../../sim/net/http.ts';
import type { RawClient } from '../session/raw-client.ts';
import { followTable, NOTHING, type Column, type Row, type TableState } from './follow-table.ts';
import { pluralOf, arranged, compareCells, listingOf, workloadsOf } from './listing.ts';

const columns = (...names: readonly string[]): Column[] =>
  names.map((name) => ({ name: name.replace('*', ''), priority: name.endsWith('*') ? 1 : 0, description: '' }));

function row(name: string, cells: readonly unknown[], more: object = {}): Row {
  return { cells: [name, ...cells], object: { metadata: { name, uid: name, namespace: 'default', ...more } } };
}

function table(names: readonly Column[], ...rows: readonly Row[]): TableState {
  return { columns: names, rows: new Map(rows.map((one) => [one.cells[0] as string, one])), loaded: true };
}

const resource = (plural: string, kind: string, group = ''): ApiResource => ({
  ...{ group, version: 'v1', kind, plural, singular: kind.toLowerCase(), shortNames: [], categories: [] },
  ...{ namespaced: true, verbs: ['list', 'watch'], preferred: true, subresources: [] },
});
const controlled = (uid: string) => ({ ownerReferences: [{ kind: 'X', uid, controller: true }] });

describe('a list of the dashboard', () => {
  const pods = table(
    columns('Name', 'Ready', 'Status', 'Age', 'IP*'),
    row('b', ['1/1', 'Running', '1s', '10.0.0.1'], { creationTimestamp: '1970-01-01T00:00:00Z' }),
    row('a', ['0/1', 'CrashLoopBackOff', '1s', null]),
  );
  const options = { resource: resource('pods', 'Pod'), allNamespaces: true, wide: false, now: 300_000_000 };

  it("has the server's columns, and ages that go on", () => {
    const listing = listingOf(pods, options);
    expect(listing.columns).toEqual(['Namespace', 'Name', 'Ready', 'Status', 'Age']);
    expect(listing.items.map(({ cells, shape }) => [...cells, shape])).toEqual([
      ['default', 'a', '0/1', 'CrashLoopBackOff', '1s', 'crash'],
      ['default', 'b', '1/1', 'Running', '5m', 'running'],
    ]);
    expect(listingOf(pods, { ...options, wide: true }).columns).toContain('IP');
  });

  it('leaves a custom column named Age as the server gives it', () => {
    const trees = table(columns('Name', 'Age'), row('oak', [120], { creationTimestamp: '1970-01-01T00:00:00Z' }));
    const { items } = listingOf(trees, { ...options, resource: resource('trees', 'Tree', 'example.org') });
    expect(items[0]?.cells).toEqual(['default', 'oak', '120']);
  });

  it('filters and sorts', () => {
    const listing = listingOf(pods, options);
    const names = (filter: string, column?: string): string[] =>
      arranged(listing, filter, column === undefined ? undefined : { column, descending: true }).map(({ id }) => id);
    expect(names('crash')).toEqual(['a']);
    expect(names('!crash')).toEqual(['b']);
    expect(names('', 'Name')).toEqual(['b', 'a']);
    const ages = ['3h', '90s', '2m', '4d3h'];
    expect(ages.sort(compareCells)).toEqual(['90s', '2m', '3h', '4d3h']);
    expect(['250m', '9m', '1000m'].sort(compareCells)).toEqual(['9m', '250m', '1000m']);
  });

  it('shows workloads with their pods, those of the old version first', () => {
    const revision = (number: number) => ({ annotations: { 'deployment.kubernetes.io/revision': String(number) } });
    const tables = new Map([
      ['deployments.apps', table(columns('Name', 'Ready'), row('web', ['2/2']))],
      [
        'replicasets.apps',
        table(
          columns('Name', 'Desired', 'Ready'),
          row('web-1', [1, 1], { ...controlled('web'), ...revision(1) }),
          row('web-2', [1, 1], { ...controlled('web'), ...revision(2) }),
        ),
      ],
      [
        'pods',
        table(
          columns('Name', 'Ready', 'Status', 'Node*'),
          row('new', ['1/1', 'Running', 'worker-1'], controlled('web-2')),
          row('old', ['1/1', 'Terminating', 'worker-1'], controlled('web-1')),
          row('lost', ['1/1', 'Running', 'worker-2'], controlled('web-2')),
          row('unready', ['0/1', 'Running', 'worker-1'], controlled('web-2')),
          row('alone', ['0/1', 'Completed', 'worker-1']),
        ),
      ],
      [
        'nodes',
        table(columns('Name', 'Status'), row('worker-1', ['Ready']), row('worker-2', ['NotReady,SchedulingDisabled'])),
      ],
    ]);
    const kinds = new Map([['deployments.apps', resource('deployments', 'Deployment', 'apps')]]);
    expect(
      workloadsOf(tables, kinds).items.map(({ cells, pods: squares = [] }) => [
        cells.slice(1).join(' '),
        ...squares.map(({ name, shape, old }) => `${name} ${shape}${old ? ' old' : ''}`),
      ]),
    ).toEqual([
      [
        'web Deployment 2/2 ready, 1 on a NotReady node',
        'old terminating old',
        'lost unknown',
        'new running',
        'unready pending',
      ],
      ['alone pods Completed', 'alone done'],
    ]);
  });
});

describe('a followed table', () => {
  /** Answers lists at once and keeps the handlers of watches. */
  function clientOf(
    answers: HttpResponse[],
  ): RawClient & { readonly asked: RequestInit[]; readonly watches: StreamHandlers[] } {
    const asked: RequestInit[] = [];
    const watches: StreamHandlers[] = [];
    return {
      asked,
      watches,
      raw(request) {
        asked.push(request);
        return Promise.resolve(answers.shift() ?? { status: 500, headers: {}, body: 'no answer is left' });
      },
      rawStream(request, handlers) {
        asked.push(request);
        watches.push(handlers);
        return { send: () => undefined, end: () => undefined, cancel: () => undefined };
      },
    };
  }
  const answer = (body: object, status = 200): HttpResponse => ({ status, headers: {}, body: JSON.stringify(body) });
  const listed = (version: string, ...rows: readonly Row[]): HttpResponse =>
    answer({ kind: 'Table', metadata: { resourceVersion: version }, columnDefinitions: columns('Name'), rows });

  it('applies events, continues after an ended watch, and lists again after an expired one', async () => {
    const client = clientOf([listed('5', row('a', [])), listed('9', row('c', []))]);
    let seen = NOTHING;
    const end = followTable(client, '/api/v1/pods', {}, true, (state) => (seen = state));
    const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));
    await settled();
    expect([...seen.rows.keys()]).toEqual(['a']);
    const event = (type: string, object: object): string => `${JSON.stringify({ type, object })}\n`;
    const text = event('ADDED', { rows: [row('b', [], { resourceVersion: '6' })] });
    client.watches[0]?.data?.(text.slice(0, 20), 0);
    client.watches[0]?.data?.(text.slice(20) + event('DELETED', { rows: [row('a', [], { resourceVersion: '7' })] }), 0);
    expect([...seen.rows.keys()]).toEqual(['b']);
    client.watches[0]?.end?.();
    expect(client.asked.at(-1)?.path).toContain('resourceVersion=7');
    client.watches[1]?.data?.(event('ERROR', { kind: 'Status', code: 410, reason: 'Expired' }), 0);
    await settled();
    expect([...seen.rows.keys()]).toEqual(['c']);
    end();
  });

  it("keeps its rows and tells the server's refusal", async () => {
    const refused = { kind: 'Status', code: 403, reason: 'Forbidden', message: 'pods is forbidden' };
    const client = clientOf([answer(refused, 403)]);
    const seen = await new Promise<TableState>((resolve) => followTable(client, '/api/v1/pods', {}, true, resolve));
    expect(seen.error).toBe('Error from server (Forbidden): pods is forbidden');
  });
});

it.each([
  ['NodeMetrics', 'nodes', 'NodeMetrics'],
  ['PodMetrics', 'pods', 'PodMetrics'],
  ['Endpoints', 'endpoints', 'Endpoints'],
  ['Ingress', 'ingresses', 'Ingresses'],
  ['NetworkPolicy', 'networkpolicies', 'NetworkPolicies'],
  ['Gateway', 'gateways', 'Gateways'],
  ['SearchIndex', 'searchindices', 'SearchIndices'],
  ['EdgeGateway', 'gates', 'EdgeGateways'],
  ['EdgeProxy', 'gates', 'EdgeProxies'],
  ['Widget', 'things', 'Widgets'],
])('the dashboard calls the kind %s with the resource %s "%s"', (kind, plural, word) => {
  expect(pluralOf(resource(plural, kind), new Map())).toBe(word);
});
