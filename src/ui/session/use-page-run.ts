import { useStore } from 'zustand';
import { usePage } from './use-run.ts';

/** False in an exam and in an experiment's column, whose runs can't be branched or compared. */
export const useIsPageRun = (): boolean => useStore(usePage().state, ({ screen }) => screen === undefined);
