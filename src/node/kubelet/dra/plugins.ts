// Finds the device drivers of this machine. Models pkg/kubelet/pluginmanager and pkg/kubelet/cm/dra/plugin.
import { DRA_PLUGIN, DraPaths, type DraMethods } from '../../../api/protocols/dra.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { logError } from '../../../client/klog.ts';
import { errorText } from '../../../client/request-failure.ts';
import { pathOf, ResourceSlices } from '../../../client/resources.ts';
import { SECOND, type Cancel, type Env, type Micros } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import { RpcFailure, type HttpClient } from '../../../sim/net/http.ts';

const REGISTRY = '/var/lib/kubelet/plugins_registry/';
const TIMEOUT: Micros = 45 * SECOND;
/** A driver may come back within this time, for example during an update. */
const WIPING_DELAY: Micros = 30 * SECOND;

interface Plugin {
  readonly name: string;
  readonly client: HttpClient;
}

export class DraPlugins {
  readonly #env: Env;
  readonly #client: Client;
  readonly #nodeName: string;
  /** By the path of the registration socket. Undefined: the registration has begun. */
  readonly #bySocket = new Map<string, Plugin | undefined>();
  readonly #wipes = new Map<string, Cancel>();

  constructor(env: Env, client: Client, nodeName: string) {
    this.#env = env;
    this.#client = client;
    this.#nodeName = nodeName;
  }

  /** Compares the sockets in the registration directory with the known drivers. Resolves when new ones are registered. */
  async check(): Promise<void> {
    const sockets = this.#env.disk.list(REGISTRY).filter((path) => path.endsWith('.sock'));
    if (sockets.length === 0 && this.#bySocket.size === 0) return;
    for (const [socket, plugin] of [...this.#bySocket]) if (!sockets.includes(socket)) this.#remove(socket, plugin);
    for (const socket of sockets) if (!this.#bySocket.has(socket)) await this.#add(socket);
  }

  /** Calls a driver. Throws DriverError. */
  async call<M extends keyof DraMethods>(
    driver: string,
    method: M,
    request: DraMethods[M]['request'],
  ): Promise<DraMethods[M]['response']> {
    const plugin = this.find(driver);
    try {
      return await post(plugin.client, method, request);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      const cause = error.reason === 'timeout' ? 'DeadlineExceeded desc = context deadline exceeded' : UNAVAILABLE;
      const name = method === 'nodePrepareResources' ? 'NodePrepareResources' : 'NodeUnprepareResources';
      throw new DriverError(`${name}: rpc error: code = ${cause}`);
    }
  }

  find(driver: string): Plugin {
    const found = [...this.#bySocket.values()].find((plugin) => plugin?.name === driver);
    if (found === undefined) throw new DriverError(`DRA driver ${driver} is not registered`);
    return found;
  }

  async #add(socket: string): Promise<void> {
    this.#bySocket.set(socket, undefined);
    const registrar = createHttpClient(this.#env, `unix:${socket}`, { protocol: 'kubelet', timeout: TIMEOUT });
    try {
      const { type, name, endpoint } = await post(registrar, 'getInfo', {});
      if (type !== DRA_PLUGIN) return;
      const client = createHttpClient(this.#env, `unix:${endpoint}`, { protocol: 'kubelet', timeout: TIMEOUT });
      this.#bySocket.set(socket, { name, client });
      this.#wipes.get(name)?.();
      this.#wipes.delete(name);
      await post(registrar, 'notifyRegistrationStatus', { pluginRegistered: true });
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      // The next check tries again.
      this.#bySocket.delete(socket);
      const cause = `RegisterPlugin error -- failed to get plugin info using RPC GetInfo at socket ${socket}, err: rpc error: code = ${UNAVAILABLE}`;
      logError(this.#env, 'goroutinemap.go:150', `Operation for "${socket}" failed`, cause);
    } finally {
      registrar.close();
    }
  }

  #remove(socket: string, plugin: Plugin | undefined): void {
    this.#bySocket.delete(socket);
    if (plugin === undefined) return;
    plugin.client.close();
    this.#wipes.set(
      plugin.name,
      this.#env.after(WIPING_DELAY, () => this.#env.spawn(() => this.#wipe(plugin.name))),
    );
  }

  /** Nobody can use the devices of a driver that is gone. */
  async #wipe(driver: string): Promise<void> {
    this.#wipes.delete(driver);
    const selector = encodeURIComponent(`spec.driver=${driver},spec.nodeName=${this.#nodeName}`);
    const path = `${pathOf(ResourceSlices)}?fieldSelector=${selector}`;
    for (let delay = SECOND; ; delay = Math.min(2 * delay, 300 * SECOND)) {
      try {
        await this.#client.raw({ method: 'DELETE', path });
        return;
      } catch (error) {
        if (!(error instanceof RpcFailure) && !(error instanceof ApiError)) throw error;
        logError(this.#env, 'dra_plugin_manager.go:225', 'Deleting ResourceSlice failed, retrying', errorText(error));
        await this.#env.sleep(delay);
      }
    }
  }
}

const UNAVAILABLE = 'Unavailable desc = connection error: desc = "transport: Error while dialing: connection refused"';

/** A driver is missing or failed. */
export class DriverError extends Error {}

async function post<M extends keyof DraMethods>(
  client: HttpClient,
  method: M,
  request: DraMethods[M]['request'],
): Promise<DraMethods[M]['response']> {
  const answer = await client.request({ method: 'POST', path: DraPaths[method], body: JSON.stringify(request) });
  return JSON.parse(answer.body) as DraMethods[M]['response'];
}
