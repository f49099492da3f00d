// In a replay of Why?, the laptop records what kubectl and Helm write, and makes the changes that are being tested.
import { EVERY_WRITE, withEdits, type FieldEdit } from '../../api/field-edit.ts';
import { pathText, valueAt } from '../../lib/field-path.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { isObject, readJson, stableStringify, type Json } from '../../lib/json.ts';
import type { HttpResponse, RequestInit } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';

export interface Trial {
  edits: readonly FieldEdit[];
  /** The successful writes so far, by object. */
  readonly counts: Map<string, number>;
}

type Send = (request: RequestInit) => Promise<HttpResponse>;

const OBJECT_PATH = /^\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/)?[^/]+\/[^/]+$/;
const SOURCE_FILE = /\.(?:ya?ml|json)$/;
const MAX_FILES = 200;
const MAX_DEPTH = 3;
const MAX_CONFLICTS = 5;

export async function sendEdited(trial: Trial, task: Task, request: RequestInit, send: Send): Promise<HttpResponse> {
  const object = objectOf(request);
  if (object === undefined) return sendScale(trial, task, request, send);
  const ordinal = trial.counts.get(object) ?? 0;
  const edits = trial.edits.filter((edit) => edit.object === object && edit.first <= ordinal && ordinal <= edit.last);
  const response = await (edits.length === 0 ? send(request) : sendWith(edits, request, send));
  if (response.status >= 300) return response;
  trial.counts.set(object, ordinal + 1);
  const revision = Number(valueAt(readJson(response.body), ['metadata', 'resourceVersion']) ?? 0);
  const sent = isPatch(request) ? undefined : request.body;
  task.env.trace({ type: 'client.write', object, ordinal, revision, sent, argv: task.argv, files: filesOf(task) });
  await announce(edits, task);
  return response;
}

/** A Scale has its replicas at the same path as its workload. Any other request passes unchanged. */
async function sendScale(trial: Trial, task: Task, request: RequestInit, send: Send): Promise<HttpResponse> {
  const [url] = request.path.split('?');
  const edits = trial.edits.filter(
    ({ object, last, path }) => url === `${object}/scale` && last === EVERY_WRITE && pathText(path) === 'spec.replicas',
  );
  const scale = edits.length === 0 ? undefined : readJson(request.body ?? '');
  if (!isObject(scale)) return send(request);
  await announce(edits, task);
  return send({ ...request, body: stableStringify(withEdits(scale as Json, edits)) });
}

async function announce(edits: readonly FieldEdit[], task: Task): Promise<void> {
  for (const { object, path, value } of edits) {
    const name = object.split('/').slice(-2).join('/');
    const what = path.length === 0 ? name : `${pathText(path)} of ${name}`;
    await task.printError(`Kubarium ${value === undefined ? 'leaves out' : 'changes'} ${what} in this branch.\n`);
  }
}

/** Undefined: the request only reads, or writes a subresource. */
function objectOf({ method, path, body = '' }: RequestInit): string | undefined {
  const [url = '', query = ''] = path.split('?');
  if (!['POST', 'PUT', 'PATCH'].includes(method) || query.includes('dryRun=')) return undefined;
  const name = method === 'POST' ? valueAt(readJson(body), ['metadata', 'name']) : '';
  const object = name === '' ? url : `${url}/${String(name)}`;
  return name !== undefined && OBJECT_PATH.test(object) ? object : undefined;
}

/** Server-side apply sends the whole manifest. */
const isPatch = ({ method, headers, body = '' }: RequestInit): boolean =>
  (method === 'PATCH' && !headers?.['content-type']?.includes('apply-patch')) || !isObject(readJson(body));

/** A patch may not contain the field, or may address it by index. So the server works out its result, which is then edited and stored. */
async function sendWith(edits: readonly FieldEdit[], request: RequestInit, send: Send): Promise<HttpResponse> {
  const dryRun = { ...request, path: `${request.path}${request.path.includes('?') ? '&' : '?'}dryRun=All` };
  const edited = (body = ''): string => stableStringify(withEdits(parseJson(body) as never, edits));
  if (edits.some(({ path }) => path.length === 0)) return send(dryRun);
  if (!isPatch(request)) return send({ ...request, body: edited(request.body) });
  const headers = { ...request.headers, 'content-type': 'application/json' };
  for (let conflicts = 0; ; conflicts++) {
    const patched = await send(dryRun);
    if (patched.status >= 300) return patched;
    const response = await send({ method: 'PUT', path: request.path, headers, body: edited(patched.body) });
    if (response.status !== 409 || conflicts === MAX_CONFLICTS) return response;
  }
}

function filesOf(task: Task): Record<string, string> {
  const files = new Map<string, string>();
  const add = (path: string, depth: number): void => {
    const kind = files.size < MAX_FILES ? task.fs.kind(path) : undefined;
    if (kind === 'file' && (depth === 0 || SOURCE_FILE.test(path))) files.set(path, task.fs.read(path));
    if (kind === 'directory' && depth < MAX_DEPTH)
      for (const name of task.fs.list(path)) if (!name.startsWith('.')) add(`${path}/${name}`, depth + 1);
  };
  const { argv } = task;
  const isChart = (word: string): boolean => task.fs.kind(task.path(`${word}/Chart.yaml`)) === 'file';
  for (const word of argv.slice(1, 6).filter((each) => argv[0] === 'helm' && isChart(each))) add(task.path(word), 1);
  for (const [, word = ''] of argv.join('\n').matchAll(/^(?:-[fk]|--filename|--kustomize|--values)[\n=]?(.+)/gm))
    add(task.path(word), 0);
  return Object.fromEntries(files);
}
