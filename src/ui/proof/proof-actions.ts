import type { UserAction } from '../../proof/actions.ts';
import type { Proof } from '../../proof/proof.ts';
import { copyText } from '../base/copy-text.ts';
import type { Step } from '../../explain/why.ts';
import { actionsIn } from '../session/branches/actions.ts';
import type { Page } from '../session/page.ts';
import { mayShare } from '../share/ask-about-secrets.tsx';
import { linkTo } from '../share/run-link.ts';
import type { ProofRequest } from './proof-store.ts';
import { reportOf } from '../../explain/proof/report.ts';
import { sheetOf } from '../../explain/charts/sheet.ts';
import { choiceOf } from '../../observe/series/choice.ts';
import { subjectOf, usualSubject } from '../../observe/series/subjects.ts';
import { linkWith } from '../base/single-file.ts';

/** The width of a chart in a report, in characters. */
const REPORT_STEPS = 40;

/** Compares the proved run with one that lacks the action. */
export async function showWithout(page: Page, { run }: ProofRequest, action: UserAction): Promise<void> {
  // The proof does not know a heal that came after its effect.
  const whole = actionsIn(run).find(({ inputs }) => inputs[0] === action.inputs[0]);
  const inputs = [...new Set([...action.inputs, ...(whole?.inputs ?? [])])];
  await (await import('../what-if/compare-runs.ts')).compareWithout(page, run, { ...action, inputs });
}

export async function copyReport(
  { run, target }: ProofRequest,
  proof: Proof,
  steps: readonly Step[],
): Promise<{ text: string; isCopied: boolean } | undefined> {
  const recording = run.work.recording();
  if (!(await mayShare(recording?.inputs ?? [], "Anyone who opens the report's link"))) return undefined;
  const { history, world, series } = run.trace.getState().live.model;
  const { notices, visits } = history;
  const { subject, names } = choiceOf(run.view.getState().charts ?? 'on');
  const charts = sheetOf(series, {
    subject: subject ?? subjectOf(series, world, target) ?? usualSubject(series),
    names,
    end: series.until,
    steps: REPORT_STEPS,
  });
  const link = recording === undefined ? linkWith(location.hash.slice(1)) : linkTo({ ...recording, moment: proof.at });
  const text = reportOf({ proof, steps, notices: notices.items, visits, link, charts });
  return {
    text,
    isCopied: await copyText(text).then(
      () => true,
      () => false,
    ),
  };
}
