// The reads and writes of `kubarium:client`.
import type { ApiCall, ApiFailure, ApiResult, KubernetesCalls, Selection } from '../../protocol-kube.ts';
import { Handle, hostCalls } from '../host.ts';
import { inspect } from '../inspect.ts';

export const host = hostCalls<KubernetesCalls>();

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name?: string;
    readonly generateName?: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly ownerReferences?: readonly { readonly uid?: string | undefined }[];
  };
  readonly spec?: Readonly<Record<string, unknown>>;
}

export interface Options {
  readonly apiVersion?: string;
  readonly namespace?: string;
  readonly allNamespaces?: boolean;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

interface WriteOptions {
  readonly owner?: KubeObject;
  readonly fieldManager?: string;
}

export class KubernetesError extends Error {
  /** The HTTP status, or Node's code of a network failure. */
  readonly code: number | string | undefined;
  readonly reason: string | undefined;
  /** The server's whole answer. Logs leave it out, because the message says the same. */
  declare readonly status: object | undefined;

  constructor({ message, status: text, code }: ApiFailure) {
    super(message);
    const status: { code?: number; reason?: string } | undefined = text === undefined ? undefined : JSON.parse(text);
    this.code = status?.code ?? code;
    this.reason = status?.reason;
    Object.defineProperty(this, 'status', { value: status });
  }
}
KubernetesError.prototype.name = 'KubernetesError';

function send(call: ApiCall): Promise<Extract<ApiResult, { type: 'success' }>> {
  return new Promise((resolve, reject) => {
    const handle: Handle<ApiResult> = new Handle((result) => {
      handle.close();
      if (result.type === 'success') resolve(result);
      else reject(new KubernetesError(result));
    });
    try {
      host.kubeCall(handle.id, call);
    } catch (error) {
      handle.close();
      throw error;
    }
  });
}

const objectFrom = async (call: ApiCall): Promise<KubeObject> => JSON.parse((await send(call)).body);

function textIn(value: unknown, what: string): string {
  if (typeof value === 'string' && value !== '') return value;
  throw new TypeError(`${what} must be a string that is not empty. Received ${inspect(value)}`);
}

export function selectionOf(kind: string, options: Options = {}): Selection {
  const { apiVersion, namespace, allNamespaces, labelSelector, fieldSelector } = options;
  const scope = allNamespaces === true ? undefined : namespace || host.kubeIdentity().namespace;
  return { kind: textIn(kind, 'The kind'), apiVersion, namespace: scope, labelSelector, fieldSelector };
}

function named(
  kind: string,
  name: string | undefined,
  { apiVersion, namespace }: Options = {},
): Selection & { name: string } {
  const options = { ...(apiVersion && { apiVersion }), ...(namespace && { namespace }) };
  return { ...selectionOf(kind, options), name: textIn(name, 'The name') };
}

/** Where an object is. */
function placeOf(object: KubeObject | undefined): Selection & { name: string } {
  if (typeof object?.metadata !== 'object' || object.metadata === null)
    throw new TypeError(`Expected an object with apiVersion, kind and metadata. Received ${inspect(object)}`);
  const { name, generateName, namespace = '' } = object.metadata;
  const apiVersion = textIn(object.apiVersion, "The object's apiVersion");
  return named(object.kind, name ?? generateName, { apiVersion, namespace });
}

function withOwner(object: KubeObject, owner: KubeObject | undefined): KubeObject {
  if (owner === undefined) return object;
  const { apiVersion, kind, name } = placeOf(owner);
  const { namespace } = owner.metadata;
  const reference = { apiVersion, kind, name, uid: textIn(owner.metadata.uid, "The owner's uid"), controller: true };
  const others = (object.metadata?.ownerReferences ?? []).filter(({ uid }) => uid !== reference.uid);
  const ownerReferences = [...others, reference];
  return { ...object, metadata: { ...(namespace && { namespace }), ...object.metadata, ownerReferences } };
}

function unlessNotFound(error: unknown): undefined {
  if (error instanceof KubernetesError && error.reason === 'NotFound') return undefined;
  throw error;
}

export async function get(kind: string, name: string, options?: Options): Promise<KubeObject | undefined> {
  return objectFrom({ verb: 'get', ...named(kind, name, options) }).catch(unlessNotFound);
}

export async function list(kind: string, options?: Options): Promise<KubeObject[]> {
  const answer = await send({ verb: 'list', ...selectionOf(kind, options) });
  const items: Pick<KubeObject, 'metadata'>[] = JSON.parse(answer.body).items ?? [];
  return items.map((item) => ({ apiVersion: answer.apiVersion, kind: answer.kind, ...item }));
}

export async function create(given: KubeObject, { owner, fieldManager }: WriteOptions = {}): Promise<KubeObject> {
  const object = withOwner(given, owner);
  return objectFrom({ verb: 'create', ...placeOf(object), fieldManager, body: JSON.stringify(object) });
}

export async function apply(
  given: KubeObject,
  { owner, fieldManager = 'node' }: WriteOptions = {},
): Promise<KubeObject> {
  const object = withOwner(given, owner);
  const contentType = 'application/apply-patch+yaml';
  return objectFrom({ verb: 'apply', ...placeOf(object), fieldManager, contentType, body: JSON.stringify(object) });
}

export async function update(object: KubeObject): Promise<KubeObject> {
  return objectFrom({ verb: 'update', ...placeOf(object), body: JSON.stringify(object) });
}

const PATCH_TYPES = new Map([
  ['merge', 'application/merge-patch+json'],
  ['strategic', 'application/strategic-merge-patch+json'],
  ['json', 'application/json-patch+json'],
]);

export async function patch(
  kind: string,
  name: string,
  changes: object,
  options: Options & { readonly type?: string } = {},
): Promise<KubeObject> {
  const contentType = PATCH_TYPES.get(options.type ?? (Array.isArray(changes) ? 'json' : 'merge'));
  if (contentType === undefined) throw new TypeError("The type of a patch must be 'merge', 'strategic' or 'json'");
  return objectFrom({ verb: 'patch', ...named(kind, name, options), contentType, body: JSON.stringify(changes) });
}

export async function setStatus(object: KubeObject, status: object): Promise<KubeObject> {
  const contentType = PATCH_TYPES.get('merge');
  return objectFrom({ verb: 'status', ...placeOf(object), contentType, body: JSON.stringify({ status }) });
}

/** Resolves to false if the object did not exist. */
export async function remove(kind: string, name: string, options?: Options): Promise<boolean> {
  const body = JSON.stringify({ kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' });
  return (await send({ verb: 'delete', ...named(kind, name, options), body }).catch(unlessNotFound)) !== undefined;
}

export async function bind(pod: KubeObject, node: string): Promise<void> {
  const place = placeOf(pod);
  const target = { kind: 'Node', name: textIn(node, "The node's name") };
  const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: place.name, uid: pod.metadata.uid }, target };
  await send({ verb: 'bind', ...place, body: JSON.stringify(binding) });
}
