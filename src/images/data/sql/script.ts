// Splits scripts into statements, as the clients of the databases do.

const STANDARD_PIECE =
  /\s+|--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|[eE]'(?:[^'\\]|\\[\s\S]|'')*'?|'[^']*'?|"[^"]*"?|(\$\w*\$)[\s\S]*?(?:\1|$)|\\[^\n]*|\w[\w$]*|[\s\S]/g;
const MYSQL_PIECE =
  /\s+|(?:--|#)[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|'(?:[^'\\]|\\[\s\S])*'?|"(?:[^"\\]|\\[\s\S])*"?|`[^`]*`?|(?:delimiter(?=[ \t]+[^\w\s,)='"])[ \t]+\S+)|\w+|[\s\S]/gi;

/** MySQL executes a comment that begins with a version number. Dumps keep their settings there. */
const uncommented = (sql: string): string => (sql.startsWith('/*!') ? sql.replace(/\/\*!\d*|\*\//g, ' ') : sql).trim();

function split(
  script: string,
  standard: boolean,
): { readonly statements: readonly string[]; readonly isOpen: boolean } {
  const statements: string[] = [];
  let [delimiter, pending, next] = [';', '', 0];
  for (const { 0: piece, index } of script.matchAll(standard ? STANDARD_PIECE : MYSQL_PIECE)) {
    if (index < next) continue;
    if (script.startsWith(delimiter, index)) {
      statements.push(pending);
      [pending, next] = ['', index + delimiter.length];
    } else if (standard && piece.startsWith('\\')) {
      statements.push(pending, piece);
      pending = '';
    } else if (pending !== '') pending += piece;
    else if (/^delimiter\s/i.test(piece)) delimiter = piece.replace(/^\w+\s+/, '');
    else if (!/^(?:\s|--|#|\/\*(?!!\d{0,5}\s)[\s\S]*\*\/$)/.test(piece)) pending = piece;
  }
  return {
    statements: [...statements, pending].map(uncommented).filter(Boolean),
    isOpen: pending !== '' || delimiter !== ';',
  };
}

/** Returns the text after the last semicolon too. A command of psql, such as `\c shop`, counts as a statement. */
export const statementsOf = (script: string, standard = false): readonly string[] => split(script, standard).statements;

/** Whether the last statement has ended. */
export const isComplete = (script: string, standard = false): boolean => !split(script, standard).isOpen;
