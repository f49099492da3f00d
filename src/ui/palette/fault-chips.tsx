import type { ReactNode } from 'react';
import { isReadable } from '../../observe/model/shown-names.ts';
import type { FaultState } from '../../observe/model/world.ts';
import { countdown, mark } from '../../observe/selectors/time-text.ts';
import type { Micros } from '../../sim/env.ts';
import { copyText } from '../base/copy-text.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu, type MenuSection } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { faultKind } from '../selectors/fault-kinds.ts';
import { messageOf, tell } from '../session/messages.ts';
import { useTrace, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useGuide } from '../stores/guide.ts';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { HEAL_ALL } from './palette-commands.ts';
import css from './palette.module.css';

/** More faults share a menu. Beside the browser, Present has room for only one of its large chips. */
const MAX_SHOWN = { usual: 2, narrow: 1 };

export function FaultChips({ putBacks }: { readonly putBacks: readonly Command[] }): ReactNode {
  const all = [...useWorld('faults').faults.values()];
  const hasMystery = useGuide((guide) => guide.hasMystery === true);
  const faults = all.filter(({ mystery }) => !hasMystery || mystery === undefined);
  const hasBrowser = useView((view) => view.browser === true);
  const isNarrow = useLayout() === 'present' && hasBrowser;
  const count = faults.length + putBacks.length;
  if (count === 0) return null;
  const hasChips = count <= MAX_SHOWN[isNarrow ? 'narrow' : 'usual'];
  // For two chips, the toolbar's width decides whether they or the menu are shown.
  return (
    <section className={css.active} aria-label="active faults" data-pair={(hasChips && count > 1) || undefined}>
      {hasChips && faults.map((fault) => <Chip key={fault.id} fault={fault} />)}
      {hasChips &&
        putBacks.map((putBack) => (
          <CommandButton key={putBack.name} command={putBack} className={css.broken} aria-label={putBack.name}>
            <b style={{ order: 1 }}>Put back</b> <span>{putBack.label}</span>
          </CommandButton>
        ))}
      {count > 1 && (
        <CommandMenu
          label={`${count} faults`}
          className={`${css.broken} ${css.several}`}
          groups={[...faults.map(rowOf), putBacks.map(({ name, act }) => ({ name, act }))]}
        >
          <span>{count} faults</span>
        </CommandMenu>
      )}
      {faults.length > 1 && !hasMystery && <CommandButton command={HEAL_ALL} className={css.pill} />}
    </section>
  );
}

function Chip({ fault }: { readonly fault: FaultState }): ReactNode {
  const heal = healCommand(fault);
  return (
    <div className={`${css.broken} ${css.chip}`}>
      <CommandButton command={heal} aria-label={heal.name}>
        <div className={css.heal}>
          <TimeLeft until={fault.healsAt} /> <b>Heal</b>
        </div>{' '}
        <span>{fault.text}</span>
      </CommandButton>
      <CommandMenu
        label={`Change: ${fault.text}`}
        className={css.options}
        groups={[
          { heading: 'Size', isRow: true, commands: sizeCommands(fault) },
          { heading: 'Heal after', isRow: true, commands: durationCommands(fault) },
          [copyCommand(fault)],
        ]}
      >
        {null}
      </CommandMenu>
    </div>
  );
}

/** Follows the playhead. It is no live region, so screen readers don't read every second. */
function TimeLeft({ until }: { readonly until: Micros | undefined }): ReactNode {
  const left = useTrace(({ status }) => until && countdown(until - status.now));
  return until !== undefined && <time className={css.left}>{left} left</time>;
}

/** A fault in the menu that several share. */
const rowOf = (fault: FaultState): MenuSection => ({
  heading: (
    <>
      {fault.text}
      <TimeLeft until={fault.healsAt} />
    </>
  ),
  isRow: true,
  commands: [healCommand(fault), ...sizeCommands(fault)],
});

const healCommand = ({ id, text, healsAt }: FaultState): Command => ({
  name: `Heal: ${text}`,
  label: 'Heal',
  icon: 'heal',
  hint: `${text}${healsAt === undefined ? '' : ` until ${mark(healsAt)}`}. Click to heal it`,
  act: ({ run }) => void run.control.fault(`heal ${id}`),
});

function sizeCommands({ id, fault = '', size }: FaultState): Command[] {
  if (size === undefined) return [];
  return (faultKind(fault)?.described.sizes?.choices ?? []).map((choice) => ({
    name: choice,
    hint: `fault resize ${id} ${choice}`,
    isChecked: () => choice === size,
    act: ({ run }) => void (choice !== size && run.control.fault(`resize ${id} ${choice}`)),
  }));
}

function durationCommands({ id, size }: FaultState): Command[] {
  if (size === undefined) return [];
  return ['30s', '2m', '10m'].map((duration) => ({
    name: duration,
    act: ({ run }) => void run.control.fault(`resize ${id} ${size} for ${duration}`),
  }));
}

const copyCommand = ({ command }: FaultState): Command => ({
  name: 'Copy the command',
  ...(isReadable(command) && { description: `fault ${command}` }),
  act: ({ run }) =>
    void copyText(`fault ${command}`).then(
      () => tell(run, 'Copied.'),
      (error: unknown) => tell(run, messageOf(error), true),
    ),
});
