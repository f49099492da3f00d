import type { Command, Task } from '../../../unix/task.ts';
import { askJson } from '../../common/client.ts';
import { isDocument, type Document, type Value } from './documents.ts';
import type { Operation } from './operation.ts';

/** Reads JavaScript literals: objects, arrays, texts, numbers and ObjectId("…"). Throws SyntaxError. */
function parseValues(text: string): readonly Value[] {
  const json = text.replace(
    /"(?:[^"\\]|\\.)*"|'((?:[^'\\]|\\.)*)'|(?:new )?ObjectId\(["'](\w*)["']\)|([\w$]+)(?=\s*:)|,(?=\s*[}\]])/g,
    (all: string, single: string | undefined, id: string | undefined, key: string | undefined) => {
      if (single !== undefined) return JSON.stringify(single.replace(/\\(.)/g, '$1'));
      if (id !== undefined) return `{"$oid":"${id}"}`;
      return key === undefined ? (all.startsWith(',') ? '' : all) : `"${key}"`;
    },
  );
  return JSON.parse(`[${json}]`);
}

const WIDTH = 72;

/** Prints a value as mongosh does. */
export function inspect(value: Value, indent = ''): string {
  if (typeof value === 'string') return `'${value.replace(/'/g, "\\'")}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (isDocument(value) && typeof value['$oid'] === 'string') return `ObjectId('${value['$oid']}')`;
  const inner = `${indent}  `;
  const items = Array.isArray(value)
    ? value.map((item) => inspect(item, inner))
    : Object.entries(value).map(
        ([key, item]) => `${/^[A-Za-z_$][\w$]*$/.test(key) ? key : `'${key}'`}: ${inspect(item, inner)}`,
      );
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  if (items.length === 0) return `${open}${close}`;
  const line = `${open} ${items.join(', ')} ${close}`;
  if (line.length + indent.length <= WIDTH && !line.includes('\n')) return line;
  return `${open}\n${items.map((item) => `${inner}${item}`).join(',\n')}\n${indent}${close}`;
}

export interface Session {
  readonly host: string;
  readonly port: string;
  headers: Readonly<Record<string, string>>;
  database: string;
}

const VALUES = ['--host', '--port', '--username', '--password', '--authenticationDatabase', '--eval'];

function sessionOf(task: Task): { readonly session: Session; readonly script: string | undefined } {
  const values = new Map<string, string>();
  let url = '';
  const words = task.argv.slice(1).flatMap((word) => /^(--[\w-]+)=([\s\S]*)$/.exec(word)?.slice(1) ?? [word]);
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    const name = { '-u': '--username', '-p': '--password' }[word] ?? word;
    if (VALUES.includes(name)) values.set(name, words[++i] ?? '');
    else if (!word.startsWith('-')) url = word;
  }
  const [, user, password, host, port, database] =
    /^(?:mongodb:\/\/)?(?:([^:@/]+):([^@]*)@)?(?:([\w.-]+)(?::(\d+))?(?:\/|$))?([\w-]*)/.exec(url) ?? [];
  const onlyName = url !== '' && !/[.:/]/.test(url);
  const name = user ?? values.get('--username');
  return {
    session: {
      host: values.get('--host') ?? (onlyName ? undefined : host) ?? '127.0.0.1',
      port: values.get('--port') ?? port ?? '27017',
      headers: name === undefined ? {} : { user: name, password: password ?? values.get('--password') ?? '' },
      database: (onlyName ? url : database) || 'test',
    },
    script: values.get('--eval'),
  };
}

type Reply = { readonly value: Value } | { readonly error: string } | { readonly lost: string };

/** Sends one command to a MongoDB server. */
export async function command(
  task: Task,
  { host, port, headers }: Omit<Session, 'database'>,
  operation: Operation,
): Promise<Reply> {
  const answer = await askJson<Reply>(task, host, port, {
    method: operation.name,
    path: `${operation.database}.${operation.collection}`,
    headers,
    body: JSON.stringify(operation),
  });
  if (!('failure' in answer)) return answer.reply;
  const reason =
    answer.failure === 'unknown host'
      ? `getaddrinfo ENOTFOUND ${host}`
      : `connect ${{ refused: 'ECONNREFUSED', reset: 'ECONNRESET' }[answer.failure as string] ?? 'ETIMEDOUT'} ${answer.ip}:${port}`;
  return { lost: `MongoNetworkError: ${reason}` };
}

/** Methods of `rs` and their commands. */
const REPLICATION: Readonly<Record<string, string>> = {
  add: 'replSetAdd',
  conf: 'replSetGetConfig',
  config: 'replSetGetConfig',
  hello: 'hello',
  initiate: 'replSetInitiate',
  isMaster: 'hello',
  secondaryOk: 'ping',
  slaveOk: 'ping',
  status: 'replSetGetStatus',
};

/** A line of the shell as a command, or undefined if the shell does not know it. */
function operationOf(line: string, database: string): Operation | undefined {
  const plain = { database, collection: '', args: [] };
  if (/^show (?:dbs|databases)$/.test(line)) return { ...plain, name: 'listDatabases' };
  if (/^show (?:collections|tables)$/.test(line) || line === 'db.getCollectionNames()')
    return { ...plain, name: 'listCollections' };
  if (
    /^db\.(?:runCommand|adminCommand)\(\s*(?:\{\s*["']?ping["']?\s*:\s*1\s*\}|["']ping["'])\s*\)(?:\.ok)?$/.test(line)
  )
    return { ...plain, name: 'ping' };
  const [, method = '', given = ''] = /^(?:rs|db)\.(\w+)\(([\s\S]*)\)(?:\.ok)?$/.exec(line) ?? [];
  const replication = Object.hasOwn(REPLICATION, method) ? REPLICATION[method] : undefined;
  if (replication !== undefined) return { ...plain, name: replication, args: parseValues(given) };
  if (method === 'createCollection') {
    const args = parseValues(given);
    return { database, name: method, collection: String(args[0]), args };
  }
  if (method === 'createUser') return { ...plain, name: 'createUser', args: parseValues(given) };
  if (line === 'db.dropDatabase()') return { ...plain, name: 'dropDatabase' };
  const [, collection = '', name = '', args = '', rest = ''] =
    /^db\.(?:getCollection\(["'])?([\w-]+)(?:["']\))?\.(\w+)\(([\s\S]*?)\)((?:\.(?:sort|limit|skip|count|pretty|toArray)\([^)]*\))*)$/.exec(
      line,
    ) ?? [];
  if (name === '') return undefined;
  const option = (word: string): Value | undefined => {
    const found = new RegExp(`\\.${word}\\(([^)]*)\\)`).exec(rest)?.[1];
    return found === undefined ? undefined : parseValues(found)[0];
  };
  const sort = option('sort');
  return {
    name: rest.includes('.count(') ? 'countDocuments' : name === 'count' ? 'countDocuments' : name,
    database,
    collection,
    args: parseValues(args),
    ...(isDocument(sort) ? { sort: sort satisfies Document } : {}),
    limit: Number(option('limit') ?? 0),
    skip: Number(option('skip') ?? 0),
  };
}

/** `db.hello().isWritablePrimary || db.hello().secondary`: the first true property of an answer. */
const PROPERTY = /^((?:db|rs)\.\w+\([^()]*\))\.(\w+)$/;

async function readProperties(task: Task, session: Session, choices: readonly string[]): Promise<number> {
  let found: Value = null;
  for (const choice of choices) {
    const [, call = '', name = ''] = PROPERTY.exec(choice) ?? [];
    const operation = operationOf(call, session.database);
    const reply = operation && (await command(task, session, operation));
    if (reply === undefined || !('value' in reply)) {
      const reason =
        reply === undefined ? 'TypeError' : 'lost' in reply ? reply.lost : `MongoServerError: ${reply.error}`;
      await task.printError(`${reason}\n`);
      return 1;
    }
    found = isDocument(reply.value) ? (reply.value[name.replace('ismaster', 'isWritablePrimary')] ?? null) : null;
    if (found !== null && found !== false) break;
  }
  await task.print(`${found === null ? '' : inspect(found)}\n`);
  return 0;
}

/** `unknownCode` is the exit code for a command that the model doesn't understand. */
async function run(task: Task, session: Session, text: string, unknownCode = 1): Promise<number> {
  const line = text
    .trim()
    .replace(/;$/, '')
    .replace(/^(?:printjson|print)\(([\s\S]*)\)$/, '$1');
  if (line === '') return 0;
  const choices = line.split(/\s*\|\|\s*/);
  if (!line.endsWith('.ok') && choices.every((choice) => PROPERTY.test(choice)))
    return readProperties(task, session, choices);
  const sibling = /^(?:(?:const |let |var )?db\s*=\s*)?db\.getSiblingDB\(["']([\w-]+)["']\)$/.exec(line)?.[1];
  if (sibling !== undefined) {
    session.database = sibling;
    return 0;
  }
  const [, other, rest = ''] = /^db\.getSiblingDB\(["']([\w-]+)["']\)\.([\s\S]+)$/.exec(line) ?? [];
  if (other !== undefined) return run(task, { ...session, database: other }, `db.${rest}`, unknownCode);
  const [, user, password = ''] = /^db\.auth\(["'](.*?)["'],\s*["'](.*)["']\)$/.exec(line) ?? [];
  if (user !== undefined) {
    session.headers = { user, password };
    return run(task, session, "db.runCommand('ping')");
  }
  const use = /^use(?:\s+|\(["'])([\w-]+)(?:["']\))?$/.exec(line)?.[1];
  if (use !== undefined) {
    session.database = use;
    await task.print(`switched to db ${use}\n`);
    return 0;
  }
  if (line === 'db' || line === 'db.version()') {
    await task.print(`${line === 'db' ? session.database : (task.context.version ?? '')}\n`);
    return 0;
  }
  let operation: Operation | undefined;
  try {
    operation = operationOf(line, session.database);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  if (operation === undefined) {
    await task.printError(
      `SyntaxError: this shell understands only simple commands such as db.users.find({name: 'Ann'})\n`,
    );
    return unknownCode;
  }
  const reply = await command(task, session, operation);
  if (!('value' in reply)) {
    await task.printError(`${'lost' in reply ? reply.lost : `MongoServerError: ${reply.error}`}\n`);
    return 'error' in reply && reply.error.startsWith('Kubarium') ? unknownCode : 1;
  }
  const { value } = reply;
  const shown =
    line.startsWith('show') && Array.isArray(value) ? value.join('\n') : line.endsWith('.ok') ? '1' : inspect(value);
  await task.print(`${shown}\n`);
  return 0;
}

const countOf = (text: string, brackets: RegExp): number => text.match(brackets)?.length ?? 0;
/** A command may have several lines. */
const isOpen = (text: string): boolean => countOf(text, /[({[]/g) > countOf(text, /[)}\]]/g);

const SKIPPED = -1;

/** Runs the commands of a file until the server rejects one. Returns the exit code. */
export async function runFile(task: Task, session: Session, text: string): Promise<number> {
  let pending = '';
  let hasSkipped = false;
  for (const line of text.split('\n')) {
    pending += `${line.replace(/^\s*\/\/.*/, '')}\n`;
    if (isOpen(pending)) continue;
    const code = await run(task, session, pending, SKIPPED);
    hasSkipped ||= code === SKIPPED;
    // A command may fail only because we have skipped an earlier one.
    if (code !== 0 && !hasSkipped) return code;
    pending = '';
  }
  return 0;
}

const MONGOSH = '2.5.9';

export const mongosh: Command = async (task) => {
  const { session, script } = sessionOf(task);
  if (script !== undefined) {
    let code = 0;
    for (const line of script.split(/;\s*(?=$|\w)/)) code = (await run(task, session, line)) || code;
    return code;
  }
  const { host, port, database } = session;
  const hello = await command(task, session, { name: 'ping', database, collection: '', args: [] });
  if (!('value' in hello)) {
    await task.printError(`${'lost' in hello ? hello.lost : `MongoServerError: ${hello.error}`}\n`);
    return 1;
  }
  if (task.isInteractive)
    await task.print(
      `Current Mongosh Log ID:\t${task.env.random.hex(24)}\nConnecting to:\t\tmongodb://${host}:${port}/?directConnection=true&serverSelectionTimeoutMS=2000&appName=mongosh+${MONGOSH}\nUsing MongoDB:\t\t${task.context.version ?? ''}\nUsing Mongosh:\t\t${MONGOSH}\n\n`,
    );
  let pending = '';
  for (;;) {
    if (task.isInteractive) await task.print(pending === '' ? `${session.database}> ` : '... ');
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*(?:exit|quit(?:\(\))?)\s*$/.test(line)) return 0;
    pending += `${line}\n`;
    if (isOpen(pending)) continue;
    await run(task, session, pending);
    pending = '';
  }
};
