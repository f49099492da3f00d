import type { ReactNode } from 'react';
import { CommandMenu, type MenuSection } from '../commands/command-menu.tsx';
import { useIsFirstScreen } from '../examples/opening.ts';
import { showBelief } from '../machines/show-belief.ts';
import { useView } from '../session/use-run.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import css from './stage.module.css';

const AppOptions = late(async () => (await import('../apps/options.tsx')).AppOptions);

/** The options of the picture that is shown. */
export function ViewMenu(): ReactNode {
  const isMachines = useView((view) => view.mode === 'machines');
  // Nothing has failed yet, so Belief would look the same.
  const isFirstScreen = useIsFirstScreen();
  if (useView((view) => view.inside !== undefined)) return null;
  if (isMachines) return !isFirstScreen && <Options />;
  return (
    <Boundary part="The view's options" loading={<Options />}>
      <AppOptions>{(sections) => <Options sections={sections} />}</AppOptions>
    </Boundary>
  );
}

function Options({ sections = [] }: { readonly sections?: readonly MenuSection[] }): ReactNode {
  const belief = useView((view) => view.belief);
  const truths: MenuSection = {
    commands: [
      {
        name: 'Reality',
        description: 'What is actually running on the machines',
        isChecked: () => !belief,
        act: ({ run }) => run.view.getState().set({ belief: false }),
      },
      {
        name: 'Belief',
        description: 'What one component knows, which may be stale',
        isChecked: () => belief,
        act: ({ run }) => showBelief(run),
      },
    ],
  };
  return (
    <CommandMenu
      label={belief ? 'View options: Belief' : 'View options'}
      className={css.options}
      groups={[truths, ...sections]}
    >
      {belief && <b className={css.believing}>Belief</b>}
      <span>View</span>
    </CommandMenu>
  );
}
