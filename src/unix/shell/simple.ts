// Runs a simple command: assignments, and an alias, a function, a builtin or a program.
import { FileError } from '../file-system.ts';
import type { Assignment, Node } from './ast.ts';
import type { Builtin, ShellState } from './builtin.ts';
import { BUILTINS } from './builtins.ts';
import type { Streams } from './control.ts';
import { expandText, expandWords, itemsOf, type Expander } from './expand.ts';

type SimpleShell = Expander &
  ShellState & {
    status: number;
    callFunction(body: Node, args: readonly string[], streams: Streams): Promise<number>;
  };

const FILE_BUILTINS = new Set(['.', '[', 'cd', 'pushd', 'source', 'test']);

export async function runSimple(
  shell: SimpleShell,
  node: Extract<Node, { kind: 'simple' }>,
  streams: Streams,
): Promise<number> {
  shell.status = node.words.length === 0 ? 0 : shell.status;
  const argv = await expandWords(shell, node.words);
  const assigned = new Map<string, string>();
  for (const assignment of node.assignments) await assign(shell, assignment, assigned);
  if (shell.options.xtrace)
    await streams.stderr.write(`+ ${[...[...assigned].map(([k, v]) => `${k}=${v}`), ...argv].join(' ')}\n`);
  const [word] = argv;
  if (word === undefined) {
    for (const [name, value] of assigned) shell.set(name, value);
    return shell.status;
  }
  const alias = shell.aliases.get(word);
  if (alias !== undefined)
    return withVariables(shell, assigned, () => callAlias(shell, word, alias, argv.slice(1), streams));
  const body = shell.functions.get(word);
  if (body !== undefined) return withVariables(shell, assigned, () => shell.callFunction(body, argv.slice(1), streams));
  const builtin = Object.hasOwn(BUILTINS, word) ? BUILTINS[word] : undefined;
  if (builtin !== undefined && word === 'exec')
    return withVariables(shell, assigned, () => runBuiltin(shell, builtin, argv.slice(1), streams));
  if (builtin !== undefined) {
    if (FILE_BUILTINS.has(word)) await shell.task.refreshProc(argv);
    const before = [...assigned.keys()].map((name) => [name, shell.variables.get(name)] as const);
    for (const [name, value] of assigned) shell.set(name, value);
    const status = await runBuiltin(shell, builtin, argv.slice(1), streams);
    const arrays = new Map<string, string>();
    for (const array of node.arrays ?? []) await assign(shell, array, arrays);
    for (const [name, value] of arrays) shell.set(name, value);
    // `IFS= read line` changes the variable for this command only.
    for (const [name, value] of before)
      if (value === undefined) shell.variables.delete(name);
      else shell.set(name, value);
    return status;
  }
  return shell.runCommand(argv, assigned, streams);
}

/** `NAME=value f` exports the variable until the function or alias returns. */
async function withVariables(
  shell: SimpleShell,
  assigned: ReadonlyMap<string, string>,
  run: () => Promise<number>,
): Promise<number> {
  const before = [...assigned.keys()].map(
    (name) => [name, shell.variables.get(name), shell.exported.has(name)] as const,
  );
  for (const [name, value] of assigned) {
    shell.set(name, value);
    shell.exported.add(name);
  }
  try {
    return await run();
  } finally {
    for (const [name, value, wasExported] of before) {
      if (value === undefined) shell.variables.delete(name);
      else shell.set(name, value);
      if (!wasExported) shell.exported.delete(name);
    }
  }
}

/** Adds the variables that an assignment changes. `a=(x y)` sets `a[0]` and `a[1]`. */
async function assign(
  shell: SimpleShell,
  { name, value, items, append }: Assignment,
  to: Map<string, string>,
): Promise<void> {
  const known = append === true ? (itemsOf(shell, `${name}[@]`) ?? []) : [];
  if (items === undefined) {
    const before = append === true ? (to.get(name) ?? shell.get(name) ?? '') : '';
    to.set(name, before + (await expandText(shell, value)));
    return;
  }
  for (let i = known.length; append !== true && shell.variables.has(`${name}[${i}]`); i++)
    shell.variables.delete(`${name}[${i}]`);
  for (const [index, item] of (await expandWords(shell, items)).entries())
    to.set(`${name}[${known.length + index}]`, item);
}

/** Reports a write error and continues the script. */
async function runBuiltin(
  shell: SimpleShell,
  builtin: Builtin,
  args: readonly string[],
  streams: Streams,
): Promise<number> {
  try {
    return await builtin(shell, args, streams);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await streams.stderr.write(`${shell.name}: ${error.message}\n`);
    return 1;
  }
}

/** Runs the text with the remaining words. An alias does not apply to itself: `alias ls='ls -l'`. */
async function callAlias(
  shell: SimpleShell,
  name: string,
  text: string,
  args: readonly string[],
  streams: Streams,
): Promise<number> {
  const outer = shell.positional;
  shell.positional = args;
  shell.aliases.delete(name);
  try {
    return await shell.runText(`${text} "$@"`, streams);
  } finally {
    shell.positional = outer;
    shell.aliases.set(name, text);
  }
}
