import { useIsUntouched, useTrace, useView } from '../session/use-run.ts';
import { OPENING } from './examples.ts';

const useIsOpening = (): boolean => useView((view) => view.example?.name === OPENING.name);

/** The page shows the opening shop, and the user has done nothing yet. Details that only matter later stay hidden. */
export function useIsFirstScreen(): boolean {
  const isUntouched = useIsUntouched();
  return useIsOpening() && isUntouched;
}

/** The page asks whether the visitors will notice a fault, so nothing may predict the answer until the user has tried one. */
export function useInvites(): boolean {
  const hasTried = useTrace(({ live }) => live.model.history.faults.items.length > 0);
  return useIsOpening() && !hasTried;
}
