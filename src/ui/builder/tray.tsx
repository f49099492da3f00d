import { useState, type ComponentProps, type PointerEvent, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { isWorking } from '../../builder/health.ts';
import { trayOrder, type Part } from '../../builder/parts.ts';
import { ComponentIcon, Icon } from '../base/icons.tsx';
import { trackDrag } from '../palette/pointer-drag.ts';
import { tell } from '../session/messages.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import { useSlowNow } from '../session/use-world.ts';
import { useGuide } from '../stores/guide.ts';
import { dropPart, dropsOf, hasFailed, noPlaceText, placesText, targetsOf, useDrops } from './drop.ts';
import { hostAt, useSlots, type Held } from './slots.ts';
import css from './tray.module.css';

/** The builder's parts. Users drag one onto the map, or press it and then its place. */
export function Tray(): ReactNode {
  const run = useRun();
  const [held, setHeld] = useState<Held>();
  const pickUp = (next: Held): void => {
    run.view.getState().set({ mode: 'machines', belief: false, armed: undefined, drag: undefined });
    setHeld(next);
  };
  const putDown = (): void => {
    // The keyboard continues in the tray.
    if (document.activeElement?.closest('main'))
      document.querySelector<HTMLElement>(`[data-part="${held?.part.name}"]`)?.focus();
    setHeld(undefined);
  };
  useSlots(run, held, (host) => held && dropPart(run, held.part, host) && putDown(), putDown);
  const press = (part: Part): void => {
    const targets = targetsOf(run, part);
    setHeld(undefined);
    if (held?.part === part) return;
    if (targets.length === 0) return tell(run, noPlaceText(run, part));
    pickUp({ part });
    tell(run, `${part.label}: choose ${placesText(targets)}.`);
  };
  const drag = (part: Part, start: PointerEvent): void => {
    let pointer = { x: 0, y: 0 };
    if (start.button !== 0) return;
    trackDrag(start, {
      move({ clientX: x, clientY: y }) {
        pointer = { x, y };
        pickUp({ part, pointer });
      },
      end(isDropped) {
        setHeld(undefined);
        const below = document.elementsFromPoint(pointer.x, pointer.y);
        if (isDropped && below[0]?.closest('main')) dropPart(run, part, below.map(hostAt).find(Boolean));
        else if (isDropped) tell(run, 'Nothing was added. Drop the part on the map.');
      },
    });
  };
  return (
    <div className={css.tray} role="group" aria-label="parts to add">
      <small>Drag a part</small>
      <span className="visually-hidden">
        Or press Enter on it, choose a machine with the arrow keys, and press Enter again.
      </span>
      {trayOrder(run.options.seed).map((part) => (
        <PartButton
          key={part.name}
          of={part}
          aria-pressed={held?.part === part}
          onClick={() => press(part)}
          onPointerDown={(event) => drag(part, event)}
        />
      ))}
      {held?.pointer &&
        createPortal(
          <div className={css.lifted} style={{ left: held.pointer.x, top: held.pointer.y }}>
            <PartIcon of={held.part} />
            {held.part.label}
          </div>,
          document.body,
        )}
    </div>
  );
}

function PartIcon({ of: { name } }: { readonly of: Part }): ReactNode {
  if (name === 'control-plane') return <Icon name="worker" />;
  return <ComponentIcon program={name === 'dns' ? 'coredns' : name === 'pod-network' ? 'cni' : name} />;
}

const BADGES = { installing: 'more', failed: 'close', installed: 'check' } as const;

function PartButton({ of: part, ...props }: { readonly of: Part } & ComponentProps<'button'>): ReactNode {
  const run = useRun();
  const isReady = useGuide((guide) => guide.tray === 'ready');
  const isRunning = useDrops(() => dropsOf(run, part).length > 0);
  const isOpen = useTrace(() => targetsOf(run, part).length > 0);
  const openState = useDrops(() => (hasFailed(run, part) ? 'failed' : 'available'));
  const state = isRunning ? 'installing' : isOpen ? openState : 'installed';
  useSlowNow();
  const isDown = state === 'installed' && !isWorking(run.trace.getState().model.world, part.name);
  const description = `${part.label}, ${state}${isDown ? ' but not working' : ''}`;
  return (
    <button
      type="button"
      className={css.part}
      aria-label={description}
      title={description}
      data-down={isDown || undefined}
      data-part={part.name}
      data-state={state}
      disabled={!isReady}
      {...props}
    >
      {state !== 'available' && <i className={css.badge}>{isDown ? '!' : <Icon name={BADGES[state]} />}</i>}
      <PartIcon of={part} />
      <span>{part.label}</span>
    </button>
  );
}
