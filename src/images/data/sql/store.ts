import type { Row } from './expression.ts';
import type { Table } from './table.ts';

export interface User {
  password: string;
  /** Databases with all rights. `*` means every one. */
  granted: readonly string[];
  /** The clients that may log in to MySQL: `%` for all, `localhost`, an address or a pattern. */
  hosts: readonly string[];
  /** The hosts that have another password. */
  passwords?: ReadonlyMap<string, string>;
}

export type Tables = Map<string, Table>;

/** All data of a database server. */
export interface Store {
  readonly databases: Map<string, Tables>;
  readonly users: Map<string, User>;
  /** Double quotes mean a name, as in the SQL standard. In MySQL they mean a text. */
  readonly standard: boolean;
  /** `shop.items` names a database. In PostgreSQL it names a schema. */
  readonly namesDatabases: boolean;
  /** Objects of which Kubarium keeps only kind and name: `VIEW totals`, `SCHEMA shop`. */
  declared?: readonly string[];
}

export interface Session {
  readonly now: number;
  readonly version: string;
  readonly user: string;
  readonly database: string;
  /** The value of `@@name`. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The client has turned the checks of foreign keys off. */
  readonly unchecked?: boolean;
  /** A repeated INSERT uses the numbers of its first run. */
  readonly firstNumber?: number | undefined;
}

export interface Result {
  /** As PostgreSQL names a finished statement: `INSERT 0 1`. */
  readonly tag: string;
  /** Number of changed rows. Present if the statement changed data or the schema. */
  readonly changed?: number;
  readonly columns?: readonly string[];
  readonly rows?: readonly Row[];
  readonly warnings?: readonly string[];
  readonly firstNumber?: number;
}
