import { limited } from '../../../lib/limits.ts';
import { YamlError } from '../../../lib/yaml/index.ts';
import { SyntaxProblem } from '../jq/parser.ts';
import { JqError } from '../jq/values.ts';
import { parseOptions } from '../options.ts';
import { readAll } from '../../pipe.ts';
import type { Command, Task } from '../../task.ts';
import { checked } from '../usage/checked.ts';
import { refuse } from '../refuse.ts';
import { parseJq } from './as-jq.ts';
import { readFile, readStream } from './documents.ts';
import { evaluate, parseYq } from './evaluate.ts';
import { amend, budget, isTrue, NotSimulated, RaisedError, sourceOf, YqError, type Node } from './nodes.ts';
import type { Expression } from './parser.ts';
import { prettify, printed, type Format } from './print.ts';

interface Call {
  readonly flags: ReadonlySet<string>;
  readonly program: string;
  readonly files: readonly string[];
  /** `eval-all`. */
  readonly together: boolean;
  readonly readsJson: boolean;
  readonly format: Format;
}

interface Input {
  readonly filename: string;
  readonly stream: string;
}

interface Outcome {
  /** After an error, the results of the earlier documents. */
  readonly output: string;
  readonly matches: boolean;
  readonly warnings: readonly string[];
  /** The expression was parsed. */
  readonly hasStarted: boolean;
  readonly error?: Error;
}

const isMistake = (error: unknown): error is Error =>
  [YqError, RaisedError, NotSimulated, YamlError, SyntaxError, SyntaxProblem, JqError].some(
    (kind) => error instanceof kind,
  );

/** Mike Farah's yq 4. */
export const yq: Command = checked('yq', async (task) => {
  try {
    const call = readCall(task);
    if (call.flags.has('V')) {
      await task.print('yq (https://github.com/mikefarah/yq/) version v4.44.3\n');
      return 0;
    }
    const [target = '-'] = call.files;
    if (call.flags.has('i') && target === '-')
      throw new YqError('write in place flag only applicable when giving an expression and at least one file');
    const { output, matches, warnings, error } = await runAsYqOrJq(task, call, await readInputs(task, call));
    for (const warning of warnings) await task.printError(`yq: ${warning}\n`);
    if (!call.flags.has('i')) await task.print(output);
    if (error !== undefined) throw error;
    if (call.flags.has('e') && !matches) throw new YqError('no matches found');
    if (call.flags.has('i')) task.fs.write(task.path(target), output);
    return 0;
  } catch (error) {
    if (error instanceof NotSimulated) return refuse(task, error.message);
    if (!isMistake(error)) throw error;
    await task.printError(`Error: ${error.message}\n`);
    return 1;
  }
});

function readCall(task: Task): Call {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'ceijnMNPCV', 'opI');
  if (['o', 'p'].some((letter) => /^=?[^=ajy]/.test(values.get(letter) ?? '')))
    throw new NotSimulated('formats other than YAML and JSON');
  const unwrap = operands.findLast((word) => word.startsWith('--unwrapScalar'));
  const files = operands.filter((word) => !word.startsWith('--unwrapScalar'));
  const command = /^(?:e|ea|eval|eval-all)$/.test(files[0] ?? '') ? files.shift() : 'eval';
  // The expression may be missing: `yq file.yaml`.
  const [first = '-'] = files;
  const program = first === '-' || task.fs.kind(task.path(first)) === 'file' ? undefined : files.shift();
  const named = (letter: string): string | undefined => /^=?([jy])/.exec(values.get(letter) ?? '')?.[1];
  const isJsonFile = named('p') === undefined && /\.json$/i.test(files[0] ?? '');
  const json = flags.has('j') || (named('o') ?? (isJsonFile ? 'j' : 'y')) === 'j';
  const indent = (values.get('I') ?? '2').replace(/^=/, '');
  if (!/^\d\d?$/.test(indent)) throw new YqError(`invalid argument "${indent}" for "-I, --indent" flag`);
  const format: Format = {
    json,
    unwraps: unwrap === undefined ? !json : !unwrap.endsWith('=false'),
    indent: Number(indent),
    indentsLists: !flags.has('c'),
    separates: !json && !flags.has('N'),
  };
  const together = command === 'ea' || command === 'eval-all';
  return { flags, program: program ?? '.', files, together, readsJson: isJsonFile || named('p') === 'j', format };
}

async function readInputs(task: Task, { flags, files }: Call): Promise<Input[]> {
  if (flags.has('n')) return [{ filename: '', stream: '' }];
  const inputs: Input[] = [];
  for (const filename of files.length > 0 ? files : ['-'])
    inputs.push({
      filename,
      stream: filename === '-' ? await task.wait(readAll(task.stdin)) : readFile(task, filename),
    });
  return inputs;
}

function documentsOf(inputs: readonly Input[], { together, readsJson }: Call, warnings: string[]): Node[] {
  return inputs.flatMap(({ filename, stream }, fileIndex) =>
    readStream(stream, readsJson).map(({ root, lostComments }, documentIndex) => {
      if (lostComments)
        warnings.push(`Kubarium drops the comments of ${filename}, because it is not strictly valid YAML`);
      if (readsJson) prettify(root);
      return amend(root, { together, source: { filename, fileIndex, documentIndex } });
    }),
  );
}

/** Scripts for Kubarium 0.10 may use jq's language, so an expression that fails in yq gets a second try. */
async function runAsYqOrJq(task: Task, call: Call, inputs: readonly Input[]): Promise<Outcome> {
  const outcome = await attempt(task, call, inputs, parseYq);
  if (outcome.error === undefined || (outcome.hasStarted && !(outcome.error instanceof YqError))) return outcome;
  const second = await attempt(task, call, inputs, (text) => parseJq(text, task));
  // If only jq can parse the expression, its error is the more useful one.
  if (second.error !== undefined) return !outcome.hasStarted && second.error instanceof JqError ? second : outcome;
  const warning = `Kubarium ran this expression as jq. It doesn't work in the real yq: ${outcome.error.message}`;
  return { ...second, warnings: [...second.warnings, warning] };
}

async function attempt(task: Task, call: Call, inputs: readonly Input[], parse: (text: string) => Expression) {
  let [output, matches, hasStarted] = ['', false, false];
  const warnings: string[] = [];
  let lastDocument: string | undefined;
  try {
    budget.renew();
    const program = parse(call.program);
    hasStarted = true;
    const roots = documentsOf(inputs, call, warnings);
    await task.pace(budget.renew());
    for (const batch of call.together ? [roots] : roots.map((root) => [root])) {
      budget.renew();
      for (const result of evaluate(program, batch, task)) {
        if (call.flags.has('P')) prettify(result);
        const text = printed(result, call.format);
        const { fileIndex = 0, documentIndex = 0 } = sourceOf(result) ?? {};
        const document = `${fileIndex}/${documentIndex}`;
        const isNext = call.format.separates && document !== (lastDocument ?? document) && !text.startsWith('---\n');
        output = limited(output + (isNext ? '---\n' : '') + text);
        matches ||= isTrue(result);
        lastDocument = document;
      }
      await task.pace(budget.renew());
    }
    return { output, matches, warnings, hasStarted };
  } catch (error) {
    if (!isMistake(error)) throw error;
    return { output, matches, warnings, hasStarted, error };
  }
}
