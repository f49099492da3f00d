import { useMemo, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { VARIANT_IDS, type Experiment } from '../../course/experiment/experiment.ts';
import { verdictOf } from '../../course/experiment/score.ts';
import { useAimKeys } from '../apps/aim-keys.ts';
import { useSpoken } from '../headline/use-spoken.ts';
import { Consequence } from '../machines/consequence.tsx';
import { UnseenFaults } from '../palette/unseen-faults.tsx';
import { RunContext } from '../session/use-run.ts';
import { Markdown } from '../widgets/markdown.tsx';
import type { Column } from './comparison.ts';
import css from './experiment-screen.module.css';
import { conclusionText, deliberate, hasTaken, predictionText, winnersAmong } from './outcome.ts';
import { SeedsButton, SeedsSummary } from './seeds.tsx';
import { useComparisonState, useExperiment } from './use-comparison.ts';
import { leadOf, useReading } from './use-reading.ts';
import { VariantColumn } from './variant-column.tsx';
import { aftermathIn, footOf } from './verdicts.ts';
import { WhySheet } from './why-sheet.tsx';

interface Props {
  /** The faults, beside the question. */
  readonly tools?: ReactNode;
  /** Further buttons, beside the action. */
  readonly buttons?: ReactNode;
}

const noLink = (): undefined => undefined;

/** The question, the columns and the verdict. It fills its parent. */
export function ExperimentScreen({ tools, buttons }: Props): ReactNode {
  const { comparison } = useExperiment();
  const { experiment } = comparison;
  const columns = useComparisonState((state) => state.columns);
  const phase = useComparisonState((state) => state.phase);
  const moves = useComparisonState((state) => state.moves);
  const acting = useComparisonState((state) => state.acting);
  const guess = useComparisonState((state) => state.guess);
  const selected = useStore(comparison.view, (view) => view.selected);
  const [asker, setAsker] = useState(0);
  const pane = useRef<HTMLDivElement>(null);
  const reading = useReading();
  const aftermaths = useMemo(
    () =>
      reading && comparison.judgesWorkloads
        ? columns.map(({ run }) => aftermathIn(run, run.trace.getState().model))
        : undefined,
    [comparison, columns, reading],
  );
  const judged = aftermaths && reading && footOf(aftermaths, reading.now);

  const hasActions = experiment.actions.length > 0;
  const hasBegun = deliberate(moves).length > 0 || experiment.lesson === undefined;
  const hasTakenAll = acting === undefined && experiment.actions.every((_, i) => hasTaken(moves, i));
  const hasEnded = hasBegun && hasTakenAll && reading?.isPast === false;
  // The user may let the clock run on, or add a fault.
  const isFinal = hasEnded && !reading.isRunning;
  const verdict = hasBegun && reading && !judged ? verdictOf(experiment, reading.results, isFinal) : undefined;
  const winners = verdict && reading ? winnersAmong(verdict.winners, reading.results) : [];
  const conclusion = hasEnded ? conclusionText(experiment, moves, reading.results) : '';
  const prediction = predictionText(guess, hasEnded && verdict?.winners.length ? winners : undefined);
  const canPredict = hasActions && !hasBegun;
  const asking = columns[asker];
  return (
    <main className={css.screen} aria-busy={phase !== 'ready'}>
      <div className={css.head}>
        <h2>{experiment.question}</h2>
        {tools}
        {experiment.intro !== '' && <Markdown text={experiment.intro} topLevel={3} actionOf={noLink} />}
      </div>
      <div className={css.controls}>
        <Actions />
        {hasActions && <Prediction isOpen={canPredict} text={prediction} />}
        <div className={css.buttons}>
          {buttons}
          {/* Its results would give a poll away. */}
          {!comparison.options.isReadOnly && !comparison.judgesWorkloads && <SeedsButton />}
        </div>
      </div>
      <div
        ref={pane}
        className={css.columns}
        data-crowded={isCrowded(experiment, columns) || undefined}
        data-verdicts={comparison.judgesWorkloads || undefined}
      >
        {columns.map((column, i) => (
          <RunContext key={column.id} value={column.run}>
            <VariantColumn
              column={column}
              index={i}
              reading={reading}
              aftermaths={aftermaths}
              isFinal={isFinal}
              isBest={winners.includes(i)}
              showsControlPlane={showsControlPlane(experiment, columns)}
              pick={canPredict ? () => comparison.predict(i) : undefined}
              touch={() => setAsker(i)}
            />
          </RunContext>
        ))}
      </div>
      <RunContext value={leadOf(columns)}>
        <Foot verdict={judged?.verdict ?? verdict?.text} more={judged?.more ?? conclusion} />
        <Aiming pane={pane} />
      </RunContext>
      <Spoken
        id={`${isFinal} ${winners.join()} ${reading?.isPast} ${judged?.verdict}`}
        text={[judged?.verdict ?? verdict?.text, isFinal && prediction, conclusion].filter(Boolean).join(' ')}
      />
      {selected !== undefined && asking !== undefined && (
        <RunContext value={asking.run}>
          <WhySheet column={asking} index={asker} target={selected} />
        </RunContext>
      )}
    </main>
  );
}

const controlPlanesOf = ({ run }: Column): string[] =>
  run.state.getState().machines.flatMap(({ name, role }) => (role === 'control-plane' ? name : []));

/** They only matter if they differ between the variants, decide the score, or have had a fault. */
function showsControlPlane({ score }: Experiment, columns: readonly Column[]): boolean {
  if (score === 'leaderless' || score === 'rejected-writes') return true;
  const hadFault = (column: Column): boolean => {
    const { faults } = column.run.trace.getState().live.model.history;
    return faults.items.some(({ targets }) => controlPlanesOf(column).some((name) => targets.includes(name)));
  };
  return new Set(columns.map((column) => controlPlanesOf(column).length)).size > 1 || columns.some(hadFault);
}

/** The pictures have several rows, so they need more of the height. */
function isCrowded(experiment: Experiment, columns: readonly Column[]): boolean {
  if (experiment.lesson === undefined) return true;
  const workersOf = ({ run }: Column) => run.state.getState().machines.filter(({ role }) => role === 'worker');
  const hasRows = showsControlPlane(experiment, columns) || columns.some((column) => workersOf(column).length > 4);
  return experiment.view === 'machines' && hasRows;
}

function Actions(): ReactNode {
  const { comparison } = useExperiment();
  const { actions } = comparison.experiment;
  const isIdle = useComparisonState(({ phase, acting }) => phase === 'ready' && acting === undefined);
  const next = useComparisonState(({ moves }) => actions.findIndex((_, i) => !hasTaken(moves, i)));
  const canAct = isIdle && !comparison.options.isReadOnly;
  return actions.map(({ label }, i) => (
    <button
      key={i}
      type="button"
      data-next={i === next || undefined}
      aria-disabled={!canAct}
      onClick={() => canAct && void comparison.act(i)}
    >
      {label}
    </button>
  ));
}

function Prediction({ isOpen, text }: { readonly isOpen: boolean; readonly text: string }): ReactNode {
  const { comparison } = useExperiment();
  const guess = useComparisonState((state) => state.guess);
  const choices = [...comparison.experiment.variants.keys(), 'same' as const];
  return (
    <>
      <div className={css.choices} role="group" aria-label="Predict which cluster will do best">
        {choices.map((choice) => (
          <button
            key={choice}
            type="button"
            aria-pressed={choice === guess}
            aria-disabled={!isOpen}
            onClick={() => isOpen && comparison.predict(choice)}
          >
            {choice === 'same' ? 'No difference' : VARIANT_IDS[choice]}
          </button>
        ))}
      </div>
      <p className={css.prediction} data-open={(isOpen && guess === undefined) || undefined}>
        {text || (isOpen ? 'Predict first: which will do best?' : 'You made no prediction.')}
      </p>
    </>
  );
}

function Foot({ verdict, more }: { readonly verdict: string | undefined; readonly more: string }): ReactNode {
  const { comparison } = useExperiment();
  const { phase, progress, problem, isSkipping, columns } = useComparisonState((state) => state);
  const canSkip = phase === 'ready' && problem === undefined && !comparison.options.isReadOnly;
  const all = columns.length === 2 ? 'both' : 'all three';
  // No checker has tried these on other seeds.
  const note =
    comparison.experiment.lesson === undefined
      ? 'This is one run of each, so try more seeds to rule out luck.'
      : 'The clusters differ in nothing but the lines shown.';
  return (
    <footer className={css.foot}>
      {problem !== undefined && (
        <p role="alert" className={css.problem}>
          <b>The clusters have stopped.</b> {problem}
        </p>
      )}
      {problem === undefined && phase === 'preparing' && (
        <p>
          Preparing {all} clusters… <progress value={progress} aria-label="preparation" />
        </p>
      )}
      {problem === undefined && phase !== 'preparing' && (
        <p data-verdict>
          <b>{verdict ?? `Every action happens in ${all} clusters.`}</b> {more || note} <SeedsSummary />
        </p>
      )}
      <UnseenFaults putBacks={[]} />
      <button type="button" aria-disabled={!canSkip} onClick={() => canSkip && void comparison.skip()}>
        {isSkipping ? 'Stop skipping' : 'Skip the wait'}
      </button>
    </footer>
  );
}

function Aiming({ pane }: { readonly pane: React.RefObject<HTMLElement | null> }): ReactNode {
  useAimKeys(pane);
  return <Consequence pane={pane} />;
}

/** Screen readers hear the verdict when its winners change and when it is final. */
function Spoken({ id, text }: { readonly id: string; readonly text: string }): ReactNode {
  return (
    <div className="visually-hidden" aria-live="polite" aria-atomic="true" data-verdict-spoken>
      {useSpoken(id, text)}
    </div>
  );
}
