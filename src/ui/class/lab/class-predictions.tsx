import type { ReactNode } from 'react';
import type { GuessCount, LabRoster, PredictionCounts } from '../../../class/lab.ts';
import { predictionKey } from '../../../class/predictions.ts';
import css from '../class.module.css';
import styles from './lab.module.css';

const commonestMistake = ({ guesses }: PredictionCounts): number => Math.max(...guesses.map(({ wrong }) => wrong));

/** It can be collapsed, because a projected roster would give the answers away. */
export function ClassPredictions({ predictions }: Pick<LabRoster, 'predictions'>): ReactNode {
  return (
    <details className={styles.predictions} open>
      <summary>{`Predictions: ${predictions.length > 0 ? 'most common mistake first' : 'none yet'}`}</summary>
      <section aria-label="Predictions" tabIndex={0} hidden={predictions.length === 0}>
        {predictions
          .toSorted((a, b) => commonestMistake(b) - commonestMistake(a))
          .map((counts) => (
            <QuestionCounts key={predictionKey(counts)} {...counts} />
          ))}
      </section>
    </details>
  );
}

function QuestionCounts({ question, guesses }: PredictionCounts): ReactNode {
  const total = guesses.reduce((sum, { count }) => sum + count, 0);
  return (
    <div>
      <p>{question}</p>
      <ul className={css.counts}>
        {guesses.map((row) => (
          <li key={row.guess} data-verdict={verdictOf(row)}>
            <i style={{ width: `${(row.count / total) * 100}%` }} />
            <span>{row.guess}</span> <b>{`${row.count} ${verdictOf(row)}`}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Each student's own run judges their guess, so the same guess can be both right and wrong. */
function verdictOf({ right, wrong }: GuessCount): string {
  if (right > 0) return wrong > 0 ? `(${wrong} wrong)` : 'right';
  return wrong > 0 ? 'wrong' : 'undecided';
}
