// The command `node`: its options, and the choice of the program. The engine loads when the first program starts.
import { readAll } from '../../../unix/pipe.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { notRun } from '../../stand-in/program.ts';
import type { Program } from './protocol.ts';

/** Options that tune V8, warnings or the debugger. They change nothing here. */
const IGNORED =
  /^--(?:max[-_](?:old|semi)[-_]space[-_]size=|inspect|no-warnings|no-deprecation|trace-|enable-source-maps|experimental-|expose[-_]gc|watch$|dns-result-order=|use-openssl-ca)/;

interface Options {
  source?: string;
  prints: boolean;
  isModule: boolean;
  /** The words after the options. */
  operands: readonly string[];
}

/** Returns an exit code if the options end the command. */
async function parse(task: Task, words: string[]): Promise<Options | number> {
  const options: Options = { prints: false, isModule: false, operands: [] };
  const refuse = async (problem: string): Promise<number> => (await task.printError(`${task.name}: ${problem}\n`), 9);
  while (/^-./.test(words[0] ?? '')) {
    const word = words.shift() ?? '';
    const [, name = word, value] = /^(--[\w-]+)=([\s\S]*)$/.exec(word) ?? [];
    if (word === '--') break;
    if (word === '-v' || word === '--version') return (await task.print(`v${versionOf(task)}\n`), 0);
    if (/^(?:-c|--check|--test|-i|--interactive)$/.test(word)) return notRun(task);
    if (name === '--input-type') options.isModule = (value ?? words.shift()) === 'module';
    else if (/^(?:-e|--eval|-p|--print|-pe)$/.test(name)) {
      options.prints ||= name.includes('p');
      if (words[0] === '-e') continue;
      const source = value ?? words.shift();
      if (source !== undefined) options.source = source;
      else if (name.includes('e')) return refuse(`${word} requires an argument`);
    } else if (!IGNORED.test(word))
      return refuse(`bad option: ${word} (Kubarium's node has -e, -p, -v and --input-type)`);
  }
  return { ...options, operands: words };
}

/** Distroless images have the version in their name. Other images have Debian's package. */
function versionOf({ vars, context }: Task): string {
  const [, major] = /distroless\/nodejs(\d+)/.exec(context.workload?.image ?? '') ?? [];
  return vars.get('NODE_VERSION') ?? (major === undefined ? '20.19.2' : `${major}.0`);
}

async function run(task: Task, words: readonly string[]): Promise<number> {
  const options = await parse(task, [...words]);
  if (typeof options === 'number') return options;
  const { prints, isModule, operands } = options;
  const [first = '-', ...others] = operands;
  let [program, args]: [Program, readonly string[]] = [{ file: task.path(first) }, [task.path(first), ...others]];
  if (options.source !== undefined)
    [program, args] = [{ source: options.source, name: '[eval]', prints, isModule }, operands];
  else if (first === '-') {
    if (task.isInteractive) {
      await task.printError(`${task.name}: Kubarium has no REPL. Pass a file, or a program with -e.\n`);
      return 1;
    }
    const source = await task.wait(readAll(task.stdin));
    if (source === '') return 0;
    [program, args] = [{ source, name: '[stdin]', prints, isModule }, operands];
  }
  const { runProgram } = await task.wait(task.env.load(() => import('./host/event-loop.ts')));
  const execPath = task.argv[0]?.startsWith('/') === true ? task.argv[0] : '/usr/local/bin/node';
  const execArgv = words.slice(0, words.length - operands.length);
  return runProgram(task, { program, argv: [execPath, ...args], execArgv, version: versionOf(task) });
}

export const node: Command = (task) => run(task, task.argv.slice(1));

const NODEMON_FLAG =
  /^(?:-[LqVI]|--(?:legacy-watch|quiet|verbose|no-stdin|no-colou?rs|no-update-notifier|exitcrash|spawn))$/;
const NODEMON_OPTION = /^(?:-[weidsP]|--(?:watch|ext|ignore|delay|signal|polling-interval)(=.*)?)$/;

/** It watches no files, so its options change nothing. They may also follow the script, up to `--`. */
export const nodemon: Command = async (task) => {
  const [given, words]: [string[], string[]] = [task.argv.slice(1), []];
  for (let word = given.shift(); word !== undefined && word !== '--'; word = given.shift()) {
    if (/^(?:-x|--exec(?:=.*)?)$/.test(word)) return notRun(task);
    const option = NODEMON_OPTION.exec(word);
    if (option === null && !NODEMON_FLAG.test(word)) words.push(word);
    else if (option !== null && option[1] === undefined) given.shift();
  }
  return run(task, [...words, ...given]);
};
