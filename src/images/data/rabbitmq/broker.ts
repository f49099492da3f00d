import type { Exchange } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { sync } from '../../common/server.ts';
import { readSaved } from '../../common/saved-data.ts';
import { nodeOf, request, type Definitions } from './node.ts';

/** A broker with durable queues. `PUBLISH queue` adds a message, and `GET queue` takes the oldest one. */
export class Broker {
  readonly #task: Task;
  readonly #queues = new Map<string, string[]>();
  readonly #folder: string;
  #definitions: Definitions;

  constructor(task: Task) {
    this.#task = task;
    this.#folder = `/var/lib/rabbitmq/mnesia/${nodeOf(task)}`;
    const name = task.vars.get('RABBITMQ_DEFAULT_USER') ?? 'guest';
    const password = task.vars.get('RABBITMQ_DEFAULT_PASS') ?? 'guest';
    this.#definitions = this.#read('definitions') ?? {
      users: { [name]: { password, tags: ['administrator'] } },
      vhosts: ['/'],
      policies: [],
      members: [nodeOf(task)],
    };
    for (const [queue, messages] of this.#read<[string, string[]][]>('msg_store') ?? [])
      this.#queues.set(queue, messages);
  }

  #read<T>(name: string): T | undefined {
    const { fs } = this.#task;
    const file = `${this.#folder}/${name}.json`;
    return fs.kind(file) === 'file' ? readSaved<T>(this.#task, file) : undefined;
  }

  async save(): Promise<void> {
    const { fs } = this.#task;
    fs.makeDirectory(this.#folder);
    fs.write(`${this.#folder}/msg_store.json`, JSON.stringify([...this.#queues]));
    fs.write(`${this.#folder}/definitions.json`, JSON.stringify(this.#definitions));
    await sync(this.#task);
  }

  /** Joins the cluster of another node. */
  async join(node: string): Promise<boolean> {
    const members = await request(this.#task, node.split('@')[1] ?? '', 'members', [nodeOf(this.#task)]);
    if (!Array.isArray(members)) return false;
    await this.#add(members.map(String));
    return true;
  }

  async #add(nodes: readonly string[]): Promise<void> {
    const { members } = this.#definitions;
    const fresh = nodes.filter((node) => !members.includes(node));
    if (fresh.length === 0) return;
    members.push(...fresh);
    members.sort();
    await this.save();
    for (const node of members)
      if (node !== nodeOf(this.#task) && !fresh.includes(node))
        await request(this.#task, node.split('@')[1] ?? '', 'members', members);
  }

  get isClustered(): boolean {
    return this.#definitions.members.length > 1;
  }

  async answer(exchange: Exchange): Promise<void> {
    const { method, path: name, body, headers } = exchange.request;
    if (method === 'CONTROL') return exchange.respond(200, JSON.stringify(await this.#control(name, JSON.parse(body))));
    const { user = 'guest', password = 'guest' } = headers;
    if (this.#definitions.users[user]?.password !== password)
      return exchange.respond(403, `ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN.`);
    const queue = this.#queues.get(name) ?? [];
    if (method === 'PUBLISH') {
      this.#queues.set(name, [...queue, body]);
      await this.save();
      return exchange.respond(200);
    }
    if (method !== 'GET') return exchange.respond(200, this.list());
    const [message, ...rest] = queue;
    if (message === undefined) return exchange.respond(204);
    this.#queues.set(name, rest);
    await this.save();
    exchange.respond(200, message);
  }

  async #control(action: string, given: unknown): Promise<unknown> {
    switch (action) {
      case 'change':
        this.#definitions = given as Definitions;
        await this.save();
        return true;
      case 'join':
        return this.join(String(given));
      case 'members':
        await this.#add(given as readonly string[]);
        return this.#definitions.members;
      case 'queues':
        return JSON.parse(this.list());
      default:
        return this.#definitions;
    }
  }

  list(): string {
    return JSON.stringify([...this.#queues].map(([name, messages]) => ({ name, messages: messages.length })));
  }
}
