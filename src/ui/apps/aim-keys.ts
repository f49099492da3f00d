import { useEffect, type RefObject } from 'react';
import { isIn, takeKeys, TEXT_FIELDS } from '../commands/keyboard.ts';
import { useView } from '../session/use-run.ts';

const STEPS: Partial<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, ArrowRight: 1, ArrowLeft: -1 };

/** While a fault is armed, the arrow keys visit the targets that accept it. Up and Down skip the Pods, of which there can be hundreds. */
export function useAimKeys(pane: RefObject<HTMLElement | null>): void {
  const isArmed = useView((view) => view.armed !== undefined);
  useEffect(() => {
    if (!isArmed) return undefined;
    return takeKeys('mode', (event) => {
      const step = STEPS[event.key];
      if (step === undefined || isIn(event, TEXT_FIELDS)) return false;
      const targets = [...(pane.current?.querySelectorAll<HTMLElement>('button[data-target]') ?? [])];
      const ordered = step > 0 ? targets : targets.reverse();
      const at = ordered.findIndex((target) => target === event.target);
      const next = [...ordered.slice(at + 1), ...ordered.slice(0, at + 1)].filter((target) =>
        target.matches('[data-accepts]'),
      );
      const skipsPods = event.key === 'ArrowDown' || event.key === 'ArrowUp';
      (next.find((target) => !skipsPods || !target.matches('[data-pods]')) ?? next[0])?.focus();
      return next.length > 0;
    });
  }, [pane, isArmed]);
}
