// Enforces the constraints of tables.
import { deeper } from '../../../lib/limits.ts';
import { Cursor, SqlError } from './cursor.ts';
import { expressionReader, isTrue, type Row } from './expression.ts';
import type { Statement } from './statement.ts';
import { columnOf, primaryKeyOf, type Constraint, type ForeignKey, type Table } from './table.ts';
import { failedCheck, noParent, stillReferenced } from './violations.ts';

/** The new version of each changed row. Undefined: the row is deleted. */
type Changes = ReadonlyMap<Row, Row | undefined>;

function picker(table: Table, names: readonly string[]): (row: Row) => Row {
  const positions = names.map((name) => columnOf(table, name));
  return (row) => positions.map((at) => row[at] ?? null);
}

/** MySQL finds a parent in any case of letters. */
const referenceOf = ({ store }: Statement, cells: Row): string =>
  store.standard ? cells.join('\0') : cells.join('\0').toLowerCase();

/** Throws if one of these rows, which the table already has, violates a constraint. */
export function verify(
  statement: Statement,
  table: Table,
  rows: readonly Row[],
  constraints = table.constraints,
): void {
  const key = primaryKeyOf(table);
  for (const [i, { name, required }] of table.columns.entries())
    if ((required || key.includes(name)) && rows.some((row) => row[i] === null))
      throw new SqlError('null value', name, table.name);
  for (const constraint of rows.length === 0 ? [] : constraints)
    if (constraint.kind === 'CHECK') {
      const test = expressionReader(new Cursor(constraint.text, statement.store.standard), statement.scope(table))();
      const wrong = rows.find((row) => !isTrue(test.value([row]) ?? 1));
      if (wrong === undefined) continue;
      const hasOtherDate = table.columns.some(
        ({ name, type }, i) =>
          constraint.columns.includes(name) &&
          /^(?:date|timestamp)/.test(type) &&
          !/^(?:\d{4}-\d\d-\d\d|null)/.test(String(wrong[i])),
      );
      if (!hasOtherDate) throw failedCheck(statement, table, constraint.name, wrong);
      statement.unenforced(`${constraint.name} for dates without the form YYYY-MM-DD`);
    } else if (constraint.kind === 'FOREIGN KEY') verifyParents(statement, table, constraint, rows);
    else if (constraint.kind !== 'INDEX') {
      const twice = table.rows.find(repeats(table, constraint));
      if (twice === undefined) continue;
      const value = picker(table, constraint.columns)(twice).join(statement.store.standard ? ', ' : '-');
      throw new SqlError('duplicate key', value, `${table.name}.${constraint.columns.join(', ')}.${constraint.name}`);
    }
}

/** Returns a test that says if an earlier row had the same key. */
function repeats(table: Table, { columns }: Constraint): (row: Row) => boolean {
  const [pick, seen] = [picker(table, columns), new Set<string>()];
  return (row) => {
    const cells = pick(row);
    return !cells.includes(null) && seen.size === seen.add(cells.join('\0')).size;
  };
}

/** The new rows that repeat no key. With `columns`, only the key of these columns counts. */
export function withoutConflicts(table: Table, rows: readonly Row[], columns: readonly string[]): readonly Row[] {
  const keys = table.constraints
    .filter(
      (key) =>
        (key.kind === 'PRIMARY KEY' || key.kind === 'UNIQUE') && columns.every((name) => key.columns.includes(name)),
    )
    .map((key) => picker(table, key.columns));
  const keysOf = (row: Row): readonly string[] =>
    keys.flatMap((pick, i) => (pick(row).includes(null) ? [] : [i, ...pick(row)].join('\0')));
  const taken = new Set(table.rows.flatMap(keysOf));
  return rows.filter((row) => {
    const own = keysOf(row);
    if (own.some((key) => taken.has(key))) return false;
    for (const key of own) taken.add(key);
    return true;
  });
}

function verifyParents(statement: Statement, table: Table, key: ForeignKey, rows: readonly Row[]): void {
  if (statement.session.unchecked === true) return;
  const parent = statement.find(key.parent);
  const known = new Set(parent?.rows.map(picker(parent, key.targets)).map((cells) => referenceOf(statement, cells)));
  const orphan = rows
    .map(picker(table, key.columns))
    .find((cells) => !cells.includes(null) && !known.has(referenceOf(statement, cells)));
  if (orphan !== undefined) throw noParent(statement, table, key, orphan);
}

/** The foreign keys that point to a table. */
export function referencesTo({ tables }: Statement, { name }: Table): readonly (readonly [Table, ForeignKey])[] {
  return [...tables.values()].flatMap((child) =>
    child.constraints.flatMap((key) =>
      key.kind === 'FOREIGN KEY' && key.parent === name ? [[child, key] as const] : [],
    ),
  );
}

/** Updates or deletes rows, and then the rows that refer to them. */
export function change(statement: Statement, table: Table, changes: Changes): void {
  if (changes.size === 0) return;
  table.rows = table.rows.map((row) => (changes.has(row) ? changes.get(row) : row)).filter((row) => row !== undefined);
  for (const [child, key] of statement.session.unchecked === true ? [] : referencesTo(statement, table))
    deeper(() => change(statement, child, following(statement, child, key, changes)));
  const written = new Set(changes.values());
  const touched = table.constraints.filter(({ columns }) => {
    const pick = picker(table, columns);
    return [...changes].some(
      ([old, next]) => next !== undefined && JSON.stringify(pick(old)) !== JSON.stringify(pick(next)),
    );
  });
  verify(
    statement,
    table,
    table.rows.filter((row) => written.has(row)),
    touched,
  );
}

/** Applies ON DELETE and ON UPDATE of one foreign key. */
function following(statement: Statement, child: Table, key: ForeignKey, changes: Changes): Changes {
  const [target, own] = [picker(statement.tableOf(key.parent), key.targets), picker(child, key.columns)];
  const moved = new Map([...changes].map(([old, next]) => [referenceOf(statement, target(old)), next && target(next)]));
  const found = new Map<Row, Row | undefined>();
  for (const row of child.rows) {
    const reference = referenceOf(statement, own(row));
    const next = moved.get(reference);
    if (own(row).includes(null) || !moved.has(reference) || (next && referenceOf(statement, next)) === reference)
      continue;
    const action = next === undefined ? key.onDelete : key.onUpdate;
    if (action === 'NO ACTION' || action === 'RESTRICT') throw stillReferenced(statement, child, key, own(row));
    const cells = child.columns.map(({ name, initial }, i) => {
      const at = key.columns.indexOf(name);
      return (at < 0 ? row[i] : action === 'CASCADE' ? next?.[at] : action === 'SET DEFAULT' ? initial : null) ?? null;
    });
    found.set(row, action === 'CASCADE' && next === undefined ? undefined : cells);
  }
  return found;
}
