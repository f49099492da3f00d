import { useEffect, useEffectEvent, type ReactNode, type Ref } from 'react';
import { isIn, keyOf, takeKeys, TEXT_FIELDS } from '../commands/keyboard.ts';
import { useView } from '../session/use-run.ts';
import { isGuided } from '../stores/view-store.ts';
import css from './follow.module.css';

const OWN_KEYS = `${TEXT_FIELDS}, input, select, [role="slider"], [role="separator"]`;
/** A presenter's remote sends Page Up and Page Down. */
const MOVES: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -1, PageDown: 1 };

interface Props {
  readonly canGoBack: boolean;
  readonly canGoOn: boolean;
  readonly move: (by: number) => void;
  readonly onEscape?: () => void;
  /** It steps through a cutaway. Its keys give way to the panels, and to a journey or the tour. */
  readonly isInner?: boolean;
  readonly nextRef?: Ref<HTMLButtonElement>;
  readonly nextLabel?: string;
}

/** Back and Next, with the keys that press them wherever the focus doesn't need these keys. */
export function Stepper({
  canGoBack,
  canGoOn,
  move,
  onEscape,
  isInner = false,
  nextRef,
  nextLabel = 'Next',
}: Props): ReactNode {
  const hasKeys = !useView(isGuided) || !isInner;
  const step = (by: number): void => void ((by < 0 ? canGoBack : canGoOn) && move(by));
  const press = useEffectEvent((event: KeyboardEvent): boolean => {
    const key = keyOf(event) ?? '';
    // A slide's radio buttons need the arrow keys, but not those of a remote.
    const isRemote = key.startsWith('Page') && isIn(event, 'main [type="radio"]');
    if (!hasKeys || (!isRemote && isIn(event, isInner ? `${OWN_KEYS}, [data-panel]` : OWN_KEYS))) return false;
    const by = MOVES[key];
    if (key === 'Escape' && onEscape) onEscape();
    else if (by === undefined || (key.startsWith('Arrow') && isIn(event, '[role="tab"]'))) return false;
    else step(by);
    return true;
  });
  useEffect(() => takeKeys(isInner ? 'command' : 'mode', (event) => press(event)), [isInner]);
  return [-1, 1].map((by) => (
    <button
      key={by}
      ref={by > 0 ? nextRef : undefined}
      type="button"
      className={by > 0 ? css.next : undefined}
      aria-keyshortcuts={hasKeys ? (by > 0 ? 'ArrowRight PageDown' : 'ArrowLeft PageUp') : undefined}
      aria-disabled={!(by > 0 ? canGoOn : canGoBack)}
      onClick={() => step(by)}
    >
      {by > 0 ? nextLabel : 'Back'}
    </button>
  ));
}
