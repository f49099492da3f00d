import { Glob } from '../../../lib/glob.ts';

/** A string, or the items of another type. A hash has its fields and values in turn, a sorted set its members and scores. */
export type Value = string | Items;
interface Items {
  readonly type: 'list' | 'set' | 'hash' | 'zset';
  readonly items: string[];
}

/** An answer in RESP's types. */
export type Reply =
  string | number | null | readonly Reply[] | { readonly status: string } | { readonly error: string };

export interface Database {
  readonly values: Map<string, Value>;
  /** When keys expire, microseconds since the epoch. */
  readonly expiries: Map<string, number>;
  readonly config: Map<string, string>;
  now(): number;
}

interface Rule {
  /** Number of arguments. Negative: at least so many. 0: any number. */
  readonly args: number;
  /** Changes data, so replicas and the append-only file get it. */
  readonly write?: true;
  /** Options of the real command that Kubarium lacks, and the position of the first argument that may be one. */
  readonly lacks?: readonly [options: RegExp, from: number];
  run(db: Database, args: readonly string[]): Reply;
}

const OK = { status: 'OK' };
const WRONG_TYPE = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };
const NOT_INTEGER = { error: 'ERR value is not an integer or out of range' };

class WrongType extends Error {
  override readonly name = 'WrongType';
}

function get(db: Database, key: string): Value | undefined {
  if ((db.expiries.get(key) ?? Infinity) <= db.now()) remove(db, key);
  return db.values.get(key);
}

function remove(db: Database, key: string): boolean {
  db.expiries.delete(key);
  return db.values.delete(key);
}

function textOf(db: Database, key: string): string | undefined {
  const value = get(db, key);
  if (value !== undefined && typeof value !== 'string') throw new WrongType();
  return value;
}

/** The items of a list, set or hash. With `create`, a missing key gets an empty one. */
function itemsOf(db: Database, key: string, type: Items['type'], create = false): string[] {
  const value = get(db, key) ?? { type, items: [] };
  if (typeof value === 'string' || value.type !== type) throw new WrongType();
  if (create) db.values.set(key, value);
  return value.items;
}

/** The position of a field in a hash's items, or -1. */
function fieldAt(hash: readonly string[], field: string): number {
  return hash.findIndex((item, i) => i % 2 === 0 && item === field);
}

function drop(db: Database, key: string, items: readonly unknown[]): void {
  if (items.length === 0) remove(db, key);
}

function add(db: Database, key: string, by: number): Reply {
  const next = Number(textOf(db, key) ?? 0) + by;
  if (!Number.isSafeInteger(next)) return NOT_INTEGER;
  db.values.set(key, String(next));
  return next;
}

function set(db: Database, [key = '', value = '', ...options]: readonly string[]): Reply {
  const words = options.map((word) => word.toUpperCase());
  const exists = get(db, key) !== undefined;
  if ((words.includes('NX') && exists) || (words.includes('XX') && !exists)) return null;
  remove(db, key);
  db.values.set(key, value);
  const unit = words.includes('EX') ? 1_000_000 : words.includes('PX') ? 1000 : 0;
  const time = Number(options[words.findIndex((word) => word === 'EX' || word === 'PX') + 1]);
  if (unit > 0) db.expiries.set(key, db.now() + time * unit);
  return OK;
}

function push(db: Database, [key = '', ...values]: readonly string[], end: 'left' | 'right'): Reply {
  const list = itemsOf(db, key, 'list', true);
  if (end === 'right') list.push(...values);
  else list.unshift(...[...values].reverse());
  return list.length;
}

function pop(db: Database, key: string, end: 'left' | 'right'): Reply {
  const list = itemsOf(db, key, 'list');
  const value = end === 'left' ? list.shift() : list.pop();
  drop(db, key, list);
  return value ?? null;
}

function range(list: readonly string[], from: string, to: string): Reply {
  const at = (text: string): number => (Number(text) < 0 ? Math.max(0, list.length + Number(text)) : Number(text));
  return list.slice(at(from), Number(to) < 0 ? list.length + Number(to) + 1 : Number(to) + 1);
}

/** `user:*` with `*`, `?` and `[ab]`. */
function matches(pattern: string): (text: string) => boolean {
  const glob = new Glob(pattern);
  return (text) => glob.test(text);
}

const typeOf = (value: Value | undefined): string =>
  value === undefined ? 'none' : typeof value === 'string' ? 'string' : value.type;
const keys = (db: Database): string[] => [...db.values.keys()].filter((key) => get(db, key) !== undefined);
const clear = (db: Database): Reply => {
  db.values.clear();
  db.expiries.clear();
  return OK;
};

const ttl = (db: Database, key: string, unit: number): Reply => {
  if (get(db, key) === undefined) return -2;
  const at = db.expiries.get(key);
  return at === undefined ? -1 : Math.round((at - db.now()) / unit);
};

const config = (db: Database, [command = '', name = '', value = '']: readonly string[]): Reply => {
  const wanted = matches(name.toLowerCase());
  switch (command.toUpperCase()) {
    case 'GET':
      return [...db.config].filter(([key]) => wanted(key)).flat();
    case 'SET':
      if (!db.config.has(name.toLowerCase()))
        return { error: `ERR Unknown option or number of arguments for CONFIG SET - '${name}'` };
      db.config.set(name.toLowerCase(), configValue(name.toLowerCase(), value));
      return OK;
    case 'RESETSTAT':
    case 'REWRITE':
      return { error: `ERR Kubarium does not simulate CONFIG ${command.toUpperCase()}` };
    default:
      return { error: `ERR unknown subcommand '${command}'. Try CONFIG HELP.` };
  }
};

/** Sizes become bytes: `2mb` is 2097152. */
export function configValue(name: string, text: string): string {
  const size = name === 'maxmemory' ? /^(\d+)([kmg])(b?)$/i.exec(text) : null;
  if (size === null) return text;
  const base = size[3] === '' ? 1000 : 1024;
  let bytes = Number(size[1]);
  for (let unit = 'kmg'.indexOf((size[2] ?? '').toLowerCase()); unit >= 0; unit--) bytes *= base;
  return String(bytes);
}

function hset(db: Database, [key = '', ...pairs]: readonly string[]): Reply {
  const hash = itemsOf(db, key, 'hash', true);
  const before = hash.length;
  for (let i = 0; i + 1 < pairs.length; i += 2) {
    const at = fieldAt(hash, pairs[i] ?? '');
    hash.splice(at < 0 ? hash.length : at, at < 0 ? 0 : 2, ...pairs.slice(i, i + 2));
  }
  return (hash.length - before) / 2;
}

/** Members of a sorted set with their scores, in order. The items have members and scores in turn. */
function ranked(db: Database, key: string): readonly (readonly [member: string, score: number])[] {
  const items = itemsOf(db, key, 'zset');
  return items
    .flatMap((member, i) => (i % 2 === 0 ? [[member, Number(items[i + 1])] as const] : []))
    .sort(([a, x], [b, y]) => x - y || (a < b ? -1 : 1));
}

function ranks(db: Database, [key = '', from = '', to = '', ...options]: readonly string[], isReverse = false): Reply {
  const words = options.map((word) => word.toUpperCase());
  const members = isReverse || words.includes('REV') ? [...ranked(db, key)].reverse() : ranked(db, key);
  const names = range(
    members.map(([member]) => member),
    from,
    to,
  );
  const wanted = new Set(Array.isArray(names) ? names : []);
  return members
    .filter(([member]) => wanted.has(member))
    .flatMap(([member, score]) => (words.includes('WITHSCORES') ? [member, String(score)] : [member]));
}

const COMMANDS: Readonly<Record<string, Rule>> = {
  APPEND: {
    args: 2,
    write: true,
    run: (db, [key = '', text = '']) => {
      const value = (textOf(db, key) ?? '') + text;
      db.values.set(key, value);
      return value.length;
    },
  },
  CONFIG: { args: -2, run: config },
  DBSIZE: { args: 0, run: (db) => keys(db).length },
  DECR: { args: 1, write: true, run: (db, [key = '']) => add(db, key, -1) },
  DECRBY: { args: 2, write: true, run: (db, [key = '', by]) => add(db, key, -Number(by)) },
  DEL: { args: -1, write: true, run: (db, args) => args.filter((key) => remove(db, key)).length },
  ECHO: { args: 1, run: (_, [text = '']) => text },
  EXISTS: { args: -1, run: (db, args) => args.filter((key) => get(db, key) !== undefined).length },
  EXPIRE: {
    args: -2,
    lacks: [/^/, 2],
    write: true,
    run: (db, [key = '', seconds]) => {
      if (get(db, key) === undefined) return 0;
      db.expiries.set(key, db.now() + Number(seconds) * 1_000_000);
      return 1;
    },
  },
  FLUSHALL: { args: 0, write: true, run: clear },
  FLUSHDB: { args: 0, write: true, run: clear },
  GET: { args: 1, run: (db, [key = '']) => textOf(db, key) ?? null },
  HDEL: {
    args: -2,
    write: true,
    run: (db, [key = '', ...fields]) => {
      const hash = itemsOf(db, key, 'hash');
      const before = hash.length;
      for (const field of fields) if (fieldAt(hash, field) >= 0) hash.splice(fieldAt(hash, field), 2);
      drop(db, key, hash);
      return (before - hash.length) / 2;
    },
  },
  HGET: {
    args: 2,
    run: (db, [key = '', field = '']) => {
      const hash = itemsOf(db, key, 'hash');
      const at = fieldAt(hash, field);
      return at < 0 ? null : (hash[at + 1] ?? null);
    },
  },
  HGETALL: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'hash') },
  HEXISTS: { args: 2, run: (db, [key = '', field = '']) => Number(fieldAt(itemsOf(db, key, 'hash'), field) >= 0) },
  HINCRBY: {
    args: 3,
    write: true,
    run: (db, [key = '', field = '', by]) => {
      const hash = itemsOf(db, key, 'hash');
      const next = Number(hash[fieldAt(hash, field) + 1 || hash.length] ?? 0) + Number(by);
      hset(db, [key, field, String(next)]);
      return next;
    },
  },
  HKEYS: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'hash').filter((_, i) => i % 2 === 0) },
  HLEN: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'hash').length / 2 },
  HMGET: {
    args: -2,
    run: (db, [key = '', ...fields]) => {
      const hash = itemsOf(db, key, 'hash');
      return fields.map((field) => (fieldAt(hash, field) < 0 ? null : (hash[fieldAt(hash, field) + 1] ?? null)));
    },
  },
  HMSET: {
    args: -3,
    write: true,
    run: (db, args) => {
      hset(db, args);
      return OK;
    },
  },
  HSET: { args: -3, write: true, run: hset },
  HVALS: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'hash').filter((_, i) => i % 2 === 1) },
  INCR: { args: 1, write: true, run: (db, [key = '']) => add(db, key, 1) },
  INCRBY: { args: 2, write: true, run: (db, [key = '', by]) => add(db, key, Number(by)) },
  KEYS: { args: 1, run: (db, [pattern = '']) => keys(db).filter(matches(pattern)) },
  LINDEX: { args: 2, run: (db, [key = '', index]) => itemsOf(db, key, 'list').at(Number(index)) ?? null },
  LLEN: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'list').length },
  LPOP: { args: 1, write: true, run: (db, [key = '']) => pop(db, key, 'left') },
  LPUSH: { args: -2, write: true, run: (db, args) => push(db, args, 'left') },
  LRANGE: { args: 3, run: (db, [key = '', from = '', to = '']) => range(itemsOf(db, key, 'list'), from, to) },
  MGET: {
    args: -1,
    run: (db, args) =>
      args.map((key) => {
        const value = get(db, key);
        return typeof value === 'string' ? value : null;
      }),
  },
  MSET: {
    args: -2,
    write: true,
    run: (db, args) => {
      for (let i = 0; i + 1 < args.length; i += 2) set(db, args.slice(i, i + 2));
      return OK;
    },
  },
  PERSIST: { args: 1, write: true, run: (db, [key = '']) => Number(db.expiries.delete(key)) },
  PING: { args: 0, run: (_, [text]) => text ?? { status: 'PONG' } },
  PTTL: { args: 1, run: (db, [key = '']) => ttl(db, key, 1000) },
  RANDOMKEY: { args: 0, run: (db) => keys(db)[0] ?? null },
  RENAME: {
    args: 2,
    write: true,
    run: (db, [from = '', to = '']) => {
      const value = get(db, from);
      if (value === undefined) return { error: 'ERR no such key' };
      remove(db, from);
      db.values.set(to, value);
      return OK;
    },
  },
  RPOP: { args: 1, write: true, run: (db, [key = '']) => pop(db, key, 'right') },
  RPUSH: { args: -2, write: true, run: (db, args) => push(db, args, 'right') },
  SCAN: {
    args: -1,
    lacks: [/^TYPE$/i, 1],
    run: (db, args) => ['0', keys(db).filter(matches(args.find((_, i) => /^MATCH$/i.test(args[i - 1] ?? '')) ?? '*'))],
  },
  SADD: {
    args: -2,
    write: true,
    run: (db, [key = '', ...members]) => {
      const set = itemsOf(db, key, 'set', true);
      const fresh = [...new Set(members)].filter((member) => !set.includes(member));
      set.push(...fresh);
      return fresh.length;
    },
  },
  SCARD: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'set').length },
  SELECT: { args: 1, lacks: [/^(?!0$)/, 0], run: () => OK },
  SET: { args: -2, lacks: [/^(?!(?:NX|XX|EX|PX|\d+)$)/i, 2], write: true, run: set },
  SMEMBERS: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'set') },
  SETEX: {
    args: 3,
    write: true,
    run: (db, [key = '', seconds = '', value = '']) => set(db, [key, value, 'EX', seconds]),
  },
  SETNX: { args: 2, write: true, run: (db, [key = '', value = '']) => Number(set(db, [key, value, 'NX']) !== null) },
  SISMEMBER: { args: 2, run: (db, [key = '', member = '']) => Number(itemsOf(db, key, 'set').includes(member)) },
  SREM: {
    args: -2,
    write: true,
    run: (db, [key = '', ...members]) => {
      const list = itemsOf(db, key, 'set');
      const before = list.length;
      for (const member of members) if (list.includes(member)) list.splice(list.indexOf(member), 1);
      drop(db, key, list);
      return before - list.length;
    },
  },
  STRLEN: { args: 1, run: (db, [key = '']) => (textOf(db, key) ?? '').length },
  TTL: { args: 1, run: (db, [key = '']) => ttl(db, key, 1_000_000) },
  TIME: { args: 0, run: (db) => [String(Math.floor(db.now() / 1_000_000)), String(db.now() % 1_000_000)] },
  TYPE: { args: 1, run: (db, [key = '']) => ({ status: typeOf(get(db, key)) }) },
  ZADD: {
    args: -3,
    lacks: [/^(?:NX|XX|GT|LT|CH|INCR)$/i, 1],
    write: true,
    run: (db, [key = '', ...pairs]) => {
      const items = itemsOf(db, key, 'zset', true);
      const before = items.length;
      for (let i = 0; i + 1 < pairs.length; i += 2) {
        const [score = '', member = ''] = pairs.slice(i, i + 2);
        const at = fieldAt(items, member);
        items.splice(at < 0 ? items.length : at, at < 0 ? 0 : 2, member, score);
      }
      return (items.length - before) / 2;
    },
  },
  ZCARD: { args: 1, run: (db, [key = '']) => itemsOf(db, key, 'zset').length / 2 },
  ZINCRBY: {
    args: 3,
    write: true,
    run: (db, [key = '', by, member = '']) => {
      const items = itemsOf(db, key, 'zset', true);
      const at = fieldAt(items, member);
      const score = String((at < 0 ? 0 : Number(items[at + 1])) + Number(by));
      items.splice(at < 0 ? items.length : at, at < 0 ? 0 : 2, member, score);
      return score;
    },
  },
  ZRANGE: { args: -3, lacks: [/^(?!(?:REV|WITHSCORES)$)/i, 3], run: ranks },
  ZREVRANGE: { args: -3, run: (db, args) => ranks(db, args, true) },
  ZSCORE: {
    args: 2,
    run: (db, [key = '', member = '']) => {
      const items = itemsOf(db, key, 'zset');
      return fieldAt(items, member) < 0 ? null : (items[fieldAt(items, member) + 1] ?? null);
    },
  },
};

export function isWrite(name: string): boolean {
  const known = name.toUpperCase();
  return Object.hasOwn(COMMANDS, known) && COMMANDS[known]?.write === true;
}

/** Runs a command on the data. */
export function execute(db: Database, [name = '', ...args]: readonly string[]): Reply {
  const known = name.toUpperCase();
  const rule = Object.hasOwn(COMMANDS, known) ? COMMANDS[known] : undefined;
  if (rule === undefined)
    return {
      error: `ERR unknown command '${name}', with args beginning with: ${args.map((word) => `'${word}' `).join('')}`,
    };
  const least = Math.abs(rule.args);
  if (args.length < least || (rule.args > 0 && args.length > least))
    return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
  const lacking = args.slice(rule.lacks?.[1]).find((word) => rule.lacks?.[0].test(word));
  if (lacking !== undefined) return { error: `ERR Kubarium does not simulate ${known} with ${lacking}` };
  try {
    return rule.run(db, args);
  } catch (error) {
    if (error instanceof WrongType) return WRONG_TYPE;
    throw error;
  }
}
