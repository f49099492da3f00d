import { useState, type ReactNode } from 'react';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { Boundary, inCard, late } from '../widgets/boundary.tsx';

const MonkeyDialog = late(async () => (await import('./monkey-dialog.tsx')).MonkeyDialog);
const SummaryCard = late(async () => (await import('./summary-card.tsx')).SummaryCard);

/** Loads the chaos monkey's dialog when it is opened, and its summary when a monkey has stopped. */
export function MonkeyLayer(): ReactNode {
  const isOpen = useView((view) => view.dialog === 'monkey');
  const stopped = useTrace(({ live }) => {
    const last = live.model.history.faults.items.findLast(({ fault }) => fault === 'monkey');
    return last?.until === undefined ? undefined : last;
  });
  const [closedAt, setClosedAt] = useState<FaultSpan['at']>();
  const isRestoring = useRunState((state) => state.isRestoring);
  const showsSummary = useVeil() !== 'exercise' && !isRestoring && stopped !== undefined && stopped.at !== closedAt;
  return (
    <Boundary part="The chaos monkey" frame={inCard}>
      {isOpen && <MonkeyDialog />}
      {showsSummary && <SummaryCard monkey={stopped} close={() => setClosedAt(stopped.at)} />}
    </Boundary>
  );
}
