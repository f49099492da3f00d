import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu, type MenuSection } from '../commands/command-menu.tsx';
import { useIsFirstScreen } from '../examples/opening.ts';
import { commonFaults, FAULTS, type FaultKind } from '../selectors/fault-kinds.ts';
import { useRun, useRunState, useView } from '../session/use-run.ts';
import { useIsPhone, useMediaQuery } from '../widgets/panes/phone.ts';
import { disarm, startFaultDrag } from './fault-drag.ts';
import { faultSections } from './fault-menu.ts';
import { ADD_COMMANDS, faultCommand, showAllFaults, useShowsAllFaults } from './palette-commands.ts';
import css from './palette.module.css';
import { SURPRISES } from './surprises.ts';

/** A narrow toolbar hides some of its buttons. */
const isShown = (selector: string): boolean => (document.querySelector(selector)?.getClientRects().length ?? 0) > 0;
const isInToolbar = (name: string): boolean => isShown(`[data-fault="${name}"]`);

const ADD_WITHOUT_BUTTON: MenuSection = {
  heading: 'Add',
  commands: ADD_COMMANDS.map((command) => ({
    ...command,
    applies: (context) => !isShown(`.${css.add}`) && command.applies?.(context) !== false,
  })),
};

/** The right part of the picture's toolbar. Users drag a fault onto its target, or click it and then the target. */
export function FaultTools(): ReactNode {
  const showsAll = useShowsAllFaults();
  const isPhone = useIsPhone();
  // The invitation already says what to drag.
  const hasHint = !useIsFirstScreen() && !isPhone;
  const isTouch = useMediaQuery('(pointer: coarse)');
  // Cutaways show processes, as the Machines view does.
  const mode = useView((view) => (view.inside === undefined ? view.mode : 'machines'));
  const { topology } = useRun().options;
  const hasZones = useRunState(
    ({ machines }) => new Set(machines.flatMap(({ role, zone }) => (role === 'worker' && zone) || [])).size > 1,
  );
  const common = commonFaults(mode, topology, hasZones);
  const rare = showsAll ? FAULTS.filter((fault) => !common.includes(fault)) : [];
  const shown = isPhone ? [] : [...common, ...rare];
  return (
    <div className={css.tools} role="group" aria-label="faults" data-wraps={shown.length > common.length || undefined}>
      {hasHint && <span className={css.hint}>Drag a fault</span>}
      {shown.map((fault) => (
        <FaultButton key={fault.name} fault={fault} />
      ))}
      <CommandMenu
        label="More faults"
        className={css.pill}
        isWide
        note={
          isTouch
            ? 'Hold a fault to drag it, or tap it and then its target.'
            : 'Drag a fault onto its target, or click it and then the target.'
        }
        groups={[
          ...faultSections(mode, isInToolbar),
          { heading: 'Let Kubarium choose', commands: SURPRISES },
          ADD_WITHOUT_BUTTON,
          isPhone ? [] : [showAllFaults(!showsAll)],
        ]}
      >
        {isPhone ? 'Faults' : 'More'}
      </CommandMenu>
      {!isPhone && (
        <CommandMenu label="Add" className={`${css.pill} ${css.add}`} groups={[ADD_COMMANDS]}>
          Add
        </CommandMenu>
      )}
    </div>
  );
}

function FaultButton({ fault }: { readonly fault: FaultKind }): ReactNode {
  const run = useRun();
  const isArmed = useView((view) => (view.armed ?? view.drag?.fault) === fault.name);
  return (
    <CommandButton
      command={faultCommand(fault)}
      className={`${css.pill} ${css.fault}`}
      aria-pressed={isArmed}
      data-fault={fault.name}
      onPointerDown={(event) => startFaultDrag(run, fault.name, event)}
      {...(isArmed && { onClick: () => disarm(run) })}
    >
      <Icon name={fault.icon} />
      <span>{fault.label}</span>
    </CommandButton>
  );
}
