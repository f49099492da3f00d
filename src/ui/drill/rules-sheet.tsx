import type { ReactNode } from 'react';
import { FAILURE_TEXTS } from '../../drill/failures/texts.ts';
import { SCOPE } from '../../drill/report/summary.ts';
import type { DrillResult } from '../../drill/result.ts';
import { RUN_TIMEOUT_MINUTES } from './drill-in-pool.ts';
import { DrillSheet } from './parts.tsx';

interface Props {
  readonly result: DrillResult | undefined;
  readonly close: () => void;
}

export function RulesSheet({ result, close }: Props): ReactNode {
  return (
    <DrillSheet title="Rules and assumptions" close={close}>
      <table>
        <thead>
          <tr>
            <th>Failure</th>
            <th>A workload passes if</th>
          </tr>
        </thead>
        <tbody>
          {Object.values(FAILURE_TEXTS).map(({ action, rule }) => (
            <tr key={action}>
              <td>{action}</td>
              <td>{rule}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        A run that takes more than {RUN_TIMEOUT_MINUTES} minutes in this browser is stopped, and its cells are not
        judged.
      </p>
      <h3>Assumptions</h3>
      <ul>
        <li>
          {SCOPE} {result?.setting}
        </li>
        {result?.assumptions.map(({ text }, index) => (
          <li key={index}>{text}</li>
        ))}
      </ul>
    </DrillSheet>
  );
}
