// Kubarium's controller of the Gateway API. Every replica proxies and writes. They reach the same decisions, so they need no leader.
import { isGateway, isGatewayClass, isGrant, isRoute } from '../../../api/gateway-api/shapes.ts';
import { GATEWAY_ANNOTATION, GATEWAY_GROUP } from '../../../api/gateway-api/types.ts';
import type { KubeObject, Service } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import type { Informer } from '../../../client/contract.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { logError, logInfo } from '../../../client/klog.ts';
import { EndpointSlices, Namespaces, Secrets, Services, type Resource } from '../../../client/resources.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import { deepEqual } from '../../../lib/json.ts';
import { formatTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import type { Command } from '../../../unix/task.ts';
import { componentEnv, serveUntilStopped } from '../../common/server.ts';
import { serversIn, watchTogether } from '../ingress/cluster.ts';
import { checkGateways, isOwnClass } from './gateways.ts';
import { CONTROLLER_NAME, keyOf, type Objects } from './objects.ts';
import { GatewayProxy } from './proxy.ts';
import { GatewayClasses, Gateways, HTTPRoutes, ReferenceGrants } from './resources.ts';
import { checkRoutes, type CheckedRoute } from './routes.ts';
import { planServices, type Entrance } from './services.ts';
import { withClassStatus, withGatewayStatus, withRouteStatus } from './status.ts';

const NAME = 'gateway-controller';
const CLASS = 'kubarium';
const HEALTH_PORT = 8081;
const RETRY = { first: SECOND / 2, longest: 30 * SECOND };

interface Plan {
  readonly objects: Objects;
  readonly services: readonly Service[];
  readonly entrances: readonly Entrance[];
  readonly routes: readonly CheckedRoute[];
}

/** Calls `changed` when all objects are known, and after their changes. */
function watch(env: Env, client: Client, namespace: string, changed: (plan: Plan) => void): void {
  const informer = <T extends KubeObject>(kind: Resource<T>): Informer<T> => createInformer(env, client, kind);
  const [classes, gateways] = [informer(GatewayClasses), informer(Gateways)];
  const [routes, grants] = [informer(HTTPRoutes), informer(ReferenceGrants)];
  const [services, slices] = [informer(Services), informer(EndpointSlices)];
  const [secrets, namespaces] = [informer(Secrets), informer(Namespaces)];
  const servers = serversIn(slices);
  const wellFormed = <T extends KubeObject>(source: Informer<KubeObject>, is: (object: unknown) => object is T) => {
    source.onChange((object) => {
      if (object !== undefined && !is(object))
        logInfo(env, 'watch.go:48', 'Ignoring a malformed object', { kind: object.kind, object: keyOf(object) });
    });
    return (): T[] => source.list().filter(is);
  };
  const [ownClasses, ownGateways] = [wellFormed(classes, isGatewayClass), wellFormed(gateways, isGateway)];
  const [ownRoutes, ownGrants] = [wellFormed(routes, isRoute), wellFormed(grants, isGrant)];
  const all = [classes, gateways, routes, grants, services, slices, secrets, namespaces];
  watchTogether(env, all, () => {
    if (!all.every(({ synced }) => synced)) return;
    const objects: Objects = {
      classes: ownClasses(),
      gateways: ownGateways(),
      routes: ownRoutes(),
      grants: ownGrants(),
      service: (key) => services.get(key),
      secret: (key) => secrets.get(key),
      namespace: (name) => namespaces.get(name),
      endpoints: (key, port) => [...new Set(servers(key, port, false))].sort(),
    };
    const near = services.list({ namespace });
    const own = near.filter(({ metadata }) => metadata.annotations?.[GATEWAY_ANNOTATION] !== undefined);
    const entrances = planServices(checkGateways(objects), near, namespace);
    changed({ objects, services: own, entrances, routes: checkRoutes(objects, entrances) });
  });
}

/** Makes the API agree with a plan. */
class Writer {
  readonly #env: Env;
  readonly #client: Client;
  #failure: Error | undefined;
  #hasClass = false;

  constructor(env: Env, client: Client) {
    this.#env = env;
    this.#client = client;
  }

  /** One refused write does not hold up the others. It rejects at the end, so that the queue tries again. */
  async write({ objects, services, entrances, routes }: Plan): Promise<void> {
    const client = this.#client;
    const now = formatTime(this.#env.now());
    await this.#offerClass(objects);
    for (const one of objects.classes.filter(isOwnClass))
      await this.#report(GatewayClasses, one, withClassStatus(one, now));
    for (const entrance of entrances) {
      const refused = await this.#ensureService(entrance);
      await this.#report(Gateways, entrance.gateway, withGatewayStatus(entrance, routes, refused, now));
    }
    for (const one of routes) await this.#report(HTTPRoutes, one.route, withRouteStatus(one, now));
    for (const { metadata } of services) {
      const isNeeded = entrances.some(({ wanted }) => wanted?.metadata.name === metadata.name);
      if (!isNeeded && metadata.deletionTimestamp === undefined)
        await this.#attempt(() => client.delete(Services, metadata.name, metadata.namespace));
    }
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) throw failure;
  }

  /** kubectl cannot create a CRD and its first object from one file, so the controller creates the class at its start. */
  async #offerClass({ classes }: Objects): Promise<void> {
    this.#hasClass ||= classes.some(({ metadata }) => metadata.name === CLASS);
    if (this.#hasClass) return;
    const spec = { controllerName: CONTROLLER_NAME, description: 'The Gateways of Kubarium' };
    const offered = { apiVersion: `${GATEWAY_GROUP}/v1`, kind: 'GatewayClass', metadata: { name: CLASS }, spec };
    await this.#attempt(() => this.#client.create(GatewayClasses, offered));
  }

  async #ensureService({ wanted, existing }: Entrance): Promise<string | undefined> {
    if (wanted === undefined || deepEqual(wanted, existing)) return undefined;
    const client = this.#client;
    return this.#attempt(() => (existing ? client.update(Services, wanted) : client.create(Services, wanted)));
  }

  async #report(kind: Resource, old: KubeObject, next: KubeObject): Promise<void> {
    if (!deepEqual(old, next)) await this.#attempt(() => this.#client.update(kind, next, { subresource: 'status' }));
  }

  /** Returns the message of a refusal. A conflict is none: the cache is behind, and its next change tries again. */
  async #attempt(write: () => Promise<unknown>): Promise<string | undefined> {
    try {
      await write();
      return undefined;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.code === 409) return undefined;
      this.#failure = error;
      logError(this.#env, 'write.go:71', 'Failed to write', error);
      return error.message;
    }
  }
}

const controller: Command = (task) => {
  const env = componentEnv(task);
  const client = inClusterClient(env, { userAgent: NAME });
  const [proxy, writer] = [new GatewayProxy(task), new Writer(env, client)];
  let plan: Plan | undefined;
  const queue = createWorkQueue(env, { name: NAME, workers: 1, retry: RETRY, work: () => plan && writer.write(plan) });
  logInfo(env, 'main.go:35', 'Starting', { controllerName: CONTROLLER_NAME });
  watch(env, client, task.vars.get('POD_NAMESPACE') ?? 'gateway-system', (next) => {
    plan = next;
    proxy.configure(next.entrances, next.routes);
    queue.add('all');
  });
  return serveUntilStopped(task, HEALTH_PORT, (exchange) => exchange.respond(plan === undefined ? 503 : 200));
};

export const content: ImageContent = { commands: { '/gateway-controller': controller } };
