import { useEffect, useMemo, type ReactNode } from 'react';
import { must } from '../../lib/assert.ts';
import { ExperimentScreen } from '../experiment/experiment-screen.tsx';
import { openSharedPlay } from '../experiment/link-opening.ts';
import type { SharedPlay } from '../experiment/link.ts';
import { ExperimentContext, useComparisonState, useExperiment } from '../experiment/use-comparison.ts';
import { Transport } from '../frame/bar/transport.tsx';
import { Toast } from '../frame/notices.tsx';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { RunContext } from '../session/use-run.ts';
import { linkTo } from '../share/run-link.ts';
import app from '../widgets/app.module.css';
import { Boundary } from '../widgets/boundary.tsx';
import { fullPageOf } from './address.ts';
import css from './embed.module.css';
import { refuseDialogs } from './embedded-view.tsx';

/** Resolves when the clusters are ready, to a function that gives the run that moves them all. */
export async function openEmbeddedExperiment(page: Page, play: SharedPlay): Promise<() => Run | undefined> {
  const comparison = await openSharedPlay(page, play, { Frame, isTransient: true });
  await comparison.settled();
  return () => comparison.state.getState().controls;
}

function Frame(): ReactNode {
  const open = useExperiment();
  const { comparison } = open;
  const controls = must(useComparisonState((state) => state.controls));
  const canUndo = useComparisonState(({ moves }) => moves.length > 0);
  const embedded = useMemo(() => {
    // A frame has no room for a whole cluster, and the slide should stay as it is.
    const openCluster = (index: number): void => {
      const recording = comparison.state.getState().columns[index]?.run.work.recording();
      if (recording !== undefined) window.open(linkTo(recording, './'), '_blank', 'noopener');
    };
    return { ...open, openCluster };
  }, [open, comparison]);
  useEffect(() => refuseDialogs(controls), [controls]);
  return (
    <ExperimentContext value={embedded}>
      <RunContext value={controls}>
        <div className={css.experiment}>
          <header className={css.bar}>
            <Transport />
            <button type="button" className={app.button} disabled={!canUndo} onClick={() => comparison.undo()}>
              Undo
            </button>
            <a href={fullPageOf(location)} target="_blank" rel="noopener">
              Open the full page
            </a>
          </header>
          <Boundary part="The experiment">
            <ExperimentScreen />
          </Boundary>
          <Toast />
        </div>
      </RunContext>
    </ExperimentContext>
  );
}
