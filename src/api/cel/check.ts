// Finds mistakes that no value can repair, as cel-go's type checker does.
import { deeper, LimitError } from '../../lib/limits.ts';
import { MACROS } from './evaluate.ts';
import { CelSyntaxError, parseExpression, type Expression } from './parse.ts';
import { FUNCTIONS, METHODS } from './values.ts';

/** The type of a value as far as it is known before the evaluation. `dyn`: unknown. */
export type Type =
  'bool' | 'int' | 'double' | 'string' | 'null_type' | 'kubernetes.Quantity' | 'list' | 'map' | 'dyn' | Fields;
/** An object with these fields. */
export interface Fields {
  readonly type: string;
  readonly fields: Readonly<Record<string, Type>>;
}
type Types = ReadonlyMap<string, Type>;

/** The parsed expression, or cel-go's text about its first mistake. */
export function compile(text: string, variables: Types): Expression | { readonly problem: string } {
  try {
    const expression = parseExpression(text);
    const type = typeOf(expression, variables);
    if (type === 'bool' || type === 'dyn') return expression;
    return { problem: `must evaluate to bool or the unknown type, not ${typeof type === 'string' ? type : type.type}` };
  } catch (error) {
    if (error instanceof LimitError) return { problem: `compilation failed: ${error.message}` };
    if (!(error instanceof CelSyntaxError)) throw error;
    return { problem: `compilation failed: ${report(text, error)}` };
  }
}

/** `ERROR: <input>:1:8: …` with the line and a mark below the place. */
function report(text: string, { message, at }: CelSyntaxError): string {
  const before = text.slice(0, at).split('\n');
  const column = before.at(-1)?.length ?? 0;
  const line = text.split('\n')[before.length - 1] ?? '';
  return `ERROR: <input>:${before.length}:${column + 1}: ${message}\n | ${line}\n | ${'.'.repeat(column)}^`;
}

const BOOLEAN = new Set(['_&&_', '_||_', '!_', '_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_', '@in', 'has']);
const RESULTS: Readonly<Record<string, Type>> = {
  quantity: 'kubernetes.Quantity',
  size: 'int',
  string: 'string',
  compareTo: 'int',
  startsWith: 'bool',
  endsWith: 'bool',
  contains: 'bool',
  matches: 'bool',
  isGreaterThan: 'bool',
  isLessThan: 'bool',
};

function typeOf(expression: Expression, variables: Types): Type {
  const { at } = expression;
  switch (expression.kind) {
    case 'literal':
      return literalType(expression.value);
    case 'list':
      for (const item of expression.items) typeOf(item, variables);
      return 'list';
    case 'map':
      for (const item of expression.entries.flat()) typeOf(item, variables);
      return 'map';
    case 'name': {
      const type = variables.get(expression.name);
      if (type === undefined) throw undeclared(expression.name, at);
      return type;
    }
    case 'field': {
      const of = deeper(() => typeOf(expression.of, variables));
      if (typeof of === 'string') return 'dyn';
      const type = of.fields[expression.name];
      if (type === undefined) throw new CelSyntaxError(`undefined field '${expression.name}'`, at);
      return type;
    }
    case 'call':
      return deeper(() => callType(expression, variables));
  }
}

function callType({ name, on, args, at }: Expression & { readonly kind: 'call' }, variables: Types): Type {
  const [first, second, third] = args;
  if (on?.kind === 'name' && on.name === 'cel' && name === 'bind' && first?.kind === 'name' && second && third)
    return typeOf(third, new Map([...variables, [first.name, typeOf(second, variables)]]));
  if (on !== undefined) typeOf(on, variables);
  if (on !== undefined && Object.hasOwn(MACROS, name) && first?.kind === 'name' && second !== undefined) {
    typeOf(second, new Map([...variables, [first.name, 'dyn']]));
    return name === 'map' || name === 'filter' ? 'list' : 'bool';
  }
  const types = args.map((arg) => typeOf(arg, variables));
  if (BOOLEAN.has(name)) return 'bool';
  if (/^_|_$/.test(name)) return name === '_?_:_' && types[1] === types[2] ? (types[1] ?? 'dyn') : 'dyn';
  if (!Object.hasOwn(on === undefined ? FUNCTIONS : METHODS, name)) throw undeclared(name, at);
  return RESULTS[name] ?? 'dyn';
}

function undeclared(name: string, at: number): CelSyntaxError {
  return new CelSyntaxError(`undeclared reference to '${name}' (in container '')`, at);
}

function literalType(value: unknown): Type {
  if (value === null) return 'null_type';
  if (typeof value === 'bigint') return 'int';
  if (typeof value === 'number') return 'double';
  return typeof value === 'boolean' ? 'bool' : 'string';
}
