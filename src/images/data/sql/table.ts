import { SqlError } from './cursor.ts';
import type { Cell, Row } from './expression.ts';
import type { Typed } from './types.ts';

export interface Column extends Typed {
  /** Takes the next number if a row has no value. */
  readonly counts: boolean;
  readonly required: boolean;
  readonly initial: Cell;
  /** A default that differs between rows. */
  readonly computed?: 'CURRENT_TIMESTAMP' | 'CURRENT_DATE' | 'gen_random_uuid()' | undefined;
}

export interface ForeignKey {
  readonly kind: 'FOREIGN KEY';
  readonly name: string;
  readonly columns: readonly string[];
  readonly parent: string;
  readonly targets: readonly string[];
  readonly onDelete: string;
  readonly onUpdate: string;
}

/** An `INDEX` has only a name. It changes no answer. */
export type Constraint =
  | { readonly kind: 'PRIMARY KEY' | 'UNIQUE' | 'INDEX'; readonly name: string; readonly columns: readonly string[] }
  | { readonly kind: 'CHECK'; readonly name: string; readonly columns: readonly string[]; readonly text: string }
  | ForeignKey;

export interface Table {
  name: string;
  readonly schema?: string | undefined;
  columns: readonly Column[];
  constraints: readonly Constraint[];
  rows: readonly Row[];
  /** All transactions share this object, so a rollback gives no number back. */
  counter: { next: number };
}

export const emptyTable = (name: string): Table => ({
  name,
  columns: [],
  constraints: [],
  rows: [],
  counter: { next: 1 },
});

export const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

export function columnOf(table: Table | undefined, name: string): number {
  const index = table?.columns.findIndex((column) => isSame(column.name, name)) ?? -1;
  if (index < 0) throw new SqlError('no column', name);
  return index;
}

export const primaryKeyOf = ({ constraints }: Table): readonly string[] =>
  constraints.find(({ kind }) => kind === 'PRIMARY KEY')?.columns ?? [];

/** A constraint as SQL. */
export function definitionOf(constraint: Constraint, standard: boolean): string {
  if (constraint.kind === 'CHECK') return `CHECK (${constraint.text})`;
  const quoted = (name: string): string => (standard ? name : `\`${name}\``);
  const listed = (names: readonly string[]): string => (names.length === 0 ? '' : ` (${names.map(quoted).join(', ')})`);
  const start = constraint.kind + listed(constraint.columns);
  if (constraint.kind !== 'FOREIGN KEY') return start;
  const { parent, targets, onDelete, onUpdate } = constraint;
  const actions = ` ON DELETE ${onDelete} ON UPDATE ${onUpdate}`.replace(/ ON \w+ NO ACTION/g, '');
  return `${start} REFERENCES ${quoted(parent)}${listed(targets)}${actions}`;
}
