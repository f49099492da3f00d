import { memo, useMemo, useRef, type ReactNode } from 'react';
import type { Score } from '../../course/experiment/experiment.ts';
import { scoreOf, type Results } from '../../course/experiment/score.ts';
import { NO_VISITS } from '../../observe/model/fold-traffic.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { batchesOf, countOf, countText, dotsOf, HARMS, totalsOf, unitFor, type Harm } from '../pile/damage.ts';
import { PileMenu } from '../pile/pile-menu.tsx';
import pile from '../pile/pile.module.css';
import { Dot, PITCHES, useSizeInEm } from '../pile/pile.tsx';
import type { Run } from '../session/run.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import css from './column.module.css';
import { SeedRange } from './seeds.tsx';
import { useComparisonState } from './use-comparison.ts';

interface Props {
  readonly index: number;
  readonly score: Score;
  readonly results: Results;
  /** The winner's mark. */
  readonly children: ReactNode;
}

/** A pile only has the requests that its score counts, so that its height agrees with the figure. */
const PILED: Partial<Record<Score, readonly Harm[]>> = { failed: ['failed'], slow: ['failed', 'slow'] };

/** The large figure, beside a pile or a bar that has the same scale in all columns. */
export function ScoreBox({ index, score, results, children }: Props): ReactNode {
  const columns = useComparisonState((state) => state.columns);
  const measures = results[index];
  if (measures === undefined) return <div />;
  const { value, figure, caption } = scoreOf(score, measures);
  const values = results.map((other) => (other && scoreOf(score, other).value) ?? 0);
  const worst = Math.max(...values.filter(Number.isFinite));
  const share = value === Infinity ? 1 : ((value ?? 0) / (worst || 1)) * (values.includes(Infinity) ? 0.7 : 1);
  const harms = PILED[score];
  return (
    <div className={css.score}>
      {harms ? (
        <SharedPile harms={harms} fullest={Math.max(...columns.map(({ run }) => harmedIn(run, harms)))} />
      ) : (
        <div className={css.bar} data-endless={value === Infinity || undefined}>
          <i style={{ height: `${100 * share}%` }} />
        </div>
      )}
      <div className={css.figures} data-harmed={(value ?? 0) > 0 || undefined}>
        {children}
        <p data-score>
          <b data-long={figure.length > 7 || undefined}>{figure}</b> {caption}
          {score === 'failed' && measures.slowVisits > 0 && <small> {countText('slow', measures.slowVisits)}</small>}
        </p>
        <SeedRange index={index} />
      </div>
    </div>
  );
}

/** The requests of the setup don't count. */
function totalsBefore({ state }: Run) {
  const [emptied] = state.getState().pileEmptyings;
  return emptied === undefined ? NO_VISITS : totalsOf(emptied.visits);
}

function harmedIn(run: Run, harms: readonly Harm[]): number {
  const [before, totals] = [totalsBefore(run), totalsOf(run.trace.getState().model.world.visits)];
  return harms.reduce((sum, harm) => sum + Math.max(0, totals[harm] - before[harm]), 0);
}

interface PileProps {
  readonly harms: readonly Harm[];
  /** The fullest pile decides the size and the unit of the dots in all of them. */
  readonly fullest: number;
}

const SharedPile = memo(function SharedPile({ harms, fullest }: PileProps): ReactNode {
  const run = useRun();
  const harmed = useTrace(() => harmedIn(run, HARMS));
  const batches = useMemo(() => {
    const { world, history } = run.trace.getState().model;
    return harmed === 0 ? [] : batchesOf(history, totalsBefore(run), totalsOf(world.visits));
  }, [run, harmed]);
  const jar = useRef<HTMLSpanElement>(null);
  const { width, height } = useSizeInEm(jar);
  // Each further kind of harm may begin a dot of its own.
  const roomAt = (pitch: number): number => Math.floor(width / pitch) * Math.floor(height / pitch) - harms.length;
  const least = Math.min(...PITCHES);
  const coarse = unitFor([fullest], roomAt(least));
  const unit = [coarse / 5, coarse / 2].find((finer) => finer >= 1 && fullest / finer <= roomAt(least)) ?? coarse;
  const pitch = PITCHES.find((pitch) => fullest / unit <= roomAt(pitch)) ?? least;
  const piled = batches.filter(({ harm }) => harms.includes(harm));
  const counts = HARMS.flatMap((harm) => (countOf(batches, harm) > 0 ? countText(harm, countOf(batches, harm)) : []));
  return (
    <PileMenu summary={counts.join(', ') || countText('failed', 0)} batches={batches} wasEmptied={false} isFixed>
      <span className={pile.jar}>
        <span ref={jar} style={Object.fromEntries([['--pitch', `${pitch}em`]])}>
          {width > 0 && dotsOf(piled, unit).map((batch, i) => <Dot key={i} batch={batch} />)}
        </span>
      </span>
      {width > 0 && unit > 1 && <small className={css.unit}>1 dot = {thousands(unit)}</small>}
    </PileMenu>
  );
});
