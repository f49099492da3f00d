import type { Notice } from '../../observe/notices/notice.ts';
import { workingPart } from '../../proof/command-line.ts';
import { causesOf, type Proof } from '../../proof/proof.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import type { Micros } from '../../sim/env.ts';
import type { Step } from '../why.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { counted } from '../../observe/selectors/words.ts';
import { WRITE_BUCKET, type History } from '../../observe/model/history.ts';
import { subjectText, type Sheet } from '../charts/sheet.ts';
import { sparkRows } from '../charts/texts.ts';
import { code, escaped } from '../markdown.ts';
import { oneLine, stepText, verdictOf } from './words.ts';

export interface ReportFacts {
  readonly proof: Proof;
  readonly steps: readonly Step[];
  readonly notices: readonly Notice[];
  readonly visits: History['visits'];
  readonly link: string;
  readonly charts?: Sheet | undefined;
}

const MAX_ROWS = 30;

/** A proof as Markdown. */
export function reportOf({ proof, steps, notices, visits, link, charts }: ReportFacts): string {
  const { kind, effect, says, notes, groups } = verdictOf(proof);
  const since = proof.actions[causesOf(proof)[0] ?? -1]?.at ?? proof.reference?.from ?? 0;
  const sections: readonly (readonly [string, readonly string[]])[] = [
    [
      'Summary',
      [
        escaped([says, ...notes].join(' ')),
        `${kind === 'proved' ? 'Proved' : 'Checked'} with ${counted(proof.trials.length + 1, 'run')} of the same cluster.`,
      ],
    ],
    ['Impact', [impactOf(visits, since)]],
    ['Metrics', charts?.charts.length ? chartBlocks(charts) : []],
    [
      'Actions',
      groups.flatMap(({ title, actions }) => [`${title}:`, rows(actions.map((one) => actionRow(proof, one)))]),
    ],
    ['Chain of causes', [rows(steps.map(stepRow))]],
    [
      'Notices',
      [
        rows(
          notices
            .filter(({ at, severity }) => at >= since && severity !== 'chat')
            .map(({ at, text }) => `${duration(at)} ${escaped(text)}`),
        ),
      ],
    ],
    [
      'The run',
      [
        link.length <= MAX_LINK_LENGTH
          ? `[Open this run](<${link}>)`
          : 'This run is too long for a link. Save it as a file with Share, and attach the file.',
      ],
    ],
  ];
  const parts = sections
    .filter(([, texts]) => texts.some(Boolean))
    .flatMap(([title, texts]) => [`## ${title}`, ...texts]);
  return `${[`# ${escaped(effect || 'The effect could not be reproduced')}`, ...parts].join('\n\n')}\n`;
}

function impactOf(visits: History['visits'], since: Micros): string {
  const buckets = [...visits].filter(([bucket]) => (bucket + 1) * WRITE_BUCKET > since);
  const failing = buckets.filter(([, { failed }]) => failed > 0).map(([bucket]) => bucket * WRITE_BUCKET);
  const failed = buckets.reduce((sum, [, count]) => sum + count.failed, 0);
  const all = buckets.reduce((sum, [, count]) => sum + count.answered, failed);
  if (all === 0) return `The cluster had no visitors after ${duration(since)}.`;
  const head = `After ${duration(since)}, ${failed} of ${counted(all, 'request')} failed.`;
  const slow = buckets.reduce((sum, [, count]) => sum + count.slow, 0);
  const rejected = buckets.reduce((sum, [, count]) => sum + count.rejected, 0);
  const got = (count: number, what: string): string =>
    count === 0 ? '' : ` ${counted(count, 'request')} got ${what}.`;
  const tail = got(rejected, 'a 4xx status') + got(slow, 'a slow response');
  if (failed === 0) return head + tail;
  return `${head} The first failure was at ${duration(failing[0] ?? 0)} and the last at ${duration(failing.at(-1) ?? 0)}.${tail}`;
}

/** Indented lines are code, which no name can end. */
function chartBlocks({ subject, until, step, charts }: Sheet): string[] {
  return [
    `${code(subjectText(subject))} from 0:00 to ${duration(until)}. Each character stands for ${duration(step)}.`,
    ...charts.map((chart) =>
      sparkRows(chart, step)
        .map((row) => `    ${oneLine(row)}`)
        .join('\n'),
    ),
  ];
}

function actionRow({ actions }: Proof, position: number): string {
  const { at = 0, text = '', healedAt } = actions[position] ?? {};
  return `${duration(at)} ${code(workingPart(text))}${healedAt === undefined ? '' : ` (healed at ${duration(healedAt)})`}`;
}

function stepRow(step: Step): string {
  const { at, says, isUntimed } = step;
  const parts = [
    isUntimed === true ? '' : duration(at),
    escaped(stepText(step)),
    says.code === undefined ? '' : code(says.code),
  ];
  return parts.filter(Boolean).join(' ');
}

function rows(texts: readonly string[]): string {
  const more = texts.length > MAX_ROWS ? [`… and ${texts.length - MAX_ROWS} more`] : [];
  return [...texts.slice(0, MAX_ROWS), ...more].map((text) => `- ${text}`).join('\n');
}
