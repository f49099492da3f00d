import { INSTANCES, type Instance, type Route } from '../../api/protocols/cloud.ts';
import type { JsonObject } from '../../lib/json.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import { Refusal, type Collection } from './api-server.ts';
import { Records } from './records.ts';

/** The cloud's network needs this time to learn or to forget a route. */
const CHANGE: Micros = SECOND;

/** The route table of the cloud's network: it brings packets for other addresses to a machine. */
export class Routes implements Collection {
  readonly #env: Env;
  readonly #records: Records<Route>;
  readonly #instances: Records<Instance>;

  constructor(env: Env) {
    this.#env = env;
    this.#records = new Records(env, '/routes/');
    this.#instances = new Records(env, INSTANCES);
    // The table does not outlive a power-off.
    for (const { destination, via } of this.list()) env.net.replaceRoute({ to: destination, via });
  }

  list(): readonly Route[] {
    return this.#records.list();
  }

  async put(name: string, { destination, instance }: JsonObject): Promise<JsonObject> {
    await this.#env.sleep(CHANGE);
    const machine = this.#instances.get(String(instance));
    if (machine === undefined) throw new Refusal(404, `instances/${String(instance)} not found`);
    const route: Route = { name, destination: String(destination), instance: machine.name, via: machine.ip };
    this.#env.net.replaceRoute({ to: route.destination, via: route.via });
    return this.#records.put(name, route);
  }

  async remove(name: string): Promise<void> {
    await this.#env.sleep(CHANGE);
    const route = this.#records.get(name);
    if (route === undefined) return;
    const isReplaced = this.list().some((other) => other.name !== name && other.destination === route.destination);
    if (!isReplaced) this.#env.net.deleteRoute(route.destination);
    await this.#records.remove(name);
  }
}
