import type { ReactNode } from 'react';
import { Pile } from '../pile/pile.tsx';
import { RunContext } from '../session/use-run.ts';
import { useComparisonState, useExperiment } from './use-comparison.ts';

interface Props {
  /** The faults, beside the question. */
  readonly tools?: ReactNode;
  /** Further buttons, beside the action. */
  readonly buttons?: ReactNode;
}

/** The question, the columns and the verdict. It fills its parent. */
export function ExperimentScreen({ tools, buttons }: Props): ReactNode {
  const { comparison } = useExperiment();
  const { columns, phase } = useComparisonState((state) => state);
  return (
    <main aria-busy={phase !== 'ready'}>
      <h2>{comparison.experiment.question}</h2>
      {tools}
      {comparison.experiment.actions.map(({ label }, i) => (
        <button key={label} type="button" onClick={() => void comparison.act(i)}>
          {label}
        </button>
      ))}
      <button type="button" onClick={() => void comparison.skip()}>
        Skip the wait
      </button>
      {buttons}
      {columns.map(({ id, run, variant, failure }) => (
        <RunContext key={id} value={run}>
          <section style={{ height: '8rem', width: '20rem' }}>
            {variant.name} {failure?.message}
            <Pile showsEmpty />
          </section>
        </RunContext>
      ))}
    </main>
  );
}
