import type { Vote, Poll } from '../../class/protocol.ts';
import { guessText } from '../lessons/question.ts';

export const MAX_ROWS = 8;

export interface CountRow {
  readonly label: string;
  readonly count: number;
  /** The run's answer belongs to this row. */
  readonly isFact: boolean;
}

/** The revealed counts in few rows: every option of a single choice, ranges of numbers, or the most frequent answers. */
export function rowsOf({ question, counts = [], fact }: Poll): readonly CountRow[] {
  const text = (answer: Vote): string => guessText(question, answer);
  const keyOf = (answer: Vote): string =>
    JSON.stringify(typeof answer === 'number' || question.ordered ? answer : answer.toSorted());
  const row = (answer: Vote, count: number): CountRow => ({
    label: text(answer),
    count,
    isFact: fact !== undefined && keyOf(fact) === keyOf(answer),
  });
  if (question.kind === 'when' || question.kind === 'number') {
    const sorted = counts.toSorted((a, b) => Number(a.answer) - Number(b.answer));
    const size = Math.ceil(sorted.length / MAX_ROWS);
    return Array.from({ length: Math.ceil(sorted.length / size) || 0 }, (_, index) => {
      const part = sorted.slice(index * size, (index + 1) * size);
      const [least, most] = [Number(part[0]?.answer), Number(part.at(-1)?.answer)];
      const label = least === most ? text(least) : `${text(least)} to ${text(most)}`;
      return { label, count: sum(part), isFact: typeof fact === 'number' && fact >= least && fact <= most };
    });
  }
  if (!question.many && question.options.length <= MAX_ROWS)
    return question.options.map(({ id }) => ({
      ...row([id], sum(counts.filter(({ answer }) => keyOf(answer) === keyOf([id])))),
      // Two variants of an experiment can share the win.
      isFact: typeof fact === 'object' && fact.includes(id),
    }));
  const rest = counts.length > MAX_ROWS ? counts.slice(MAX_ROWS - 1) : [];
  const rows = counts.slice(0, counts.length - rest.length).map(({ answer, count }) => row(answer, count));
  return rest.length === 0 ? rows : [...rows, { label: 'other answers', count: sum(rest), isFact: false }];
}

const sum = (counts: readonly { readonly count: number }[]): number =>
  counts.reduce((total, { count }) => total + count, 0);
