import * as Menu from '@radix-ui/react-dropdown-menu';
import { useRef, useState, type PointerEvent, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { useView } from '../session/use-run.ts';
import css from './commands.module.css';
import { shownKey, useCommandContext, type Command } from './registry.ts';

interface Props {
  /** The name of the button. */
  readonly label: string;
  /** Lines divide the groups. */
  readonly groups: readonly (readonly Command[])[];
  readonly className?: string | undefined;
  /** The button's text. Default: an icon. */
  readonly children?: ReactNode;
}

export function CommandMenu({ label, groups, className = css.trigger, children }: Props): ReactNode {
  const context = useCommandContext();
  const [isOpen, setOpen] = useState(false);
  const isDragging = useView((view) => view.drag !== undefined && view.armed === undefined);
  if (isOpen && isDragging) setOpen(false);
  const trigger = useRef<HTMLButtonElement>(null);
  const chosen = useRef<Command>(undefined);
  // A command may move the focus, so it acts after the menu has given the focus back.
  const act = (event: Event): void => {
    const command = chosen.current;
    chosen.current = undefined;
    if (command === undefined) return;
    event.preventDefault();
    trigger.current?.focus();
    command.act(context);
  };
  return (
    <Menu.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <Menu.Trigger ref={trigger} className={className} aria-label={label}>
        {children ?? <Icon name="more" />}
        {children !== undefined && <Icon name="down" className={css.down} />}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Content
          className={css.menu}
          align="end"
          sideOffset={2}
          collisionBoundary={document.body}
          collisionPadding={4}
          loop
          onCloseAutoFocus={act}
        >
          <Entries groups={groups} choose={(command) => (chosen.current = command)} />
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}

function Entries({ groups, choose }: Pick<Props, 'groups'> & { choose(command: Command): void }): ReactNode {
  const context = useCommandContext();
  const offered = groups.map((group) => group.filter((command) => command.applies?.(context) !== false));
  return offered.map(
    (group, i) =>
      group.length > 0 && (
        <Menu.Group key={i} className={css.group}>
          {group.map((command) => (
            <Menu.Item
              key={command.name}
              className={css.item}
              aria-keyshortcuts={command.key}
              title={command.hint}
              onPointerDown={(event: PointerEvent<HTMLElement>) => command.drag?.(context, event)}
              onSelect={() => choose(command)}
            >
              {command.icon !== undefined && <Icon name={command.icon} />}
              <span>{command.label ?? command.name}</span>
              {command.key !== undefined && (
                <kbd translate="no" aria-hidden="true">
                  {shownKey(command.key)}
                </kbd>
              )}
            </Menu.Item>
          ))}
        </Menu.Group>
      ),
  );
}
