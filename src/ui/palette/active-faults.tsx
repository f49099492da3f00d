import { useEffect, type ReactNode } from 'react';
import { useHasChips } from '../session/faults.ts';
import { useIsUntouched } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useGuide } from '../stores/guide.ts';
import { Boundary, late } from '../widgets/boundary.tsx';

const FaultChips = late(async () => (await import('./fault-chips.tsx')).FaultChips);
const RemovedParts = late(async () => (await import('../builder/removed-parts.tsx')).RemovedParts);

/** The faults that last and the parts that were removed. A click reverses one. */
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
      <RemovedParts>{(putBacks) => <FaultChips putBacks={putBacks} />}</RemovedParts>
    </Boundary>
  );
}
