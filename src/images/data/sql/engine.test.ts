import { describe, expect, it } from 'vitest';
import { Connection } from './connection.ts';
import { SqlError } from './cursor.ts';
import { isComplete, statementsOf } from './script.ts';
import type { Store } from './store.ts';

const TABLE = "CREATE USER ann; CREATE TABLE t (id int PRIMARY KEY, name varchar(3)); INSERT INTO t VALUES (1, 'a')";

/** The warning, the rows or the tag of the last statement, or the first error. */
function run(standard: boolean, script: string): string {
  const store: Store = {
    databases: new Map([['db', new Map()]]),
    users: new Map(),
    standard,
    namesDatabases: !standard,
  };
  const session = { now: 0, version: '', user: 'ann', database: 'db' };
  const connection = new Connection(store, () => {});
  try {
    const last = statementsOf(`${TABLE}; ${script}`, standard)
      .map((sql) => connection.run(session, sql))
      .at(-1);
    return last?.rows === undefined ? (last?.warnings?.[0] ?? last?.tag ?? '') : JSON.stringify(last.rows);
  } catch (error) {
    if (error instanceof SqlError) return error.message;
    throw error;
  }
}

describe.each([
  ['PostgreSQL', true],
  ['MySQL', false],
])('%s', (_, standard) => {
  it.each([
    'CREATE UNIQUE INDEX i ON t ((lower(name)))',
    'CREATE VIEW v AS SELECT 1',
    'CREATE OR REPLACE FUNCTION f()',
    'CREATE TRIGGER x',
    'CREATE EXTENSION pgcrypto',
    'ALTER DATABASE db RENAME TO x',
    'LOCK TABLES t WRITE',
    'REVOKE ALL ON t FROM ann',
    'GRANT SELECT ON t TO ann',
    'SET statement_timeout = 5',
    'START TRANSACTION READ ONLY',
    'CREATE TABLE u (a int CHECK (abs(a) > 0))',
    'CREATE TABLE u (a int REFERENCES t (id) DEFERRABLE)',
    'CREATE TABLE u (a timestamp ON UPDATE CURRENT_TIMESTAMP)',
    "CREATE TABLE u (a enum('x'))",
    'CREATE TABLE u (a int) PARTITION BY HASH (a)',
    'ALTER USER ann NOLOGIN',
    'CREATE TABLE u (a int, UNIQUE (id)) INHERITS (t)',
    "CREATE TABLE u (a date CHECK (a > '1900-01-01')); INSERT INTO u VALUES ('01/02/2020')",
  ])('warns of %s', (sql) => expect(run(standard, sql)).toMatch(/^Kubarium does not (?:enforce|simulate) /));

  it.each([
    ['CREATE VIEW v AS SELECT 1; SELECT * FROM v', 'views'],
    ['SELECT * FROM t JOIN t ON 1 = 1', 'JOIN'],
    ['SELECT (SELECT 1)', 'subqueries'],
    ['SELECT md5(name) FROM t', 'the function md5()'],
    ["INSERT INTO t VALUES (1, 'b') ON DUPLICATE KEY UPDATE id = 2", 'ON DUPLICATE KEY UPDATE'],
  ])('refuses %s', (sql, what) => expect(run(standard, sql)).toBe(`not simulated: ${what}`));

  it.each([
    ['CREATE TABLE u (a int, UNIQUE (a)); INSERT INTO u VALUES (1), (1)', 'duplicate key: 1'],
    ['CREATE TABLE u (a int DEFAULT 0 NOT NULL); INSERT INTO u VALUES (NULL)', 'null value: a'],
    ["INSERT INTO t VALUES (2, 'long')", 'too long: name'],
    ["UPDATE t SET id = 'x'", 'wrong value: x'],
    ['CREATE TABLE u (a smallint); INSERT INTO u VALUES (40000)', 'wrong value: 40000'],
    ["CREATE TABLE u (a date); INSERT INTO u VALUES ('soon')", 'wrong value: soon'],
    ['ALTER TABLE t OWNER TO bob', 'no user: bob'],
    ['ALTER TABLE t ALTER name TYPE int USING length(name); SELECT name FROM t', '[[1]]'],
    ["CREATE TABLE u (a numeric(4,2) CHECK (a > '5')); INSERT INTO u VALUES (10)", 'INSERT 0 1'],
    ['CREATE USER ann', 'user exists: ann'],
    ['CREATE INDEX i ON t (name)', 'CREATE INDEX'],
    ['CREATE INDEX i ON t (none)', 'no column: none'],
    ['CREATE INDEX i ON none (id)', 'no table: none'],
    ['SELECT 1 WHERE 1 = 2', '[]'],
    ['SELECT 9007199254740991 + 2, -9007199254740993 % 10', '[["9007199254740993",-3]]'],
    [
      'SELECT 1700000000123 * 1000001, 100000000000000000000000 - 1',
      '[["1700001700123000123","99999999999999999999999"]]',
    ],
    ['SELECT 9223372036854775807 + 1', 'out of range: (9223372036854775807 + 1)'],
    [
      'CREATE TABLE u (a bigint); INSERT INTO u VALUES (9223372036854775806), (1); UPDATE u SET a = a + 1; SELECT SUM(a) FROM u',
      '[["9223372036854775809"]]',
    ],
    [
      'CREATE TABLE u (a numeric(30)); INSERT INTO u VALUES (9223372036854775807); SELECT a * 2 FROM u',
      '[["18446744073709551614"]]',
    ],
    ["SET client_encoding = 'UTF8'", 'SET'],
    ['SELEC 1', 'syntax: SELEC 1'],
  ])('obeys %s', (sql, result) => expect(run(standard, sql)).toBe(result));
});

it('finds no table in an unknown schema of PostgreSQL', () => {
  expect(run(true, 'SELECT * FROM other.t')).toBe('no table: t');
});

it('splits scripts with comments and procedures', () => {
  const script = "# it's\n/* a; */ A;\nDELIMITER $$\nB; END$$\nDELIMITER ;\n/*!40101 C */; D (delimiter int)";
  expect(statementsOf(script)).toEqual(['A', 'B; END', 'C', 'D (delimiter int)']);
  expect(statementsOf('\\c db\nDO $x$ A; $x$; B', true)).toEqual(['\\c db', 'DO $x$ A; $x$', 'B']);
  expect(["A ';", 'A; -- b'].map((text) => isComplete(text))).toEqual([false, true]);
});

it.each<[sql: string, postgres: string, mysql: string]>([
  ['SELECT 7 / 2, -7 / 2, 7 % 2', '[[3,-3,1]]', '[["3.5000","-3.5000",1]]'],
  ['SELECT 7.0 / 2, 2 / 3.0', '[["3.5000000000000000","0.66666666666666666667"]]', '[["3.50000","0.6667"]]'],
  ['SELECT 0.1 + 0.2, 1.50 * 2', '[["0.3","3.00"]]', '[["0.3","3.00"]]'],
  ['CREATE TABLE u (a float); INSERT INTO u VALUES (7); SELECT a / 2, SUM(a) / 2 FROM u', '[[3.5,3.5]]', '[[3.5,3.5]]'],
  ['SELECT AVG(id) FROM t', '[["1.00000000000000000000"]]', '[["1.0000"]]'],
  ['SELECT 1 / 0', 'division by zero: ', '[[null]]'],
  ["SELECT id FROM t WHERE id = 'x'", 'wrong value: x', '[]'],
  ["SELECT name LIKE 'A%', name = 'A', 'ab' LIKE 'a\\_' FROM t", '[["f","f","f"]]', '[[1,1,0]]'],
  ["SELECT id FROM t WHERE name ILIKE 'A'", '[[1]]', 'not simulated: ILIKE'],
  [
    "SELECT NULL LIKE '%', 1 NOT IN (2, NULL), NOT NULL, NULL OR TRUE",
    '[[null,null,null,"t"]]',
    '[[null,null,null,1]]',
  ],
  ["SELECT 1 || 0, CONCAT('a', NULL), LENGTH('é')", '[["10","a",1]]', '[[1,null,2]]'],
  ["INSERT INTO t VALUES (2, NULL), (3, 'B'); SELECT id FROM t ORDER BY name", '[[1],[3],[2]]', '[[2],[1],[3]]'],
  ["CREATE TABLE u (a bool); INSERT INTO u VALUES (TRUE), (FALSE); SELECT a FROM u WHERE a = '1'", '[["t"]]', '[[1]]'],
])('answers %s in each dialect', (sql, postgres, mysql) => {
  expect([run(true, sql), run(false, sql)]).toEqual([postgres, mysql]);
});
