import { checkDepth, limited, LimitError } from '../../../lib/limits.ts';
import { MILLISECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { mysqli, pdo, redis } from './extensions.ts';
import { functionsOf, type PhpFunction } from './functions.ts';
import { tokenize } from './lexer.ts';
import { Parser, type Expression, type Scope, type Statement } from './parser.ts';
import { End, isArray, keyOf, Thrown, toText, type PhpArray, type Value } from './values.ts';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body: string;
  readonly peer: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Time passes in a loop without a pause. */
const ROUNDS_PER_PAUSE = 1_000;
const MAX_CALL_DEPTH = 10_000;

const form = (text: string): PhpArray =>
  new Map(
    text
      .split('&')
      .filter((part) => part !== '')
      .map((part) => {
        const [key = '', value = ''] = part.split('=').map((each) => decodeURIComponent(each.replace(/\+/g, ' ')));
        return [keyOf(key), value] as const;
      }),
  );

/** Runs a page and returns its text. Throws Unsupported if it uses more than short pages do. */
export async function renderPhp(task: Task, source: string, request?: Request): Promise<string> {
  const page = new Page(task, request);
  try {
    await page.run(source);
  } catch (error) {
    if (error instanceof Thrown)
      page.print(
        `<br />\n<b>Fatal error</b>:  Uncaught ${error.type}: ${error.message}\nStack trace:\n#0 {main}\n  thrown<br />\n`,
      );
    else if (error instanceof LimitError) return `${page.text}<br />\n<b>Fatal error</b>:  ${error.message}<br />\n`;
    else if (!(error instanceof End)) throw error;
  }
  return page.text;
}

/** The state of a page: its variables, functions and output. */
export class Page implements Scope {
  text = '';
  readonly #task: Task;
  readonly #functions: Record<string, PhpFunction>;
  readonly #constants: Map<string, Value> = new Map<string, Value>([
    ['PHP_EOL', '\n'],
    ['PHP_OS', 'Linux'],
    ['FILE_APPEND', 8],
    ['LOCK_EX', 0],
  ]);
  #variables: Map<string, Value>;
  readonly #globals: Map<string, Value>;
  #returned: Value = null;
  #rounds = 0;
  #calls = 0;

  constructor(task: Task, request: Request | undefined) {
    this.#task = task;
    this.#constants.set('PHP_VERSION', task.context.version ?? '');
    this.#functions = { ...functionsOf(task, (text) => this.print(text)) };
    const { method = 'GET', path = '/', body = '', peer = '', headers = {} } = request ?? {};
    const get = form(path.split('?')[1] ?? '');
    const post = form(method === 'POST' ? body : '');
    const server: PhpArray = new Map<string | number, Value>([
      ['REQUEST_METHOD', method],
      ['REQUEST_URI', path],
      ['REMOTE_ADDR', peer.replace(/:\d+$/, '')],
      ['SERVER_ADDR', task.env.ip],
      ['SERVER_NAME', (headers['host'] ?? '').replace(/:\d+$/, '')],
      ['SERVER_SOFTWARE', 'Apache/2.4.65 (Debian)'],
      ...Object.entries(headers).map(
        ([name, value]) => [`HTTP_${name.toUpperCase().replaceAll('-', '_')}`, value] as const,
      ),
      ...task.vars,
    ]);
    this.#globals = new Map<string, Value>([
      ['_ENV', new Map(task.vars)],
      ['_GET', get],
      ['_POST', post],
      ['_REQUEST', new Map([...get, ...post])],
      ['_SERVER', server],
      ['_SESSION', new Map()],
      ['_COOKIE', new Map()],
    ]);
    this.#variables = this.#globals;
  }

  print(text: string): void {
    this.text = limited(this.text + text);
  }

  async run(source: string): Promise<void> {
    await new Parser(this, tokenize(source)).program()();
  }

  async turn(): Promise<void> {
    if (++this.#rounds % ROUNDS_PER_PAUSE === 0) await this.#task.work(MILLISECOND);
  }

  variable(name: string): Expression & { set(value: Value): Promise<void> } {
    const scope = (): Map<string, Value> => (name.startsWith('_') ? this.#globals : this.#variables);
    return {
      get: async () => scope().get(name) ?? null,
      set: async (value) => {
        scope().set(name, value);
        // An assignment copies an array.
        if (typeof value === 'string' || isArray(value))
          await this.#task.pace(isArray(value) ? value.size / 8 : value.length / 256);
      },
    };
  }

  constant(name: string): Value {
    const value = this.#constants.get(name);
    if (value === undefined) throw new Thrown('Error', `Undefined constant "${name}"`);
    return value;
  }

  define(name: string, parameters: readonly (readonly [string, Expression | undefined])[], body: Statement): void {
    this.#functions[name.toLowerCase()] = async (args) => {
      const outer = this.#variables;
      const own = new Map<string, Value>();
      for (const [i, [parameter, otherwise]] of parameters.entries())
        own.set(parameter, args[i] ?? (await otherwise?.get()) ?? null);
      this.#variables = own;
      this.#returned = null;
      try {
        await body();
        return this.#returned;
      } finally {
        this.#variables = outer;
        this.#returned = null;
      }
    };
  }

  /** `global $connection;` */
  adopt(name: string): void {
    this.#variables.set(name, this.#globals.get(name) ?? null);
  }

  leave(value: Value): void {
    this.#returned = value;
  }

  async call(name: string, args: readonly Value[]): Promise<Value> {
    try {
      checkDepth(++this.#calls, MAX_CALL_DEPTH);
      await this.#task.pace(
        args.reduce((sum: number, arg) => sum + (typeof arg === 'string' ? arg.length / 64 : 0), 0.25),
      );
      return await this.#call(name, args);
    } finally {
      this.#calls--;
    }
  }

  async #call(name: string, args: readonly Value[]): Promise<Value> {
    switch (name) {
      case 'define':
        this.#constants.set(toText(args[0] ?? ''), args[1] ?? null);
        return true;
      case 'include':
      case 'include_once':
      case 'require':
      case 'require_once':
        await this.run(this.#task.fs.read(this.#task.path(toText(args[0] ?? ''))));
        return true;
    }
    const known = Object.hasOwn(this.#functions, name) ? this.#functions[name] : undefined;
    if (known === undefined) throw new Thrown('Error', `Call to undefined function ${name}()`);
    return known(args);
  }

  async create(name: string, args: readonly Value[]): Promise<Value> {
    if (/^mysqli$/i.test(name)) return mysqli(this.#task, args);
    if (/^pdo$/i.test(name)) return pdo(this.#task, args);
    if (/^redis$/i.test(name)) return redis(this.#task);
    if (/(?:Exception|Error)$/.test(name))
      return new Map([
        ['message', args[0] ?? ''],
        ['type', name],
      ]);
    throw new Thrown('Error', `Class "${name}" not found`);
  }
}
