import { useIsUntouched, useTrace, useView } from '../session/use-run.ts';
import { OPENING } from './examples.ts';

const useIsOpening = (): boolean => useView((view) => view.example?.name === OPENING.name);

/** The page shows the opening shop, and the user has done nothing yet. Details that only matter later stay hidden. */
export function useIsFirstScreen(): boolean {
  const isUntouched = useIsUntouched();
  return useIsOpening() && isUntouched;
}

/** The user has tried a fault, so the page owes them the answer to its question. A cutaway needs the room. */
export function useHasTriedOpening(): boolean {
  const invites = useInvites();
  const isInside = useView((view) => view.inside !== undefined);
  return useIsOpening() && !invites && !isInside;
}

/** The page asks whether the visitors will notice a fault, so nothing may predict the answer until the user has tried one. */
export function useInvites(): boolean {
  const hasTried = useTrace(({ live }) => live.model.history.faults.items.length > 0);
  return useIsOpening() && !hasTried;
}
