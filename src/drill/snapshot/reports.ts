// A snapshot's drill in the drill's formats. The unit is a fault rather than a cell, because a cluster has hundreds of workloads.
import type { Snapshot } from '../../contracts/snapshot.ts';
import { escaped } from '../../explain/markdown.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { Check } from '../report/checks.ts';
import { junitOfChecks } from '../report/junit.ts';
import { bullets, documentOf, section as markdownSection } from '../report/markdown.ts';
import { sarifOfChecks } from '../report/sarif.ts';
import { groups, type Item, type Section } from '../report/sections.ts';
import { MARKS, paragraphs, section, wrap, type TextOptions } from '../report/terminal.ts';
import { trialsStatus, worstFirst, type TrialResult, type TrialsResult, type TrialStatus } from './result.ts';
import { TRIAL_TEXTS, trialName, TRIALS_RULE, trialsSummary, trialsTitle } from './words.ts';
import { AFTERMATH_SCOPE } from '../../explain/aftermath/summary.ts';

const HEADINGS: Readonly<Record<TrialStatus, string>> = {
  failed: 'Failed',
  'not-judged': 'Not judged',
  warning: 'Warnings',
  passed: 'Passed',
  untried: 'Not tried',
};
/** The most faults that share a line, and the most reasons beside one outcome. */
const MAX_LISTED = 5;

export function trialsText(result: TrialsResult, options: TextOptions): string {
  // Nothing else tells the command's user what the file lacks.
  const assumptions = assumptionsOf(result).filter((text) => text !== AFTERMATH_SCOPE);
  const notes = { title: 'Assumptions', items: assumptions.map((text) => ({ subject: '', text })) };
  const sections = sectionsOf(result, (subject, [text, ...reasons]) => [
    { subject, text },
    ...reasons.map((reason) => ({ subject: '', text: `- ${reason}` })),
  ]);
  // The title already counts these.
  const isCounted = ['failed', 'passed'].some((one) => result.trials.every(({ status }) => status === one));
  const parts = result.obstacle ? [] : [notes, ...(options.verbose ? detailsOf(result) : []), ...sections];
  return paragraphs([
    ...parts.map((part) => section(part, options)),
    [
      ...wrap(result.obstacle ?? '', options),
      ...wrap(
        `${trialsTitle(result, options.strict)}.`,
        options,
        '',
        MARKS[trialsStatus(result, options.strict)].style,
      ),
      ...wrap(isCounted ? '' : trialsSummary(result), options),
      ...wrap(AFTERMATH_SCOPE, options, '', 'dim'),
    ],
  ]);
}

export function trialsMarkdown(result: TrialsResult, strict = false): string {
  const sections = sectionsOf(result, (subject, lines) => [{ subject, text: lines.join(' ') }]);
  return documentOf([
    `# ${escaped(trialsTitle(result, strict))}`,
    escaped(`${result.obstacle ?? trialsSummary(result)} ${AFTERMATH_SCOPE}`),
    ...sections.map((part) => markdownSection('##', part)),
    '<details><summary>Rules and assumptions</summary>',
    bullets(assumptionsOf(result).map(escaped)),
    '</details>',
  ]);
}

/** JUnit has no warnings, so such a fault is a case that passes. */
export function trialsJunit(result: TrialsResult, strict: boolean): string {
  return junitOfChecks(result.name, checksOf(result, strict ? 'failed' : 'passed'), assumptionsOf(result));
}

export function trialsSarif(result: TrialsResult, strict: boolean): string {
  return sarifOfChecks(checksOf(result, strict ? 'failed' : 'warning'), TRIAL_TEXTS);
}

/** The rule, and what the reader said about the file. */
export function assumptionsOf({ topology }: TrialsResult): string[] {
  const notes = (topology['snapshot'] as Snapshot | undefined)?.notes ?? [];
  return [AFTERMATH_SCOPE, TRIALS_RULE, ...notes.map(({ text }) => text)];
}

/** Faults with the same outcome share their items. */
function sectionsOf({ trials }: TrialsResult, itemsOf: (subject: string, lines: Lines) => Item[]): Section[] {
  const troubled = worstFirst(trials).filter(({ status }) => status !== 'passed');
  return groups(troubled, ({ status }) => status).map((all) => ({
    title: HEADINGS[all[0].status],
    items: groups(all, (trial) => explained(trial).join()).flatMap((same) =>
      itemsOf(listed(same.map(trialName), MAX_LISTED), explained(same[0])),
    ),
  }));
}

function detailsOf({ trials }: TrialsResult): Section[] {
  const itemsOf = ({ title, items }: Section): Item[] =>
    items.map(({ subject, text }) => ({ subject: `${title}: ${subject}`, text }));
  return worstFirst(trials).map((trial) => ({
    title: trialName(trial),
    items: [
      { subject: HEADINGS[trial.status], text: trial.headline ?? trial.outcome },
      ...trial.details.flatMap(itemsOf),
    ],
  }));
}

type Lines = readonly [outcome: string, ...reasons: string[]];

/** The outcome with the reasons of its worst workloads. */
function explained({ outcome, headline = outcome, details }: TrialResult): Lines {
  const reasons = details.flatMap(({ items }) => items).map(({ subject, text }) => `${subject}: ${text}`);
  const hidden = reasons.length - MAX_LISTED;
  return [headline, ...reasons.slice(0, MAX_LISTED), ...(hidden > 0 ? [`And ${hidden} more.`] : [])];
}

function checksOf({ name, trials, obstacle }: TrialsResult, warning: Check['status']): Check[] {
  const location = { file: name, line: 1 };
  if (obstacle !== undefined)
    return [{ rule: 'start', name: 'start', subject: name, status: 'not-judged', text: obstacle, location }];
  const statuses = {
    failed: 'failed',
    'not-judged': 'not-judged',
    warning,
    passed: 'passed',
    untried: 'not-judged',
  } as const;
  return worstFirst(trials).map((trial) => ({
    rule: trial.failure,
    name: trial.failure,
    subject: trial.target,
    status: statuses[trial.status],
    text: `${explained(trial).join(' ')} ${AFTERMATH_SCOPE}`,
    location,
    seconds: trial.seconds,
  }));
}
