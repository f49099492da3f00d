import { checkItems, checkLength, deeper, joined, limited } from '../../../lib/limits.ts';
import type { Task } from '../../../unix/task.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import { tokenize, Unsupported, type Token } from './lexer.ts';
import { equals, Float, isTrue, Raised, repr, textOf, toNumber, type Callable, type Value } from './values.ts';

/** `sys.exit(3)` */
class Exit extends Error {
  override readonly name = 'Exit';
  readonly code: number;
  constructor(code: number) {
    super(`exit ${code}`);
    this.code = code;
  }
}

type Jump = 'break' | 'continue' | undefined;
type Expression = () => Promise<Value>;
type Statement = () => Promise<Jump>;

/** Time passes in a loop without a pause. */
const ROUNDS_PER_PAUSE = 1_000;

/** Runs a small program: assignments, conditions, loops, and the functions that short scripts use. Throws Unsupported before it starts, or later. */
export async function runPython(task: Task, source: string): Promise<number> {
  const program = new Parser(task, tokenize(source)).program();
  try {
    await program();
    return 0;
  } catch (error) {
    if (error instanceof Exit) return error.code;
    if (!(error instanceof Raised)) throw error;
    await task.printError(
      `Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n${error.text}\n`,
    );
    return 1;
  }
}

/** Whether the interpreter knows all statements and modules of a program. */
export function canParsePython(task: Task, source: string): boolean {
  try {
    new Parser(task, tokenize(source)).program();
    return true;
  } catch (error) {
    if (error instanceof Unsupported) return false;
    throw error;
  }
}

/** Turns tokens into functions. */
class Parser {
  readonly #task: Task;
  readonly #tokens: readonly Token[];
  readonly #names: Map<string, Value>;
  #at = 0;
  #rounds = 0;

  constructor(task: Task, tokens: readonly Token[], names = builtIns(task)) {
    this.#task = task;
    this.#tokens = tokens;
    this.#names = names;
  }

  program(): Statement {
    const statements: Statement[] = [];
    while (this.#next.kind !== 'end') statements.push(this.#statement());
    return sequence(statements);
  }

  get #next(): Token {
    return this.#tokens[this.#at] ?? { kind: 'end', text: '' };
  }

  #is(text: string): boolean {
    return this.#next.kind !== 'string' && this.#next.text === text;
  }

  #isKind(kind: Token['kind']): boolean {
    return this.#next.kind === kind;
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  #expect(text: string): void {
    if (!this.#take(text)) throw new Unsupported(this.#next.text);
  }

  #name(): string {
    const { kind, text } = this.#next;
    if (kind !== 'name') throw new Unsupported(text);
    this.#at++;
    return text;
  }

  #statement(): Statement {
    return deeper(() => this.#oneStatement());
  }

  #oneStatement(): Statement {
    if (this.#take('if')) return this.#if();
    if (this.#take('while')) {
      const condition = this.#expression();
      const body = this.#block();
      return async () => {
        while (isTrue(await condition())) {
          await this.#turn();
          if ((await body()) === 'break') break;
        }
        return undefined;
      };
    }
    if (this.#take('for')) {
      const name = this.#name();
      this.#expect('in');
      const list = this.#expression();
      const body = this.#block();
      return async () => {
        for (const value of itemsOf(await list())) {
          this.#names.set(name, value);
          await this.#turn();
          if ((await body()) === 'break') break;
        }
        return undefined;
      };
    }
    const statements = [this.#simple()];
    while (this.#take(';') && !this.#is('\n')) statements.push(this.#simple());
    this.#expect('\n');
    return sequence(statements);
  }

  #if(): Statement {
    const condition = this.#expression();
    const yes = this.#block();
    const no = this.#take('elif') ? deeper(() => this.#if()) : this.#take('else') ? this.#block() : undefined;
    return async () => (isTrue(await condition()) ? yes() : no?.());
  }

  #block(): Statement {
    this.#expect(':');
    if (!this.#take('\n')) return this.#statement();
    if (!this.#isKind('indent')) throw new Unsupported('indent');
    this.#at++;
    const statements: Statement[] = [];
    while (!this.#isKind('dedent') && !this.#isKind('end')) statements.push(this.#statement());
    this.#at++;
    return sequence(statements);
  }

  async #turn(): Promise<void> {
    await this.#task.pace(2);
    if (++this.#rounds % ROUNDS_PER_PAUSE === 0) await this.#task.work(MILLISECOND);
  }

  /** Counts the work on a long text or list. */
  async #counted(value: Value): Promise<Value> {
    if (typeof value === 'string') await this.#task.pace(limited(value).length / 64);
    if (Array.isArray(value)) await this.#task.pace(value.length / 16);
    return value;
  }

  #simple(): Statement {
    if (this.#take('import')) {
      do if (!this.#names.has(this.#name())) throw new Unsupported('module');
      while (this.#take(','));
      return async () => undefined;
    }
    if (this.#take('pass')) return async () => undefined;
    for (const jump of ['break', 'continue'] as const) if (this.#take(jump)) return async () => jump;
    if (this.#take('raise')) {
      const error = this.#expression();
      return async () => {
        throw new Raised(textOf(await error()));
      };
    }
    const [name, operator] = this.#tokens.slice(this.#at, this.#at + 2);
    if (name?.kind === 'name' && operator?.kind === 'symbol' && /^[-+*/]?=$/.test(operator.text)) {
      this.#at += 2;
      const value = this.#expression();
      const { text } = operator;
      return async () => {
        const right = await value();
        const result = text === '=' ? right : calculate(text.slice(0, -1), this.#read(name.text), right);
        this.#names.set(name.text, await this.#counted(result));
        return undefined;
      };
    }
    const value = this.#expression();
    return async () => {
      await value();
      return undefined;
    };
  }

  #read(name: string): Value {
    const value = this.#names.get(name);
    if (value === undefined) throw new Raised(`NameError: name '${name}' is not defined`);
    return value;
  }

  #expression(): Expression {
    const value = deeper(() => this.#or());
    if (!this.#take('if')) return value;
    const condition = this.#or();
    this.#expect('else');
    const other = deeper(() => this.#expression());
    return async () => (isTrue(await condition()) ? value() : other());
  }

  #or(): Expression {
    let left = this.#and();
    while (this.#take('or')) {
      const [first, second] = [left, this.#and()];
      left = async () => {
        const value = await first();
        return isTrue(value) ? value : second();
      };
    }
    return left;
  }

  #and(): Expression {
    let left = this.#not();
    while (this.#take('and')) {
      const [first, second] = [left, this.#not()];
      left = async () => {
        const value = await first();
        return isTrue(value) ? second() : value;
      };
    }
    return left;
  }

  #not(): Expression {
    if (!this.#take('not')) return this.#comparison();
    const value = deeper(() => this.#not());
    return async () => !isTrue(await value());
  }

  #comparison(): Expression {
    const left = this.#sum();
    const isNot = this.#is('not') && this.#tokens[this.#at + 1]?.text === 'in';
    if (isNot) this.#at++;
    const operator = ['==', '!=', '<=', '>=', '<', '>', 'in', 'is'].find((each) => this.#take(each));
    if (operator === undefined) return left;
    const negated = isNot || (operator === 'is' && this.#take('not'));
    const right = this.#sum();
    return async () => compare(operator, await left(), await right()) !== negated;
  }

  #sum(): Expression {
    return this.#chain(['+', '-'], () => this.#chain(['*', '//', '/', '%'], () => this.#unary()));
  }

  #chain(operators: readonly string[], operand: () => Expression): Expression {
    let left = operand();
    for (;;) {
      const operator = operators.find((each) => this.#take(each));
      if (operator === undefined) return left;
      const [first, second] = [left, operand()];
      left = async () => this.#counted(calculate(operator, await first(), await second()));
    }
  }

  #unary(): Expression {
    if (!this.#take('-')) return this.#postfix();
    const value = deeper(() => this.#unary());
    return async () => calculate('-', 0, await value());
  }

  #postfix(): Expression {
    let value = this.#value();
    for (;;) {
      const target = value;
      if (this.#take('.')) {
        const name = this.#name();
        value = async () => attributeOf(await target(), name);
      } else if (this.#take('(')) {
        const args = this.#list(')');
        value = async () => {
          const called = await target();
          if (typeof called !== 'function') throw new Unsupported('call');
          return this.#counted(await called(await all(args)));
        };
      } else if (this.#take('[')) {
        const key = this.#expression();
        this.#expect(']');
        value = async () => itemOf(await target(), await key());
      } else return value;
    }
  }

  #list(end: string): readonly Expression[] {
    const values: Expression[] = [];
    while (!this.#take(end)) {
      const isNamed = this.#next.kind === 'name' && this.#tokens[this.#at + 1]?.text === '=';
      // `flush=True` changes nothing here.
      if (isNamed && !this.#is('flush')) throw new Unsupported(`${this.#next.text}=`);
      if (isNamed) this.#at += 2;
      const value = this.#expression();
      if (!isNamed) values.push(value);
      if (!this.#is(end)) this.#expect(',');
    }
    return values;
  }

  #value(): Expression {
    const token = this.#next;
    this.#at++;
    switch (token.kind) {
      case 'number': {
        const value = token.text.includes('.') ? new Float(Number(token.text)) : Number(token.text);
        return async () => value;
      }
      case 'string':
        return token.formatted ? this.#formatted(token.text) : async () => token.text;
      case 'name':
        if (CONSTANTS.has(token.text)) return async () => CONSTANTS.get(token.text) ?? null;
        if (KEYWORDS.has(token.text)) throw new Unsupported(token.text);
        return async () => this.#counted(this.#read(token.text));
      default:
    }
    if (token.text === '(') {
      const value = this.#expression();
      this.#expect(')');
      return value;
    }
    if (token.text !== '[') throw new Unsupported(token.text);
    const values = this.#list(']');
    return async () => all(values);
  }

  /** `f"Hello {name}"` */
  #formatted(text: string): Expression {
    const parts = text.split(/\{([^{}]*)\}/).map((part, index): Expression => {
      if (index % 2 === 0) return async () => part;
      if (/[:!][^'"=]*$/.test(part)) throw new Unsupported(`{${part}}`);
      return new Parser(this.#task, tokenize(part), this.#names).#expression();
    });
    return async () => joined((await all(parts)).map(textOf), '');
  }
}

const CONSTANTS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['True', true],
  ['False', false],
  ['None', null],
]);
const KEYWORDS = new Set([
  'def',
  'class',
  'lambda',
  'try',
  'with',
  'from',
  'global',
  'return',
  'yield',
  'async',
  'await',
  'del',
]);

function sequence(statements: readonly Statement[]): Statement {
  return async () => {
    for (const statement of statements) {
      const jump = await statement();
      if (jump !== undefined) return jump;
    }
    return undefined;
  };
}

async function all(expressions: readonly Expression[]): Promise<Value[]> {
  const values: Value[] = [];
  for (const expression of expressions) values.push(await expression());
  return values;
}

function itemsOf(value: Value): readonly Value[] {
  if (typeof value === 'string') return (checkItems(value.length), [...value]);
  if (value instanceof Map) return [...value.keys()];
  if (Array.isArray(value)) return value;
  throw new Unsupported('iteration');
}

function itemOf(value: Value, key: Value): Value {
  if (value instanceof Map) {
    const found = value.get(key);
    if (found === undefined) throw new Raised(`KeyError: ${repr(key)}`);
    return found;
  }
  const items = itemsOf(value);
  const index = toNumber(key);
  const found = items[index < 0 ? items.length + index : index];
  if (found === undefined) throw new Raised('IndexError: list index out of range');
  return found;
}

function compare(operator: string, left: Value, right: Value): boolean {
  switch (operator) {
    case '==':
    case 'is':
      return equals(left, right);
    case '!=':
      return !equals(left, right);
    case 'in':
      return typeof right === 'string'
        ? right.includes(textOf(left))
        : itemsOf(right).some((each) => equals(each, left));
    default: {
      const [a, b] =
        typeof left === 'string' && typeof right === 'string' ? [left, right] : [toNumber(left), toNumber(right)];
      return operator === '<' ? a < b : operator === '>' ? a > b : operator === '<=' ? a <= b : a >= b;
    }
  }
}

function calculate(operator: string, left: Value, right: Value): Value {
  if (operator === '+' && typeof left === 'string' && typeof right === 'string') return limited(left + right);
  if (operator === '+' && Array.isArray(left) && Array.isArray(right)) {
    checkItems(left.length + right.length);
    return [...left, ...right];
  }
  if (operator === '*' && typeof left === 'string') {
    checkLength(left.length * toNumber(right));
    return left === '' ? '' : left.repeat(Math.max(0, toNumber(right)));
  }
  if (operator === '%' && typeof left === 'string') {
    const values = Array.isArray(right) ? [...right] : [right];
    return left.replace(/%[sdi]/g, () => textOf(values.shift() ?? ''));
  }
  if (typeof left === 'string' || typeof right === 'string')
    throw new Raised(`TypeError: unsupported operand type(s) for ${operator}: 'str' and 'int'`);
  const [a, b] = [toNumber(left), toNumber(right)];
  if (/[/%]/.test(operator) && b === 0) throw new Raised('ZeroDivisionError: division by zero');
  const results: Readonly<Record<string, () => number>> = {
    '+': () => a + b,
    '-': () => a - b,
    '*': () => a * b,
    '/': () => a / b,
    '//': () => Math.floor(a / b),
    '%': () => a - b * Math.floor(a / b),
  };
  const result = results[operator]?.() ?? 0;
  return operator === '/' || left instanceof Float || right instanceof Float ? new Float(result) : result;
}

function attributeOf(value: Value, name: string): Value {
  if (value instanceof Map) {
    const own = value.get(name);
    if (own !== undefined) return own;
    if (name === 'get') return ([key = null, otherwise = null]) => value.get(key) ?? otherwise;
  }
  if (Array.isArray(value) && name === 'append') return ([item = null]) => (checkItems(value.push(item)), null);
  const method = typeof value === 'string' && Object.hasOwn(TEXT_METHODS, name) ? TEXT_METHODS[name] : undefined;
  if (method === undefined || typeof value !== 'string') throw new Unsupported(name);
  return (args) => method(value, args);
}

const TEXT_METHODS: Readonly<Record<string, (text: string, args: readonly Value[]) => Value>> = {
  upper: (text) => text.toUpperCase(),
  lower: (text) => text.toLowerCase(),
  strip: (text) => text.trim(),
  split: (text, [separator]) => (separator === undefined ? text.trim().split(/\s+/) : text.split(textOf(separator))),
  join: (text, [list = []]) => joined(itemsOf(list).map(textOf), text),
  replace: (text, [from = '', to = '']) =>
    joined(from === '' ? ['', ...text, ''] : text.split(textOf(from)), textOf(to)),
  startswith: (text, [start = '']) => text.startsWith(textOf(start)),
  endswith: (text, [end = '']) => text.endsWith(textOf(end)),
  format: (text, args) => {
    const rest = [...args];
    return text.replace(/\{\d*\}/g, () => textOf(rest.shift() ?? ''));
  },
};

function builtIns(task: Task): Map<string, Value> {
  const exit: Callable = ([code = 0]) => {
    if (typeof code === 'string') throw new Raised(code);
    throw new Exit(code === null ? 0 : toNumber(code));
  };
  const { env } = task;
  const environment = new Map<Value, Value>(task.vars);
  const module = (members: Readonly<Record<string, Value>>): Value => new Map<Value, Value>(Object.entries(members));
  const raise =
    (name: string): Callable =>
    ([text = '']) =>
      `${name}: ${textOf(text)}`;
  const number: Callable = ([value = 0]) => {
    if (typeof value !== 'string') return Math.trunc(toNumber(value));
    if (!/^\s*[-+]?\d+\s*$/.test(value))
      throw new Raised(`ValueError: invalid literal for int() with base 10: ${repr(value)}`);
    return Number(value);
  };
  const sleep: Callable = async ([seconds = 0]) => {
    await task.sleep(Math.round(toNumber(seconds) * SECOND));
    return null;
  };
  return new Map<string, Value>([
    ['print', async (args) => (await task.print(`${args.map(textOf).join(' ')}\n`), null)],
    ['int', number],
    ['float', ([value = 0]) => new Float(typeof value === 'string' ? Number(value) : toNumber(value))],
    ['str', ([value = '']) => textOf(value)],
    [
      'len',
      ([value = '']) =>
        value instanceof Map
          ? value.size
          : typeof value === 'string'
            ? value.replace(/[\u{10000}-\u{10ffff}]/gu, ' ').length
            : itemsOf(value).length,
    ],
    [
      'range',
      ([from = 0, to, step = 1]) => {
        if (step !== 1) throw new Unsupported('range with a step');
        return rangeOf(to === undefined ? 0 : toNumber(from), toNumber(to ?? from));
      },
    ],
    ['exit', exit],
    ['quit', exit],
    ['Exception', raise('Exception')],
    ['ValueError', raise('ValueError')],
    ['RuntimeError', raise('RuntimeError')],
    ['sys', module({ exit, argv: ['-c'] })],
    [
      'os',
      module({
        environ: environment,
        getenv: ([key = '', other = null]) => environment.get(key) ?? other,
        getpid: () => task.pid,
      }),
    ],
    ['time', module({ sleep, time: () => new Float(env.now() / SECOND) })],
    ['socket', module({ gethostname: () => task.context.hostname })],
    [
      'random',
      module({ randint: ([from = 0, to = 0]) => toNumber(from) + env.random.below(toNumber(to) - toNumber(from) + 1) }),
    ],
  ]);
}

function rangeOf(from: number, to: number): Value[] {
  checkItems(to - from);
  return Array.from({ length: Math.max(0, to - from) }, (_, index) => from + index);
}
