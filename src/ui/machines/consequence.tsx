import { Suspense, useEffect, useEffectEvent, useMemo, type ReactNode, type RefObject } from 'react';
import { createPortal } from 'react-dom';
import type { Target } from '../../observe/model/target.ts';
import { useInvites } from '../examples/opening.ts';
import { consequenceOf, pullConsequence, type Consequences } from '../selectors/consequence.ts';
import { faultKind, type FaultKind } from '../selectors/fault-kinds.ts';
import { acceptedIn, disarm, holderOf } from '../palette/fault-drag.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useSlowTick } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import type { Point } from '../stores/map-layout.ts';
import { targetId, type Drag, type Pull } from '../stores/view-store.ts';
import { announce } from '../base/announce.ts';
import { Icon } from '../base/icons.tsx';
import { useArmed } from './armed.ts';
import css from './map.module.css';
import { usePlacement } from './placement.ts';
import { late } from '../widgets/boundary.tsx';

const CarriedPod = late(async () => (await import('./carried-pod.tsx')).CarriedPod);

/** Says what will follow before a fault happens. */
export function Consequence({ pane }: { readonly pane: RefObject<HTMLElement | null> }): ReactNode {
  const pull = useView((view) => view.pull);
  const drag = useView((view) => view.drag);
  const armed = useView((view) => view.armed);
  const carried = useView((view) => view.carried);
  useArmed(pane);
  if (carried !== undefined)
    return (
      <Suspense>
        <CarriedPod carried={carried} />
      </Suspense>
    );
  if (pull !== undefined) return <Pulled pull={pull} />;
  const name = drag?.fault ?? armed;
  const fault = name === undefined ? undefined : faultKind(name);
  if (fault === undefined) return null;
  return (
    <>
      {armed !== undefined && <Hint fault={fault} />}
      {drag !== undefined && <Carried fault={fault} drag={drag} />}
    </>
  );
}

function Hint({ fault }: { readonly fault: FaultKind }): ReactNode {
  const { label } = fault;
  const accepts = useView((view) => acceptedIn(view, fault));
  useEffect(() => announce(`${label}: the arrow keys choose ${accepts}, and Escape cancels.`), [label, accepts]);
  const run = useRun();
  if (useIsPhone())
    return (
      <p className={css.hint}>
        <Icon name={fault.icon} />
        <span>
          <b>{label}</b>: tap {accepts}
        </span>
        <button type="button" aria-label="Cancel the fault" onClick={() => disarm(run)}>
          <Icon name="close" />
        </button>
      </p>
    );
  return (
    <p className={css.hint}>
      <Icon name={fault.icon} />
      <span>
        <b>{fault.label}</b>: click {accepts} (or <kbd translate="no">↓</kbd> and <kbd translate="no">Enter</kbd>
        ), <kbd translate="no">Esc</kbd> to cancel
      </span>
    </p>
  );
}

interface CarriedProps {
  readonly fault: FaultKind;
  readonly drag: Drag;
}

function Carried({ fault, drag }: CarriedProps): ReactNode {
  const run = useRun();
  const target = drag.over ?? drag.refused;
  const world = useTrace(() => (target ? holderOf(run, target) : run).trace.getState().model.world);
  const [id, tick] = [target && targetId(target), useSlowTick(10)];
  // eslint-disable-next-line react-hooks/exhaustive-deps -- a forecast reads every Pod, which is too slow for each move of the pointer
  const text = useMemo(() => target && consequenceOf(world, fault, target), [world, fault, id, tick]);
  return (
    <>
      {target === undefined || text === undefined ? (
        createPortal(
          <div className={css.dragged} style={{ left: drag.x + 10, top: drag.y - 12 }} aria-hidden="true">
            <Icon name={fault.icon} />
            {fault.label}
          </div>,
          document.body,
        )
      ) : (
        <Card text={text} target={target} pointer={drag} isRefused={drag.over === undefined} />
      )}
    </>
  );
}

interface CardProps {
  readonly text: Consequences;
  readonly target: Target;
  readonly pointer?: Point;
  readonly isRefused?: boolean;
}

function Card({ text, target, pointer, isRefused = false }: CardProps): ReactNode {
  // The first line describes the fault, and the others predict. In an experiment, each cluster would need its own.
  const invites = useInvites();
  const { peers } = useRun();
  const lines = text.lines.slice(0, useVeil() === undefined && !invites && !peers ? undefined : 1);
  const isArmed = useView((view) => view.armed !== undefined);
  const [first, ...predictions] = lines;
  // The predictions are in the present tense, so without an introduction they would sound like news.
  const speak = useEffectEvent((title: string) => {
    const forecast = predictions.length > 0 ? ` If you do, expect this: ${predictions.join(' ')}` : '';
    announce(
      isRefused
        ? `${title}. ${lines.join(' ')}`
        : `${isArmed ? 'Press Enter' : 'Release'} to apply ${title}.${forecast}`,
    );
  });
  useEffect(() => speak(text.title), [text.title]);
  const card = usePlacement(target, pointer);
  return createPortal(
    <section ref={card} className={css.consequence} aria-label="preview, not applied yet">
      <h3>{text.title}</h3>
      <p>{first}</p>
      {predictions.length > 0 && <h4>What to expect</h4>}
      {predictions.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </section>,
    document.body,
  );
}

function Pulled({ pull }: { readonly pull: Pull }): ReactNode {
  const machines = useRunState((state) => state.machines);
  const world = useTrace((state) => state.model.world);
  return (
    <>
      <Card text={pullConsequence(world, machines, pull)} target={{ kind: 'machine', host: pull.host }} />
      <footer className={css.keys}>
        <span>
          <kbd translate="no">Release</kbd>cut both ways
        </span>
        <span>
          <kbd translate="no">Shift</kbd>cut only {pull.host} → others
        </span>
        <span>
          <kbd translate="no">Alt</kbd>cut only others → {pull.host}
        </span>
        <span>
          <kbd translate="no">Esc</kbd>put it back
        </span>
        <span>
          <kbd translate="no">Tab</kbd>
          <kbd translate="no">X</kbd>
          <kbd translate="no">Enter</kbd>with the keyboard: select {pull.host}, X, Enter
        </span>
      </footer>
    </>
  );
}
