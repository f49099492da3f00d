// The map is one Tab stop. Its keys work on the DOM, so whatever a card draws is reachable, and drawing costs nothing extra.
import { useEffect, type RefObject } from 'react';
import { announce } from '../base/announce.ts';
import { isIn, keyOf, takeKeys, TEXT_FIELDS } from '../commands/keyboard.ts';
import { readTarget } from '../palette/fault-drag.ts';
import { useRun } from '../session/use-run.ts';
import { isGuided } from '../stores/view-store.ts';
import css from './map.module.css';

type Item = HTMLElement | SVGElement;
type Steps = Readonly<Record<string, number>>;

/** Screen readers pass the arrow keys on inside a toolbar. For Orca, React Flow's `application` role isn't enough. */
export const ARROW_KEY_ROLE = { role: 'toolbar', 'aria-label': 'machines', 'aria-orientation': 'vertical' } as const;

const ITEMS = `.${css.scene} :is([data-target], button, [tabindex]):not([data-tab-stop])`;
/** A zone has a row of its own, as a machine has. */
const MACHINE = '[data-target^="machine:"], [data-target^="zone:"]';
const MACHINE_STEPS: Steps = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: Infinity, Home: -Infinity };
const PART_STEPS: Steps = { ArrowRight: 1, ArrowLeft: -1 };
const HELP = 'Down and Up Arrow move between machines, Right and Left Arrow through their parts. Enter selects.';

/** A row for each machine, with its components, Pods and links. The last row has the rest, such as Pending Pods. */
function rowsOf(map: HTMLElement): Item[][] {
  const items = [...map.querySelectorAll<Item>(ITEMS)].filter((item) => item.checkVisibility());
  const rows = new Map<Element | null, Item[]>(items.filter((item) => item.matches(MACHINE)).map((item) => [item, []]));
  rows.set(null, []);
  const isLink = (item: Item): boolean => readTarget(item)?.kind === 'link';
  for (const item of items) if (!isLink(item)) rows.get(item.closest(MACHINE))?.push(item);
  const rowsById = new Map([...rows.values()].map((row) => [row[0]?.dataset['target'], row]));
  for (const item of items) {
    const link = readTarget(item);
    if (link?.kind === 'link') for (const host of [link.a, link.b]) rowsById.get(`machine:${host}`)?.push(item);
  }
  return [...rows.values()].filter((row) => row.length > 0);
}

const nearest = <T>(list: readonly T[], index: number): T | undefined =>
  list[Math.max(0, Math.min(list.length - 1, index))];

export function useMapKeys(pane: RefObject<HTMLElement | null>): void {
  const { view } = useRun();
  useEffect(() => {
    const map = pane.current;
    if (map === null) return undefined;
    let current: Item | undefined;
    /** The machine that was focused last. A link belongs to two, and a Pod can disappear. */
    let machine: Item | undefined;

    const remember = ({ target }: FocusEvent): void => {
      const item = target instanceof Element ? target.closest<Item>(ITEMS) : null;
      if (item === null) return;
      if (current === undefined && view.getState().armed === undefined) announce(HELP);
      current = item;
      machine = item.closest<Item>(MACHINE) ?? machine;
    };
    const tabStop = () => [current, machine].find((item) => item?.isConnected) ?? map.querySelector<Item>(MACHINE);

    /** Runs just before the browser looks for the next Tab stop. */
    const markTabStop = ({ key }: KeyboardEvent): false => {
      if (key !== 'Tab' && key !== 'F6') return false;
      const stop = tabStop();
      for (const item of map.querySelectorAll<Item>(ITEMS)) {
        item.tabIndex = item === stop ? 0 : -1;
        item.toggleAttribute('data-pane-entry', item === stop);
      }
      return false;
    };

    const neighbour = (from: Item, key: string): Item | undefined => {
      const rows = rowsOf(map);
      const own = rows.filter((row) => row.includes(from));
      const row = own.find(([first]) => first === machine) ?? own[0] ?? [];
      const step = MACHINE_STEPS[key];
      if (step !== undefined) return nearest(rows, rows.indexOf(row) + step)?.[0];
      return nearest(row, row.indexOf(from) + (PART_STEPS[key] ?? 0));
    };

    const move = (event: KeyboardEvent): boolean => {
      const key = keyOf(event) ?? '';
      const isVertical = key === 'ArrowDown' || key === 'ArrowUp';
      // The tour and Follow step with the other keys.
      if (!(key in MACHINE_STEPS || key in PART_STEPS) || (isGuided(view.getState()) && !isVertical)) return false;
      // While the builder holds a part, the arrows choose its slot.
      if (document.querySelector('[data-slot]')) return false;
      const startsAiming = isVertical && view.getState().armed !== undefined && !isIn(event, TEXT_FIELDS);
      const hasLostFocus = event.target === document.body && current?.isConnected === false;
      const next = event.target === current ? neighbour(current, key) : (startsAiming || hasLostFocus) && tabStop();
      if (!next) return false;
      next.tabIndex = 0;
      next.focus({ preventScroll: next.closest('.react-flow') !== null });
      return true;
    };

    const stops = [takeKeys('typing', markTabStop), takeKeys('mode', move)];
    map.addEventListener('focusin', remember);
    return () => {
      for (const stop of stops) stop();
      map.removeEventListener('focusin', remember);
    };
  }, [pane, view]);
}
