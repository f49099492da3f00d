import type { ReactNode } from 'react';
import { must } from '../../lib/assert.ts';
import { ExperimentScreen } from '../experiment/experiment-screen.tsx';
import { useComparisonState } from '../experiment/use-comparison.ts';
import { FaultTools } from '../palette/fault-tools.tsx';
import { RunContext } from '../session/use-run.ts';
import { Transport } from './bar/transport.tsx';
import { Dialogs } from './dialogs.tsx';
import css from './experiment-page.module.css';
import { Toast } from './notices.tsx';

/** An experiment with the page's bar. Its controls act on the first cluster that runs, which passes everything on to the others. */
export function ExperimentPage(): ReactNode {
  const lead = useComparisonState(({ columns }) => (columns.find(({ failure }) => !failure) ?? must(columns[0])).run);
  return (
    <RunContext value={lead}>
      <div className={css.page}>
        <header>
          <Transport />
        </header>
        <ExperimentScreen tools={<FaultTools />} />
        <Toast />
        <Dialogs />
      </div>
    </RunContext>
  );
}
