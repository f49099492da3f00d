// What the page stores and shares of a drill. Only the open tab's memory has the values of the user's Secrets.
import type { DrillFiles, DrillInput, DrillResult } from '../../drill/result.ts';
import { withoutSecrets } from '../../drill/secrets/input.ts';
import { memoizeWeakly } from '../../lib/memoize.ts';
import type { DrillAttempt, DrillWork } from './drill-store.ts';

/** Each save needs the same inputs again, and a chart has to be rendered for it. */
const redact = memoizeWeakly(withoutSecrets);

export const inputWithoutSecrets = (input: DrillInput): DrillInput => redact(input).input;

export const workWithoutSecrets = (work: DrillWork): DrillWork => ({
  ...work,
  input: inputWithoutSecrets(work.input),
  attempt: work.attempt && attemptWithoutSecrets(work.attempt),
  before: work.before && attemptWithoutSecrets(work.before),
});

function attemptWithoutSecrets(attempt: DrillAttempt): DrillAttempt {
  const { result, fix } = attempt;
  const { input, inFiles } = redact(attempt.input);
  const inResult = (whole: DrillResult): DrillResult => ({
    ...whole,
    failures: whole.failures.map((failure) => ({
      ...failure,
      proposals: failure.proposals.map((proposal) => ({ ...proposal, files: inFiles(proposal.files) })),
    })),
  });
  return {
    ...attempt,
    input,
    ...(result && { result: inResult(result) }),
    fix: fix && { ...fix, files: inFiles(fix.files), before: inResult(fix.before), after: inResult(fix.after) },
  };
}

export const REDACTED_SUFFIX = '.redacted';

/** A file with replaced values gets another name, so that it can't overwrite the user's own or be applied by mistake. */
export const withSafeNames = (files: DrillFiles, { redacted = [] }: DrillInput): DrillFiles =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [redacted.includes(path) ? path + REDACTED_SUFFIX : path, text]),
  );
