// Paths into a schema, for selectable fields and for the `fieldPath` of a rule. Models ValidFieldPath of apiserver/schema/cel.
import { child, memberOf, propertyOf, type Schema } from './schema.ts';

export interface FieldPath {
  /** In the form of an error's field: `spec.limits[cpu]`. */
  readonly path: string;
  readonly schema: Schema;
}

/** Follows `.name` and `['name']`. A text is upstream's reason why the path is invalid. */
export function followPath(text: string, root: Schema, allowsBrackets: boolean): FieldPath | string {
  let found: FieldPath = { path: '', schema: root };
  for (let rest = text; rest !== '';) {
    if (rest.startsWith('[') && !allowsBrackets) return 'array notation is not allowed';
    const step = /^\.([^.[\]]+)|^\['((?:[^'\\]|\\.)*)'\]/.exec(rest);
    if (step === null) return problemAt(rest);
    const name = step[1] ?? step[2]?.replace(/\\(.)/g, '$1') ?? '';
    const schema = memberOf(found.schema, name);
    if (schema === undefined) return 'does not refer to a valid field';
    const isField = propertyOf(found.schema, name) !== undefined;
    found = { path: isField ? child(found.path, name) : `${found.path}[${name}]`, schema };
    rest = rest.slice(step[0].length);
  }
  return found;
}

function problemAt(rest: string): string {
  if (rest === '.' || rest === '[') return 'unexpected end of JSON path';
  if (rest.startsWith('.')) return 'does not refer to a valid field';
  const [token = rest] = /[^.[\]]+/.exec(rest) ?? [];
  return rest.startsWith('[') ? `expected single quoted string but got ${token}` : `expected [ or . but got: ${token}`;
}
