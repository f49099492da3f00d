import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../lib/assert.ts';
import type { RunState } from './run-state.ts';
import type { TraceState } from '../stores/trace-store.ts';
import type { ViewState } from '../stores/view-store.ts';
import type { Page } from './page.ts';
import type { Run } from './run.ts';

export const PageContext = createContext<Page | undefined>(undefined);
/** Components show the run of the nearest context. */
export const RunContext = createContext<Run | undefined>(undefined);

export function usePage(): Page {
  const page = useContext(PageContext);
  assert(page !== undefined, 'the component is outside of a page');
  return page;
}

export function useRun(): Run {
  const run = useContext(RunContext);
  assert(run !== undefined, 'the component is outside of a run');
  return run;
}

export function useRunState<T>(select: (state: RunState) => T): T {
  return useStore(useRun().state, select);
}

/** Shortens the names of a local cluster's machines, for narrow places. */
export function useShortName(): (host: string) => string {
  const machines = useRunState((state) => state.machines);
  return (host) => machines.find(({ name }) => name === host)?.shortName ?? host;
}

export function useTrace<T>(select: (state: TraceState) => T): T {
  return useStore(useRun().trace, select);
}

export function useView<T>(select: (state: ViewState) => T): T {
  return useStore(useRun().view, select);
}

/** An example has only its set-up, so the tools for the user's own commands can wait. */
export function useIsUntouched(): boolean {
  const isExample = useView((view) => view.example !== undefined);
  const { work } = useRun();
  return useStore(work.state, (state) => state.actions === 0) && isExample && work.earlier?.saved === undefined;
}
