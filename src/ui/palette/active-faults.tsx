import { useEffect, type ReactNode } from 'react';
import { useHasChips } from '../session/faults.ts';
import { useIsUntouched } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useGuide } from '../stores/guide.ts';
import { Boundary, late } from '../widgets/boundary.tsx';

const UnseenFaults = late(async () => (await import('./unseen-faults.tsx')).UnseenFaults);
const RemovedParts = late(async () => (await import('../builder/removed-parts.tsx')).RemovedParts);

/** The status line's list of the faults and removed parts that the picture doesn't show. */
export function ActiveFaults(): ReactNode {
  const isIntact = useWorld('faults').faults.size === 0;
  const isUntouched = useIsUntouched();
  // A mystery hides only its own fault, so the student's other faults keep their chips.
  const isVeiled = useGuide((guide) => guide.veil === 'exercise');
  useEffect(() => {
    useHasChips.setState(!isVeiled, true);
    return () => useHasChips.setState(false, true);
  }, [isVeiled]);
  if (isVeiled || (isUntouched && isIntact)) return null;
  return (
    <Boundary part="The list of faults">
      <RemovedParts>{(putBacks) => <UnseenFaults putBacks={putBacks} />}</RemovedParts>
    </Boundary>
  );
}
