import { SECOND } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import type { Exchange, HttpStream } from '../../../sim/net/http.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { readSaved } from '../../common/saved-data.ts';
import { isDocument, MongoError, type Document, type Value } from './documents.ts';
import type { Operation } from './operation.ts';

/** Members ask each other this often while they have no primary. */
const HEARTBEAT = 2 * SECOND;
/** They look for a new primary after this time. Models electionTimeoutMillis. */
const ELECTION_TIMEOUT = 10 * SECOND;

type Member = { readonly _id: number; readonly host: string };
type Config = { readonly _id: string; readonly version: number; readonly members: readonly Member[] };
type State = 'PRIMARY' | 'SECONDARY' | 'STARTUP';

interface Data {
  /** All changes so far. */
  lines(): readonly string[];
  /** Replaces everything by the changes of the primary. */
  replace(lines: readonly string[]): void;
  apply(line: string): void;
}

function readConfig(name: string, value: Value | undefined, me: string): Config {
  if (!isDocument(value)) return { _id: name, version: 1, members: [{ _id: 0, host: me }] };
  const members = (Array.isArray(value['members']) ? value['members'] : [])
    .filter(isDocument)
    .map((member, i) => ({ _id: Number(member['_id'] ?? i), host: String(member['host']) }));
  if (value['_id'] !== name)
    throw new MongoError(
      `Rejecting initiate with a set name that differs from command line set name, initiate set name: ${String(value['_id'])}, command line set name: ${name}`,
    );
  return { _id: name, version: Number(value['version'] ?? 1), members };
}

/** One member's view of its replica set. The secondaries repeat the primary's changes. */
export class ReplicaSet {
  readonly #task: Task;
  readonly #name: string;
  readonly #file: string;
  readonly #port: string;
  readonly #data: Data;
  readonly #secondaries = new Set<HttpStream>();
  #config: Config | undefined;
  #state: State = 'STARTUP';

  constructor(task: Task, name: string, place: { readonly folder: string; readonly port: string }, data: Data) {
    this.#task = task;
    this.#name = name;
    this.#port = place.port;
    this.#file = `${place.folder}/replset.json`;
    this.#data = data;
    if (task.fs.kind(this.#file) === 'file') this.#join(readSaved(task, this.#file));
  }

  get isPrimary(): boolean {
    return this.#state === 'PRIMARY';
  }

  publish(line: string): void {
    for (const secondary of this.#secondaries) secondary.send(line);
  }

  /** A member's name starts with its pod's. */
  #isMe = ({ host }: Member): boolean => {
    const [name = ''] = host.split(/[.:]/);
    return name === this.#task.context.hostname || host.startsWith(this.#task.env.ip);
  };

  get #others(): readonly Member[] {
    return (this.#config?.members ?? []).filter((member) => !this.#isMe(member));
  }

  #save(config: Config): void {
    this.#config = config;
    this.#task.fs.write(this.#file, JSON.stringify(config));
  }

  #join(config: Config): void {
    const isNew = this.#config === undefined;
    this.#save(config);
    if (!isNew) return;
    this.#state = 'SECONDARY';
    this.#task.env.spawn(() => this.#seek());
  }

  /** Answers commands about the set. Returns undefined for all others. */
  async answer({ name, args }: Operation, exchange: Exchange): Promise<Value | undefined | 'streams'> {
    const [given] = args;
    switch (name) {
      case 'hello':
        return {
          isWritablePrimary: this.isPrimary,
          setName: this.#name,
          secondary: this.#state === 'SECONDARY',
          ok: 1,
        };
      case 'replSetInitiate':
        if (this.#config !== undefined) throw new MongoError('already initialized');
        this.#save(readConfig(this.#name, given, `${this.#task.context.hostname}:${this.#port}`));
        this.#state = 'PRIMARY';
        await this.#tellOthers();
        return { ok: 1 };
      case 'replSetJoin':
        if (isDocument(given)) this.#join(readConfig(this.#name, given, ''));
        return { ok: 1 };
      case 'replSetAdd': {
        const config = this.#must();
        if (!this.isPrimary) throw new MongoError('New config is only accepted by the primary');
        const next = {
          _id: Math.max(...config.members.map(({ _id }) => _id)) + 1,
          host: String(isDocument(given) ? given['host'] : given),
        };
        this.#save({ ...config, version: config.version + 1, members: [...config.members, next] });
        await this.#tellOthers();
        return { ok: 1 };
      }
      case 'replSetGetConfig':
        return this.#must() satisfies Document;
      case 'replSetGetStatus':
        return this.#status();
      case 'replSetSync': {
        const stream = exchange.start(200);
        stream.send(JSON.stringify(this.#data.lines()));
        this.#secondaries.add(stream);
        exchange.on({ closed: () => this.#secondaries.delete(stream) });
        return 'streams';
      }
      default:
        return undefined;
    }
  }

  #must(): Config {
    if (this.#config === undefined) throw new MongoError('no replset config has been received');
    return this.#config;
  }

  /** Sends a command to another member. Returns undefined if it does not answer. */
  async #call({ host }: Member, name: string, ...args: readonly Value[]): Promise<Document | undefined> {
    const [address = '', port = '27017'] = host.split(':');
    const body = JSON.stringify({ name, database: 'admin', collection: '', args });
    const answer = await ask(this.#task, address, port, { method: name, path: 'admin', body }, HEARTBEAT);
    const reply: { value?: Value } = 'failure' in answer ? {} : JSON.parse(answer.body);
    return isDocument(reply.value) ? reply.value : undefined;
  }

  async #tellOthers(): Promise<void> {
    const config = this.#must();
    for (const member of this.#others)
      if ((await this.#call(member, 'replSetJoin', config satisfies Document)) === undefined)
        this.#task.env.spawn(() => this.#tellLater(member));
  }

  /** A new member may get its name in DNS late. */
  async #tellLater(member: Member): Promise<void> {
    do await this.#task.sleep(HEARTBEAT);
    while (this.isPrimary && (await this.#call(member, 'replSetJoin', this.#must() satisfies Document)) === undefined);
  }

  async #status(): Promise<Value> {
    const { members } = this.#must();
    const rows: Document[] = [];
    for (const member of members) {
      const hello = this.#isMe(member) ? undefined : await this.#call(member, 'hello');
      const state = this.#isMe(member)
        ? this.#state
        : hello === undefined
          ? '(not reachable/healthy)'
          : hello['isWritablePrimary'] === true
            ? 'PRIMARY'
            : 'SECONDARY';
      rows.push({ _id: member._id, name: member.host, health: state.startsWith('(') ? 0 : 1, stateStr: state });
    }
    return { set: this.#name, members: rows, ok: 1 };
  }

  /** Looks for the primary. Without one, the first member that sees a majority takes its place. */
  async #seek(): Promise<void> {
    const { members } = this.#must();
    const me = members.find(this.#isMe);
    const alive: Member[] = [];
    for (const member of this.#others) {
      const hello = await this.#call(member, 'hello');
      if (hello?.['isWritablePrimary'] === true) return this.#follow(member);
      if (hello !== undefined) alive.push(member);
    }
    const isFirst = me !== undefined && alive.every(({ _id }) => me._id < _id);
    if (isFirst && (alive.length + 1) * 2 > members.length) {
      this.#state = 'PRIMARY';
      return;
    }
    await this.#task.sleep(HEARTBEAT);
    return this.#seek();
  }

  async #follow(primary: Member): Promise<void> {
    const [host = '', port = '27017'] = primary.host.split(':');
    const ip = await findHost(this.#task, host);
    const client = createHttpClient(this.#task.env, `${ip ?? '0.0.0.0'}:${port}`, { protocol: 'pod' });
    const lost = (): void => {
      client.close();
      this.#task.env.after(ELECTION_TIMEOUT, () => this.#task.env.spawn(() => this.#seek()));
    };
    let copied = false;
    const body = JSON.stringify({ name: 'replSetSync', database: 'admin', collection: '', args: [] });
    client.stream(
      { method: 'replSetSync', path: 'admin', body },
      {
        data: (text) => {
          if (copied) this.#data.apply(text);
          else this.#data.replace(JSON.parse(text));
          copied = true;
        },
        end: lost,
        fail: lost,
      },
    );
  }
}
