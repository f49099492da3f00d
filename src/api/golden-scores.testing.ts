// Scores how well the answers match recordings of a real cluster. No score may fall below the committed one.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';

/** The recordings of a real cluster. */
export const GOLDEN = new URL('../verification/golden/', import.meta.url);

const FILE = new URL('golden-scores.json', import.meta.url);

const DEFAULT_GOAL = 0.8;

export interface GoldenReply {
  /** The whole answer matches. */
  readonly exact: boolean;
  /** The part about served kinds matches. */
  readonly exactOnBuilt: boolean;
  /** A kind that the answer needs and that is not served. */
  readonly missing?: string | undefined;
}

/**
 * The committed minimum: a number of matching answers, and a share of the answers that need only served kinds. A new kind adds answers that
 * do not match yet, so the share has a goal and no other bound.
 */
interface Committed {
  readonly exact: number;
  readonly goal: number;
}

type Scores = Record<string, Record<string, Committed>>;

/** Prints one line for each recording and the kinds that cost most. Fails below the committed score. UPDATE=1 commits a better score. */
export function judge(recording: string, who: string, answers: readonly GoldenReply[]): void {
  const exact = answers.filter((each) => each.exact).length;
  const built = answers.filter(({ missing }) => missing === undefined);
  const right = built.filter((each) => each.exactOnBuilt).length;
  const share = right / built.length;
  console.log(
    `golden ${recording}, ${who}: ${exact} of ${answers.length} (${percent(exact, answers.length)}); on the kinds built ${right} of ${built.length} (${percent(right, built.length)})${missingKinds(answers)}`,
  );
  checkScore(FILE, recording, who, { exact, share }, process.env['UPDATE'] !== undefined);
}

/** Fails below the score in `file`, also with `update`. Otherwise, `update` writes the new score. */
export function checkScore(
  file: URL,
  recording: string,
  who: string,
  { exact, share }: { readonly exact: number; readonly share: number },
  update: boolean,
): void {
  const scores = JSON.parse(readFileSync(file, 'utf8')) as Scores;
  const committed = scores[recording]?.[who];
  if (!update) expect(committed, `no score of ${recording}, ${who} in golden-scores.json`).toBeDefined();
  const least = committed ?? { exact: 0, goal: DEFAULT_GOAL };
  expect(exact, `answers of ${recording}, ${who}`).toBeGreaterThanOrEqual(least.exact);
  expect(share, `share of ${recording}, ${who}, on the kinds built`).toBeGreaterThanOrEqual(least.goal);
  if (!update) return;
  scores[recording] = { ...scores[recording], [who]: { exact, goal: least.goal } };
  const sorted = Object.entries(scores).sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), undefined, 2)}\n`);
}

const percent = (part: number, whole: number): string => (whole === 0 ? '-' : `${((part / whole) * 100).toFixed(1)} %`);

function missingKinds(answers: readonly GoldenReply[]): string {
  const kinds = new Map<string, number>();
  for (const { missing } of answers) if (missing !== undefined) kinds.set(missing, (kinds.get(missing) ?? 0) + 1);
  if (kinds.size === 0) return '';
  const list = [...kinds].sort(([, a], [, b]) => b - a).map(([kind, count]) => `${kind} ${count}`);
  return `\n  not built: ${list.join(', ')}`;
}

/** GOLDEN_REPORT=path writes the differences. */
export function report(name: string, misses: readonly string[]): void {
  const path = process.env['GOLDEN_REPORT'];
  if (path !== undefined) writeFileSync(`${path}-${name}.txt`, misses.map((each) => `${each}\n`).join('\n'));
}
