import { useEffect, useEffectEvent } from 'react';
import { isIn, keyOf, takeKeys, TEXT_FIELDS } from '../commands/keyboard.ts';

const OWN_KEYS = `${TEXT_FIELDS}, input, select, [role="slider"], [role="separator"]`;
/** A presenter's remote sends Page Up and Page Down. */
const MOVES: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -1, PageDown: 1 };

/** Lets the arrow keys move through steps, wherever the focus doesn't need them. */
export function useStepKeys(move: (by: number) => void, onEscape?: () => void): void {
  const press = useEffectEvent((event: KeyboardEvent): boolean => {
    const key = isIn(event, OWN_KEYS) ? undefined : keyOf(event);
    const by = MOVES[key ?? ''];
    if (key === 'Escape' && onEscape) onEscape();
    else if (by !== undefined && !isIn(event, '[role="tab"]')) move(by);
    else return false;
    return true;
  });
  useEffect(() => takeKeys('mode', (event) => press(event)), []);
}
