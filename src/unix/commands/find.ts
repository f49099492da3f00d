// `find PATH… EXPRESSION`. Models busybox find with the tests and actions that scripts use.
import { Glob } from '../../lib/glob.ts';
import { deeper } from '../../lib/limits.ts';
import { SECOND } from '../../lib/time.ts';
import type { FileStatus } from '../attributes.ts';
import { FileError } from '../file-system.ts';
import type { Command, Task } from '../task.ts';
import { eachOperand } from './operands.ts';
import { runChild } from './run-child.ts';
import { refuse } from './refuse.ts';
import { isRealOption } from './usage/scope.ts';

interface Entry {
  /** As the user named the start. */
  readonly shown: string;
  readonly path: string;
  readonly depth: number;
  readonly status: FileStatus | undefined;
  readonly link: string | undefined;
}

type Test = (entry: Entry) => boolean | Promise<boolean>;

interface Expression {
  readonly test: Test;
  readonly from: number;
  readonly to: number;
  /** Visits the entries of a directory before the directory. */
  readonly insideFirst: boolean;
}

class UsageError extends Error {}
class MissingOption extends Error {}

export const find: Command = async (task) => {
  const args = task.argv.slice(1);
  const first = args.findIndex((arg) => /^[-(!]/.test(arg));
  const starts = first < 0 ? args : args.slice(0, first);
  let expression: Expression;
  try {
    expression = new Parser(task, first < 0 ? [] : args.slice(first)).parse();
  } catch (error) {
    if (error instanceof MissingOption) return refuse(task, `the option ${error.message}`);
    if (!(error instanceof UsageError)) throw error;
    await task.printError(`find: ${error.message}\n`);
    return 1;
  }
  const { test, from, to, insideFirst } = expression;
  const visit = async (shown: string, path: string, depth: number): Promise<void> => {
    const link = task.fs.linkTarget(path);
    const kind = link === undefined ? task.fs.kind(path) : undefined;
    if (kind === undefined && link === undefined) throw new FileError('No such file or directory');
    const entry = { shown, path, depth, link, status: kind === undefined ? undefined : task.fs.status(path) };
    if (!insideFirst && depth >= from) await test(entry);
    if (kind === 'directory' && depth < to)
      for (const name of task.fs.list(path))
        await visit(shown.endsWith('/') ? shown + name : `${shown}/${name}`, task.path(`${path}/${name}`), depth + 1);
    if (insideFirst && depth >= from) await test(entry);
  };
  return eachOperand(task, starts.length === 0 ? ['.'] : starts, (operand) => visit(operand, task.path(operand), 0));
};

const UNITS: Readonly<Record<string, number>> = { c: 1, '': 512, b: 512, k: 1024, M: 1_048_576, G: 1_073_741_824 };
const SECONDS: Readonly<Record<string, number>> = { '-mmin': 60, '-mtime': 86_400 };

class Parser {
  readonly #task: Task;
  readonly #words: string[];
  #from = 0;
  #to = Infinity;
  #insideFirst = false;
  /** Without an action, find prints. */
  #acts = false;

  constructor(task: Task, words: readonly string[]) {
    this.#task = task;
    this.#words = [...words];
  }

  parse(): Expression {
    const wanted = this.#words.length === 0 ? (): boolean => true : this.#or();
    if (this.#words.length > 0) throw new UsageError(`unrecognized: ${this.#words[0]}`);
    const print = this.#print('\n');
    const test: Test = this.#acts ? wanted : async (entry) => (await wanted(entry)) && print(entry);
    return { test, from: this.#from, to: this.#to, insideFirst: this.#insideFirst };
  }

  #or(): Test {
    const left = this.#and();
    if (!['-o', '-or'].includes(this.#words[0] ?? '')) return left;
    this.#words.shift();
    const right = deeper(() => this.#or());
    return async (entry) => (await left(entry)) || right(entry);
  }

  #and(): Test {
    const left = this.#one();
    if (['-a', '-and'].includes(this.#words[0] ?? '')) this.#words.shift();
    else if (['-o', '-or', ')', undefined].includes(this.#words[0])) return left;
    const right = deeper(() => this.#and());
    return async (entry) => (await left(entry)) && right(entry);
  }

  #one(): Test {
    const word = this.#words.shift() ?? '';
    if (word === '!' || word === '-not') {
      const test = deeper(() => this.#one());
      return async (entry) => !(await test(entry));
    }
    if (word === '(') {
      const test = deeper(() => this.#or());
      this.#words.shift();
      return test;
    }
    return this.#action(word) ?? this.#test(word);
  }

  #value(word: string): string {
    const value = this.#words.shift();
    if (value === undefined) throw new UsageError(`option requires an argument -- ${word}`);
    return value;
  }

  #action(word: string): Test | undefined {
    switch (word) {
      case '-print':
      case '-print0':
        this.#acts = true;
        return this.#print(word === '-print' ? '\n' : '\0');
      case '-delete':
        this.#acts = true;
        this.#insideFirst = true;
        return ({ path, depth }) => {
          if (depth > 0 || this.#task.fs.kind(path) === 'file') this.#task.fs.remove(path);
          return true;
        };
      case '-exec': {
        this.#acts = true;
        const end = this.#words.findIndex((each) => each === ';' || each === '+');
        if (end < 0) throw new UsageError('option requires an argument -- -exec');
        const [argv] = [this.#words.splice(0, end + 1).slice(0, -1)];
        return async ({ shown }) =>
          (await runChild(
            this.#task,
            argv.map((each) => each.replaceAll('{}', shown)),
          )) === 0;
      }
      default:
        return undefined;
    }
  }

  #test(word: string): Test {
    switch (word) {
      case '-maxdepth':
        this.#to = Number(this.#value(word));
        return () => true;
      case '-mindepth':
        this.#from = Number(this.#value(word));
        return () => true;
      case '-depth':
        this.#insideFirst = true;
        return () => true;
      case '-name':
      case '-iname': {
        const folded = (text: string): string => (word === '-iname' ? text.toLowerCase() : text);
        const pattern = new Glob(folded(this.#value(word)));
        return ({ shown }) => pattern.test(folded(shown.split('/').findLast((name) => name !== '') ?? '/'));
      }
      case '-path': {
        const pattern = new Glob(this.#value(word));
        return ({ shown }) => pattern.test(shown);
      }
      case '-type': {
        const type = this.#value(word);
        return ({ status, link }) =>
          type ===
          (link !== undefined ? 'l' : status?.kind === 'directory' ? 'd' : status?.device === 'block' ? 'b' : 'f');
      }
      case '-empty':
        return ({ path, status }) =>
          status?.kind === 'directory' ? this.#task.fs.list(path).length === 0 : status?.size === 0;
      case '-size': {
        const [, sign = '', digits = '', unit = ''] = /^([+-]?)(\d+)([cbkMG]?)$/.exec(this.#value(word)) ?? [];
        const size = UNITS[unit] ?? 1;
        return ({ status }) => compares(sign, Math.ceil((status?.size ?? 0) / size), Number(digits));
      }
      case '-mmin':
      case '-mtime': {
        const [, sign = '', digits = ''] = /^([+-]?)(\d+)$/.exec(this.#value(word)) ?? [];
        const { env } = this.#task;
        const unit = (SECONDS[word] ?? 1) * SECOND;
        return ({ status }) => {
          const age = env.now() - (status?.modified ?? env.now() - env.uptime());
          return compares(sign, Math.floor(age / unit), Number(digits));
        };
      }
      default:
        if (word.startsWith('-') && isRealOption('find', word.replace(/^--?/, ''))) throw new MissingOption(word);
        throw new UsageError(`unrecognized: ${word}`);
    }
  }

  #print(end: string): Test {
    return async ({ shown }) => {
      await this.#task.print(shown + end);
      return true;
    };
  }
}

function compares(sign: string, value: number, wanted: number): boolean {
  return sign === '+' ? value > wanted : sign === '-' ? value < wanted : value === wanted;
}
