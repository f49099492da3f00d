import { deeper } from '../../lib/limits.ts';
import type { FileStatus } from '../attributes.ts';
import type { Task } from '../task.ts';
import { virtualFile } from '../virtual-files.ts';

type Outcome = boolean | { readonly error: string };

const PROC_FILE: FileStatus = { kind: 'file', mode: 0o444, uid: 0, gid: 0, size: 0, modified: undefined };

/** `test` and `[`. Models POSIX test with -a, -o, ! and parentheses. */
export function testExpression(task: Task, args: readonly string[]): Outcome {
  const { fs } = task;
  const resolve = (operand: string): string => task.path(operand);
  const status = (operand: string): FileStatus | undefined => {
    const path = resolve(operand);
    if (fs.kind(path) !== undefined) return fs.status(path);
    return path.startsWith('/proc/') && virtualFile(task, path) !== undefined ? PROC_FILE : undefined;
  };
  let at = 0;
  let error: string | undefined;
  const or = (): boolean => {
    let value = and();
    while (args[at] === '-o') {
      at++;
      const right = and();
      value = value || right;
    }
    return value;
  };
  const and = (): boolean => {
    let value = not();
    while (args[at] === '-a') {
      at++;
      const right = not();
      value = value && right;
    }
    return value;
  };
  const not = (): boolean => {
    if (args[at] === '!' && args.length - at > 1) {
      at++;
      return !deeper(not);
    }
    return primary();
  };
  const primary = (): boolean => {
    const [first, operator, second] = [args[at], args[at + 1], args[at + 2]];
    if (first === undefined) return false;
    if (operator !== undefined && second !== undefined && BINARY.has(operator)) {
      at += 3;
      return binary(first, operator, second);
    }
    if (first === '(') {
      at++;
      const value = deeper(or);
      at++;
      return value;
    }
    if (/^-[a-zA-Z]$/.test(first) && operator !== undefined) {
      at += 2;
      return unary(first, operator);
    }
    at++;
    return first !== '';
  };
  const binary = (a: string, operator: string, b: string): boolean => {
    if (operator === '=' || operator === '==') return a === b;
    if (operator === '!=') return a !== b;
    const bad = [a, b].find((text) => !/^\s*[-+]?\d+\s*$/.test(text));
    if (bad !== undefined) {
      error = `${bad}: bad number`;
      return false;
    }
    const [x, y] = [Number(a), Number(b)];
    switch (operator) {
      case '-eq':
        return x === y;
      case '-ne':
        return x !== y;
      case '-lt':
        return x < y;
      case '-le':
        return x <= y;
      case '-gt':
        return x > y;
      default:
        return x >= y;
    }
  };
  const unary = (operator: string, operand: string): boolean => {
    switch (operator) {
      case '-n':
        return operand !== '';
      case '-z':
        return operand === '';
      case '-b':
        return status(operand)?.device === 'block';
      case '-f':
        return status(operand)?.kind === 'file' && status(operand)?.device === undefined;
      case '-d':
        return status(operand)?.kind === 'directory';
      case '-s':
        return (status(operand)?.size ?? 0) > 0;
      case '-t':
        return false;
      case '-L':
      case '-h':
        return fs.linkTarget(resolve(operand)) !== undefined;
      case '-e':
      case '-r':
      case '-w':
        return status(operand) !== undefined;
      case '-x':
        return status(operand) !== undefined && fs.mayExecute(resolve(operand));
      default:
        error = `${operator}: unknown operand`;
        return false;
    }
  };
  const value = or();
  if (error === undefined && at < args.length) error = `${args[at]}: unknown operand`;
  return error === undefined ? value : { error };
}

const BINARY = new Set(['=', '==', '!=', '-eq', '-ne', '-lt', '-le', '-gt', '-ge']);
