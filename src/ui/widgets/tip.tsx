import * as Tooltip from '@radix-ui/react-tooltip';
import type { ReactElement, ReactNode } from 'react';
import css from './parts.module.css';

interface Props {
  readonly text: string;
  /** The key that does the same. */
  readonly shortcut?: string | undefined;
  readonly children: ReactElement;
}

/** Explains a control under the pointer, and on the keyboard's focus. */
export function Tip({ text, shortcut, children }: Props): ReactNode {
  return (
    <Tooltip.Provider>
      <Tooltip.Root>
        {/* A menu or dialog gives the focus back after a click too. */}
        <Tooltip.Trigger asChild onFocus={(event) => event.target.matches(':focus-visible') || event.preventDefault()}>
          {children}
        </Tooltip.Trigger>
        <Tooltip.Portal>
          <Tooltip.Content className={css.tip} side="bottom" sideOffset={4} collisionPadding={4}>
            {text} {shortcut !== undefined && <kbd translate="no">{shortcut}</kbd>}
          </Tooltip.Content>
        </Tooltip.Portal>
      </Tooltip.Root>
    </Tooltip.Provider>
  );
}
