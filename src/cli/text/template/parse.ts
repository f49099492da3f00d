import { deeper, LimitError } from '../../../lib/limits.ts';
import { lex, type Token, tokenText } from './lex.ts';
import type { Command, Control, Node, Operand, Parsed, Pipeline, Source, Tree } from './nodes.ts';
import { isEmpty, lineAt, nodeText } from './nodes.ts';
import { fitsInt64, parseFloat64, parseInteger, quote, unquote } from './quote.ts';
import { fail, Int, TemplateError, type TemplateFunction, type Value } from './value.ts';

export function parse(source: Source, functions: ReadonlyMap<string, TemplateFunction>): Parsed {
  const parser = new Parser(source, functions);
  try {
    return parser.file();
  } catch (error) {
    if (!(error instanceof TemplateError || error instanceof LimitError)) throw error;
    return fail(`template: ${source.name}:${parser.line}: ${error.message}`);
  }
}

class Parser {
  readonly #source: Source;
  readonly #functions: ReadonlyMap<string, TemplateFunction>;
  readonly #lexer: Generator<Token, Token>;
  readonly #trees = new Map<string, Tree>();
  /** Tokens that were read and put back. The last one comes next. */
  readonly #pending: Token[] = [];
  #latest: Token | undefined;
  #actionStart: number | undefined;
  #variables = ['$'];
  #openRanges = 0;

  constructor(source: Source, functions: ReadonlyMap<string, TemplateFunction>) {
    this.#source = source;
    this.#functions = functions;
    this.#lexer = lex(source.text);
  }

  get line(): number {
    return lineAt(this.#source, this.#latest?.at ?? 0);
  }

  file(): Parsed {
    const { nodes, closer } = this.#list(true);
    if (closer !== 'EOF') fail(`unexpected ${closer}`);
    return { main: this.#addTree(this.#source.name, nodes), trees: this.#trees };
  }

  #next(): Token {
    return this.#pending.pop() ?? (this.#latest = this.#lexer.next().value);
  }

  #peek(): Token {
    const token = this.#next();
    this.#pending.push(token);
    return token;
  }

  #nextWord(): Token {
    const token = this.#next();
    return token.kind === 'space' ? this.#next() : token;
  }

  #peekWord(): Token {
    if (this.#peek().kind === 'space') this.#next();
    return this.#peek();
  }

  #expectClose(context: string): void {
    const token = this.#nextWord();
    if (token.kind !== 'close') this.#unexpected(token, context);
  }

  #unexpected(token: Token, context: string): never {
    if (token.kind !== 'error') fail(`unexpected ${tokenText(token)} in ${context}`);
    const start = lineAt(this.#source, this.#actionStart ?? token.at);
    if (start === this.line) fail(token.text);
    fail(`${token.text}${token.text.endsWith(' action') ? '' : ' in action'} started at ${this.#source.name}:${start}`);
  }

  #addTree(name: string, nodes: readonly Node[]): Tree {
    const tree = { name, source: this.#source, nodes };
    const earlier = this.#trees.get(name);
    if (earlier !== undefined && !isEmpty(earlier))
      return isEmpty(tree) ? earlier : fail(`template: multiple definition of template ${quote(name)}`);
    this.#trees.set(name, tree);
    return tree;
  }

  #list(isTopLevel = false): { nodes: Node[]; closer: 'EOF' | '{{end}}' | '{{else}}' } {
    const nodes: Node[] = [];
    for (;;) {
      this.#actionStart = undefined;
      const token = this.#next();
      if (token.kind === 'eof') return isTopLevel ? { nodes, closer: 'EOF' } : fail('unexpected EOF');
      if (token.kind === 'error') this.#unexpected(token, 'input');
      if (token.kind === 'text') {
        nodes.push(token.text);
        continue;
      }
      this.#actionStart = token.at;
      const word = this.#nextWord();
      if (word.text === 'end' || word.text === 'else') {
        const isChained = word.text === 'else' && ['if', 'with'].includes(this.#peekWord().text);
        if (!isChained) this.#expectClose(word.text);
        return { nodes, closer: `{{${word.text}}}` };
      }
      if (word.text === 'define' && isTopLevel) {
        const name = this.#templateName('define clause');
        this.#expectClose('define clause');
        this.#definition(name, 'define clause');
      } else nodes.push(this.#action(word));
    }
  }

  #action(word: Token): Node {
    const kind = word.text;
    if (kind === 'if' || kind === 'with' || kind === 'range') return deeper(() => this.#control(kind));
    if (kind === 'break' || kind === 'continue') {
      this.#expectClose(`{{${kind}}}`);
      return this.#openRanges > 0 ? { kind } : fail(`{{${kind}}} outside {{range}}`);
    }
    if (kind === 'template' || kind === 'block') {
      const context = `${kind} clause`;
      const { at } = this.#peekWord();
      const name = this.#templateName(context);
      const pipeline = kind === 'block' || this.#peekWord().kind !== 'close' ? this.#pipeline(context) : undefined;
      if (pipeline === undefined) this.#next();
      if (kind === 'block') deeper(() => this.#definition(name, context));
      return { kind: 'template', at, name, pipeline };
    }
    this.#pending.push(word);
    return this.#pipeline('command');
  }

  #templateName(context: string): string {
    const token = this.#nextWord();
    if (token.kind !== 'string') this.#unexpected(token, context);
    return unquote(token.text) ?? fail('invalid syntax');
  }

  #definition(name: string, context: string): void {
    const outer = [this.#variables, this.#openRanges] as const;
    [this.#variables, this.#openRanges] = [['$'], 0];
    const { nodes, closer } = this.#list();
    if (closer !== '{{end}}') fail(`unexpected ${closer} in ${context}`);
    this.#addTree(name, nodes);
    [this.#variables, this.#openRanges] = outer;
  }

  #control(kind: Control['kind']): Control {
    const declared = this.#variables.length;
    const pipeline = this.#pipeline(kind);
    if (kind === 'range') this.#openRanges++;
    const { nodes: body, closer } = this.#list();
    if (kind === 'range') this.#openRanges--;
    const otherwise = closer === '{{else}}' ? this.#elseBranch(kind) : [];
    this.#variables.length = declared;
    return { kind, pipeline, body, otherwise };
  }

  #elseBranch(kind: Control['kind']): Node[] {
    if (this.#peek().kind === 'keyword') {
      const word = this.#next();
      return word.text === kind ? [this.#action(word)] : this.#unexpected(word, 'input');
    }
    const { nodes, closer } = this.#list();
    return closer === '{{end}}' ? nodes : fail(`expected end; found ${closer}`);
  }

  #pipeline(context: string, end = '}}'): Pipeline {
    const { at } = this.#peekWord();
    const { variables, assigns } = this.#declarations(context);
    const commands: Command[] = [];
    while (this.#peekWord().text !== end) commands.push(this.#command(context));
    this.#next();
    if (commands.length === 0) fail(`missing value for ${context}`);
    const stage = commands.findIndex(({ head }, index) => index > 0 && ['constant', 'dot', 'nil'].includes(head.kind));
    if (stage >= 0) fail(`non executable command in pipeline stage ${stage + 1}`);
    return { kind: 'pipeline', at, variables, assigns, commands };
  }

  #declarations(context: string): Pick<Pipeline, 'variables' | 'assigns'> {
    const variables: string[] = [];
    while (this.#peekWord().kind === 'variable') {
      const variable = this.#next();
      const adjacent = this.#peek();
      const operator = this.#peekWord().text;
      if (operator !== ':=' && operator !== '=' && operator !== ',') {
        if (adjacent.kind === 'space') this.#pending.push(adjacent);
        this.#pending.push(variable);
        break;
      }
      this.#next();
      variables.push(variable.text);
      this.#variables.push(variable.text);
      if (operator !== ',') return { variables, assigns: operator === '=' };
      if (context !== 'range' || variables.length > 1) fail(`too many declarations in ${context}`);
      if (!['variable', 'close'].includes(this.#peekWord().kind)) fail('range can only initialize variables');
    }
    return { variables, assigns: false };
  }

  #command(context: string): Command {
    const first = this.#peekWord();
    const head = this.#operand() ?? this.#unexpected(first, context);
    const args: Operand[] = [];
    while (this.#peek().kind === 'space') {
      const operand = this.#operand();
      if (operand !== undefined) args.push(operand);
    }
    const after = this.#peek();
    if (after.text === '|') this.#next();
    else if (after.kind !== 'close' && after.text !== ')') this.#unexpected(after, 'operand');
    return { kind: 'command', at: first.at, head, args };
  }

  #operand(): Operand | undefined {
    const term = this.#term();
    if (term === undefined || this.#peek().kind !== 'field') return term;
    // Go reports a chain at its second element.
    const { at } = this.#peek();
    const names = term.kind === 'fields' ? [...term.names] : [];
    while (this.#peek().kind === 'field') names.push(this.#next().text.slice(1));
    if (['constant', 'dot', 'nil'].includes(term.kind)) fail(`unexpected . after term ${quote(nodeText(term))}`);
    return { kind: 'fields', at, base: term.kind === 'fields' ? term.base : term, names };
  }

  #term(): Operand | undefined {
    const token = this.#nextWord();
    const { kind, text, at } = token;
    if (kind === 'field') return { kind: 'fields', at, base: { kind: 'dot', at, text: '.' }, names: [text.slice(1)] };
    if (kind === 'identifier') {
      const target = this.#functions.get(text) ?? fail(`function ${quote(text)} not defined`);
      return { kind: 'function', at, text, target };
    }
    if (kind === 'variable')
      return this.#variables.includes(text) ? { kind, at, text } : fail(`undefined variable ${quote(text)}`);
    if (kind === 'string' || kind === 'number' || kind === 'bool' || kind === 'character')
      return { kind: 'constant', at, text, value: constantValue(token) };
    if (text === '.' || text === 'nil') return { kind: text === '.' ? 'dot' : 'nil', at, text };
    if (text === '(') return deeper(() => this.#pipeline('parenthesized pipeline', ')'));
    this.#pending.push(token);
    return undefined;
  }
}

function constantValue({ kind, text }: Token): Value {
  if (kind === 'bool') return text === 'true';
  if (kind !== 'number') {
    const value = unquote(text) ?? fail('invalid syntax');
    if (kind === 'string') return value;
    if ([...value].length !== 1) fail(`malformed character constant: ${text}`);
    const code = value.codePointAt(0) ?? 0;
    return new Int(/^'\\[x\d]/.test(text) ? code & 0xff : code);
  }
  if (text.endsWith('i')) fail('Kubarium does not simulate complex numbers');
  const integer = parseInteger(text);
  if (integer !== undefined && fitsInt64(integer)) return new Int(integer);
  const float = parseFloat64(text.replace(/(\d)_(?=\d)/g, '$1')) ?? fail(`illegal number syntax: ${quote(text)}`);
  return /[.ep]/i.test(text) ? float : fail(`integer overflow: ${quote(text)}`);
}
