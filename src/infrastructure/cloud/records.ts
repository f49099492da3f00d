import type { JsonObject } from '../../lib/json.ts';
import type { Env } from '../../sim/env.ts';
import { synced } from './durable.ts';

/** Objects of one kind, each in a file of the folder. */
export class Records<T extends JsonObject> {
  readonly #env: Env;
  readonly #folder: string;

  constructor(env: Env, folder: string) {
    this.#env = env;
    this.#folder = folder;
  }

  get(name: string): T | undefined {
    const text = this.#env.disk.read(this.#folder + name);
    // Only `put` and the cluster's composition write these files.
    return text === undefined ? undefined : (JSON.parse(text) as T);
  }

  /** Sorted by name. */
  list(): readonly T[] {
    const objects = this.#env.disk.list(this.#folder).map((path) => this.get(path.slice(this.#folder.length)));
    return objects.filter((object) => object !== undefined);
  }

  async put(name: string, object: T): Promise<T> {
    this.#env.disk.write(this.#folder + name, JSON.stringify(object));
    await synced(this.#env);
    return object;
  }

  async remove(name: string): Promise<void> {
    this.#env.disk.remove(this.#folder + name);
    await synced(this.#env);
  }
}
