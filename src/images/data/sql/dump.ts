import { formatTime } from '../../../lib/time.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { query, type Login } from './client.ts';
import type { Cell, Row } from './expression.ts';
import { isDecimal } from './operators.ts';

/** Writes a database as a script that the same database's client can run again. */

interface Described {
  readonly name: string;
  /** Field, type, null, key, default, extra. */
  readonly columns: readonly Row[];
  /** Table, name, kind, definition. */
  readonly constraints: readonly Row[];
  readonly rows: readonly Row[];
}

/** The database's tables, or only those that `names` lists. Throws the server's refusal. */
async function tablesOf(task: Task, login: Login, names: readonly string[]): Promise<readonly Described[]> {
  const ask = async (sql: string): Promise<readonly Row[]> => {
    const answer = await query(task, login, sql);
    if ('result' in answer) return answer.result.rows ?? [];
    throw new DumpError('error' in answer ? answer.error.text : answer.text);
  };
  const all = (await ask('SHOW TABLES')).map(([name]) => String(name));
  const tables: Described[] = [];
  for (const name of names.length === 0 ? all : names)
    tables.push({
      name,
      columns: await ask(`DESCRIBE ${name}`),
      constraints: await ask(`SHOW CONSTRAINTS FROM ${name}`),
      rows: await ask(`SELECT * FROM ${name}`),
    });
  return tables;
}

class DumpError extends Error {
  override readonly name = 'DumpError';
}

const mysqlText = (cell: Cell): string =>
  cell === null
    ? 'NULL'
    : typeof cell === 'number' || isDecimal(cell)
      ? String(cell)
      : `'${cell.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;

const isComputed = (initial: Cell): boolean =>
  /^(?:CURRENT_(?:TIMESTAMP|DATE)|gen_random_uuid\(\))$/.test(String(initial));
const isForeign = ([, , kind]: Row): boolean => kind === 'FOREIGN KEY';

const heading = (text: string): string => `--\n-- ${text}\n--\n\n`;

/** Models mysqldump's output without its settings for old clients. */
function mysqlTable({ name, columns, constraints, rows }: Described): string {
  const lines = columns.map(([field, type, optional, , initial = null, extra]) => {
    const value = isComputed(initial) ? initial : mysqlText(initial);
    const counts = extra === 'auto_increment';
    return `  \`${field}\` ${type}${optional === 'NO' ? ' NOT NULL' : ''}${counts ? ' AUTO_INCREMENT' : optional === 'NO' && initial === null ? '' : ` DEFAULT ${value}`}`;
  });
  for (const [, key, kind, text] of constraints)
    if (kind === 'UNIQUE') lines.push(`  UNIQUE KEY \`${key}\`${String(text).slice(kind.length)}`);
    else lines.push(kind === 'PRIMARY KEY' ? `  ${text}` : `  CONSTRAINT \`${key}\` ${text}`);
  const values = rows.map((row) => `(${row.map(mysqlText).join(',')})`).join(',');
  return `${heading(`Table structure for table \`${name}\``)}DROP TABLE IF EXISTS \`${name}\`;
CREATE TABLE \`${name}\` (
${lines.join(',\n')}
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;

${heading(`Dumping data for table \`${name}\``)}LOCK TABLES \`${name}\` WRITE;
${values === '' ? '' : `INSERT INTO \`${name}\` VALUES ${values};\n`}UNLOCK TABLES;

`;
}

/** `mysqldump [--databases] DATABASE [TABLE …]` */
export const mysqldump =
  (readOptions: (task: Task) => Promise<Login & { readonly operands: readonly string[] }>): Command =>
  async (task) => {
    const login = await readOptions(task);
    const has = (...options: readonly string[]): boolean => options.some((option) => task.argv.includes(option));
    const every = has('--all-databases', '-A');
    const databases = every
      ? ((await databasesOf(task, login)) ?? [])
      : has('--databases', '-B')
        ? login.operands
        : login.operands.slice(0, 1);
    if (databases.length === 0) {
      await task.printError(`Usage: ${task.name} [OPTIONS] database [tables]\n`);
      return 1;
    }
    const whole = every || has('--databases', '-B');
    const version = task.context.version ?? '';
    for (const database of databases) {
      try {
        const tables = await tablesOf(task, { ...login, database }, whole ? [] : login.operands.slice(1));
        const checks = (value: number): string =>
          tables.some(({ constraints }) => constraints.some(isForeign))
            ? `/*!40014 SET FOREIGN_KEY_CHECKS=${value} */;\n\n`
            : '';
        const use = `CREATE DATABASE IF NOT EXISTS \`${database}\`;\n\nUSE \`${database}\`;\n\n`;
        await task.print(
          `-- MySQL dump 10.13  Distrib ${version}, for Linux (x86_64)\n--\n-- Host: ${login.host}    Database: ${database}\n-- ------------------------------------------------------\n-- Server version\t${version}\n\n${whole ? use : ''}${checks(0)}${tables.map(mysqlTable).join('')}${checks(1)}`,
        );
      } catch (error) {
        if (!(error instanceof DumpError)) throw error;
        await task.printError(`${task.name}: Got error: ${error.message} when trying to connect\n`);
        return 2;
      }
    }
    await task.print(`-- Dump completed on ${formatTime(task.env.now()).slice(0, 19).replace('T', ' ')}\n`);
    return 0;
  };

const OWN = ['information_schema', 'mysql', 'performance_schema', 'sys'];

async function databasesOf(task: Task, login: Login): Promise<readonly string[] | undefined> {
  const answer = await query(task, login, 'SHOW DATABASES');
  if (!('result' in answer)) return undefined;
  return (answer.result.rows ?? []).map(([name]) => String(name)).filter((name) => !OWN.includes(name));
}

const copied = (cell: Cell): string =>
  cell === null ? '\\N' : String(cell).replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n');

/** Models pg_dump's plain format. */
function postgresTable(
  { name, columns, constraints, rows }: Described,
  owner: string,
  typeName: (type: string) => string,
): string {
  const lines = columns.map(([field, type, optional, , initial = null, extra]) => {
    const counts = extra === 'auto_increment';
    const value = counts
      ? ` DEFAULT nextval('public.${name}_${field}_seq'::regclass)`
      : initial === null
        ? ''
        : ` DEFAULT ${typeof initial === 'number' || isComputed(initial) ? initial : `'${initial.replaceAll("'", "''")}'`}`;
    return `    ${field} ${typeName(String(type))}${value}${optional === 'NO' ? ' NOT NULL' : ''}`;
  });
  for (const [, key, , text] of constraints.filter((one) => !isForeign(one)))
    lines.push(`    CONSTRAINT ${key} ${text}`);
  const about = (kind: string): string => heading(`Name: ${name}; Type: ${kind}; Schema: public; Owner: ${owner}`);
  const data = rows.map((row) => `${row.map(copied).join('\t')}\n`).join('');
  return `${about('TABLE')}CREATE TABLE public.${name} (
${lines.join(',\n')}
);


ALTER TABLE public.${name} OWNER TO ${owner};

${about('TABLE DATA')}COPY public.${name} (${columns.map(([field]) => field).join(', ')}) FROM stdin;
${data}\\.


`;
}

/** `pg_dump [-t TABLE] [-f FILE] DATABASE` */
export const pgDump =
  (readOptions: (task: Task, argv: readonly string[]) => Login, typeName: (type: string) => string): Command =>
  async (task) => {
    const argv = task.argv.flatMap((word) => /^(--[\w-]+)=([\s\S]*)$/.exec(word)?.slice(1) ?? [word]);
    /** psql has other options with these letters. */
    const option = (short: string, long: string): string | undefined => {
      const at = argv.findIndex((word) => word === short || word === long);
      return at < 0 ? undefined : argv.splice(at, 2)[1];
    };
    const [only, file] = [option('-t', '--table'), option('-f', '--file')];
    const login = readOptions(task, argv);
    try {
      const tables = await tablesOf(task, login, only === undefined ? [] : [only]);
      const version = task.context.version ?? '';
      const keys = tables
        .flatMap(({ constraints }) => constraints.filter(isForeign))
        .map(([table, name, , key]) => `ALTER TABLE ONLY public.${table}\n    ADD CONSTRAINT ${name} ${key};\n\n\n`);
      const text = `${heading('PostgreSQL database dump')}-- Dumped from database version ${version}\n-- Dumped by pg_dump version ${version}\n\nSET statement_timeout = 0;\nSET client_encoding = 'UTF8';\nSET standard_conforming_strings = on;\n\n${tables.map((table) => postgresTable(table, login.user, typeName)).join('')}${keys.join('')}${heading('PostgreSQL database dump complete')}`;
      if (file === undefined) await task.print(text);
      else task.fs.write(task.path(file), text);
      return 0;
    } catch (error) {
      if (!(error instanceof DumpError)) throw error;
      await task.printError(`pg_dump: error: connection to server failed: FATAL:  ${error.message}\n`);
      return 1;
    }
  };

/** The rows that follow `COPY table (columns) FROM stdin;` in a script, as INSERT statements. */
export const withoutCopies = (script: string): string =>
  script.replace(
    /^COPY (\S+) \(([^)]*)\) FROM stdin;\n([\s\S]*?)^\\\.$/gim,
    (_, table: string, columns: string, data: string) => {
      const rows = data.split('\n').filter((line) => line !== '');
      const value = (cell: string): string =>
        cell === '\\N'
          ? 'NULL'
          : /^-?(?:0|[1-9]\d{0,14})$/.test(cell)
            ? cell
            : `'${cell.replaceAll("'", "''").replace(/\\([\\tn])/g, (_, char: string) => ({ t: '\t', n: '\n' })[char] ?? '\\')}'`;
      return rows.length === 0
        ? ''
        : `INSERT INTO ${table} (${columns}) VALUES ${rows.map((row) => `(${row.split('\t').map(value).join(', ')})`).join(', ')};`;
    },
  );
