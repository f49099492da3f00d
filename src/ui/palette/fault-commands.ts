// What users can do with an active fault.
import { isReadable } from '../../observe/model/shown-names.ts';
import type { FaultState } from '../../observe/model/world.ts';
import { mark } from '../../observe/selectors/time-text.ts';
import { copyText } from '../base/copy-text.ts';
import type { Command } from '../commands/registry.ts';
import { faultKind } from '../selectors/fault-kinds.ts';
import { messageOf, tell } from '../session/messages.ts';

export const healCommand = ({ id, text, healsAt }: FaultState): Command => ({
  name: `Heal: ${text}`,
  label: 'Heal',
  icon: 'heal',
  hint: `${text}${healsAt === undefined ? '' : ` until ${mark(healsAt)}`}. Click to heal it`,
  act: ({ run }) => void run.control.fault(`heal ${id}`),
});

export function sizeCommands({ id, fault = '', size }: FaultState): Command[] {
  if (size === undefined) return [];
  return (faultKind(fault)?.described.sizes?.choices ?? []).map((choice) => ({
    name: choice,
    hint: `fault resize ${id} ${choice}`,
    isChecked: () => choice === size,
    act: ({ run }) => void (choice !== size && run.control.fault(`resize ${id} ${choice}`)),
  }));
}

export function durationCommands({ id, size }: FaultState): Command[] {
  if (size === undefined) return [];
  return ['30s', '2m', '10m'].map((duration) => ({
    name: duration,
    act: ({ run }) => void run.control.fault(`resize ${id} ${size} for ${duration}`),
  }));
}

export const copyCommand = ({ command }: FaultState): Command => ({
  name: 'Copy the command',
  ...(isReadable(command) && { description: `fault ${command}` }),
  act: ({ run }) =>
    void copyText(`fault ${command}`).then(
      () => tell(run, 'Copied.'),
      (error: unknown) => tell(run, messageOf(error), true),
    ),
});
