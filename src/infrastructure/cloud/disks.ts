import { ATTACHED_DISKS, Cloud } from '../../api/protocols/cloud.ts';
import type { JsonObject } from '../../lib/json.ts';
import { SECOND, type Env, type Folder, type Micros } from '../../sim/env.ts';
import { writeEntries } from '../../unix/attributes.ts';
import { diskFolder } from '../../unix/block-devices.ts';
import { Refusal, type Collection } from './api-server.ts';
import { synced } from './durable.ts';

const CREATION: Micros = SECOND;
const CONNECTION: Micros = 2 * SECOND;

/** The disks. Each is in this folder, or attached to one machine. */
const DISKS = '/disks/';

/** `disks/data`, `disks/data/attach` and `disks/data/detach` with `{"machine":"worker-1"}`. */
export class Disks implements Collection {
  readonly actions = {
    attach: (name: string, body: JsonObject) => this.#attach(name, machineIn(body)),
    detach: (name: string, body: JsonObject) => this.#detach(name, machineIn(body)),
  };
  readonly #env: Env;

  constructor(env: Env) {
    this.#env = env;
  }

  async put(name: string): Promise<JsonObject> {
    await this.#env.sleep(CREATION);
    const { disk } = this.#env;
    const isKnown = this.#machineOf(name) !== undefined || disk.list(`${DISKS}${name}/`).length > 0;
    // A new file system belongs to root.
    if (!isKnown) writeEntries(disk, `${DISKS}${name}`, { '.': { mode: 0o755 } });
    await synced(this.#env);
    return { name };
  }

  async remove(name: string): Promise<void> {
    await this.#env.sleep(CREATION);
    for (const path of this.#env.disk.list(`${DISKS}${name}/`)) this.#env.disk.remove(path);
    await synced(this.#env);
  }

  #machineOf(name: string): string | undefined {
    return this.#env.disk.read(ATTACHED_DISKS + name);
  }

  /** Another machine must have released the disk. */
  async #attach(name: string, machine: string): Promise<void> {
    if (this.#isAttached(name, machine)) return;
    await this.#env.sleep(CONNECTION);
    // Another request may have been faster.
    if (this.#isAttached(name, machine)) return;
    this.#env.disk.write(ATTACHED_DISKS + name, machine);
    await synced(this.#env);
    this.#env.disk.move(this.#shelf(name), { host: machine, path: diskFolder(Cloud.driver, name) });
    this.#env.trace({ type: 'disk', disk: name, machine, state: 'attached' });
  }

  #isAttached(name: string, machine: string): boolean {
    const present = this.#machineOf(name);
    if (present !== undefined && present !== machine) throw new Refusal(409, `disk ${name} is attached to ${present}`);
    return present === machine;
  }

  async #detach(name: string, machine: string): Promise<void> {
    if (this.#machineOf(name) !== machine) return;
    await this.#env.sleep(CONNECTION);
    this.#env.disk.move({ host: machine, path: diskFolder(Cloud.driver, name) }, this.#shelf(name));
    this.#env.trace({ type: 'disk', disk: name, machine, state: 'detached' });
    this.#env.disk.remove(ATTACHED_DISKS + name);
    await this.#refresh();
    await synced(this.#env);
  }

  /** Takes all disks off a machine that goes away. */
  async release(machine: string): Promise<void> {
    const attached = this.#env.disk.list(ATTACHED_DISKS).map((path) => path.slice(ATTACHED_DISKS.length));
    for (const name of attached) await this.#detach(name, machine);
  }

  #shelf(name: string): Folder {
    return { host: this.#env.host, path: `${DISKS}${name}/` };
  }

  async #refresh(): Promise<void> {
    const done = this.#env.deferred<undefined>();
    this.#env.disk.refresh(() => done.resolve(undefined));
    await done.promise;
  }
}

function machineIn({ machine }: JsonObject): string {
  if (typeof machine !== 'string') throw new Refusal(400, 'machine is missing');
  return machine;
}
