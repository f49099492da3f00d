// The texts of violated constraints. CockroachDB gets those of PostgreSQL.
import { refused, type SqlError } from './cursor.ts';
import type { Row } from './expression.ts';
import type { Statement } from './statement.ts';
import { definitionOf, type ForeignKey, type Table } from './table.ts';

const failing = ({ session }: Statement, child: Table, key: ForeignKey): string =>
  `a foreign key constraint fails (\`${session.database}\`.\`${child.name}\`, CONSTRAINT \`${key.name}\` ${definitionOf(key, false)})`;

export const failedCheck = ({ store }: Statement, table: Table, name: string, row: Row): SqlError =>
  store.standard
    ? refused(
        `new row for relation "${table.name}" violates check constraint "${name}"\nDETAIL:  Failing row contains (${row.map(String).join(', ')}).`,
      )
    : refused(`Check constraint '${name}' is violated.`, '3819 (HY000)');

export const noParent = (statement: Statement, child: Table, key: ForeignKey, cells: Row): SqlError =>
  statement.store.standard
    ? refused(
        `insert or update on table "${child.name}" violates foreign key constraint "${key.name}"\nDETAIL:  Key (${key.columns.join(', ')})=(${cells.join(', ')}) is not present in table "${key.parent}".`,
      )
    : refused(`Cannot add or update a child row: ${failing(statement, child, key)}`, '1452 (23000)');

export const stillReferenced = (statement: Statement, child: Table, key: ForeignKey, cells: Row): SqlError =>
  statement.store.standard
    ? refused(
        `update or delete on table "${key.parent}" violates foreign key constraint "${key.name}" on table "${child.name}"\nDETAIL:  Key (${key.targets.join(', ')})=(${cells.join(', ')}) is still referenced from table "${child.name}".`,
      )
    : refused(`Cannot delete or update a parent row: ${failing(statement, child, key)}`, '1451 (23000)');

export const cannotDrop = ({ store }: Statement, child: Table, { name, parent }: ForeignKey): SqlError =>
  store.standard
    ? refused(
        `cannot drop table ${parent} because other objects depend on it\nDETAIL:  constraint ${name} on table ${child.name} depends on table ${parent}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too.`,
      )
    : refused(
        `Cannot drop table '${parent}' referenced by a foreign key constraint '${name}' on table '${child.name}'.`,
        '3730 (HY000)',
      );

export const cannotTruncate = ({ store, session }: Statement, child: Table, { name, parent }: ForeignKey): SqlError =>
  store.standard
    ? refused(
        `cannot truncate a table referenced in a foreign key constraint\nDETAIL:  Table "${child.name}" references "${parent}".`,
      )
    : refused(
        `Cannot truncate a table referenced in a foreign key constraint (\`${session.database}\`.\`${child.name}\`, CONSTRAINT \`${name}\`)`,
        '1701 (42000)',
      );
