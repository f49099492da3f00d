import type { ReactNode } from 'react';
import type { FaultState } from '../../observe/model/world.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu, type MenuSection } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useGuide } from '../stores/guide.ts';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { Chip, TimeLeft } from './fault-chip.tsx';
import { healCommand, sizeCommands } from './fault-commands.ts';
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
      {hasChips && faults.map((fault) => <Chip key={fault.id} fault={fault} text={fault.text} />)}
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
