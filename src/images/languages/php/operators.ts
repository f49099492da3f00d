import { limited } from '../../../lib/limits.ts';
import { equals, isArray, Thrown, toNumber, toText, type Value } from './values.ts';

/** The result of a binary operator other than `??`, `||` and `&&`. */
export function calculate(sign: string, a: Value, b: Value): Value {
  const [x, y] = [toNumber(a), toNumber(b)];
  const order =
    typeof a === 'string' && typeof b === 'string' && Number.isNaN(Number(a)) ? Number(a > b) - Number(a < b) : x - y;
  switch (sign) {
    case '.':
      return limited(toText(a) + toText(b));
    case '+':
      return isArray(a) && isArray(b) ? new Map([...b, ...a]) : x + y;
    case '-':
      return x - y;
    case '*':
      return x * y;
    case '/':
      if (y === 0) throw new Thrown('DivisionByZeroError', 'Division by zero');
      return x / y;
    case '%':
      return Math.trunc(x) % Math.trunc(y);
    case '==':
    case '===':
      return equals(a, b, sign === '===');
    case '!=':
    case '<>':
    case '!==':
      return !equals(a, b, sign === '!==');
    case '<':
      return order < 0;
    case '>':
      return order > 0;
    case '<=':
      return order <= 0;
    case '>=':
      return order >= 0;
    default:
      return Math.sign(order);
  }
}
