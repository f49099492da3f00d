import { isDecimal } from './operators.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { query, type Login } from './client.ts';
import { statementsOf } from './cursor.ts';
import { pgDump, withoutCopies } from './dump.ts';
import type { Cell, Row } from './expression.ts';

interface Options extends Login {
  readonly commands: readonly string[];
  readonly file: string | undefined;
  readonly tuplesOnly: boolean;
  readonly aligned: boolean;
}

const LONG: Readonly<Record<string, string>> = {
  '--command': '-c',
  '--dbname': '-d',
  '--file': '-f',
  '--host': '-h',
  '--no-align': '-A',
  '--port': '-p',
  '--quiet': '-q',
  '--tuples-only': '-t',
  '--username': '-U',
};

function readOptions(task: Task, argv: readonly string[] = task.argv): Options {
  const values = new Map<string, string>();
  const commands: string[] = [];
  const operands: string[] = [];
  const words = argv.slice(1).flatMap((word) => {
    const [, name = '', value] = /^(--[\w-]+)(?:=([\s\S]*))?$/.exec(word) ?? [];
    const short = LONG[name];
    return short === undefined ? [word] : value === undefined ? [short] : [short, value];
  });
  for (let i = 0; i < words.length; i++) {
    const letters = /^-(\w+)/.exec(words[i] ?? '')?.[1];
    if (letters === undefined) operands.push(words[i] ?? '');
    else
      for (const letter of letters)
        if (letter === 'c') commands.push(words[++i] ?? '');
        else values.set(letter, 'dfhpUvPF'.includes(letter) ? (words[++i] ?? '') : '');
  }
  // postgresql://user:password@host:port/database
  const target = values.get('d') ?? operands[0] ?? '';
  const [, urlUser, urlPassword, urlHost, urlPort, urlDatabase] =
    /^postgres(?:ql)?:\/\/(?:([^:@]+)(?::([^@]*))?@)?([^:/]+)(?::(\d+))?(?:\/([^?]*))?/.exec(target) ?? [];
  const user =
    urlUser ??
    values.get('U') ??
    operands[1] ??
    task.vars.get('PGUSER') ??
    (task.fs.user.uid === 0 ? 'root' : 'postgres');
  return {
    host: urlHost ?? values.get('h') ?? task.vars.get('PGHOST') ?? 'localhost',
    port: urlPort ?? values.get('p') ?? task.vars.get('PGPORT') ?? '5432',
    user,
    password: urlPassword ?? task.vars.get('PGPASSWORD') ?? '',
    database: (urlHost === undefined ? target : urlDatabase) || (task.vars.get('PGDATABASE') ?? user),
    commands,
    file: values.get('f'),
    tuplesOnly: values.has('t'),
    aligned: !values.has('A'),
  };
}

function shown(cell: Cell): string {
  return cell === null ? '' : String(cell);
}

function centred(text: string, width: number): string {
  const left = Math.floor((width - text.length) / 2);
  return `${' '.repeat(left)}${text}`.padEnd(width);
}

function table(columns: readonly string[], rows: readonly Row[], options: Options, title = ''): string {
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`;
  if (!options.aligned)
    return (
      [...(options.tuplesOnly ? [] : [columns]), ...rows].map((row) => `${row.map(shown).join('|')}\n`).join('') +
      (options.tuplesOnly ? '' : count)
    );
  const widths = columns.map((name, i) => Math.max(name.length, ...rows.map((row) => shown(row[i] ?? null).length)));
  const line = (row: Row): string =>
    ` ${widths
      .map((width, i) => {
        const cell = row[i] ?? null;
        if (typeof cell === 'number' || isDecimal(cell)) return String(cell).padStart(width);
        return i === widths.length - 1 ? shown(cell) : shown(cell).padEnd(width);
      })
      .join(' | ')}\n`;
  const body = rows.map(line).join('');
  const end = title.startsWith('Table') || title === 'List of roles' ? '' : count;
  if (options.tuplesOnly) return `${body}\n`;
  const head = ` ${columns.map((name, i) => centred(name, widths[i] ?? 0)).join(' | ')} \n`;
  const rule = `${widths.map((width) => '-'.repeat(width + 2)).join('+')}\n`;
  return `${title === '' ? '' : `${centred(title, rule.length - 1).trimEnd()}\n`}${head}${rule}${body}${end}\n`;
}

async function report(task: Task, login: Login, answer: Awaited<ReturnType<typeof query>>): Promise<number> {
  if ('failure' in answer) {
    const { host, port } = login;
    const place =
      host === 'localhost'
        ? `connection to server on socket "/var/run/postgresql/.s.PGSQL.${port}" failed: No such file or directory\n\tIs the server running locally and accepting connections on that socket?`
        : answer.failure === 'unknown host'
          ? `could not translate host name "${host}" to address: ${answer.text}`
          : `connection to server at "${host}" (${answer.ip}), port ${port} failed: ${answer.text}\n\tIs the server running on that host and accepting TCP/IP connections?`;
    await task.printError(`psql: error: ${place}\n`);
    return 2;
  }
  if (!('error' in answer)) return 0;
  const { code, text } = answer.error;
  const place = login.host === 'localhost' ? 'on socket "/var/run/postgresql/.s.PGSQL.5432"' : `at "${login.host}"`;
  await task.printError(
    code === 'FATAL' ? `psql: error: connection to server ${place} failed: FATAL:  ${text}\n` : `ERROR:  ${text}\n`,
  );
  return code === 'FATAL' ? 2 : 1;
}

const SUPERUSER = 'Superuser, Create role, Create DB, Replication, Bypass RLS';

/** The standard's names of types. */
export const typeName = (type: string): string =>
  type
    .replace(/^(?:int|int4|serial)\b/, 'integer')
    .replace(/^(?:bigserial|int8)\b/, 'bigint')
    .replace(/^varchar\b/, 'character varying')
    .replace(/^bool\b/, 'boolean')
    .replace(/^timestamptz\b/, 'timestamp with time zone')
    .replace(/^timestamp$/, 'timestamp without time zone');

export const pgDumpClient = pgDump(readOptions, typeName);

export const psql: Command = async (task) => {
  const options = readOptions(task);
  let login: Login = options;
  let left = false;

  const show = async (sql: string, title = '', more: (row: Row) => Row = (row) => row, names?: readonly string[]) => {
    const answer = await query(task, login, sql);
    if (!('result' in answer)) return report(task, login, answer);
    const { columns, rows = [], tag } = answer.result;
    if (columns === undefined) await task.print(`${tag}\n`);
    else if (tag.startsWith('INSERT')) await task.print(`${table(columns, rows, options)}${tag}\n`);
    else if (title !== '' && rows.length === 0) await task.printError('Did not find any relations.\n');
    else await task.print(table(names ?? columns, rows.map(more), options, title));
    return 0;
  };
  const relations = (): Promise<number> =>
    show('SHOW TABLES', 'List of relations', ([name = '']) => ['public', name, 'table', login.user], [
      'Schema',
      'Name',
      'Type',
      'Owner',
    ]);
  const describeTable = (name: string): Promise<number> =>
    show(
      `DESCRIBE ${name}`,
      `Table "public.${name}"`,
      ([column = '', type = '', optional, , initial]) => [
        column,
        typeName(String(type)),
        '',
        optional === 'NO' ? 'not null' : '',
        String(type).includes('serial') ? `nextval('${name}_${column}_seq'::regclass)` : (initial ?? ''),
      ],
      ['Column', 'Type', 'Collation', 'Nullable', 'Default'],
    );
  const meta = async ([command = '', argument = '']: readonly string[]): Promise<number> => {
    switch (command) {
      case '\\q':
        left = true;
        return 0;
      case '\\conninfo':
        await task.print(
          `You are connected to database "${login.database}" as user "${login.user}" ${login.host === 'localhost' ? 'via socket in "/var/run/postgresql"' : `on host "${login.host}"`} at port "${login.port}".\n`,
        );
        return 0;
      case '\\dn':
        await task.print(table(['Name', 'Owner'], [['public', 'pg_database_owner']], options, 'List of schemas'));
        return 0;
      case '\\du':
      case '\\dg':
        return show('SHOW USERS', 'List of roles', ([name = '']) => [name, name === login.user ? SUPERUSER : ''], [
          'Role name',
          'Attributes',
        ]);
      case '\\timing':
      case '\\x':
        await task.printError(`Kubarium does not simulate ${command}\n`);
        return 1;
      case '\\d':
      case '\\d+':
        return argument === '' ? relations() : describeTable(argument);
      case '\\dt':
      case '\\dt+':
        return relations();
      case '\\l':
      case '\\l+':
      case '\\list':
        return show(
          'SHOW DATABASES',
          'List of databases',
          ([name = '']) => [name, login.user, 'UTF8', 'en_US.utf8', 'en_US.utf8'],
          ['Name', 'Owner', 'Encoding', 'Collate', 'Ctype'],
        );
      case '\\c':
      case '\\connect': {
        const next = { ...login, database: argument };
        const code = await report(task, next, await query(task, next, ''));
        if (code !== 0) return code;
        login = next;
        await task.print(`You are now connected to database "${argument}" as user "${login.user}".\n`);
        return 0;
      }
      default:
        await task.printError(`invalid command ${command}\nTry \\? for help.\n`);
        return 1;
    }
  };
  /** A script has statements, and lines with commands such as `\c shop`. */
  const run = async (text: string): Promise<number> => {
    let code = 0;
    for (const part of withoutCopies(text).split(/^(\s*\\.*)$/m))
      if (part.trim().startsWith('\\')) code = (await meta(part.trim().replace(/;$/, '').split(/\s+/))) || code;
      else for (const sql of statementsOf(part)) code = (await show(sql)) || code;
    return code;
  };

  const first = await report(task, login, await query(task, login, ''));
  if (first !== 0) return first;
  const scripts =
    options.file === undefined ? options.commands : [...options.commands, task.fs.read(task.path(options.file))];
  if (scripts.length > 0) {
    let code = 0;
    for (const script of scripts) code = (await run(script)) || code;
    return code;
  }
  if (task.tty) await task.print(`psql (${task.context.version ?? ''})\nType "help" for help.\n\n`);
  let pending = '';
  while (!left) {
    if (task.tty) await task.print(`${login.database}${pending === '' ? '=' : '-'}# `);
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*(?:exit|quit)\s*$/.test(line)) break;
    pending += line;
    if (!task.tty || !/;\s*$|^\s*\\|^\s*$/.test(pending)) continue;
    await run(pending);
    pending = '';
  }
  if (pending !== '') await run(pending);
  return 0;
};

/** `createdb NAME` and `dropdb NAME` */
export const changeDatabases =
  (verb: 'CREATE' | 'DROP'): Command =>
  async (task) => {
    const login = readOptions(task);
    const answer = await query(task, { ...login, database: 'postgres' }, `${verb} DATABASE "${login.database}"`);
    if ('result' in answer) return 0;
    const reason = 'error' in answer ? answer.error.text : answer.text;
    await task.printError(
      `${task.name}: error: database ${verb === 'DROP' ? 'removal' : 'creation'} failed: ERROR:  ${reason}\n`,
    );
    return 1;
  };

export const pgIsReady: Command = async (task) => {
  const login = readOptions(task);
  const answer = await query(task, login, '');
  const place = login.host === 'localhost' ? '/var/run/postgresql' : login.host;
  const ready = !('failure' in answer);
  await task.print(`${place}:${login.port} - ${ready ? 'accepting connections' : 'no response'}\n`);
  return ready ? 0 : 2;
};
