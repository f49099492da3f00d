import { deeper } from '../../lib/limits.ts';

/** Evaluates `$((…))` with 64-bit integers. Models POSIX 2.6.4. */
export interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

export class ArithmeticError extends Error {
  override readonly name = 'ArithmeticError';
}

const TOKEN =
  /\s*(?:(0[xX][0-9a-fA-F]+|\d+)|([A-Za-z_]\w*)|(<<=|>>=|\+\+|--|<<|>>|<=|>=|==|!=|&&|\|\||[-+*/%&|^]=|[-+*/%<>=!~&|^?:(),]))/y;
const BINARY: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
];
/** Far more than 64 bits need. */
const MAX_DIGITS = 1_000;
const ASSIGN = new Set(['=', '+=', '-=', '*=', '/=', '%=', '<<=', '>>=', '&=', '|=', '^=']);

export function evaluate(text: string, variables: Variables): bigint {
  const tokens: string[] = [];
  TOKEN.lastIndex = 0;
  const trimmed = text.trimEnd();
  while (TOKEN.lastIndex < trimmed.length) {
    const match = TOKEN.exec(trimmed);
    if (match === null) throw new ArithmeticError('arithmetic syntax error');
    tokens.push(match[0].trim());
  }
  if (tokens.length === 0) return 0n;
  const evaluator = new Evaluator(tokens, variables);
  const value = evaluator.list();
  evaluator.expectEnd();
  return value;
}

class Evaluator {
  readonly #tokens: readonly string[];
  readonly #variables: Variables;
  #at = 0;

  constructor(tokens: readonly string[], variables: Variables) {
    this.#tokens = tokens;
    this.#variables = variables;
  }

  expectEnd(): void {
    if (this.#at < this.#tokens.length) throw new ArithmeticError('arithmetic syntax error');
  }

  /** Expressions with commas between them. The last one counts. */
  list(): bigint {
    let value = this.assignment();
    while (this.#tokens[this.#at] === ',') {
      this.#at++;
      value = this.assignment();
    }
    return value;
  }

  assignment(): bigint {
    const name = this.#tokens[this.#at] ?? '';
    const operator = this.#tokens[this.#at + 1] ?? '';
    if (!/^[A-Za-z_]/.test(name) || !ASSIGN.has(operator)) return this.#conditional();
    this.#at += 2;
    const right = deeper(() => this.assignment());
    const value = operator === '=' ? right : apply(operator.slice(0, -1), this.#value(name), right);
    this.#variables.set(name, String(value));
    return value;
  }

  #conditional(): bigint {
    const condition = this.#binary(0);
    if (this.#tokens[this.#at] !== '?') return condition;
    this.#at++;
    const yes = deeper(() => this.assignment());
    this.#expect(':');
    const no = deeper(() => this.#conditional());
    return condition === 0n ? no : yes;
  }

  #binary(level: number): bigint {
    const operators = BINARY[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (;;) {
      const operator = this.#tokens[this.#at] ?? '';
      if (!operators.includes(operator)) return left;
      this.#at++;
      left = apply(operator, left, this.#binary(level + 1));
    }
  }

  #operand(): bigint {
    return deeper(() => this.#unary());
  }

  #unary(): bigint {
    const token = this.#tokens[this.#at++];
    switch (token) {
      case undefined:
        throw new ArithmeticError('arithmetic syntax error');
      case '+':
        return this.#operand();
      case '-':
        return -this.#operand();
      case '!':
        return this.#operand() === 0n ? 1n : 0n;
      case '~':
        return ~this.#operand();
      case '(': {
        const value = deeper(() => this.list());
        this.#expect(')');
        return value;
      }
      case '++':
      case '--': {
        const name = this.#tokens[this.#at++] ?? '';
        const value = this.#value(name) + (token === '++' ? 1n : -1n);
        this.#variables.set(name, String(value));
        return value;
      }
      default:
        return this.#primary(token);
    }
  }

  #primary(token: string): bigint {
    if (token.length > MAX_DIGITS) throw new ArithmeticError('arithmetic syntax error');
    if (/^\d/.test(token)) return BigInt(token.replace(/^0(?=[0-7]+$)/, '0o'));
    if (!/^[A-Za-z_]/.test(token)) throw new ArithmeticError('arithmetic syntax error');
    const value = this.#value(token);
    const next = this.#tokens[this.#at];
    if (next === '++' || next === '--') {
      this.#at++;
      this.#variables.set(token, String(value + (next === '++' ? 1n : -1n)));
    }
    return value;
  }

  #value(name: string): bigint {
    const text = (this.#variables.get(name) ?? '').trim();
    const [, sign = '', digits] = /^([-+]?)(0[xX][0-9a-fA-F]+|\d+)$/.exec(text === '' ? '0' : text) ?? [];
    if (digits === undefined || digits.length > MAX_DIGITS)
      throw new ArithmeticError(`Illegal number: ${text.slice(0, MAX_DIGITS)}`);
    return sign === '-' ? -BigInt(digits) : BigInt(digits);
  }

  #expect(token: string): void {
    if (this.#tokens[this.#at++] !== token) throw new ArithmeticError('arithmetic syntax error');
  }
}

function apply(operator: string, a: bigint, b: bigint): bigint {
  return BigInt.asIntN(64, BigInt(operate(operator, a, b)));
}

function operate(operator: string, a: bigint, b: bigint): bigint | boolean {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
    case '%':
      if (b === 0n) throw new ArithmeticError('divide by zero');
      return operator === '/' ? a / b : a % b;
    case '<<':
      return a << (b & 63n);
    case '>>':
      return a >> (b & 63n);
    case '<':
      return a < b;
    case '<=':
      return a <= b;
    case '>':
      return a > b;
    case '>=':
      return a >= b;
    case '==':
      return a === b;
    case '!=':
      return a !== b;
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    case '&&':
      return a !== 0n && b !== 0n;
    default:
      return a !== 0n || b !== 0n;
  }
}
