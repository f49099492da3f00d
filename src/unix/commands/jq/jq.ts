import type { Json } from '../../../lib/json.ts';
import { readJson, sortKeys } from '../../../lib/json.ts';
import { SECOND } from '../../../lib/time.ts';
import { readAll } from '../../pipe.ts';
import type { Command, Task } from '../../task.ts';
import { linesOf } from '../input.ts';
import { evaluate } from './evaluate.ts';
import { parse, SyntaxProblem, type Filter } from './parser.ts';
import { isTrue, JqError } from './values.ts';
import { checked } from '../usage/checked.ts';
import { refuse } from '../refuse.ts';
import { jsonStream } from './json-stream.ts';
import { missingFunction } from './real-functions.ts';

interface Options {
  readonly flags: ReadonlySet<string>;
  readonly indent: number | string;
  readonly variables: Readonly<Record<string, Json>>;
  readonly program: string | undefined;
  readonly files: readonly string[];
  /** An option has a wrong value. */
  readonly problem: string | undefined;
}

const USAGE = `Usage:\tjq [OPTIONS] FILTER [FILES...]
\tjq [OPTIONS] -f FILE [FILES...]
\tjq [OPTIONS] --args FILTER [ARGUMENTS...]
\tjq [OPTIONS] --jsonargs FILTER [JSON_VALUES...]
`;

const HELP =
  'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://jqlang.github.io/jq\n';

/** Selects and changes parts of JSON texts. */
export const jq: Command = checked('jq', async (task) => {
  const options = readOptions(task);
  if (options.flags.has('version')) {
    await task.print('jq-1.6\n');
    return 0;
  }
  if (options.program === undefined || options.problem !== undefined) {
    await task.printError(options.problem === undefined ? USAGE : `jq: ${options.problem}\n${HELP}`);
    return 2;
  }
  let filter: Filter;
  try {
    filter = parse(options.program);
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) throw error;
    return reject(task, error, options.program);
  }
  const texts: string[] = [];
  for (const file of options.files) {
    if (task.fs.kind(task.path(file)) !== 'file') {
      await task.printError(`jq: error: Could not open file ${file}: No such file or directory\n`);
      return 2;
    }
    texts.push(task.fs.read(task.path(file)));
  }
  const source =
    options.flags.has('n') && texts.length === 0
      ? ''
      : texts.length === 0
        ? await task.wait(readAll(task.stdin))
        : texts.join('\n');
  return filterAll(task, filter, source, options);
});

function readOptions(task: Task): Options {
  const flags = new Set<string>();
  const variables: Record<string, Json> = { ENV: Object.fromEntries(task.vars), __now: task.env.now() / SECOND };
  const named: Record<string, Json> = {};
  let indent: number | string = 2;
  let problem: string | undefined;
  const words: string[] = [];
  const args = task.argv.slice(1);
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (arg === '--arg' || arg === '--argjson') {
      const [name = '', text = ''] = [args[++i], args[++i]];
      const value = arg === '--arg' ? text : (readJson(text) as Json | undefined);
      if (value === undefined) problem = 'Invalid JSON text passed to --argjson';
      else named[name] = value;
    } else if (arg === '--indent') indent = Number(args[++i]);
    else if (arg === '--tab') indent = '\t';
    else if (arg.startsWith('--')) flags.add(arg.slice(2));
    else if (/^-[a-zA-Z]+$/.test(arg)) for (const letter of arg.slice(1)) flags.add(letter);
    else words.push(arg);
  }
  const first = words.shift();
  const program = flags.has('f') && first !== undefined ? task.fs.read(task.path(first)) : first;
  // Without a filter, jq shows its input if that is no terminal.
  return {
    flags,
    indent,
    variables: { ...variables, ...named, __named: named },
    program: program ?? (task.tty && task.isInteractive ? undefined : '.'),
    files: words,
    problem,
  };
}

async function reject(task: Task, { message }: SyntaxProblem, program: string): Promise<number> {
  const missing = missingFunction(message);
  if (missing !== undefined) return refuse(task, missing);
  const hint = message.startsWith('syntax error') ? ' (Unix shell quoting issues?)' : '';
  await task.printError(`jq: error: ${message}${hint} at <top-level>, line 1:\n${program}\njq: 1 compile error\n`);
  return 3;
}

async function filterAll(task: Task, filter: Filter, source: string, options: Options): Promise<number> {
  const { flags, variables } = options;
  const lines = linesOf(source).length - Number(source !== '' && !source.endsWith('\n'));
  let last: Json | undefined;
  let code = 0;
  const answer = async (input: Json): Promise<void> => {
    let steps = 0;
    const rest = (): Promise<void> => task.pace(steps + 10).then(() => void (steps = 0));
    try {
      for (const value of evaluate(filter, input, variables, (spent) => (steps += spent))) {
        last = value;
        await rest();
        await task.print(printed(value, options) + (flags.has('j') ? '' : '\n'));
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      await task.printError(
        `jq: error (at ${flags.has('n') ? '<unknown>' : `${options.files.at(-1) ?? '<stdin>'}:${lines}`}): ${error.message}\n`,
      );
      code = 5;
    }
    await rest();
  };
  try {
    if (flags.has('n')) await answer(null);
    else if (flags.has('R')) {
      const all = source.split('\n');
      if (all.at(-1) === '') all.pop();
      if (flags.has('s')) await answer(source);
      else for (const line of all) await answer(line);
    } else {
      const inputs = jsonStream(source);
      if (flags.has('s')) await answer([...inputs]);
      else for (const input of inputs) await answer(input);
    }
  } catch (error) {
    if (error instanceof SyntaxProblem) return reject(task, error, options.program ?? '');
    if (!(error instanceof SyntaxError)) throw error;
    await task.printError(`jq: parse error: ${error.message}\n`);
    return 2;
  }
  if (code !== 0 || !flags.has('e')) return code;
  return last === undefined ? 4 : isTrue(last) ? 0 : 1;
}

function printed(value: Json, { flags, indent }: Options): string {
  if (typeof value === 'string' && (flags.has('r') || flags.has('j'))) return value;
  const shown = flags.has('S') ? sortKeys(value) : value;
  return JSON.stringify(shown, null, flags.has('c') ? undefined : indent);
}
