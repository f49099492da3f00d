import type { ReactNode } from 'react';
import type { FaultState } from '../../observe/model/world.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu, type MenuSection } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { useDrainEndings } from './drains.ts';
import { Chip, TimeLeft, useChipsInView, useShownFaults } from './fault-chip.tsx';
import css from './fault-chip.module.css';
import { healCommand, sizeCommands } from './fault-commands.ts';

/** Characters that fit on a chip's two lines. */
const MAX_TEXT = 64;

/** The faults that have no chip in the picture, the drains and the removed parts. Several share a menu, as do all in a narrow status line. */
export function UnseenFaults({ putBacks }: { readonly putBacks: readonly Command[] }): ReactNode {
  const seen = new Set(useChipsInView().values());
  const shown = useShownFaults();
  const faults = shown.filter(({ id }) => !seen.has(id));
  const repairs = [...useDrainEndings(), ...putBacks];
  const count = faults.length + repairs.length;
  if (count === 0) return null;
  const hasChip = count === 1 && faults.every(({ text }) => text.length <= MAX_TEXT);
  const label = `${count} ${faults.length < shown.length ? 'more ' : ''}${count === 1 ? 'fault' : 'faults'}`;
  return (
    <section className={css.unseen} aria-label="active faults">
      {hasChip && faults.map((fault) => <Chip key={fault.id} fault={fault} text={fault.text} />)}
      {hasChip && repairs.map((repair) => <RepairChip key={repair.name} repair={repair} />)}
      <span className={`${css.chip} ${css.several}`}>
        <CommandMenu label={label} className={css.whole} groups={[...faults.map(rowOf), repairs]}>
          {label}
        </CommandMenu>
      </span>
    </section>
  );
}

/** The command's name has the form `Put back: the scheduler`. */
function RepairChip({ repair }: { readonly repair: Command }): ReactNode {
  const [verb, subject] = repair.name.split(': ');
  return (
    <span className={css.chip}>
      <CommandButton command={repair} className={css.whole} aria-label={repair.name}>
        <u>{verb}</u> {subject}
      </CommandButton>
    </span>
  );
}

const rowOf = (fault: FaultState): MenuSection => ({
  heading: (
    <>
      {fault.text} <TimeLeft until={fault.healsAt} />
    </>
  ),
  isRow: true,
  commands: [healCommand(fault), ...sizeCommands(fault)],
});
