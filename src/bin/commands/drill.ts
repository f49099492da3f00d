import { buffer } from 'node:stream/consumers';
import { LATEST_VERSION, parseMinorVersion, type MinorVersion } from '../../api/releases.ts';
import { DrillInputError } from '../../drill/application/application.ts';
import { fixDrill } from '../../drill/fix/fix.ts';
import type { FixOutcome } from '../../drill/report/sections.ts';
import { fixText, printable, resultText } from '../../drill/report/terminal.ts';
import {
  FAILURE_NAMES,
  withoutVerdict,
  type DrillInput,
  type DrillProgress,
  type DrillResult,
  type FixResult,
} from '../../drill/result.ts';
import { allCells, drillStatus } from '../../drill/status.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { parseWords, UsageError } from '../../lib/node-arguments.ts';
import { readInput } from '../../library/drill/read-paths.ts';
import { drillReportOf } from '../../library/drill/report.ts';
import type { ThreadOptions } from '../../library/drill/threads.ts';
import { writeFiles } from '../../library/drill/write-files.ts';
import { printBytes, showProgress } from '../output.ts';
import { EXIT_CODES, parseRunFlags, SYNTAX, textOptionsOf } from './drill-flags.ts';
import { writeReports } from './drill-reports.ts';

type Driller = (input: DrillInput, options: ThreadOptions) => Promise<DrillResult>;
type Options = ReturnType<typeof parseOptions>;

interface Outcome {
  /** It describes the files as they are on disk now. */
  readonly result: DrillResult;
  readonly fix?: FixOutcome;
  /** The folder that the patch's paths are relative to. */
  readonly root?: string;
}

/** Prints the result, and returns the exit code. */
export async function drillFiles(words: readonly string[], drill: Driller, findFix = fixDrill): Promise<number> {
  const options = parseOptions(words);
  // A script that waits for JSON or for a report also needs them after an error.
  const outcome = await run(options, drill, findFix).catch((error: Error): Outcome => ({
    result: withoutVerdict(error.message, error instanceof DrillInputError ? error.location : undefined),
  }));
  showProgress('');
  await printBytes(outputOf(outcome, options));
  writeReports(options.flags, outcome.result, outcome.fix);
  return EXIT_CODES[drillStatus(outcome.result, options.flags.has('strict'))];
}

function parseOptions(words: readonly string[]) {
  const { flags, lists, operands } = parseWords(words, SYNTAX);
  const choices = parseRunFlags(flags, FAILURE_NAMES);
  const readsStdin = operands.includes('-');
  if (flags.has('write') && !flags.has('fix')) throw new UsageError('--write needs --fix');
  if (flags.has('write') && readsStdin)
    throw new UsageError('--write cannot edit stdin: pass files, or use --fix alone to print the patch');
  const paths = operands.filter((path) => path !== '-');
  const helm = {
    values: lists.get('values')?.flatMap((names) => names.split(',')),
    set: lists.get('set'),
    setString: lists.get('set-string'),
    setJson: lists.get('set-json'),
    release: flags.get('release'),
    namespace: flags.get('namespace'),
  };
  const kubernetesVersion = parseVersion(flags.get('kubernetes-version') ?? LATEST_VERSION);
  return { flags, paths, helm, readsStdin, kubernetesVersion, ...choices };
}

function parseVersion(word: string): MinorVersion {
  try {
    return parseMinorVersion(word, '--kubernetes-version');
  } catch (error) {
    throw error instanceof Error ? new UsageError(error.message) : error;
  }
}

async function run(
  { flags, paths, readsStdin, only, seed, kubernetesVersion, jobs, helm }: Options,
  drill: Driller,
  findFix: typeof fixDrill,
): Promise<Outcome> {
  const { root, ...manifests } = await readInput(
    paths,
    readsStdin ? { 'stdin.yaml': decodeText(await buffer(process.stdin)) } : {},
    helm,
  );
  const input = { ...manifests, only, seed, kubernetesVersion };
  showProgress('Starting the application…');
  const before = await drill(input, { jobs, onProgress: showRuns });
  if (!flags.has('fix')) return { result: before };

  let fix: FixResult = { before, after: before, patch: '', files: {}, changes: [], unfixed: [] };
  try {
    const onProgress = (text: string): void => showProgress(printable(text));
    fix = await findFix(input, (candidate) => drill(candidate, { jobs }), { before, onProgress });
    const written = flags.has('write') && fix.patch !== '';
    if (written) writeFiles(root, input.files, fix.files);
    return { result: written ? fix.after : before, fix: { ...fix, written }, root };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { result: before, fix: { ...fix, written: false, error: error.message }, root };
  }
}

function showRuns({ result, finishedRuns, runs }: DrillProgress): void {
  const failed = new Set(allCells(result).flatMap(({ status, failure }) => (status === 'failed' ? failure : [])));
  showProgress(
    `${finishedRuns} of ${runs} runs finished.${failed.size > 0 ? ` Failed: ${[...failed].join(', ')}` : ''}`,
  );
}

function outputOf({ result, fix, root }: Outcome, { flags, only, readsStdin }: Options): string {
  const strict = flags.has('strict');
  if (flags.has('json')) {
    const withoutRuns = (key: string, value: unknown): unknown => (key === 'recording' ? undefined : value);
    return `${JSON.stringify(drillReportOf(result, only, strict, fix), withoutRuns, 2)}\n`;
  }
  const options = textOptionsOf(flags);
  if (fix === undefined) return resultText(result, options);
  const advice = readsStdin
    ? 'Make the same changes in the chart or files that produced the input.'
    : `To apply the patch, add --write or pipe this output to git apply${root === process.cwd() ? '' : ` in ${root}`}.`;
  return fixText(fix, fix.error === undefined ? advice : '', options);
}
