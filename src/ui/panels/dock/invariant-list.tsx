import type { ReactNode } from 'react';
import { instant } from '../../graph/selectors/time-text.ts';
import { invariants } from '../../../cluster/invariants/index.ts';
import { useSlowTick } from '../../stores/use-world.ts';
import { useRun } from '../../session/use-run.ts';
import css from './dock.module.css';

/** Rules that always hold in a correct cluster. The page checks them on every record. */
export function InvariantList(): ReactNode {
  const run = useRun();
  useSlowTick(3);
  const { broken } = run.trace.getState().model.checks;
  return (
    <div className={css.scroll} tabIndex={0} role="region" aria-label="checks">
      <table className={css.list}>
        <tbody>
          {invariants.map((invariant) => {
            const failure = broken.get(invariant.name);
            return (
              <tr key={invariant.name}>
                <td className={failure === undefined ? css.holds : css.fails}>
                  {failure === undefined ? 'holds' : `broken at ${instant(failure.at)}`}
                </td>
                <td>
                  <b>{invariant.name}</b>
                </td>
                <td>{failure?.text ?? invariant.says}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
