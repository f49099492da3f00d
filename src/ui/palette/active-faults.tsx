import type { ReactNode } from 'react';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { useIsUntouched, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { HEAL_ALL } from './palette-commands.ts';
import css from './palette.module.css';

/** More faults share a menu. Beside the browser, Present has room for only one of its large chips. */
const MAX_SHOWN = { usual: 2, narrow: 1 };

const RemovedParts = late(async () => (await import('../builder/removed-parts.tsx')).RemovedParts);

/** The faults that last and the parts that were removed. A click reverses one. */
export function ActiveFaults(): ReactNode {
  const faultsOnly = <Repairs putBacks={[]} />;
  if (useIsUntouched()) return faultsOnly;
  return (
    <Boundary part="The list of removed parts" loading={faultsOnly}>
      <RemovedParts>{(putBacks) => <Repairs putBacks={putBacks} />}</RemovedParts>
    </Boundary>
  );
}

function Repairs({ putBacks }: { readonly putBacks: readonly Command[] }): ReactNode {
  const world = useWorld('faults');
  const hasBrowser = useView((view) => view.browser === true);
  const isNarrow = useLayout() === 'present' && hasBrowser;
  const heals = [...world.faults.values()].map(({ id, text }): Command => ({
    name: `Heal: ${text}`,
    hint: `${text}. Click to heal it`,
    label: text,
    act: ({ run }) => void run.control.fault(`heal ${id}`),
  }));
  const repairs = [...heals, ...putBacks];
  if (useVeil() === 'exercise' || repairs.length === 0) return null;
  return (
    <section className={css.active} aria-label="active faults">
      {repairs.length <= MAX_SHOWN[isNarrow ? 'narrow' : 'usual'] ? (
        repairs.map((repair, i) => (
          <CommandButton key={i} command={repair} className={css.broken} aria-label={repair.name}>
            <b style={{ order: 1 }}>{heals.includes(repair) ? 'Heal' : 'Put back'}</b> <span>{repair.label}</span>
          </CommandButton>
        ))
      ) : (
        <CommandMenu
          label={`${repairs.length} faults`}
          className={css.broken}
          groups={[repairs.map(({ name, act }) => ({ name, act }))]}
        >
          <span>{repairs.length} faults</span>
        </CommandMenu>
      )}
      {heals.length > 1 && <CommandButton command={HEAL_ALL} className={css.pill} />}
    </section>
  );
}
