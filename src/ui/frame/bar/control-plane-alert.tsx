import type { ReactNode } from 'react';
import { useView } from '../../session/use-run.ts';
import { Boundary, late } from '../../widgets/boundary.tsx';

const ControlTrouble = late(async () => (await import('../../apps/control-trouble.tsx')).ControlTrouble);

/** Reports trouble in the control plane while the picture doesn't show it. */
export function ControlPlaneAlert(): ReactNode {
  if (useView((view) => view.mode === 'machines' || view.inside !== undefined)) return null;
  return (
    <Boundary part="The control plane's state">
      <ControlTrouble />
    </Boundary>
  );
}
