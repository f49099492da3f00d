// The API server as the pod's service account reaches it.
import { ApiError } from '../../../../client/client.ts';
import { inClusterClient } from '../../../../client/component-client.ts';
import type { RestClient } from '../../../../client/contract.ts';
import { discover, type ApiResource } from '../../../../client/discovery.ts';
import { pathOf, type Resource } from '../../../../client/resources.ts';
import { errorOf } from '../../../../client/response-error.ts';
import type { Env } from '../../../../sim/env.ts';
import { RpcFailure, type RequestInit } from '../../../../sim/net/http.ts';
import type { Task } from '../../../../unix/task.ts';
import { componentEnv } from '../../../common/server.ts';
import type { ApiCall, ApiFailure, ApiResult, Selection } from '../protocol-kube.ts';
import { systemErrorOf } from './network-errors.ts';
import { GuestError } from './process.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

export const METHODS: Readonly<Record<ApiCall['verb'], string>> = {
  apply: 'PATCH',
  bind: 'POST',
  create: 'POST',
  delete: 'DELETE',
  get: 'GET',
  list: 'GET',
  patch: 'PATCH',
  status: 'PATCH',
  update: 'PUT',
};

export class ClusterApi {
  readonly client: RestClient;
  readonly namespace: string;
  readonly pod: string;
  readonly #env: Env;
  #resources: readonly ApiResource[] = [];
  #discovery: Promise<void> | undefined;

  constructor(task: Task) {
    const env = componentEnv(task);
    const missing = ['token', 'ca.crt'].find((name) => env.disk.read(`${ACCOUNT}/${name}`) === undefined);
    if (missing !== undefined)
      throw new GuestError(`kubarium:client needs the service account of a pod, but ${ACCOUNT}/${missing} is missing`, {
        code: 'ENOENT',
      });
    if (
      !/^[\d.]+:\d{1,5}$/.test(
        `${task.vars.get('KUBERNETES_SERVICE_HOST')}:${task.vars.get('KUBERNETES_SERVICE_PORT')}`,
      )
    )
      throw new GuestError(
        'kubarium:client needs an IP address in KUBERNETES_SERVICE_HOST and a port in KUBERNETES_SERVICE_PORT',
        { code: 'EINVAL' },
      );
    this.#env = task.env;
    this.client = inClusterClient(env, { userAgent: 'node' });
    this.namespace = env.disk.read(`${ACCOUNT}/namespace`)?.trim() ?? 'default';
    this.pod = task.context.workload?.pod ?? task.context.hostname;
  }

  /** Reads discovery again for an unknown kind, because its definition may be new. */
  async find(wanted: Selection): Promise<Resource> {
    const known = resourceFor(this.#resources, wanted);
    if (known !== undefined) return known;
    await (this.#discovery ??= this.#discover());
    const found = resourceFor(this.#resources, wanted);
    if (found !== undefined) return found;
    const version = wanted.apiVersion === undefined ? '' : ` in version "${wanted.apiVersion}"`;
    const message = `the server doesn't have a resource type "${wanted.kind}"${version}`;
    throw new ApiError({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 404 });
  }

  /** The server records a write as the pod's action under `cause`, so that Why? can name both. */
  async call(call: ApiCall, cause: string | undefined): Promise<ApiResult> {
    const resource = await this.find(call);
    const response = await this.#env.because(cause, () => this.client.raw(requestOf(call, resource)));
    if (response.status >= 300) throw errorOf(response, METHODS[call.verb].toLowerCase(), resource);
    return { type: 'success', body: response.body, apiVersion: apiVersionOf(resource), kind: resource.kind };
  }

  async #discover(): Promise<void> {
    try {
      this.#resources = (await discover(this.client)).resources;
    } finally {
      this.#discovery = undefined;
    }
  }
}

/** Throws errors that come from neither the server nor the network. */
export function failureOf(error: unknown): ApiFailure {
  if (error instanceof ApiError)
    return { type: 'failure', message: error.message, status: JSON.stringify(error.status) };
  if (error instanceof SyntaxError) return { type: 'failure', message: 'the server is no API server', code: 'EPROTO' };
  if (!(error instanceof RpcFailure)) throw error;
  const { message, code } = systemErrorOf(error, error.address);
  return { type: 'failure', message: `no answer from the API server: ${message}`, code };
}

const apiVersionOf = ({ group, version }: Resource): string => (group === '' ? version : `${group}/${version}`);

function resourceFor(resources: readonly ApiResource[], { kind, apiVersion }: Selection): Resource | undefined {
  const wanted = kind.toLowerCase();
  const named = resources.filter((one) =>
    [one.kind.toLowerCase(), one.plural].some((name) => name === wanted || `${name}.${one.group}` === wanted),
  );
  if (apiVersion !== undefined) return named.find((one) => apiVersionOf(one) === apiVersion);
  return named.find(({ preferred }) => preferred) ?? named[0];
}

function requestOf(call: ApiCall, resource: Resource): RequestInit {
  const { verb, body, contentType = 'application/json', labelSelector, fieldSelector, fieldManager } = call;
  const escaped = (text: string | undefined): string | undefined => text && encodeURIComponent(text);
  const subresource = verb === 'bind' ? 'binding' : verb === 'status' ? 'status' : undefined;
  const path = pathOf(
    resource,
    escaped(call.namespace),
    verb === 'create' ? undefined : escaped(call.name),
    subresource,
  );
  const query = Object.entries({ labelSelector, fieldSelector, fieldManager, force: verb === 'apply' ? 'true' : '' })
    .flatMap(([name, value]) => (value === undefined || value === '' ? [] : `${name}=${escaped(value)}`))
    .join('&');
  const request = { method: METHODS[verb], path: query === '' ? path : `${path}?${query}` };
  return body === undefined ? request : { ...request, body, headers: { 'content-type': contentType } };
}
