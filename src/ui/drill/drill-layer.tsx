import type { ReactNode } from 'react';
import { Boundary, inCard, late } from '../widgets/boundary.tsx';
import { useDrill } from './drill-store.ts';

const DrillScreen = late(async () => (await import('./drill-screen.tsx')).DrillScreen);
const TrialsScreen = late(async () => (await import('./trials-screen.tsx')).TrialsScreen);

/** Loads the drill's screen when the user opens it. */
export function DrillLayer(): ReactNode {
  const isOpen = useDrill((state) => state.isOpen);
  const showsTrials = useDrill((state) => state.showsTrials === true);
  if (!isOpen && !showsTrials) return null;
  const close = (
    <button type="button" onClick={() => useDrill.setState({ isOpen: false, showsTrials: false, screen: 'choose' })}>
      Close
    </button>
  );
  return (
    <Boundary part="The drill" frame={inCard} buttons={close}>
      {showsTrials ? <TrialsScreen /> : <DrillScreen />}
    </Boundary>
  );
}
