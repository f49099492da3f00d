import type { PointerEvent as ReactPointerEvent } from 'react';
import { targetAt } from '../palette/fault-drag.ts';
import { startPodDrag } from '../palette/pod-drag.ts';
import { trackDrag } from '../palette/pointer-drag.ts';
import { partitionCommand } from '../selectors/consequence.ts';
import type { Run } from '../session/run.ts';
import type { Pull } from '../stores/view-store.ts';

/** Dragging a machine this far (in screen pixels) cuts it off. */
const CUTS_AFTER = 56;

/** Dragging a machine away from the others cuts it off when it is let go; Shift and Alt cut one direction only, Escape puts it back. */
export function startPull(run: Run, event: ReactPointerEvent): void {
  if (targetAt(event.target)?.kind === 'pod') return startPodDrag(run, event);
  const { armed, drag, set } = run.view.getState();
  const element = (event.target as Element).closest<HTMLElement>('[data-target^="machine:"]');
  const machine = targetAt(element);
  if (event.button !== 0 || armed !== undefined || drag !== undefined || !element || machine?.kind !== 'machine')
    return;
  const { host } = machine;
  const scene = event.currentTarget as HTMLElement;
  const scale = scene.getBoundingClientRect().width / scene.offsetWidth;
  let pull: Pull = { host, direction: 'both', far: false };
  const change = (changed: Partial<Pull>): void => {
    const next = { ...pull, ...changed };
    if (next.direction !== pull.direction || next.far !== pull.far || run.view.getState().pull === undefined)
      set({ pull: next });
    pull = next;
  };
  trackDrag(event, {
    move(moved) {
      const [dx, dy] = [moved.clientX - event.clientX, moved.clientY - event.clientY];
      element.toggleAttribute('data-lifted', true);
      element.style.translate = `${dx / scale}px ${dy / scale}px`;
      change({ direction: directionOf(moved), far: Math.hypot(dx, dy) >= CUTS_AFTER });
    },
    key: (pressed) => run.view.getState().pull && change({ direction: directionOf(pressed) }),
    end(isDropped) {
      element.removeAttribute('data-lifted');
      element.style.translate = '';
      set({ pull: undefined });
      if (!isDropped) return;
      const names = run.state.getState().machines.map(({ name }) => name);
      if (pull.far) void run.control.fault(partitionCommand(pull, names));
      else set({ toast: { text: 'Nothing was cut. Drag the machine further away to cut it off.', bad: false } });
    },
  });
}

function directionOf(event: { readonly shiftKey: boolean; readonly altKey: boolean }): Pull['direction'] {
  return event.shiftKey ? 'out' : event.altKey ? 'in' : 'both';
}
