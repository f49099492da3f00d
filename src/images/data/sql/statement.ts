import { Cursor, SqlError } from './cursor.ts';
import type { Scope } from './expression.ts';
import type { Result, Session, Store, Tables } from './store.ts';
import { columnOf, isSame, type Table } from './table.ts';

const MAX_QUOTED_LENGTH = 80;

export function ignoredText(what: string): string {
  const line = what.replace(/\s+/g, ' ');
  return `Kubarium does not simulate ${line.slice(0, MAX_QUOTED_LENGTH)}${line.length > MAX_QUOTED_LENGTH ? '…' : ''} and ignores it`;
}

/** Statements by their first words. */
export type Statements = Readonly<Record<string, (statement: Statement) => Result>>;

/** One statement during its execution. */
export class Statement {
  readonly cursor: Cursor;
  readonly store: Store;
  readonly warnings: string[] = [];
  session: Session;
  /** The schema in the last name of a table. */
  schema: string | undefined;

  constructor(store: Store, session: Session, text: string) {
    this.cursor = new Cursor(text, store.standard);
    this.store = store;
    this.session = session;
  }

  get tables(): Tables {
    const { database } = this.session;
    if (database === '') throw new SqlError('no database selected');
    const found = this.store.databases.get(database);
    if (found === undefined) throw new SqlError('no database', database);
    return found;
  }

  /** Reads `table` or `database.table`. */
  tableName(): string {
    let name = this.cursor.name();
    for (; this.cursor.accepts('.'); name = this.cursor.name()) this.use(name);
    return name;
  }

  use(qualifier: string | undefined): void {
    if (qualifier === undefined || qualifier === 'public') return;
    if (this.knows('SCHEMA', qualifier)) this.schema = qualifier;
    else if (this.store.namesDatabases) this.session = { ...this.session, database: qualifier };
    else if (/^(?:pg_|information_schema)/i.test(qualifier))
      throw new SqlError('not simulated', `the schema ${qualifier}`);
    else if (qualifier !== this.session.database) this.schema = qualifier;
  }

  knows(kind: string, name: string): boolean {
    return this.store.declared?.some((one) => isSame(one, `${kind} ${name}`)) === true;
  }

  find(name: string): Table | undefined {
    const { tables, store } = this;
    if (this.schema !== undefined && !this.knows('SCHEMA', this.schema)) return undefined;
    return tables.get(name) ?? [...tables.values()].find((table) => store.standard && isSame(table.name, name));
  }

  tableOf(name: string): Table {
    const table = this.find(name);
    if (table !== undefined) return table;
    if (this.knows('VIEW', name)) throw new SqlError('not simulated', 'views');
    throw new SqlError('no table', name, this.session.database);
  }

  /** Warns of a clause without effect, unless it is empty. */
  ignore(what: string): void {
    if (what !== '') this.warnings.push(ignoredText(what));
  }

  unenforced(what: string): void {
    this.warnings.push(`Kubarium does not enforce ${what.replace(/\s+/g, ' ')}`);
  }

  scope(table?: Table): Scope {
    return {
      standard: this.store.standard,
      dialect: !this.store.standard ? 'mysql' : this.store.namesDatabases ? 'cockroach' : 'postgres',
      ...this.session,
      typeOf: (column) => table?.columns[column]?.type ?? '',
      column: (name) => columnOf(table, name),
    };
  }
}
