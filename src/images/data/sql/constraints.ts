// Reads constraints and adds them to tables. A constraint either holds or gives a warning.
import { Cursor, refused, SqlError } from './cursor.ts';
import { expressionReader, type Expression, type Scope } from './expression.ts';
import { verify } from './integrity.ts';
import type { Statement } from './statement.ts';
import { columnOf, definitionOf, isSame, primaryKeyOf, type Constraint, type Table } from './table.ts';
import { isKnownType } from './types.ts';

export const spelled = (table: Table, names: readonly string[]): readonly string[] =>
  names.map((name) => table.columns[columnOf(table, name)]?.name ?? name);

/** Undefined: Kubarium cannot evaluate the text. */
export function expressionOf(text: string, scope: Scope): Expression | undefined {
  const cursor = new Cursor(text, scope.standard === true);
  try {
    const expression = expressionReader(cursor, scope)();
    return cursor.token.kind === 'end' ? expression : undefined;
  } catch (error) {
    if (error instanceof SqlError) return undefined;
    throw error;
  }
}

/** The columns of an index. None: it has an expression, or it names another index. */
export function readKeyColumns(cursor: Cursor): readonly string[] {
  if (cursor.sees('USING', 'INDEX')) return [];
  if (cursor.accepts('USING')) cursor.name();
  const names = cursor.group(() => {
    const name = cursor.sees('(') ? '' : cursor.name();
    return /^(?:\(\d+\))?[\w\s]*$/.test(cursor.until()) ? name : '';
  });
  return names.includes('') ? [] : names;
}

/** Whether a constraint or an index follows, and no column. PostgreSQL allows columns with the names `key` and `index`. */
export function seesConstraint(statement: Statement): boolean {
  const { cursor, store } = statement;
  if (['CONSTRAINT', 'PRIMARY', 'UNIQUE', 'FOREIGN', 'CHECK'].some((word) => cursor.sees(word))) return true;
  if (!store.standard) return ['KEY', 'INDEX', 'FULLTEXT', 'SPATIAL'].some((word) => cursor.sees(word));
  return /^(?:EXCLUDE\s*(?:USING\b|\()|(?:(?:INVERTED\s+)?INDEX|FAMILY)\b\s*[\w"]*\s*\(\s*[a-z_"])/i.test(
    cursor.text.slice(cursor.token.at),
  );
}

/** Reads a constraint of a table, or of one `column`. An empty name means the default one. */
export function readConstraint(statement: Statement, column?: string): readonly Constraint[] {
  const { cursor } = statement;
  const from = cursor.token.at;
  let name =
    cursor.accepts('CONSTRAINT') && !['PRIMARY', 'UNIQUE', 'FOREIGN', 'CHECK'].some((word) => cursor.sees(word))
      ? cursor.name()
      : '';
  const readColumns = (): readonly string[] => {
    if (column !== undefined) return [column];
    const own = cursor.sees('(') || cursor.sees('USING') ? '' : cursor.name();
    name ||= own;
    return readKeyColumns(cursor);
  };
  let found: Constraint | undefined;
  if (cursor.accepts('CHECK'))
    found = { kind: 'CHECK', name, columns: [], text: cursor.group(() => cursor.until()).join() };
  else if (cursor.accepts('FOREIGN', 'KEY') || cursor.sees('REFERENCES'))
    found = readReference(statement, name, readColumns());
  else if (cursor.accepts('EXCLUDE')) cursor.until();
  else {
    const kind = cursor.accepts('PRIMARY') ? 'PRIMARY KEY' : cursor.accepts('UNIQUE') ? 'UNIQUE' : 'INDEX';
    // The name belongs to NOT NULL or DEFAULT.
    if (kind === 'INDEX' && column !== undefined) return [];
    while (
      cursor.oneOf('FULLTEXT', 'SPATIAL', 'INVERTED', 'FAMILY', 'KEY', 'INDEX', 'IF NOT EXISTS', 'NULLS DISTINCT')
    );
    if (cursor.accepts('NULLS', 'NOT', 'DISTINCT')) statement.unenforced('NULLS NOT DISTINCT');
    const columns = readColumns();
    if (kind === 'INDEX' || columns.length > 0) found = { kind, name, columns };
  }
  const end = cursor.token.at;
  while (
    cursor.oneOf(
      'NOT DEFERRABLE',
      'DEFERRABLE',
      'INITIALLY DEFERRED',
      'INITIALLY IMMEDIATE',
      'NOT ENFORCED',
      'ENFORCED',
      'NOT VALID',
    )
  );
  if (
    column === undefined &&
    /^(?:USING|WITH|WHERE|INCLUDE|STORING|COMMENT|(?:IN)?VISIBLE|KEY_BLOCK_SIZE|NO)$/i.test(cursor.token.text)
  )
    cursor.until();
  const isRelaxed = /(?<!NOT\s)DEFERR|NOT\s+(?:ENFORCED|VALID)|\bWHERE\b/i.test(cursor.since(end));
  if (found !== undefined && !isRelaxed) return [found];
  statement.unenforced(cursor.since(from));
  return [{ kind: 'INDEX', name, columns: [] }];
}

/** Undefined: the parent is in another database. */
function readReference(statement: Statement, name: string, columns: readonly string[]): Constraint | undefined {
  const { cursor, session } = statement;
  cursor.expect('REFERENCES');
  const parent = statement.tableName();
  const isNear = statement.session.database === session.database;
  statement.session = session;
  const targets = cursor.sees('(') ? cursor.group(() => cursor.name()) : [];
  if (cursor.oneOf('MATCH SIMPLE', 'MATCH FULL') === 'MATCH FULL' && columns.length > 1)
    statement.unenforced('MATCH FULL');
  const actions = { onDelete: 'NO ACTION', onUpdate: 'NO ACTION' };
  while (cursor.accepts('ON')) {
    const event = cursor.oneOf('DELETE', 'UPDATE');
    const action = cursor.oneOf('CASCADE', 'RESTRICT', 'NO ACTION', 'SET NULL', 'SET DEFAULT');
    if (event === undefined || action === undefined) throw cursor.problem();
    actions[event === 'DELETE' ? 'onDelete' : 'onUpdate'] = action;
  }
  return isNear ? { kind: 'FOREIGN KEY', name, columns, parent, targets, ...actions } : undefined;
}

/** The rows of the table must obey the new constraints. */
export function addConstraints(statement: Statement, table: Table, added: readonly Constraint[]): void {
  // A foreign key may point to a later key of its own table.
  for (const read of added.toSorted((a, b) => Number(a.kind === 'FOREIGN KEY') - Number(b.kind === 'FOREIGN KEY'))) {
    const { standard } = statement.store;
    if (read.kind === 'PRIMARY KEY' && primaryKeyOf(table).length > 0)
      throw refused(
        standard ? `multiple primary keys for table "${table.name}" are not allowed` : 'Multiple primary key defined',
        '1068 (42000)',
      );
    const found = resolved(statement, table, { ...read, columns: spelled(table, read.columns) });
    const constraint = { ...found, name: nameOf(table, found, standard) };
    table.constraints = [...table.constraints, constraint];
    verify(statement, table, table.rows, [constraint]);
  }
}

function resolved(statement: Statement, table: Table, constraint: Constraint): Constraint {
  if (constraint.kind === 'CHECK') {
    const used: string[] = [];
    const column = (name: string): number => {
      used.push(name);
      return columnOf(table, name);
    };
    const isKnown = expressionOf(constraint.text, { ...statement.scope(table), column }) !== undefined;
    // Dates and values of unknown types are texts here, without arithmetic or a reliable order.
    const isText = (name: string): boolean => {
      const type = table.columns[columnOf(table, name)]?.type ?? '';
      return /^(?:date|time)/.test(type) ? /[-+]/.test(constraint.text.replace(/'[^']*'/g, '')) : !isKnownType(type);
    };
    if (isKnown && !used.some(isText)) return { ...constraint, columns: [...new Set(spelled(table, used))] };
    statement.unenforced(definitionOf(constraint, true));
    return { ...constraint, kind: 'INDEX' };
  }
  if (constraint.kind !== 'FOREIGN KEY') return constraint;
  if (statement.session.unchecked === true && statement.find(constraint.parent) === undefined) return constraint;
  const parent = statement.tableOf(constraint.parent);
  const targets = constraint.targets.length === 0 ? primaryKeyOf(parent) : spelled(parent, constraint.targets);
  if (targets.length === 0) throw refused(`there is no primary key for referenced table "${parent.name}"`);
  if (targets.length !== constraint.columns.length)
    throw refused('number of referencing and referenced columns for foreign key disagree');
  return { ...constraint, parent: parent.name, targets };
}

const SUFFIXES = { 'PRIMARY KEY': 'pkey', UNIQUE: 'key', INDEX: 'idx', CHECK: 'check', 'FOREIGN KEY': 'fkey' };

function nameOf(table: Table, { kind, name, columns }: Constraint, standard: boolean): string {
  if (!standard && kind === 'PRIMARY KEY') return 'PRIMARY';
  if (name !== '') return name;
  const shown = kind === 'PRIMARY KEY' || (kind === 'CHECK' && columns.length > 1) ? [] : columns;
  const numbered = (n: number): string => {
    if (standard) return `${[table.name, ...shown, SUFFIXES[kind]].join('_').toLowerCase()}${n || ''}`;
    if (kind === 'CHECK' || kind === 'FOREIGN KEY')
      return `${table.name}_${kind === 'CHECK' ? 'chk' : 'ibfk'}_${n + 1}`;
    return `${columns[0] ?? 'functional_index'}${n === 0 ? '' : `_${n + 1}`}`;
  };
  const taken = new Set(table.constraints.map((other) => other.name));
  let n = 0;
  while (taken.has(numbered(n))) n++;
  return numbered(n);
}

/** Returns whether the table had it. */
export function dropConstraint(table: Table, name: string, kinds?: readonly Constraint['kind'][]): boolean {
  const { constraints } = table;
  table.constraints = constraints.filter((one) => !isSame(one.name, name) || kinds?.includes(one.kind) === false);
  return table.constraints.length < constraints.length;
}
