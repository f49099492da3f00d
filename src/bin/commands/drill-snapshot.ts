// `kubarium drill --snapshot FILE`
import { printable } from '../../drill/report/terminal.ts';
import { trialsJunit, trialsMarkdown, trialsSarif, trialsText } from '../../drill/snapshot/reports.ts';
import {
  recordingOf,
  TRIAL_FAILURES,
  trialsStatus,
  type TrialResult,
  type TrialsInput,
  type TrialsResult,
} from '../../drill/snapshot/result.ts';
import { TRIAL_LABELS, trialName } from '../../drill/snapshot/words.ts';
import { AFTERMATH_SCOPE } from '../../explain/aftermath/summary.ts';
import { parseWords, UsageError } from '../../lib/node-arguments.ts';
import { snapshotReportOf } from '../../library/drill/snapshot.ts';
import type { ThreadOptions } from '../../library/drill/threads.ts';
import { readSnapshotAt } from '../../library/read-snapshot.ts';
import { printBytes, showProgress } from '../output.ts';
import { EXIT_CODES, MANIFEST_FLAGS, parseRunFlags, SYNTAX, textOptionsOf } from './drill-flags.ts';
import { saveRun, writeReportFiles } from './drill-reports.ts';

type Driller = (input: TrialsInput, options: ThreadOptions<typeof showArrival>) => Promise<TrialsResult>;

/** A CI system cancels a job with either of them. */
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Prints the result, and returns the exit code. */
export async function drillSnapshot(words: readonly string[], drill: Driller): Promise<number> {
  const { flags, operands } = parseWords(words, { ...SYNTAX, operands: [] });
  if (operands.length > 0)
    throw new UsageError(`--snapshot takes one file or folder, and no manifests: got ${operands.join(' ')}`);
  const misplaced = MANIFEST_FLAGS.find((name) => flags.has(name));
  if (misplaced !== undefined)
    throw new UsageError(`--${misplaced} is for manifests, and doesn't work with --snapshot`);
  const { jobs, ...choices } = parseRunFlags(flags, TRIAL_FAILURES);
  const name = flags.get('snapshot') ?? '';
  const strict = flags.has('strict');

  const cancelled = new AbortController();
  const cancel = (): void => cancelled.abort();
  const tryAll = async (): Promise<TrialsResult> => {
    showProgress('Reading the snapshot…');
    const topology = await readSnapshotAt(name);
    // They stay until the reports are written, because npx repeats the terminal's signal.
    for (const signal of SIGNALS) process.on(signal, cancel);
    return drill({ name, topology, ...choices }, { jobs, cancel: cancelled.signal, onProgress: showArrival });
  };
  // A script that waits for JSON or for a report also needs them after an error.
  const result = await tryAll().catch((error: Error) => ({ name, topology: {}, trials: [], obstacle: error.message }));
  showProgress('');
  writeReportFiles(flags, {
    junit: () => trialsJunit(result, strict),
    sarif: () => trialsSarif(result, strict),
    markdown: () => trialsMarkdown(result, strict),
  });
  for (const trial of result.trials)
    if (trial.status !== 'passed') saveRun(flags, `${trial.failure}.${trial.target}`, recordingOf(result, trial));
  for (const signal of SIGNALS) process.off(signal, cancel);
  await printBytes(
    flags.has('json')
      ? `${JSON.stringify(snapshotReportOf(result, strict), undefined, 2)}\n`
      : trialsText(result, textOptionsOf(flags)),
  );
  return EXIT_CODES[trialsStatus(result, strict)];
}

/** These lines go to stderr, because their order depends on the threads. */
function showArrival({ trials }: TrialsResult, arrived?: TrialResult): void {
  const left = trials.filter(({ status }) => status === 'untried').length;
  const line = arrived
    ? `${trialName(arrived)}: ${TRIAL_LABELS[arrived.status]}. ${arrived.outcome}`
    : `Trying ${left} of ${trials.length} faults, the riskiest first. ${AFTERMATH_SCOPE}`;
  showProgress('');
  process.stderr.write(`${printable(line)}\n${left === 0 ? '\n' : ''}`);
  showProgress(`${left} left. Ctrl-C stops the drill and keeps its results.`);
}
