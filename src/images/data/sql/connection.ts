// The transaction and the settings of one client. A transaction works on its own snapshot, so only COMMIT changes the server's data.
import { LimitError } from '../../../lib/limits.ts';
import { Cursor, refused, SqlError } from './cursor.ts';
import { execute } from './engine.ts';
import { ignoredText } from './statement.ts';
import type { Result, Session, Store } from './store.ts';
import { isHarmlessSetting } from './without-effect.ts';

/** A statement that changed data. */
export interface Entry {
  readonly session: Session;
  readonly sql: string;
}

interface Transaction {
  /** The server's data from which the draft began. Undefined: the draft needs a new start. */
  base: Store['databases'] | undefined;
  draft: Store;
  readonly steps: { readonly entry: Entry; readonly outcome: string }[];
  readonly savepoints: { readonly name: string; readonly steps: number }[];
  failed: boolean;
}

const MAX_TRANSACTION_STATEMENTS = 100_000;
/** MySQL commits before these statements, and cannot undo them. */
const COMMITTING = ['ALTER', 'CREATE', 'DROP', 'FLUSH', 'GRANT', 'LOCK', 'REVOKE', 'TRUNCATE'];

const outcomeOf = ({ tag, rows }: Result): string => JSON.stringify([tag, rows]);

export class Connection {
  readonly #store: Store;
  readonly #committed: (entries: readonly Entry[]) => void;
  #transaction: Transaction | undefined;
  #autocommit = true;
  #unchecked = false;
  #locked = false;

  constructor(store: Store, committed: (entries: readonly Entry[]) => void) {
    this.#store = store;
    this.#committed = committed;
  }

  get inTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  /** Whether it differs from a new connection. */
  get hasState(): boolean {
    return this.inTransaction || !this.#autocommit || this.#unchecked;
  }

  /** Throws SqlError. In MySQL, a transaction continues after that. */
  run(session: Session, sql: string): Result {
    try {
      return this.#run(session, new Cursor(sql, this.#store.standard));
    } catch (error) {
      if (this.#transaction !== undefined && this.#store.standard) this.#transaction.failed = true;
      throw error;
    }
  }

  #run(session: Session, cursor: Cursor): Result {
    const { standard } = this.#store;
    const end = cursor.oneOf('COMMIT', 'ROLLBACK', ...(standard ? ['END', 'ABORT'] : []));
    if (end !== undefined) return this.#end(cursor, end === 'COMMIT' || end === 'END');
    if (this.#transaction?.failed === true)
      throw refused('current transaction is aborted, commands ignored until end of transaction block');
    const start = cursor.oneOf('BEGIN', 'START TRANSACTION');
    if (start !== undefined) return { tag: start, warnings: this.#start(cursor) };
    if (cursor.accepts('SET')) return { tag: 'SET', warnings: cursor.list(() => this.#set(cursor.until())).flat() };
    if (!standard && (COMMITTING.some((word) => cursor.sees(word)) || (this.#locked && cursor.sees('UNLOCK'))))
      this.#commit();
    else if (!this.#autocommit) this.#begin();
    if (cursor.sees('LOCK') || cursor.sees('UNLOCK')) this.#locked = cursor.sees('LOCK');
    if (cursor.accepts('SAVEPOINT')) {
      if (standard && !this.inTransaction) throw refused('SAVEPOINT can only be used in transaction blocks');
      this.#transaction?.savepoints.push({ name: cursor.name().toLowerCase(), steps: this.#transaction.steps.length });
      return { tag: 'SAVEPOINT' };
    }
    if (cursor.accepts('RELEASE')) return this.#leaveSavepoint(cursor, 'RELEASE');
    return this.#execute(this.#unchecked ? { ...session, unchecked: true } : session, cursor);
  }

  #execute(session: Session, cursor: Cursor): Result {
    const transaction = this.#transaction;
    if (transaction?.steps.length === MAX_TRANSACTION_STATEMENTS)
      throw new LimitError(`${MAX_TRANSACTION_STATEMENTS} changes in a transaction`);
    // Only PostgreSQL's queries see later commits of other clients.
    const keepsView = this.#store.namesDatabases && cursor.sees('SELECT') && transaction?.base !== undefined;
    if (transaction !== undefined && !keepsView) this.#catchUp(transaction);
    const { firstNumber, ...result } = execute(transaction?.draft ?? this.#store, session, cursor.text);
    if (result.changed === undefined) return result;
    const entry = { session: { ...session, firstNumber }, sql: cursor.text };
    if (transaction === undefined) this.#committed([entry]);
    else transaction.steps.push({ entry, outcome: outcomeOf(result) });
    return result;
  }

  #begin(): void {
    this.#transaction ??= { base: undefined, draft: this.#store, steps: [], savepoints: [], failed: false };
  }

  /** Returns warnings. */
  #start(cursor: Cursor): readonly string[] {
    cursor.oneOf('WORK', 'TRANSACTION');
    if (!/^(?:ISOLATION|READ|NOT|DEFERRABLE|WITH|PRIORITY|AS|)$/i.test(cursor.token.text)) throw cursor.problem();
    if (this.#store.standard && this.inTransaction) return ['there is already a transaction in progress'];
    this.#commit();
    this.#begin();
    return [cursor.rest()].filter(Boolean).map(ignoredText);
  }

  #end(cursor: Cursor, commits: boolean): Result {
    cursor.oneOf('WORK', 'TRANSACTION');
    if (!commits && cursor.accepts('TO')) return this.#leaveSavepoint(cursor, 'ROLLBACK');
    const chains = cursor.oneOf('AND CHAIN', 'AND NO CHAIN') === 'AND CHAIN';
    cursor.end();
    const warnings = this.#store.standard && !this.inTransaction ? ['there is no transaction in progress'] : [];
    const tag = commits && this.#transaction?.failed !== true ? 'COMMIT' : 'ROLLBACK';
    if (tag === 'ROLLBACK') this.#transaction = undefined;
    this.#commit();
    if (chains) this.#begin();
    return { tag, warnings };
  }

  #commit(): void {
    const transaction = this.#transaction;
    this.#transaction = undefined;
    if (transaction === undefined || transaction.steps.length === 0) return;
    this.#catchUp(transaction);
    Object.assign(this.#store, transaction.draft);
    this.#committed(transaction.steps.map(({ entry }) => entry));
  }

  /** Repeats the transaction on the server's present data. Rows have no locks, so it fails if a statement ends differently now. */
  #catchUp(transaction: Transaction): void {
    if (transaction.base === this.#store.databases) return;
    const draft = { ...this.#store };
    const isRepeated = transaction.steps.every(({ entry, outcome }) => {
      try {
        return outcomeOf(execute(draft, entry.session, entry.sql)) === outcome;
      } catch (error) {
        if (error instanceof SqlError) return false;
        throw error;
      }
    });
    if (!isRepeated) {
      transaction.failed = true;
      throw refused(
        'could not serialize access due to concurrent update. Kubarium does not simulate row locks',
        '1213 (40001)',
      );
    }
    [transaction.base, transaction.draft] = [this.#store.databases, draft];
  }

  #leaveSavepoint(cursor: Cursor, tag: 'RELEASE' | 'ROLLBACK'): Result {
    cursor.accepts('SAVEPOINT');
    const [name, transaction] = [cursor.name().toLowerCase(), this.#transaction];
    const savepoint = transaction?.savepoints.findLast((one) => one.name === name);
    if (transaction === undefined || savepoint === undefined)
      throw refused(
        `${this.#store.standard ? `savepoint "${name}"` : `SAVEPOINT ${name}`} does not exist`,
        '1305 (42000)',
      );
    transaction.savepoints.length = transaction.savepoints.indexOf(savepoint) + Number(tag === 'ROLLBACK');
    if (tag === 'ROLLBACK') {
      transaction.steps.length = savepoint.steps;
      [transaction.base, transaction.failed] = [undefined, false];
    }
    return { tag };
  }

  /** Obeys one assignment of SET. Returns warnings. */
  #set(assignment: string): readonly string[] {
    const [, name, value = ''] =
      /^(?:@@)?(?:(?:session|local)[\s.]+)?(\w+)\s*(?::?=|\sto\s)\s*['"]?(@?\w+)/.exec(assignment.toLowerCase()) ?? [];
    const isOff = /^(?:0|off|false|replica)$/.test(value);
    if (name === (this.#store.standard ? 'session_replication_role' : 'foreign_key_checks')) this.#unchecked = isOff;
    else if (name === 'autocommit' && !this.#store.standard) {
      if (!isOff && !this.#autocommit) this.#commit();
      this.#autocommit = !isOff;
    } else if (!isHarmlessSetting(assignment)) return [ignoredText(`SET ${assignment.split('=')[0]?.trim()}`)];
    return [];
  }
}
