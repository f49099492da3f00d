// The map's elements while the user holds a part.
import { useEffect, useEffectEvent } from 'react';
import { CLUSTER, type Part } from '../../builder/parts.ts';
import { isIn, takeEscape, takeKeys } from '../commands/keyboard.ts';
import { targetAt } from '../palette/fault-drag.ts';
import type { Run } from '../session/run.ts';
import { nodeNames } from '../stores/map-layout.ts';
import { targetsOf } from './drop.ts';

const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

export function hostAt(element: EventTarget | null): string | undefined {
  const target = targetAt(element);
  return target !== undefined && 'host' in target ? target.host : undefined;
}

/** The part's own outlines if the map has any, or else the machines. */
function slotsOf(run: Run, part: Part): HTMLElement[] {
  const targets = targetsOf(run, part);
  const hosts = targets.includes(CLUSTER) ? nodeNames(run.state.getState().machines) : targets;
  const find = (id: string) => document.querySelector<HTMLElement>(`main [data-target="${CSS.escape(id)}"]`) ?? [];
  const outlines = hosts.flatMap((host) => find(`component:${host}/${part.name}`));
  return outlines.length > 0 ? outlines : hosts.flatMap((host) => find(`machine:${host}`));
}

export interface Held {
  readonly part: Part;
  /** Set during a drag. Otherwise the part waits for a click, a tap or Enter. */
  readonly pointer?: { readonly x: number; readonly y: number };
}

/** Marks where the held part can go. Unless it is being dragged, the first slot gets the focus and the map takes the next click. */
export function useSlots(run: Run, held: Held | undefined, place: (host?: string) => void, cancel: () => void): void {
  const onPlace = useEffectEvent(place);
  const onCancel = useEffectEvent(cancel);
  const part = held?.part;
  const isDragged = held?.pointer !== undefined;
  useEffect(() => {
    if (part === undefined) return undefined;
    let slots: HTMLElement[] = [];
    // The map may only just be replacing another view.
    let frame = 0;
    const mark = (): void => {
      slots = slotsOf(run, part);
      if (slots.length === 0) frame = requestAnimationFrame(mark);
      for (const slot of slots) slot.toggleAttribute('data-slot', true);
      slots[0]?.focus();
    };
    const click = (event: MouseEvent): void => {
      if (isIn(event, '[data-part]')) return;
      if (!isIn(event, 'main')) return onCancel();
      event.stopPropagation();
      onPlace(hostAt(event.target));
    };
    const press = (event: KeyboardEvent): boolean => {
      if (!isIn(event, 'main [data-target]')) return false;
      const step = ARROWS[event.key];
      const index = slots.findIndex((slot) => slot === event.target);
      if (step !== undefined) slots.at((index + step) % slots.length)?.focus();
      else if (event.key !== 'Enter' && event.key !== ' ') return false;
      else if (!event.repeat) onPlace(hostAt(event.target));
      return true;
    };
    mark();
    if (!isDragged) addEventListener('click', click, true);
    const releases = isDragged ? [] : [takeKeys('mode', press), takeEscape(() => onCancel())];
    return () => {
      cancelAnimationFrame(frame);
      for (const slot of slots) slot.removeAttribute('data-slot');
      removeEventListener('click', click, true);
      for (const release of releases) release();
    };
  }, [run, part, isDragged]);
}
