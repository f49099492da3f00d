// Finds out whether other API servers answer. Models kube-aggregator/pkg/controllers/status/remote.
import { API_SERVICE, ENDPOINT_SLICE } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kind.ts';
import { withCondition } from '../../../api/conditions.ts';
import { ApiError } from '../../../api/status.ts';
import type {
  APIResourceList,
  APIService,
  APIServiceCondition,
  KubeObject,
  ServiceReference,
} from '../../../api/types.gen.ts';
import { errorText } from '../../../client/request-failure.ts';
import { deepEqual } from '../../../lib/json.ts';
import { formatTime, SECOND } from '../../../lib/time.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { LOOPBACK } from '../controllers/system-objects.ts';
import { updateObject } from '../handlers/update.ts';
import type { Server } from '../server.ts';
import { EtcdFailure } from '../storage/etcd-client.ts';
import {
  clientOf,
  endpointsOf,
  remoteApiOf,
  remoteApis,
  serviceOf,
  slicesOf,
  userHeaders,
  type RemoteApi,
} from './remote-apis.ts';

const INTERVAL = 30 * SECOND;
/** A server may answer soon after a failure, for example once kube-proxy knows its Service. The pause doubles up to the interval. */
const RETRY = 5 * SECOND;
const TIMEOUT = 5 * SECOND;
const RELISTEN = SECOND;
const OWN_USER = { name: 'system:kube-aggregator', groups: ['system:masters'] };

const FAILED = 'FailedDiscoveryCheck';
type Verdict = Pick<APIServiceCondition, 'status' | 'reason' | 'message'>;

export function startAvailability(server: Server): void {
  const { env } = server;
  const checking = new Set<string>();

  const check = (api: RemoteApi, pause = RETRY): void => {
    const { name } = api.metadata;
    if (checking.has(name)) return;
    checking.add(name);
    env.spawn(async () => {
      const { reason } = await judge(server, api);
      checking.delete(name);
      if (reason === FAILED && pause < INTERVAL) env.after(pause, () => check(api, 2 * pause));
    });
  };
  const checkAll = (): void => {
    for (const api of remoteApis(server)) check(api);
    env.after(INTERVAL, checkAll);
  };
  checkAll();
  follow(server, API_SERVICE, (object, previous) => {
    const { group = '', version = '' } = (object as APIService).spec;
    const api = remoteApiOf(server, group, version);
    if (api !== undefined && !deepEqual(api.spec, (previous as APIService | undefined)?.spec)) check(api);
  });
  follow(server, ENDPOINT_SLICE, ({ metadata }) => {
    const name = metadata.labels?.['kubernetes.io/service-name'];
    if (name === undefined) return;
    for (const api of remoteApis(server)) {
      const { service } = api.spec;
      if (service.name === name && service.namespace === metadata.namespace) check(api);
    }
  });
}

function follow(server: Server, kind: Kind, changed: (object: KubeObject, previous?: KubeObject) => void): void {
  const { cache } = server.storage(kind);
  cache.listen(cache.revision, {
    event: ({ object, previous }) => changed(object, previous),
    closed: () => server.env.after(RELISTEN, () => follow(server, kind, changed)),
  });
}

async function judge(server: Server, api: RemoteApi): Promise<Verdict> {
  const verdict = verdictBefore(server, api.spec.service) ?? (await ask(server, api));
  const lastTransitionTime = formatTime(server.env.now());
  const condition = { type: 'Available', ...verdict, lastTransitionTime };
  const conditionsOf = (object: APIService): readonly APIServiceCondition[] =>
    withCondition(object.status?.conditions, condition);
  const current = remoteApiOf(server, api.spec.group ?? '', api.spec.version ?? '');
  if (current === undefined || deepEqual(conditionsOf(current), current.status?.conditions)) return verdict;
  try {
    await updateObject(server, { ...LOOPBACK, warnings: [] }, server.storage(API_SERVICE), {
      namespace: '',
      name: api.metadata.name,
      subresource: 'status',
      dryRun: false,
      mayCreate: false,
      transform: (object) => ({ ...object, status: { conditions: conditionsOf(object as APIService) } }) as KubeObject,
    });
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof EtcdFailure)) throw error;
  }
  return verdict;
}

/** What already the API's objects say. Undefined: the other server may answer. */
function verdictBefore(server: Server, reference: ServiceReference): Verdict | undefined {
  const { namespace = '', name = '', port = 443 } = reference;
  const named = `service/${name} in "${namespace}"`;
  const no = (reason: string, message: string): Verdict => ({ status: 'False', reason, message });
  const service = serviceOf(server, reference);
  if (service === undefined) return no('ServiceNotFound', `${named} is not present`);
  const found = service.spec.ports?.find((each) => each.port === port);
  if (found === undefined) return no('ServicePortError', `${named} is not listening on port ${port}`);
  const slices = slicesOf(server, reference);
  if (slices.length === 0) return no('EndpointsNotFound', `cannot find endpointslices for ${named}`);
  if (endpointsOf(slices, found.name).length > 0) return undefined;
  return no('MissingEndpoints', `endpoints for ${named} have no addresses with port name "${found.name ?? ''}"`);
}

/** Asks for the group's resources, and remembers them for discovery. */
async function ask(server: Server, api: RemoteApi): Promise<Verdict> {
  const { group = '', version = '' } = api.spec;
  const path = `/apis/${group}/${version}`;
  const client = clientOf(server, api);
  const url = `https://${client?.address ?? ''}${path}`;
  const failed = (why: string): Verdict => ({
    status: 'False',
    reason: FAILED,
    message: `failing or missing response from ${url}: ${why}`,
  });
  if (client === undefined) return failed('service has no cluster IP');
  try {
    const headers = { ...userHeaders(OWN_USER), accept: 'application/json' };
    const { status, body } = await client.request({ method: 'GET', path, headers }, { timeout: TIMEOUT });
    if (status !== 200) return failed(`bad status from ${url}: ${status}`);
    server.remote.resources.set(api.metadata.name, (JSON.parse(body) as APIResourceList).resources);
    return { status: 'True', reason: 'Passed', message: 'all checks passed' };
  } catch (error) {
    if (error instanceof RpcFailure) return failed(`Get "${url}": ${errorText(error)}`);
    if (error instanceof SyntaxError) return failed('no resource list');
    throw error;
  }
}
