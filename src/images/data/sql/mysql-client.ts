import { isDecimal } from './operators.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { query, type QueryReply, type Login } from './client.ts';
import { isComplete, statementsOf } from './script.ts';
import { mysqldump } from './dump.ts';
import type { Cell, Row } from './expression.ts';

interface Options extends Login {
  /** Statements of `-e`. */
  readonly script: string | undefined;
  readonly headings: boolean;
  readonly operands: readonly string[];
}

const LONG: Readonly<Record<string, string>> = {
  '--host': '-h',
  '--port': '-P',
  '--user': '-u',
  '--password': '-p',
  '--database': '-D',
  '--execute': '-e',
  '--skip-column-names': '-N',
};

/** Reads `-uroot -psecret -h host -e 'SQL' database`. A password follows `-p` without a space. */
async function readOptions(task: Task): Promise<Options> {
  const values = new Map<string, string>();
  const operands: string[] = [];
  const words = task.argv.slice(1).map((word) => {
    const [, name = '', value] = /^(--[\w-]+)(?:=([\s\S]*))?$/.exec(word) ?? [];
    const short = LONG[name];
    return short === undefined ? word : `${short}${value ?? ''}`;
  });
  for (let i = 0; i < words.length; i++) {
    const [, letter, value = ''] = /^-([a-zA-Z])([\s\S]*)$/.exec(words[i] ?? '') ?? [];
    if (letter === undefined) {
      if (words[i]?.startsWith('-') === false) operands.push(words[i] ?? '');
    } else if (value === '' && 'hPuDe'.includes(letter)) values.set(letter, words[++i] ?? '');
    else values.set(letter, value);
    // Options without a value can share a word with the next one, as in `-Nse`.
    if (value !== '' && /^[ABNfrstv]$/.test(letter ?? '')) words.splice(i + 1, 0, `-${value}`);
  }
  let password = values.get('p') ?? task.vars.get('MYSQL_PWD') ?? '';
  if (values.get('p') === '') {
    await task.print('Enter password: ');
    password = (await task.wait(task.stdin.readLine()))?.trimEnd() ?? '';
    await task.print('\n');
  } else if (values.has('p'))
    await task.printError(`${task.name}: [Warning] Using a password on the command line interface can be insecure.\n`);
  return {
    host: values.get('h') ?? 'localhost',
    port: values.get('P') ?? '3306',
    user: values.get('u') ?? 'root',
    password,
    database: values.get('D') ?? '',
    script: values.get('e'),
    headings: !values.has('N'),
    operands,
  };
}

const shown = (cell: Cell): string => (cell === null ? 'NULL' : String(cell));

/** A result with borders, as in a terminal. */
function table(columns: readonly string[], rows: readonly Row[]): string {
  const widths = columns.map((name, i) => Math.max(name.length, ...rows.map((row) => shown(row[i] ?? null).length)));
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (cells: readonly Cell[]): string =>
    `|${widths
      .map((width, i) => {
        const cell = cells[i] ?? null;
        return ` ${typeof cell === 'number' || isDecimal(cell) ? String(cell).padStart(width) : shown(cell).padEnd(width)} `;
      })
      .join('|')}|\n`;
  return `${border}${line(columns)}${border}${rows.map(line).join('')}${border}`;
}

/** A result of `\\G`: each column has its own line. */
function vertical(columns: readonly string[], rows: readonly Row[]): string {
  const width = Math.max(...columns.map((name) => name.length));
  const stars = '*'.repeat(27);
  return rows
    .map((row, i) => {
      const lines = columns.map((name, at) => `${name.padStart(width)}: ${shown(row[at] ?? null)}\n`);
      return `${stars} ${i + 1}. row ${stars}\n${lines.join('')}`;
    })
    .join('');
}

/** Why there is no connection, as both clients say it. */
function connectionError({ host, port }: Login, answer: QueryReply): string | undefined {
  if (!('failure' in answer)) return undefined;
  if (answer.failure === 'unknown host') return `2005 (HY000): Unknown MySQL server host '${host}' (${answer.errno})`;
  if (host === 'localhost')
    return "2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)";
  return `2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${answer.errno})`;
}

export const mysqlClient: Command = async (task) => {
  const options = await readOptions(task);
  let login: Login = { ...options, link: {}, database: options.operands[0] ?? options.database };
  const plural = (count: number): string => `${count} row${count === 1 ? '' : 's'}`;

  /** Runs one statement. Returns whether it succeeded. */
  const run = async (text: string, interactive: boolean): Promise<boolean> => {
    const sql = text.replace(/\\G\s*$/, '');
    const next = /^(?:use\s+|\\u\s+)`?([\w-]+)`?$/i.exec(sql)?.[1];
    const target = next === undefined ? login : { ...login, database: next };
    const answer = await query(task, target, next === undefined ? sql : '');
    const lost = connectionError(target, answer);
    if (lost !== undefined || !('result' in answer)) {
      const place = interactive || sql === '' ? '' : ' at line 1';
      const text = 'error' in answer ? `${answer.error.code}${place}: ${answer.error.text}` : lost;
      await task.printError(`ERROR ${text}\n`);
      return false;
    }
    login = target;
    if (next !== undefined) {
      if (interactive) await task.print('Database changed\n');
      return true;
    }
    const { columns, rows = [], changed = 0 } = answer.result;
    if (columns === undefined) {
      if (interactive) await task.print(`Query OK, ${plural(changed)} affected (0.00 sec)\n\n`);
    } else if (interactive || task.isInteractive || sql !== text) {
      if (rows.length > 0) await task.print((sql === text ? table : vertical)(columns, rows));
      if (interactive)
        await task.print(`${rows.length === 0 ? 'Empty set' : `${plural(rows.length)} in set`} (0.00 sec)\n\n`);
    } else if (rows.length > 0)
      for (const row of options.headings ? [columns, ...rows] : rows)
        await task.print(`${row.map(shown).join('\t')}\n`);
    return true;
  };

  if (options.script !== undefined) {
    for (const sql of statementsOf(options.script)) if (!(await run(sql, false))) return 1;
    return 0;
  }
  if (!(await run('', false))) return 1;
  if (task.isInteractive)
    await task.print(
      "Welcome to the MySQL monitor.  Commands end with ; or \\g.\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n",
    );
  let pending = '';
  for (;;) {
    if (task.isInteractive) await task.print(pending === '' ? 'mysql> ' : '    -> ');
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*(?:exit|quit|\\q);?\s*$/i.test(line)) {
      if (task.isInteractive) await task.print('Bye\n');
      else for (const sql of statementsOf(pending)) if (!(await run(sql, false))) return 1;
      return 0;
    }
    pending += line;
    const ends = line.includes(';') && isComplete(pending);
    if (!ends && !/\\g\s*$/i.test(line) && !/^\s*(?:use|\\u)\s/i.test(pending)) continue;
    for (const sql of statementsOf(pending.replace(/\\g\s*$/, '')))
      if (!(await run(sql, task.isInteractive)) && !task.isInteractive) return 1;
    pending = '';
  }
};

export const mysqldumpClient = mysqldump(readOptions);

/** `mysqladmin ping|status|version`: the usual probe of a database pod. */
export const mysqladmin: Command = async (task) => {
  const login = await readOptions(task);
  const answer = await query(task, login, '');
  const lost = connectionError(login, answer);
  if (lost !== undefined) {
    const [code = '', ...text] = lost.replace(' (HY000)', '').split(': ');
    await task.printError(
      `${task.name}: connect to server at '${login.host}' failed\nerror: '${text.join(': ')}'\n${code === '2002' ? "Check that mysqld is running and that the socket: '/var/run/mysqld/mysqld.sock' exists!\n" : ''}`,
    );
    return 1;
  }
  const isPing = login.operands[0] === 'ping';
  if ('error' in answer) {
    await task.printError(`${task.name}: connect to server at '${login.host}' failed\nerror: '${answer.error.text}'\n`);
    // Even a refused login proves that the server is alive.
    return isPing ? 0 : 1;
  }
  await task.print(isPing ? 'mysqld is alive\n' : `Server version\t\t${task.context.version ?? ''}\n`);
  return 0;
};
