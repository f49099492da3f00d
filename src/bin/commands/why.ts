import { readFileSync } from 'node:fs';
import { decodeText } from '../../lib/decode-text.ts';
import { parseWords } from '../../lib/node-arguments.ts';
import type { WhyReport } from '../../library/types.ts';
import { explainRecording, type WhyStage } from '../../library/why.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { Progress } from '../../proof/proof.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { showProgress } from '../output.ts';

const STAGES: Readonly<Record<WhyStage, string>> = {
  diagnosis: 'Replaying the run',
  cause: 'Testing your actions',
  change: 'Looking for a change that works',
};

/** A pipe or a file gets a line for each step, but only if the run is long enough to keep its reader waiting. */
const MIN_LOGGED = 5 * MINUTE;

/** Prints what is wrong at the end of a saved run, and returns the exit code. */
export async function explainFile(words: readonly string[]): Promise<number> {
  const { operands, flags } = parseWords(words, { operands: ['RECORDING'], switches: ['json'] });
  const [file = ''] = operands;
  const isJson = flags.has('json');
  let printed = '';
  const print = (report: WhyReport): void => {
    showProgress('');
    const text = textOf(report);
    // Each text continues the last one, whose line has already been ended.
    if (text !== printed) console.log(printed === '' ? text : text.slice(printed.length + 1));
    printed = text;
  };
  const report = await explainRecording(decodeText(readFileSync(file)), {
    onReplay: progressPrinter(),
    ...(!isJson && { onPartial: print }),
  }).finally(() => showProgress(''));
  if (isJson) console.log(JSON.stringify(report, undefined, 2));
  else print(report);
  return report.healthy ? 0 : 1;
}

function progressPrinter(): (stage: WhyStage, progress: Progress) => void {
  let shown = '';
  let isLong = false;
  return (stage, { run, now, until, isShortened }) => {
    if (stage === 'diagnosis') isLong = until >= MIN_LOGGED;
    const replay = isShortened ? 'without the quiet gaps' : `replay ${run}`;
    const step = stage === 'diagnosis' ? `${STAGES[stage]} (${duration(until)})` : `${STAGES[stage]} (${replay})`;
    const text = process.stderr.isTTY ? `${step}: ${Math.min(100, Math.floor((100 * now) / until))}%` : step;
    if (text === shown) return;
    shown = text;
    if (process.stderr.isTTY) showProgress(text);
    else if (isLong) console.error(text);
  };
}

function textOf({ atSeconds, healthy, summary, explanation, causes, search }: WhyReport): string {
  const end = duration(atSeconds * SECOND);
  const paragraphs = [
    [healthy ? `Nothing is wrong at the end of the run (${end}).` : `At the end of the run (${end}):`, summary],
    [...explanation, ...causes.map(({ action, proven }) => `${proven ? 'Proven' : 'Inferred'} cause: ${action}`)],
    search ? [search.summary, ...search.changes.map(({ diff }) => `\n${diff}`), ...search.notes] : [],
  ];
  const text = paragraphs.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n');
  // A container's log can hold escape sequences.
  return text.replaceAll(/[^\P{Cc}\n\t]/gu, '\uFFFD');
}
