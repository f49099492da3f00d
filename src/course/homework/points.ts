// Turns results into points.
import type { Grade } from './grade.ts';
import type { HandIn, Work } from './hand-in.ts';
import type { Scoring } from './scoring.ts';

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export function percentAfterHelp({ hintPercent, showMePercent }: Scoring, { hints, shown }: Work): number {
  return Math.max(0, 100 - (sum(Object.values(hints)) * hintPercent + new Set(shown).size * showMePercent));
}

/** Unrounded. Undefined if an item that is worth points has no result, since that must not count as zero. */
export function totalPoints(scoring: Scoring, { works }: HandIn, grades: readonly Grade[]): number | undefined {
  const earned = grades.map(({ kind, score }, i) => {
    const [points, work] = [scoring.points[i], works[i]];
    if (!points || !work || kind === 'unsolved') return 0;
    if (kind === 'uncheckable' || kind === 'waiting') return undefined;
    if (score !== undefined) return (points * score.points) / score.maxPoints;
    return (points * percentAfterHelp(scoring, work)) / 100;
  });
  return earned.every((points) => points !== undefined) ? sum(earned) : undefined;
}
