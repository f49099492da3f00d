import type { ReactNode } from 'react';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import { HEAL_ALL } from './palette-commands.ts';
import css from './palette.module.css';

/** More faults share a menu. */
const MAX_SHOWN = 2;

/** The faults that last. A click heals one. */
export function ActiveFaults(): ReactNode {
  const world = useWorld('faults');
  const heals = [...world.faults.values()].map(({ id, text }): Command => ({
    name: `Heal: ${text}`,
    hint: `${text}. Click to heal it`,
    label: text,
    act: ({ run }) => void run.control.fault(`heal ${id}`),
  }));
  if (useVeil() === 'exercise' || heals.length === 0) return null;
  return (
    <section className={css.active} aria-label="active faults">
      {heals.length <= MAX_SHOWN ? (
        heals.map((heal, i) => (
          <CommandButton key={i} command={heal} className={css.broken} aria-label={heal.name}>
            <span>{heal.label}</span> <b>Heal</b>
          </CommandButton>
        ))
      ) : (
        <CommandMenu
          label={`${heals.length} faults`}
          className={css.broken}
          groups={[heals.map(({ name, act }) => ({ name, act }))]}
        >
          <span>{heals.length} faults</span>
        </CommandMenu>
      )}
      {heals.length > 1 && <CommandButton command={HEAL_ALL} className={css.pill} />}
    </section>
  );
}
