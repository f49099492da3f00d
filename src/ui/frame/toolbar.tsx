import type { ReactNode } from 'react';
import { BrowserToggle } from '../browser/toggle.tsx';
import { OPENING } from '../examples/examples.ts';
import { useMystery } from '../mystery/current.ts';
import { ActiveFaults } from '../palette/active-faults.tsx';
import { FaultTools } from '../palette/fault-tools.tsx';
import { useRunState, useView } from '../session/use-run.ts';
import { useGuide, useHidesCluster } from '../stores/guide.ts';
import type { OpenExample } from '../stores/view-store.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { BeliefSwitch, ModeSwitch } from './bar/switches.tsx';
import { ControlPlaneAlert } from './bar/control-plane-alert.tsx';
import css from './stage.module.css';
import { ViewMenu } from './view-menu.tsx';

const Tray = late(async () => (await import('../builder/tray.tsx')).Tray);
const ExampleSteps = late(async () => (await import('../examples/example-steps.tsx')).ExampleSteps);

/** The picture's own toolbar: its views, an example's steps, the faults, and the builder's parts. Nothing in it moves when the cluster changes. */
export function Toolbar(): ReactNode {
  const hasTray = useGuide((guide) => guide.tray !== undefined);
  const isPhone = useIsPhone();
  const hasCluster = useRunState((state) => state.hasCluster);
  const example = useExampleWithSteps();
  // The tour needs the whole status line, and its buttons must stay under the presenter's pointer.
  const hasTourFaults = useView(({ isTouring, follow }) => isTouring === true && follow === undefined);
  if (useHidesCluster()) return null;
  return (
    <nav className={css.toolbar} aria-label="toolbar">
      <Boundary part="The toolbar">
        <div className={css.row} data-steps={example && true}>
          {hasCluster && <ModeSwitch />}
          {hasCluster && <ViewMenu />}
          {hasCluster && <BeliefSwitch />}
          {example && <Steps example={example} />}
          {hasTourFaults && (
            <div className={css.tourFaults}>
              <ActiveFaults />
            </div>
          )}
          {hasCluster ? <FaultTools /> : <span className={css.spacer} />}
          {!isPhone && <BrowserToggle />}
        </div>
      </Boundary>
      <Boundary part="The tray of parts">{hasTray && <Tray />}</Boundary>
    </nav>
  );
}

/** An embed has one view and no faults. */
export function EmbeddedToolbar(): ReactNode {
  const isMachines = useView((view) => view.mode === 'machines' || view.inside !== undefined);
  const example = useExampleWithSteps();
  if (isMachines && example === undefined) return null;
  return (
    <nav className={css.toolbar} aria-label="toolbar">
      <div className={css.row}>
        {!isMachines && <ViewMenu />}
        <ControlPlaneAlert />
        {example && <Steps example={example} />}
      </div>
    </nav>
  );
}

/** The opening's invitation is in the status line, and a mystery replaces the steps. */
function useExampleWithSteps(): OpenExample | undefined {
  const example = useView((view) => view.example);
  return useMystery() === undefined && example?.name !== OPENING.name ? example : undefined;
}

function Steps({ example }: { readonly example: OpenExample }): ReactNode {
  return (
    <div className={css.steps}>
      <Boundary part="The list of steps">
        <ExampleSteps {...example} />
      </Boundary>
    </div>
  );
}
