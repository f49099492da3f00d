import type { Press } from '../commands/registry.ts';
import { faultKind, type FaultKind } from '../selectors/fault-kinds.ts';
import { aimAt, type Aim } from '../../explain/faults/aim.ts';
import type { Run } from '../session/run.ts';
import type { Target } from '../../observe/model/target.ts';
import { targetId, type Drag } from '../stores/view-store.ts';
import { shownNames } from '../../observe/model/shown-names.ts';
import { trackDrag } from './pointer-drag.ts';

/** Carries a fault from the toolbar to the target where it is dropped. Works for mouse, pen and touch. */
export function startFaultDrag(run: Run, fault: string, event: Press): void {
  if (event.button !== 0) return;
  const source = event.currentTarget;
  const { set } = run.view.getState();
  trackDrag(event, {
    move({ clientX, clientY }) {
      source.blur();
      set({ armed: undefined, drag: dragTo(run, fault, clientX, clientY) });
    },
    end(isDropped) {
      const { drag } = run.view.getState();
      set({ drag: undefined });
      if (isDropped) applyFault(run, fault, drag?.over ?? drag?.refused);
    },
  });
}

/** Arms a fault: the next click or Enter on the map applies it. The focused target shows its preview at once. */
export function armFault(run: Run, name: string): void {
  const fault = faultKind(name);
  if (fault === undefined) return;
  const target = keyboardTarget(run);
  run.view.getState().set({
    armed: name,
    drag: target === undefined ? undefined : dragOnto(run, name, target),
    toast: undefined,
  });
}

export function disarm(run: Run): void {
  run.view.getState().set({ armed: undefined, drag: undefined });
}

/** Applies a fault to a target, or explains why it is impossible. */
export function applyFault(run: Run, name: string, target: Target | undefined): void {
  const fault = faultKind(name);
  if (fault === undefined) return;
  const missed: Aim = { reason: `Nothing is there. ${fault.label} needs ${fault.accepts}.` };
  const aim = target === undefined ? missed : aimAt(run.trace.getState().model.world, fault, target);
  if (aim.command === undefined) {
    run.view.getState().set({ said: shownNames(aim.reason), toast: { text: shownNames(aim.reason), bad: true } });
    return;
  }
  disarm(run);
  void run.control.fault(aim.command);
}

/** Moves a fault to a point of the screen. Selects the innermost target that accepts it, or the innermost that refuses it. */
export function dragTo(run: Run, name: string, x: number, y: number): Drag {
  const fault = faultKind(name);
  const found = document.elementsFromPoint(x, y).flatMap((element) => targetAt(element) ?? []);
  const over = fault === undefined ? undefined : found.find((target) => accepts(run, fault, target));
  if (fault !== undefined && over !== undefined) return { fault: name, x, y, over: befallen(fault, over) };
  const [refused] = found;
  return { fault: name, x, y, ...(refused === undefined ? {} : { refused }) };
}

/** The same for a target that the keyboard is on. */
export function dragOnto(run: Run, name: string, target: Target): Drag {
  const fault = faultKind(name);
  const box = elementOf(target)?.getBoundingClientRect();
  const at = { fault: name, x: (box?.left ?? 0) + (box?.width ?? 0) / 2, y: box?.bottom ?? 0 };
  if (fault !== undefined && accepts(run, fault, target)) return { ...at, over: befallen(fault, target) };
  return { ...at, refused: target };
}

function accepts(run: Run, fault: FaultKind, target: Target): boolean {
  return aimAt(run.trace.getState().model.world, fault, target).command !== undefined;
}

/** The fault affects this element's own target and not its machine. */
export function befalls(run: Run, fault: FaultKind, element: HTMLElement | SVGElement): boolean {
  const target = readTarget(element);
  return target !== undefined && affects(run, fault, target);
}

export function affects(run: Run, fault: FaultKind, target: Target): boolean {
  return befallen(fault, target) === target && accepts(run, fault, target);
}

/** Some faults affect the whole machine, whichever part is the target. */
function befallen({ described }: FaultKind, target: Target): Target {
  const part = target.kind === 'component' || target.kind === 'pod';
  return part && !described.onMap.on.includes('process') ? { kind: 'machine', host: target.host } : target;
}

/** The focused target, or the selected one. */
export function keyboardTarget(run: Run): Target | undefined {
  const { selected } = run.view.getState();
  const { activeElement } = document;
  // In the Apps view, a list of Pods keeps the focus while the arrow keys select among them.
  const isList = activeElement?.matches('[data-target^="machine:"]') === false;
  if (selected?.kind === 'pod' && isList && activeElement.contains(elementOf(selected))) return selected;
  // Objects and requests have no place on the map.
  const chosen = ['object', 'request', 'command', 'run'].includes(selected?.kind ?? '') ? undefined : selected;
  return targetAt(activeElement) ?? chosen;
}

function elementOf(target: Target): Element | null {
  return document.querySelector(`[data-target="${CSS.escape(targetId(target))}"]`);
}

/** The innermost target that contains an element. */
export function targetAt(element: EventTarget | null): Target | undefined {
  const marked = element instanceof Element ? element.closest<HTMLElement | SVGElement>('[data-target]') : null;
  return marked === null ? undefined : readTarget(marked);
}

export function readTarget(element: HTMLElement | SVGElement): Target | undefined {
  const text = element.dataset['target'] ?? '';
  const colon = text.indexOf(':');
  const rest = text.slice(colon + 1);
  switch (text.slice(0, colon)) {
    case 'machine':
      return { kind: 'machine', host: rest };
    case 'component': {
      const [host = '', program = ''] = rest.split('/');
      return { kind: 'component', host, program };
    }
    case 'link': {
      const [a = '', b = ''] = rest.split('|');
      return { kind: 'link', a, b };
    }
    case 'pod': {
      const [uid = '', name] = rest.split('/');
      const { key = '', host = '', label = '' } = element.dataset;
      return { kind: 'pod', uid, key, host, ...(name !== undefined && { process: { name, label } }) };
    }
    default:
      return undefined;
  }
}
