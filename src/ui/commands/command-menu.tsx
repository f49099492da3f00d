import * as Menu from '@radix-ui/react-dropdown-menu';
import { useId, useRef, useState, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { useView } from '../session/use-run.ts';
import css from './commands.module.css';
import { allowHolding, startDrag } from './menu-drag.ts';
import { shownKey, useCommandContext, type Command } from './registry.ts';

export interface MenuSection {
  readonly heading?: ReactNode;
  /** Its entries are short, and share one line. */
  readonly isRow?: boolean;
  readonly commands: readonly Command[];
}

interface Props {
  /** The name of the button. */
  readonly label: string;
  /** Lines divide the groups. */
  readonly groups: readonly (readonly Command[] | MenuSection)[];
  /** The menu is long, so it uses two columns where there is room. */
  readonly isWide?: boolean;
  /** A line of help above the entries. */
  readonly note?: string;
  readonly className?: string | undefined;
  /** The button's text. Default: an icon. */
  readonly children?: ReactNode;
}

export function CommandMenu({ label, groups, isWide, note, className = css.trigger, children }: Props): ReactNode {
  const context = useCommandContext();
  const [isOpen, setOpen] = useState(false);
  const isDragging = useView((view) => view.drag !== undefined && view.armed === undefined);
  // During a drag, the menu is only hidden, because a touch is lost when the element where it began is removed.
  const [wasDragging, setWasDragging] = useState(isDragging);
  if (isDragging !== wasDragging) {
    setWasDragging(isDragging);
    if (wasDragging) setOpen(false);
  }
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
        {children}
        {children === undefined ? <Icon name="more" /> : <Icon name="down" className={css.down} />}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Content
          className={css.menu}
          data-wide={isWide}
          data-dragging={isDragging || undefined}
          align="end"
          sideOffset={2}
          collisionBoundary={document.body}
          collisionPadding={4}
          loop
          onCloseAutoFocus={act}
        >
          {note !== undefined && <Menu.Label className={css.note}>{note}</Menu.Label>}
          <div className={css.sections}>
            {groups.map((group, i) => (
              <Section
                key={i}
                {...('commands' in group ? group : { commands: group })}
                choose={(command) => (chosen.current = command)}
              />
            ))}
          </div>
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}

type Choose = (command: Command) => void;

function Section({ heading, isRow, commands, choose }: MenuSection & { readonly choose: Choose }): ReactNode {
  const context = useCommandContext();
  const id = useId();
  const offered = commands.filter((command) => command.applies?.(context) !== false);
  if (offered.length === 0) return null;
  return (
    <Menu.Group className={css.group} data-row={isRow} aria-labelledby={heading === undefined ? undefined : id}>
      {heading !== undefined && (
        <Menu.Label id={id} className={css.heading}>
          {heading}
        </Menu.Label>
      )}
      {offered.map((command) => (
        <Entry key={command.name} command={command} choose={choose} />
      ))}
    </Menu.Group>
  );
}

function Entry({ command, choose }: { readonly command: Command; readonly choose: Choose }): ReactNode {
  const context = useCommandContext();
  const id = useId();
  const { name, label = name, icon, key, hint, description } = command;
  const isChecked = command.isChecked?.(context);
  return (
    <Menu.Item
      ref={command.drag && allowHolding}
      className={css.item}
      {...(isChecked !== undefined && { role: 'menuitemcheckbox', 'aria-checked': isChecked })}
      aria-keyshortcuts={key}
      aria-describedby={description && id}
      title={hint}
      disabled={command.isDisabled === true}
      onPointerDown={command.drag && ((event) => startDrag(event, (press) => command.drag?.(context, press)))}
      onSelect={() => choose(command)}
    >
      {icon !== undefined && <Icon name={icon} />}
      <span>
        {label}
        {description !== undefined && (
          <small id={id} aria-hidden="true">
            {description}
          </small>
        )}
      </span>
      {isChecked === true && <Icon name="check" />}
      {key !== undefined && (
        <kbd translate="no" aria-hidden="true">
          {shownKey(key)}
        </kbd>
      )}
    </Menu.Item>
  );
}
