import type { DrillResult } from '../../drill/result.ts';
import { allCells } from '../../drill/status.ts';
import type { Weakness } from './weaknesses.ts';

/** The cells whose status or cause differs from the expected one. */
export function surprisesIn(result: DrillResult, fails: Weakness['fails']): string[] {
  if (result.obstacle !== undefined) return [result.obstacle.reason];
  return allCells(result).flatMap(({ failure, status, outcome, cause = '' }) => {
    const expectedCause = fails[failure];
    // Only the manifest that is too weak for a traffic spike states its costs.
    const survives = status === 'passed' || (failure === 'rush' && status === 'not-applicable');
    const isExpected = expectedCause === undefined ? survives : status === 'failed' && cause.includes(expectedCause);
    return isExpected ? [] : `${failure} ${status}: ${outcome} ${cause}`;
  });
}
