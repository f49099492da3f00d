// The page derives a mystery from the trace, so it stays hidden after a reload, a rewind or a shared link.
import { useLayoutEffect } from 'react';
import type { FaultSpan } from '../../observe/model/spans.ts';
import type { Run } from '../session/run.ts';
import { useTrace, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import type { TraceState } from '../stores/trace-store.ts';

/** Looks at the present even while the page shows the past. */
const latestMystery = ({ live }: TraceState): FaultSpan | undefined =>
  live.model.history.faults.items.findLast(({ mystery }) => mystery !== undefined);

/** The mystery that the panel shows, solved or not. */
export function useMystery(): FaultSpan | undefined {
  const fault = useTrace(latestMystery);
  const isClosed = useView(({ solved }) => solved?.at === fault?.at && solved?.isClosed === true);
  return isClosed ? undefined : fault;
}

/** An answer reveals a mystery, and so does anything that ends its fault. */
export function hasUnsolvedMystery({ trace, view }: Run): boolean {
  const fault = latestMystery(trace.getState());
  return fault !== undefined && fault.until === undefined && view.getState().solved?.at !== fault.at;
}

/** Subscribes to the stores directly, so that the veil is up before anything renders the fault. */
export function useMysteryVeil(run: Run | undefined): void {
  useLayoutEffect(() => {
    if (run === undefined) return undefined;
    const update = (): void => {
      const hasMystery = hasUnsolvedMystery(run);
      if (hasMystery !== (useGuide.getState().hasMystery === true)) useGuide.setState({ hasMystery });
    };
    update();
    const stops = [run.trace.subscribe(update), run.view.subscribe(update)];
    return () => stops.forEach((stop) => stop());
  }, [run]);
}
