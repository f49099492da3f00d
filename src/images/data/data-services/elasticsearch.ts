import { Glob } from '../../../lib/glob.ts';
import { readJson } from '../../../lib/json.ts';
import { toCivil } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';
import { ask } from '../../common/client.ts';
import { parameter } from '../../common/server.ts';
import { readSaved } from '../../common/saved-data.ts';
import { NotSimulated, search, type Index, type Indices, type Source } from './elasticsearch-search.ts';
import type { Protocol } from './protocol.ts';

/** The simulation keeps only the newest documents of an index. Logs grow without end. */
export const MOST_DOCUMENTS = 1_000;

const countOf = ({ documents, forgotten = 0 }: Index): number => Object.keys(documents).length + forgotten;

const FILE = '/usr/share/elasticsearch/data/nodes/0/indices.json';
const read = (task: Task): Indices => (task.fs.kind(FILE) === 'file' ? readSaved(task, FILE) : {});
function write({ fs }: Task, indices: Indices): void {
  fs.makeDirectory(FILE.slice(0, FILE.lastIndexOf('/')));
  fs.write(FILE, JSON.stringify(indices));
}

const nameOf = ({ vars, context }: Task): string => vars.get('node.name') ?? context.hostname;
const clusterOf = ({ vars }: Task): string => vars.get('cluster.name') ?? 'docker-cluster';

interface Node {
  readonly name: string;
  readonly ip: string;
}

/** The nodes that answer now. */
async function nodesOf(task: Task): Promise<readonly Node[]> {
  const own = { name: nameOf(task), ip: task.env.ip };
  const seeds = (task.vars.get('discovery.seed_hosts') ?? task.vars.get('discovery.zen.ping.unicast.hosts') ?? '')
    .split(',')
    .map((host) => host.trim())
    .filter((host) => host !== '');
  const answers = await Promise.all(
    seeds.map((host) =>
      ask(task, host.replace(/:\d+$/, ''), 9200, { method: 'GET', path: '/_nodes/_local', headers: { host } }, SECOND),
    ),
  );
  const others = answers.flatMap((answer) =>
    'failure' in answer || !answer.body.startsWith('{') ? [] : [JSON.parse(answer.body) as Node],
  );
  return [...new Map([own, ...others].map((node) => [node.name, node])).values()].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );
}

/** Elasticsearch writes `"a" : 1` if the client asks for readable text. */
function json(visit: Visit, value: unknown, status = 200): Page {
  const pretty = /[?&]pretty\b/.test(visit.target);
  const text = pretty
    ? `${JSON.stringify(value, null, 2).replace(/^(\s*"(?:[^"\\]|\\.)*"):/gm, '$1 :')}\n`
    : JSON.stringify(value);
  return { status, type: 'application/json; charset=UTF-8', text };
}

/** A table of `_cat`. Numbers stand at the right. */
function table(visit: Visit, columns: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const all = [...(/[?&]v\b/.test(visit.target) ? [columns] : []), ...rows];
  const widths = columns.map((_, i) => Math.max(0, ...all.map((row) => String(row[i] ?? '').length)));
  const isNumber = columns.map((_, i) => rows.some((row) => typeof row[i] === 'number'));
  return all
    .map(
      (row) =>
        `${row
          .map((cell, i) => (isNumber[i] ? String(cell).padStart(widths[i] ?? 0) : String(cell).padEnd(widths[i] ?? 0)))
          .join(' ')
          .trimEnd()}\n`,
    )
    .join('');
}

async function cat(visit: Visit, what: string): Promise<Page | string> {
  const { task } = visit;
  const indices = read(task);
  const nodes = await nodesOf(task);
  const shards = Object.keys(indices).length * Math.min(2, nodes.length);
  switch (what) {
    case 'health': {
      const t = toCivil(task.env.now());
      const time = [t.hour, t.minute, t.second].map((n) => String(n).padStart(2, '0')).join(':');
      return table(
        visit,
        [
          'epoch',
          'timestamp',
          'cluster',
          'status',
          'node.total',
          'node.data',
          'shards',
          'pri',
          'relo',
          'init',
          'unassign',
        ],
        [
          [
            Math.floor(task.env.now() / SECOND),
            time,
            clusterOf(task),
            'green',
            nodes.length,
            nodes.length,
            shards,
            Object.keys(indices).length,
            0,
            0,
            0,
          ],
        ],
      );
    }
    case 'indices':
      return table(
        visit,
        [
          'health',
          'status',
          'index',
          'uuid',
          'pri',
          'rep',
          'docs.count',
          'docs.deleted',
          'store.size',
          'pri.store.size',
        ],
        Object.entries(indices).map(([name, index]) => {
          const { uuid } = index;
          const count = countOf(index);
          return [
            nodes.length > 1 ? 'green' : 'yellow',
            'open',
            name,
            uuid,
            1,
            1,
            count,
            0,
            `${4 + count}kb`,
            `${4 + count}kb`,
          ];
        }),
      );
    case 'master':
      return table(
        visit,
        ['id', 'host', 'ip', 'node'],
        [[nodes[0]?.name ?? '', nodes[0]?.ip ?? '', nodes[0]?.ip ?? '', nodes[0]?.name ?? '']],
      );
    case 'nodes':
      return table(
        visit,
        ['ip', 'heap.percent', 'ram.percent', 'cpu', 'load_1m', 'load_5m', 'load_15m', 'node.role', 'master', 'name'],
        nodes.map(({ name, ip }, i) => [
          ip,
          30,
          60,
          2,
          '0.10',
          '0.12',
          '0.15',
          'cdfhilmrstw',
          i === 0 ? '*' : '-',
          name,
        ]),
      );
    default:
      return '=^.^=\n/_cat/health\n/_cat/indices\n/_cat/master\n/_cat/nodes\n';
  }
}

const failure = (type: string, reason: string, index: string): object => ({
  error: { root_cause: [{ type, reason, index }], type, reason, index },
  status: 404,
});

interface Written extends Readonly<Record<string, unknown>> {
  readonly _id: string;
  readonly result: string;
}

/** Writes one document and returns the server's answer about it. */
function put(task: Task, indices: Indices, name: string, wanted: string, source: Source): Written {
  const index = (indices[name] ??= { uuid: task.env.random.hex(22), documents: {} });
  const id = wanted === '' ? task.env.random.hex(20) : wanted;
  const version = (index.documents[id]?.version ?? 0) + 1;
  index.documents[id] = { version, source };
  return {
    _index: name,
    _id: id,
    _version: version,
    result: version === 1 ? 'created' : 'updated',
    _shards: { total: 2, successful: 1, failed: 0 },
    _seq_no: countOf(index) - 1,
    _primary_term: 1,
  };
}

function bulk(visit: Visit, indices: Indices, name: string): object {
  const lines = visit.body.split('\n').filter((line) => line.trim() !== '');
  const items: object[] = [];
  while (lines.length > 0) {
    const [action = '', target = {}] =
      Object.entries(JSON.parse(lines.shift() ?? '{}') as Record<string, { _index?: string; _id?: string }>)[0] ?? [];
    if (action !== 'index' && action !== 'create') throw new NotSimulated(`the bulk action ${action}`);
    const result = put(visit.task, indices, target._index ?? name, target._id ?? '', JSON.parse(lines.shift() ?? '{}'));
    items.push({ [action]: { ...result, status: 201 } });
  }
  for (const index of Object.values(indices)) forgetOldest(index);
  return { took: 3, errors: false, items };
}

function forgetOldest(index: Index): void {
  const oldest = Object.keys(index.documents).slice(0, -MOST_DOCUMENTS);
  for (const id of oldest) Reflect.deleteProperty(index.documents, id);
  if (oldest.length > 0) index.forgotten = (index.forgotten ?? 0) + oldest.length;
}

/** Sends a change to all other nodes. */
async function replicate({ task, method, target, body, headers }: Visit, id = ''): Promise<void> {
  if (headers['x-replica'] !== undefined) return;
  const path = id === '' ? target : target.replace(/\/_doc\/?(?=\?|$)/, `/_doc/${id}`);
  for (const { ip } of await nodesOf(task))
    if (ip !== task.env.ip)
      await ask(
        task,
        ip,
        9200,
        { method: id === '' ? method : 'PUT', path, body, headers: { 'x-replica': '1' } },
        SECOND,
      );
}

async function answer(visit: Visit): Promise<Page | string> {
  const { task, method, path, body } = visit;
  const [, name = '', kind = '', id = ''] = path.split('/');
  const indices = read(task);
  if (path === '/_nodes/_local') return JSON.stringify({ name: nameOf(task), ip: task.env.ip });
  if (name === '_cat') return cat(visit, kind);
  if (name === '_cluster' || name === '_nodes') {
    const nodes = await nodesOf(task);
    const count = Object.keys(indices).length;
    if (kind === 'health')
      return json(visit, {
        cluster_name: clusterOf(task),
        status: count > 0 && nodes.length === 1 ? 'yellow' : 'green',
        timed_out: false,
        number_of_nodes: nodes.length,
        number_of_data_nodes: nodes.length,
        active_primary_shards: count,
        active_shards: count * Math.min(2, nodes.length),
        relocating_shards: 0,
        initializing_shards: 0,
        unassigned_shards: nodes.length === 1 ? count : 0,
        active_shards_percent_as_number: 100,
      });
    return json(visit, {
      cluster_name: clusterOf(task),
      master_node: nodes[0]?.name,
      nodes: Object.fromEntries(
        nodes.map((node) => [node.name, { name: node.name, transport_address: `${node.ip}:9300`, attributes: {} }]),
      ),
    });
  }
  const pattern = name.startsWith('_') ? '*' : name;
  const names = pattern.includes('*') ? Object.keys(indices).filter((each) => new Glob(pattern).test(each)) : [name];
  const action = name.startsWith('_') ? name : kind;
  if (action === '_bulk') {
    const result = bulk(visit, indices, name);
    write(task, indices);
    await replicate(visit);
    return json(visit, result);
  }
  if (action === '_doc' || action === '_create') {
    if (method === 'GET' || method === 'HEAD') {
      const found = indices[name]?.documents[id];
      return json(
        visit,
        found === undefined
          ? { _index: name, _id: id, found: false }
          : {
              _index: name,
              _id: id,
              _version: found.version,
              _seq_no: 0,
              _primary_term: 1,
              found: true,
              _source: found.source,
            },
        found === undefined ? 404 : 200,
      );
    }
    if (method === 'DELETE') {
      const known = Reflect.deleteProperty(indices[name]?.documents ?? {}, id);
      write(task, indices);
      await replicate(visit);
      return json(visit, { _index: name, _id: id, result: known ? 'deleted' : 'not_found' });
    }
    const result = put(task, indices, name, id, JSON.parse(body));
    write(task, indices);
    await replicate(visit, result._id);
    return json(visit, result, result.result === 'created' ? 201 : 200);
  }
  if (!['', '_count', '_refresh', '_search'].includes(action) || (method === 'DELETE' && action !== ''))
    throw new NotSimulated(`${method} ${action}`);
  if (method === 'PUT' && action === '') {
    if (/\w/.test(body)) throw new NotSimulated('settings and mappings of an index');
    indices[name] ??= { uuid: task.env.random.hex(22), documents: {} };
    write(task, indices);
    await replicate(visit);
    return json(visit, { acknowledged: true, shards_acknowledged: true, index: name });
  }
  const missing = names.find((each) => indices[each] === undefined);
  if (missing !== undefined && !name.startsWith('_'))
    return json(visit, failure('index_not_found_exception', `no such index [${missing}]`, missing), 404);
  if (method === 'DELETE') {
    for (const each of names) Reflect.deleteProperty(indices, each);
    write(task, indices);
    await replicate(visit);
    return json(visit, { acknowledged: true });
  }
  if (action === '_search') return json(visit, search(visit, names, indices));
  if (action === '_count' && (/\w/.test(body) || parameter(visit.target, 'q') !== ''))
    throw new NotSimulated('_count with a query');
  if (action === '_count')
    return json(visit, {
      count: names.reduce((sum, each) => sum + (indices[each] === undefined ? 0 : countOf(indices[each])), 0),
      _shards: { total: names.length, successful: names.length, skipped: 0, failed: 0 },
    });
  return json(visit, Object.fromEntries(names.map((each) => [each, { aliases: {}, mappings: {}, settings: {} }])));
}

/** A body that is no JSON gets the server's error. */
async function checked(visit: Visit): Promise<Page | string> {
  const isBad = visit.body.split('\n').some((line) => line.trim() !== '' && readJson(line) === undefined);
  if (!isBad || readJson(visit.body) !== undefined)
    return answer(visit).catch((error: unknown) => {
      if (!(error instanceof NotSimulated)) throw error;
      const cause = { type: 'illegal_argument_exception', reason: `Kubarium does not simulate ${error.message}` };
      return json(visit, { error: { root_cause: [cause], ...cause }, status: 400 }, 400);
    });
  const cause = { type: 'json_parse_exception', reason: 'Unexpected character in the body: expected a valid value' };
  return json(visit, { error: { root_cause: [cause], ...cause }, status: 400 }, 400);
}

export const elasticsearch: Protocol = { answer: checked, commands: {} };
