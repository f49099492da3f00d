import type { Press } from '../commands/registry.ts';
import { aimOf } from '../selectors/consequence.ts';
import { faultKind, type FaultKind } from '../selectors/fault-kinds.ts';
import type { Aim } from '../../explain/faults/aim.ts';
import { acceptedBy } from '../../faults/index.ts';
import type { Run } from '../session/run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { Target } from '../../observe/model/target.ts';
import { targetId, type Drag, type ViewState } from '../stores/view-store.ts';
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

/** The targets that the current view offers for a fault, such as `a machine, a link or a Pod`. */
export function acceptedIn({ mode, inside }: ViewState, fault: FaultKind): string {
  return acceptedBy(fault.described, inside === undefined ? mode : 'machines') || fault.accepts;
}

/** Applies a fault to a target, or explains why it is impossible. */
export function applyFault(run: Run, name: string, target: Target | undefined): void {
  const fault = faultKind(name);
  if (fault === undefined) return;
  const missed: Aim = { reason: `Nothing is there. ${fault.label} needs ${acceptedIn(run.view.getState(), fault)}.` };
  const holder = target === undefined ? run : holderOf(run, target);
  const { world } = holder.trace.getState().model;
  const aim = target === undefined ? missed : aimOf(world, fault, victimOf(fault, target));
  if (aim.command === undefined) {
    run.view.getState().set({ said: shownNames(aim.reason), toast: { text: shownNames(aim.reason), bad: true } });
    return;
  }
  disarm(run);
  if ('node' in aim) runInTerminal(run, [aim.command]);
  else void holder.control.fault(aim.command);
}

/** In an experiment, a Pod or an object may exist in only one of the clusters. */
export function holderOf(run: Run, target: Target): Run {
  const holds = ({ trace }: Run): boolean => {
    const { world } = trace.getState().model;
    if (target.kind === 'pod') return podsOf(world).some(({ uid }) => uid === target.uid);
    return target.kind === 'object'
      ? world.objects.has(target.key)
      : 'host' in target && world.machines.has(target.host);
  };
  return run.peers?.find(holds) ?? run;
}

/** Moves a fault to a point of the screen. The topmost target there accepts or refuses it, so it never hits what lies below. */
export function dragTo(run: Run, name: string, x: number, y: number): Drag {
  const verdicts = document
    .elementsFromPoint(x, y)
    .flatMap((element) => targetAt(element) ?? [])
    .map((target) => verdictOn(run, name, target));
  // A link's wide hit area can overlap a machine's card.
  return { fault: name, x, y, ...(verdicts.find(({ refused }) => refused?.kind !== 'link') ?? verdicts[0]) };
}

/** The same for a target that the keyboard is on. */
export function dragOnto(run: Run, name: string, target: Target): Drag {
  const box = elementOf(target)?.getBoundingClientRect();
  const at = { fault: name, x: (box?.left ?? 0) + (box?.width ?? 0) / 2, y: box?.bottom ?? 0 };
  return { ...at, ...verdictOn(run, name, target) };
}

function verdictOn(run: Run, name: string, pointedAt: Target): Pick<Drag, 'over' | 'refused'> {
  const fault = faultKind(name);
  if (fault === undefined) return { refused: pointedAt };
  const target = victimOf(fault, pointedAt);
  return accepts(run, fault, target) ? { over: target } : { refused: target };
}

function accepts(run: Run, fault: FaultKind, target: Target): boolean {
  return aimOf(holderOf(run, target).trace.getState().model.world, fault, target).command !== undefined;
}

/** The fault affects this element's own target and not its machine. */
export function befalls(run: Run, fault: FaultKind, element: HTMLElement | SVGElement): boolean {
  const target = readTarget(element);
  return target !== undefined && affects(run, fault, target);
}

export function affects(run: Run, fault: FaultKind, target: Target): boolean {
  return victimOf(fault, target) === target && accepts(run, fault, target);
}

/**
 * A part that can't have a fault of its own stands for the box that it is drawn in, and the preview highlights and names that box.
 * So Power off works anywhere on a machine's card, whereas a Pod in the Apps view refuses it.
 */
function victimOf({ described }: FaultKind, target: Target): Target {
  const { on } = described.onMap;
  if (on.includes('process') || (target.kind !== 'component' && target.kind !== 'pod')) return target;
  const machine: Target = { kind: 'machine', host: target.host };
  if (target.kind === 'component') return machine;
  if (!on.includes('pods'))
    return document.querySelector(`${selectorOf(machine)} ${selectorOf(target)}`) ? machine : target;
  const { process, ...pod } = target;
  return process === undefined ? target : pod;
}

/** The focused target, or the selected one. */
export function keyboardTarget(run: Run): Target | undefined {
  const { selected } = run.view.getState();
  const { activeElement } = document;
  // In the Apps view, a list of Pods keeps the focus while the arrow keys select among them.
  const isList = activeElement?.matches('[data-target^="machine:"]') === false;
  if (selected?.kind === 'pod' && isList && activeElement.contains(elementOf(selected))) return selected;
  // Requests, and most objects, have no place on the map.
  const isElsewhere =
    selected?.kind === 'object'
      ? elementOf(selected) === null
      : ['request', 'command', 'run'].includes(selected?.kind ?? '');
  return targetAt(activeElement) ?? (isElsewhere ? undefined : selected);
}

const selectorOf = (target: Target): string => `[data-target="${CSS.escape(targetId(target))}"]`;

function elementOf(target: Target): Element | null {
  return document.querySelector(selectorOf(target));
}

/** The innermost target that contains an element. A fault's chip is no part of the victim that it sits on. */
export function targetAt(element: EventTarget | null): Target | undefined {
  if (!(element instanceof Element)) return undefined;
  const marked = element.closest<HTMLElement | SVGElement>('[data-target], [data-fault-chip]');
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
    case 'zone':
      return { kind: 'zone', name: rest };
    case 'link': {
      const [a = '', b = ''] = rest.split('|');
      return { kind: 'link', a, b };
    }
    case 'pod': {
      const [uid = '', name] = rest.split('/');
      const { key = '', host = '', label = '' } = element.dataset;
      return { kind: 'pod', uid, key, host, ...(name !== undefined && { process: { name, label } }) };
    }
    case 'object':
      return { kind: 'object', key: rest };
    case 'call': {
      const [caller = '', key = ''] = rest.split('|');
      return { kind: 'object', key, caller };
    }
    default:
      return undefined;
  }
}
