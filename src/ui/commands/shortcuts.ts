import { useEffect } from 'react';
import { recall, remember } from '../base/remembered.ts';
import { isIn, keyOf, takeKeys, TEXT_FIELDS } from './keyboard.ts';
import { characterOf, isChord, noteDeadShortcut } from './layouts.ts';
import { typingOf } from './page-typing.ts';
import { useCommandContext, useRegistry, type Command, type CommandContext } from './registry.ts';
import type { Meaning, Typing } from './typing.ts';

const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock']);

let hasCharacterKeys = recall('character-keys') !== 'off';

/** Dictated words arrive as key presses, and could otherwise inject faults (WCAG 2.1.4). */
export const TOGGLE_CHARACTER_KEYS: Command = {
  name: 'Turn single-key shortcuts on or off',
  act({ run }) {
    hasCharacterKeys = !hasCharacterKeys;
    const setting = hasCharacterKeys ? 'on' : 'off';
    const text = `Single-key shortcuts are ${setting}.`;
    remember('character-keys', setting);
    run.view.getState().set({ said: text, toast: { text, bad: false } });
  },
};

/** Gives the commands their keys. Text fields keep their own keys, and typed words go to the terminal. */
export function useShortcuts(): void {
  const context = useCommandContext();
  useEffect(() => {
    const typing = typingOf(context.run);
    const end = (): void => typing.end();
    const aim = (event: FocusEvent): void => {
      if (isIn(event, '[data-target]')) end();
    };
    const stops = [
      takeKeys('typing', (event) => hasCharacterKeys && isTyped(typing, event)),
      takeKeys('mode', (event) => {
        const fields = commandOf(event)?.overrides;
        return fields !== undefined && isIn(event, fields) && press(context, event);
      }),
      // A letter would choose an option of a select.
      takeKeys(
        'command',
        (event) => !isIn(event, TEXT_FIELDS) && (isChord(event) || !isIn(event, 'select')) && press(context, event),
      ),
    ];
    addEventListener('focusin', aim);
    addEventListener('pointerdown', end, true);
    return () => {
      for (const stop of stops) stop();
      removeEventListener('focusin', aim);
      removeEventListener('pointerdown', end, true);
    };
  }, [context]);
}

function commandOf(event: KeyboardEvent, context?: CommandContext): Command | undefined {
  if (!hasCharacterKeys && characterOf(event).length === 1 && !isChord(event)) return undefined;
  const key = keyOf(event);
  if (key === undefined) return undefined;
  const applies = (command: Command): boolean => context === undefined || command.applies?.(context, event) !== false;
  return useRegistry.getState().find((command) => command.key === key && applies(command));
}

function isTyped(typing: Typing, event: KeyboardEvent): boolean {
  if (MODIFIERS.has(event.key)) return false;
  if (isChord(event) || isIn(event, TEXT_FIELDS)) {
    typing.end();
    return false;
  }
  const meaning = meaningOf(event);
  const isHeldDown = event.repeat && (meaning === 'fault' || meaning === 'other');
  return isHeldDown || typing.takes(event.key, meaning, event.timeStamp);
}

function meaningOf(event: KeyboardEvent): Meaning {
  // A letter would choose an option, and some options run commands.
  if (isIn(event, 'select')) return 'none';
  if (isIn(event, '[data-own-keys]')) return 'list';
  const command = /^\p{L}$/u.test(event.key) ? commandOf(event) : undefined;
  return command === undefined ? 'none' : command.letter === 'arms' ? 'fault' : 'other';
}

function press(context: CommandContext, event: KeyboardEvent): boolean {
  const command = commandOf(event, context);
  if (command === undefined) return false;
  if (event.key === 'Dead') noteDeadShortcut();
  const typing = typingOf(context.run);
  if (command.letter === 'waits') typing.hold(() => command.act(context));
  else if (!event.repeat || !isChord(event)) {
    const undo = command.act(context);
    if (undo) typing.undoWith(undo);
  }
  return true;
}
