// Statements of init scripts and dumps that Kubarium accepts without a model.
import type { Statement } from './statement.ts';
import type { Result } from './store.ts';

/** These change no answer. */
const HARMLESS = ['ANALYZE', 'CHECKPOINT', 'COMMENT', 'FLUSH', 'REINDEX', 'UNLOCK', 'VACUUM'];

const OBJECTS = [
  'MATERIALIZED VIEW',
  'DEFAULT PRIVILEGES',
  'PROCEDURAL LANGUAGE',
  ...'AGGREGATE DATABASE DOMAIN EVENT EXTENSION FUNCTION INDEX POLICY PROCEDURE PUBLICATION RULE SCHEMA SEQUENCE SYSTEM TABLE TRIGGER TYPE VIEW'.split(
    ' ',
  ),
];

/** Each value is Kubarium's behaviour, or it changes no answer. Dumps also save and restore settings. */
const SETTING =
  /^(?:NAMES\s+'?utf8.*|(?:client_encoding|character_set_\w+|collation_connection)\s*=\s*'?utf8\w*'?|\w+_timeout\s*=\s*0|standard_conforming_strings\s*=\s*on|search_path\s*(?:=|TO)\s*public|time_zone\s*=\s*["']\+00:00["']|sql_mode\s*=\s*["']NO_AUTO_VALUE_ON_ZERO["']|(?:check_function_bodies|client_min_messages|default_table_access_method|default_with_oids|row_security|sql_notes|unique_checks|xmloption)\s*=\s*\w+|default_tablespace\s*=\s*''|@(?:old|saved)_.*|\w+\s*=\s*@(?:old|saved)_\w+)$/i;

export const isHarmlessSetting = (assignment: string): boolean => SETTING.test(assignment);

/** Warns if the statement would change answers. Throws for an unknown statement. */
export function withoutEffect(statement: Statement): Result {
  const { cursor, store } = statement;
  const first = cursor.token;
  const harmless = cursor.oneOf(...HARMLESS);
  if (harmless !== undefined) return { tag: harmless };
  const other = cursor.oneOf('DO', 'REVOKE', 'RESET', 'LOCK TABLES', 'LOCK TABLE', 'REFRESH MATERIALIZED VIEW');
  if (other !== undefined) {
    statement.ignore(other);
    if (other !== 'DO') return { tag: other };
    store.declared = [...(store.declared ?? []), 'DO block'];
    return { tag: other, changed: 0 };
  }
  const verb = cursor.oneOf('CREATE', 'ALTER', 'DROP');
  cursor.accepts('OR', 'REPLACE');
  if (cursor.oneOf('ALGORITHM', 'DEFINER', 'SQL SECURITY')) cursor.until(...OBJECTS);
  const kind = cursor.oneOf(...OBJECTS);
  if (verb === undefined || kind === undefined) throw cursor.notSimulated(first);
  const tag = `${verb} ${kind}`;
  if (verb === 'DROP' || (verb === 'ALTER' && /\bOWNE(?:R\s+TO|D\s+BY)\b/i.test(cursor.text))) return { tag };
  statement.ignore(tag);
  const declared = /^CREATE .*(VIEW|SEQUENCE)$/.exec(tag)?.[1];
  if (declared === undefined) return { tag };
  cursor.accepts('IF', 'NOT', 'EXISTS');
  store.declared = [...(store.declared ?? []), `${declared} ${statement.tableName()}`];
  return { tag, changed: 0 };
}
