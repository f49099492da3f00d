import { useReactFlow } from '@xyflow/react';
import type { PointerEvent as ReactPointerEvent } from 'react';
import { takeKeys } from '../commands/keyboard.ts';
import { useRun } from '../session/use-run.ts';
import { partitionCommand } from '../selectors/consequence.ts';
import type { Pull } from '../stores/view-store.ts';

const LIFTS_AFTER = 6;
/** Dragging a machine this far (in screen pixels) cuts it off. */
const CUTS_AFTER = 56;

/** Dragging a machine away from the others cuts it off when it is let go; Shift and Alt cut one direction only, Escape puts it back. */
export function usePull(host: string): (event: ReactPointerEvent) => void {
  const run = useRun();
  const { screenToFlowPosition } = useReactFlow();
  return (event) => {
    const { armed, drag } = run.view.getState();
    if (event.button !== 0 || armed !== undefined || drag !== undefined) return;
    const start = { x: event.clientX, y: event.clientY };
    // The map fills the page while a machine is dragged. The pointer stays at the same point of the card.
    const grip = screenToFlowPosition(start);
    const { set } = run.view.getState();
    let lifted = false;
    let far = 0;
    const move = (moved: {
      readonly clientX: number;
      readonly clientY: number;
      readonly shiftKey: boolean;
      readonly altKey: boolean;
    }): void => {
      far = Math.hypot(moved.clientX - start.x, moved.clientY - start.y);
      if (!lifted && far < LIFTS_AFTER) return;
      lifted = true;
      const at = screenToFlowPosition({ x: moved.clientX, y: moved.clientY });
      set({
        pull: { host, dx: at.x - grip.x, dy: at.y - grip.y, direction: directionOf(moved), far: far >= CUTS_AFTER },
      });
    };
    const end = (cut: boolean) => (): void => {
      removeEventListener('pointermove', move);
      removeEventListener('pointerup', up);
      removeEventListener('pointercancel', back);
      releaseKeys();
      const { pull } = run.view.getState();
      set({ pull: undefined });
      if (!lifted) return;
      swallowClick();
      if (cut && pull?.far === true)
        void run.control.fault(
          partitionCommand(
            pull,
            run.state.getState().machines.map((machine) => machine.name),
          ),
        );
    };
    const up = end(true);
    const back = end(false);
    const releaseKeys = takeKeys('mode', (pressed) => {
      const { pull } = run.view.getState();
      if (pressed.key !== 'Escape') {
        if (pull !== undefined) set({ pull: { ...pull, direction: directionOf(pressed) } });
        return false;
      }
      back();
      // The button is still down, and its release is no click on the machine.
      addEventListener('pointerup', swallowClick, { once: true });
      return true;
    });
    addEventListener('pointermove', move);
    addEventListener('pointerup', up);
    addEventListener('pointercancel', back);
  };
}

function directionOf(event: { readonly shiftKey: boolean; readonly altKey: boolean }): Pull['direction'] {
  return event.shiftKey ? 'out' : event.altKey ? 'in' : 'both';
}

/** Ignores the click at the end of a drag. */
function swallowClick(): void {
  const swallow = (event: MouseEvent): void => event.stopPropagation();
  addEventListener('click', swallow, { capture: true, once: true });
  setTimeout(() => removeEventListener('click', swallow, { capture: true }), 50);
}
