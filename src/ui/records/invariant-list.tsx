import type { ReactNode } from 'react';
import { instant, thousands } from '../../observe/selectors/time-text.ts';
import { invariants } from '../../observe/invariants/index.ts';
import { useSlowTick } from '../session/use-world.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from '../widgets/panes/dock.module.css';

/** Rules that always hold in a correct cluster. The page checks them on every record. */
export function InvariantList(): ReactNode {
  const run = useRun();
  const page = usePage();
  useSlowTick(3);
  const { model, live } = run.trace.getState();
  if (!model.checks || !live.model.checks)
    return <p className={css.summary}>The checks have not loaded. If this continues, reload the page.</p>;
  const { broken } = model.checks;
  const { checkedUntil } = live.model;
  // Only the present state of the checks is known.
  const isPresent = model === live.model && checkedUntil === undefined;
  const replay = async (): Promise<void> =>
    (await import('../session/branches/branches.ts')).branchesOf(page).replayWhole();
  return (
    <div className={css.scroll} tabIndex={0} role="region" aria-label="checks">
      <p className={css.summary}>
        <b className={broken.size === 0 ? css.holds : css.fails}>
          {broken.size === 0
            ? `${invariants.length} checks pass`
            : `${broken.size} of ${invariants.length} checks fail`}
        </b>
        {checkedUntil !== undefined && (
          <span>
            Checking stopped at {instant(checkedUntil)}, where the branch began.{' '}
            <button type="button" className={css.button} onClick={() => void replay()}>
              Check the whole branch
            </button>
          </span>
        )}
        <span>{thousands(live.status.eventsPerSecond)} events/s</span>
        <span>seed {run.options.seed}</span>
        <span>These checks test the simulator, so they pass even when the cluster is broken.</span>
      </p>
      <table className={css.list}>
        <tbody>
          {invariants.map((invariant) => {
            const failure = broken.get(invariant.name);
            const exemptions = isPresent ? live.model.checks.exemptionsOf(invariant.name, model.world.now) : [];
            return (
              <tr key={invariant.name}>
                <td className={failure === undefined ? css.holds : css.fails}>
                  {failure === undefined
                    ? checkedUntil === undefined
                      ? 'holds'
                      : 'held'
                    : `violated at ${instant(failure.at)}`}
                </td>
                <td>
                  <b translate="no">{invariant.name}</b>
                </td>
                <td>
                  {failure?.text ?? invariant.says}
                  {exemptions.length > 0 && (
                    <div>
                      <b>Active exemption:</b> {exemptions.join(' ')}
                    </div>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
