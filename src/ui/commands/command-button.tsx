import type { ComponentProps, ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { Tip } from '../widgets/tip.tsx';
import { shownKey, useCommandContext, type Command } from './registry.ts';

interface Props extends ComponentProps<'button'> {
  readonly command: Command;
  /** It shows the icon, and not the label. */
  readonly isIcon?: boolean;
}

export function CommandButton({ command, isIcon = false, children, ...rest }: Props): ReactNode {
  const context = useCommandContext();
  const { name, label = name, icon, key, hint = label === name && !isIcon ? undefined : name } = command;
  const button = (
    <button
      type="button"
      aria-label={isIcon ? name : undefined}
      aria-keyshortcuts={key}
      onClick={() => void command.act(context)}
      {...rest}
    >
      {children ?? (isIcon && icon !== undefined ? <Icon name={icon} /> : <span>{label}</span>)}
    </button>
  );
  if (hint === undefined) return button;
  return (
    <Tip text={hint} shortcut={key && shownKey(key)}>
      {button}
    </Tip>
  );
}
