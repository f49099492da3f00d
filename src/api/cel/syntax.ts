// Turns the library's tree into the form that cel-go has: with its names of operators, its macros and its places for errors.
import { ParseError, type ASTNode } from '@marcbachmann/cel-js';
import { deeper, LimitError, MAX_DEPTH } from '../../lib/limits.ts';
import { isFunction, MAX_NESTING, parseTree } from './library.ts';
import { addLeadingZeros, maskRawStrings, quotedValue } from './literals.ts';
import { maskStructs, type MaskedStructs } from './structs.ts';
import { typeValue, type Value } from './values.ts';

export type Expression = Literal | Name | Field | Call | Loop | ListOf | MapOf | StructOf;
interface Node<Kind> {
  readonly kind: Kind;
  readonly at: number;
}
type Literal = Node<'literal'> & { readonly value: Value };
type Name = Node<'name'> & { readonly name: string };
type ListOf = Node<'list'> & { readonly items: readonly Expression[] };
type MapOf = Node<'map'> & { readonly keys: readonly Expression[]; readonly values: readonly Expression[] };
/** `Object.spec{replicas: 3}` */
export type StructOf = Node<'struct'> & { readonly type: string; readonly fields: readonly Initializer[] };
interface Initializer {
  readonly at: number;
  readonly name: string;
  /** `?name: value` sets the field only if the optional has a value. */
  readonly isOptional: boolean;
  readonly value: Expression;
}
export type Field = Node<'field'> & {
  readonly of: Expression;
  readonly name: string;
  readonly mode: '.' | '.?' | 'has';
};
/** `args` begin with the receiver. Operators are calls too: `_+_`, `@in`. */
export type Call = Node<'call'> & {
  readonly name: string;
  readonly hasReceiver: boolean;
  readonly args: readonly Expression[];
  /** The checker notes the type of the items for `sum`, because an empty list does not show it. */
  itemType?: string;
};
/** A macro that gives names to values: `over.name(...names, filter, body)`. */
export type Loop = Node<'loop'> & {
  readonly name: string;
  readonly over: Expression;
  readonly names: readonly string[];
  readonly filter?: Expression;
  readonly body: Expression;
};

/** A mistake in an expression. */
export interface Issue {
  /** The offset in the text, or -1. */
  readonly at: number;
  readonly message: string;
}

class IssueError extends Error {
  readonly at: number;
  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }
}

const MAX_LENGTH = 100_000;

export const withLeadingZeros = (text: string): string => (text.length > MAX_LENGTH ? text : addLeadingZeros(text));

export function parse(text: string): Expression | Issue[] {
  if (text.length > MAX_LENGTH)
    return [{ at: -1, message: `expression code point size exceeds limit: size: ${text.length}, limit ${MAX_LENGTH}` }];
  // The library reads `!!!…` with a recursion that has no limit.
  if ((text.match(/[!-](?=\s*[!/-])/g) ?? []).length > 1000)
    return [{ at: -1, message: new LimitError(`${MAX_DEPTH} levels of nesting`).message }];
  const structs = maskStructs(text);
  try {
    return deeper(() => convertNode(parseTree(maskRawStrings(structs.text)), text, structs));
  } catch (error) {
    if (error instanceof ParseError) return syntaxIssues(text, error);
    if (error instanceof IssueError) return [{ at: error.at, message: error.message }];
    if (error instanceof LimitError) return [{ at: -1, message: error.message }];
    throw error;
  }
}

/** cel-go's report: `ERROR: <input>:1:8: …` with the line and a mark below the place. */
export function report(text: string, issues: readonly Issue[]): string {
  const lines = text.split('\n');
  const describe = ({ at, message }: Issue): string => {
    if (at < 0) return `ERROR: <input>:-1:0: ${message}`;
    const before = text.slice(0, at).split('\n');
    const column = [...(before.at(-1) ?? '')].length;
    const line = (lines[before.length - 1] ?? '').replaceAll('\t', ' ');
    const snippet = line.length > 16_384 ? '' : `\n | ${line}\n | ${'.'.repeat(column)}^`;
    return `ERROR: <input>:${before.length}:${column + 1}: ${message}${snippet}`;
  };
  return issues
    .toSorted((a, b) => a.at - b.at)
    .map(describe)
    .join('\n');
}

const OPERAND =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";
const TOKENS: Readonly<Record<string, string>> = { RPAREN: "')'", RBRACKET: "']'", RBRACE: "'}'", COLON: "':'" };

/** The words of cel-go's parser for the library's error. It skips characters that make no token, and reads on. */
function syntaxIssues(text: string, { code, summary, range }: ParseError, mayReadOn = true): Issue[] {
  const { start: at = 0, end = at } = range ?? {};
  const [token, rest] = [at < text.length ? text.slice(at, end) : '<EOF>', text.slice(end).trim()];
  const syntax = (message: string): Issue[] => [{ at, message: `Syntax error: ${message}` }];
  if (code === 'limit_exceeded') return [{ at: -1, message: `expression recursion limit exceeded: ${MAX_NESTING}` }];
  if (code === 'reserved_identifier') return [{ at, message: `reserved identifier: ${token}` }];
  if (code === 'invalid_macro_argument') return [{ at, message: 'argument must be a simple name' }];
  if (code === 'unexpected_token')
    return syntax(`${/^[\w'"([{!-]/.test(rest) ? 'extraneous' : 'mismatched'} input '${token}' expecting ${OPERAND}`);
  if (code === 'expected_token') {
    const wanted = TOKENS[/^Expected (\w+)/.exec(summary)?.[1] ?? ''];
    if (wanted === undefined) return syntax(`no viable alternative at input '.${at < text.length ? token : ''}'`);
    return syntax(
      at < text.length ? `mismatched input '${token}' expecting ${wanted}` : `missing ${wanted} at '<EOF>'`,
    );
  }
  if (/^Unexpected character: '.+'$/s.test(summary))
    return syntax(`${rest === '' ? 'extraneous' : 'mismatched'} input '${token}' expecting <EOF>`);
  const skipped = text.slice(at, /^[=&|]$/.test(token) ? end + 1 : end);
  const issues = syntax(`token recognition error at: '${skipped.replaceAll('\n', '\\n')}'`);
  if (!mayReadOn || !/^unexpected_character|^unterminated/.test(code)) return issues;
  const repaired = text.slice(0, at) + ' '.repeat(skipped.length) + text.slice(at + skipped.length);
  try {
    parseTree(maskRawStrings(maskStructs(repaired).text));
    return issues;
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return [...issues, ...syntaxIssues(repaired, error, false)];
  }
}

/** The place of the operator after a node. */
function after({ input, end }: ASTNode): number {
  const gap = /(?:[\s)]|\/\/.*)*/y;
  gap.lastIndex = end;
  return end + (gap.exec(input)?.[0].length ?? 0);
}

function operator(name: string, at: number, args: readonly Expression[]): Call {
  return { kind: 'call', at, name, hasReceiver: false, args };
}

function literal(at: number, value: Value): Literal {
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) !== value) throw new IssueError(at, 'invalid int literal');
  return { kind: 'literal', at, value };
}

const TYPE_NAMES = /^(?:google\.protobuf\.(?:Duration|Timestamp)|net\.(?:IP|CIDR))$/;

function convertNode(node: ASTNode, source: string, structs: MaskedStructs): Expression {
  const convert = (inner: ASTNode): Expression => deeper(() => convertNode(inner, source, structs));
  const at = node.start;
  switch (node.op) {
    case 'value':
      return literal(at, quotedValue(source.slice(at, node.end)) ?? node.args);
    case 'id':
      return { kind: 'name', at, name: node.args };
    case '.':
    case '.?': {
      const text = node.input.slice(at, node.end);
      if (TYPE_NAMES.test(text)) return literal(at, typeValue(text));
      return { kind: 'field', at: after(node.args[0]), of: convert(node.args[0]), name: node.args[1], mode: node.op };
    }
    case 'list':
      return { kind: 'list', at, items: node.args.map(convert) };
    case 'map': {
      const type = structs.types.get(at);
      if (type !== undefined)
        return {
          kind: 'struct',
          at,
          type,
          fields: node.args.map(([key, value]) => initializer(key, source, convert(value))),
        };
      return {
        kind: 'map',
        at,
        keys: node.args.map(([key]) => convert(key)),
        values: node.args.map(([, value]) => convert(value)),
      };
    }
    case 'call':
      return functionCall(node.args[0], node.input.indexOf('(', at), node.args[1].map(convert));
    case 'rcall':
      return methodCall(
        node.args[0],
        node.input.indexOf('(', after(node.args[1])),
        [node.args[1], ...node.args[2]].map(convert),
      );
    case '-_':
    case '!_':
      if (node.op === '-_' && node.args.op === 'value' && typeof node.args.args === 'bigint')
        return literal(at, -node.args.args);
      return operator(node.op, at, [convert(node.args)]);
    default: {
      const special: Partial<Record<string, string>> = { in: '@in', '[]': '_[_]', '[?]': '_[?_]', '?:': '_?_:_' };
      return operator(special[node.op] ?? `_${node.op}_`, after(node.args[0]), node.args.map(convert));
    }
  }
}

function initializer(key: ASTNode, source: string, value: Expression): Initializer {
  const text = source.slice(key.start, key.end);
  const [, mark, name] = /^(\?\s*)?([a-z_]\w*)$/i.exec(text) ?? [];
  if (name === undefined)
    throw new IssueError(
      key.start,
      `Syntax error: mismatched input '${text}' expecting {'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}`,
    );
  return { at: after(key), name, isOptional: mark !== undefined, value };
}

function functionCall(name: string, at: number, args: readonly Expression[]): Expression {
  const [first] = args;
  // A user's `_x_` must not pass for an operator.
  if (name.includes('_')) throw new IssueError(at, `undeclared reference to '${name}' (in container '')`);
  if (name !== 'has' || first === undefined || args.length > 1)
    return { kind: 'call', at, name, hasReceiver: false, args };
  if (first.kind !== 'field' || first.mode !== '.') throw new IssueError(first.at, 'invalid argument to has() macro');
  return { ...first, at, mode: 'has' };
}

/** For each macro and its number of arguments: how many of them are names. */
const MACROS: ReadonlyMap<string, number> = new Map([
  ...'all/2 exists/2 exists_one/2 existsOne/2 filter/2 map/2 map/3 sortBy/2 optMap/2 optFlatMap/2'
    .split(' ')
    .map((macro) => [macro, 1] as const),
  ...'all/3 exists/3 exists_one/3 existsOne/3'.split(' ').map((macro) => [macro, 2] as const),
  ...['List', 'Map', 'MapEntry'].flatMap((result) =>
    [3, 4].map((count) => [`transform${result}/${count}`, 2] as const),
  ),
]);

function methodCall(name: string, at: number, all: readonly Expression[]): Expression {
  const [over, ...args] = all;
  const [body, second] = [args.at(-1), args[1]];
  const space = over?.kind === 'name' ? over.name : '';
  if (isFunction(`${space}.${name}`)) return { kind: 'call', at, name: `${space}.${name}`, hasReceiver: false, args };
  if (space === 'cel' && name === 'bind' && args.length === 3 && second && body)
    return { kind: 'loop', at, name, over: second, names: args.slice(0, 1).map(nameOf), body };
  const count = MACROS.get(`${name}/${args.length}`);
  if (count === undefined || over === undefined || body === undefined)
    return { kind: 'call', at, name, hasReceiver: true, args: all };
  const filter = args.length > count + 1 ? args[count] : undefined;
  const names = args.slice(0, count).map(nameOf);
  return { kind: 'loop', at, name: name === 'existsOne' ? 'exists_one' : name, over, names, filter, body };
}

function nameOf(expression: Expression): string {
  if (expression.kind !== 'name') throw new IssueError(expression.at, 'argument must be a simple name');
  return expression.name;
}
