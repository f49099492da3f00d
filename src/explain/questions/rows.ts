import { MOST_ROWS, rowsOf, type Row } from '../why.ts';
import type { Finding } from './question.ts';

/** The rows of an answer, oldest first. With its lines about missing work, they are seven at most. */
export function shownRows({ steps, missing = [], list }: Finding): Row[] {
  const max = MOST_ROWS - missing.length;
  return steps.length <= max && list !== 'history' ? steps.map((step) => ({ step })) : rowsOf(steps, max);
}
