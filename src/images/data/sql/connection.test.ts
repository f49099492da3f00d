import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Connection, type Entry } from './connection.ts';
import { SqlError } from './cursor.ts';
import { execute } from './engine.ts';
import { statementsOf } from './script.ts';
import type { Store } from './store.ts';

const storeOf = (standard: boolean): Store => ({
  databases: new Map([
    ['db', new Map()],
    ['template0', new Map()],
  ]),
  users: new Map(),
  standard,
  namesDatabases: !standard,
});

/** A client returns the rows of its last statement, or `fails`. */
function clientOf(store: Store, journal: Entry[] = []): (script: string) => string {
  const connection = new Connection(store, (entries) => journal.push(...entries));
  const session = { now: 0, version: '9.6.0', user: 'ann', database: 'db' };
  return (script) => {
    try {
      const results = statementsOf(script, store.standard).map((sql) => connection.run(session, sql));
      return (results.at(-1)?.rows ?? []).map((row) => row.map((cell) => cell ?? 'NULL').join('|')).join(', ');
    } catch (error) {
      if (error instanceof SqlError) return 'fails';
      throw error;
    }
  };
}

it.each(['postgres', 'mysql'])('answers as the real %s, and its journal restores the data', (name) => {
  const [store, restored] = [storeOf(name === 'postgres'), storeOf(name === 'postgres')];
  const journal: Entry[] = [];
  const ask = clientOf(store, journal);
  for (const line of readFileSync(join(import.meta.dirname, `testdata/${name}.sql`), 'utf8').split('\n'))
    expect.soft(ask(line), line).toBe(line.split('; -- ')[1] ?? '');
  for (const { session, sql } of journal) execute(restored, session, sql);
  expect(restored).toEqual(store);
});

it.each([true, false])('keeps the transactions of two clients apart (PostgreSQL: %s)', (standard) => {
  const store = storeOf(standard);
  const [one, two] = [clientOf(store), clientOf(store)];
  one('CREATE TABLE t (id serial, n int UNIQUE); BEGIN; INSERT INTO t (n) VALUES (10)');
  expect(two('INSERT INTO t (n) VALUES (20); SELECT * FROM t')).toBe('2|20');
  expect(one('COMMIT; SELECT * FROM t ORDER BY id')).toBe('1|10, 2|20');
  one('BEGIN; DELETE FROM t WHERE n = 10; INSERT INTO t (n) VALUES (30)');
  two('INSERT INTO t (n) VALUES (30)');
  expect(one('COMMIT')).toBe('fails');
  expect(one('SELECT n FROM t ORDER BY n')).toBe('10, 20, 30');
});

it.each(['postgres', 'mysql'])('throws only its own errors for unfinished statements of %s', (name) => {
  const store = storeOf(name === 'postgres');
  for (const line of readFileSync(join(import.meta.dirname, `testdata/${name}.sql`), 'utf8').split('\n')) {
    for (const { index } of line.matchAll(/[ ),]/g))
      expect(() => clientOf({ ...store })(line.slice(0, index))).not.toThrow();
    clientOf(store)(line);
  }
});
