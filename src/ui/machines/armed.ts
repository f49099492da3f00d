import { useEffect, type RefObject } from 'react';
import { isIn, takeEscape } from '../commands/keyboard.ts';
import { faultKind } from '../selectors/fault-kinds.ts';
import { useSlowTick, useTick } from '../session/use-world.ts';
import { useRun, useView } from '../session/use-run.ts';
import { applyFault, befalls, disarm, dragOnto, dragTo, readTarget, targetAt } from '../palette/fault-drag.ts';
import css from './map.module.css';

/** While a fault is armed, the map previews it on what the pointer or the keyboard is on, and a click puts it there. */
export function useArmed(pane: RefObject<HTMLElement | null>): void {
  const run = useRun();
  const armed = useView((view) => view.armed);
  useEffect(() => {
    const map = pane.current;
    if (map === null || armed === undefined) return undefined;
    const { set } = run.view.getState();
    const point = (event: PointerEvent): void => set({ drag: dragTo(run, armed, event.clientX, event.clientY) });
    const leave = (): void => set({ drag: undefined });
    const focus = (event: FocusEvent): void => {
      const target = isMarked(event.target) ? readTarget(event.target) : undefined;
      if (target !== undefined) set({ drag: dragOnto(run, armed, target) });
    };
    const click = (event: MouseEvent): void => {
      const { over, refused } = dragTo(run, armed, event.clientX, event.clientY);
      // A click from the keyboard or a screen reader has no position.
      const target = event.detail === 0 ? targetAt(event.target) : (over ?? refused);
      // The map's own buttons keep working.
      if (isIn(event, `.${css.hint}`) || (target === undefined && isIn(event, 'button, label'))) return;
      event.stopPropagation();
      event.preventDefault();
      applyFault(run, armed, target);
    };
    map.setAttribute('data-armed', armed);
    map.addEventListener('pointermove', point);
    map.addEventListener('pointerleave', leave);
    map.addEventListener('focusin', focus);
    map.addEventListener('click', click, true);
    const releaseEscape = takeEscape(() => disarm(run));
    return () => {
      map.removeAttribute('data-armed');
      map.removeEventListener('pointermove', point);
      map.removeEventListener('pointerleave', leave);
      map.removeEventListener('focusin', focus);
      map.removeEventListener('click', click, true);
      releaseEscape();
    };
  }, [run, pane, armed]);
  useMarks(pane);
}

/** Marks everything that accepts the armed or dragged fault. */
function useMarks(pane: RefObject<HTMLElement | null>): void {
  const run = useRun();
  const name = useView((view) => view.armed ?? view.drag?.fault);
  const tick = useTick('machines');
  // Pods and arrows come and go while the user is aiming.
  const second = useSlowTick(10);
  useEffect(() => {
    const fault = name === undefined ? undefined : faultKind(name);
    if (fault === undefined) return undefined;
    const marked = [...(pane.current?.querySelectorAll('[data-target]') ?? [])].filter(
      (element) => isMarked(element) && befalls(run, fault, element),
    );
    for (const element of marked) element.setAttribute('data-accepts', fault.name);
    return () => {
      for (const element of marked) element.removeAttribute('data-accepts');
    };
  }, [run, pane, name, tick, second]);
}

function isMarked(element: EventTarget | null): element is HTMLElement | SVGElement {
  return element instanceof HTMLElement || element instanceof SVGElement;
}
