import type { ReactNode } from 'react';
import { useRun, useView } from '../../session/use-run.ts';
import type { Mode } from '../../stores/view-store.ts';
import { showBelief } from '../../machines/show-belief.ts';
import { chooseLayout, useLayout, type Layout } from '../../widgets/panes/frame-store.ts';
import { TabList, type Tab } from '../../widgets/tab-list.tsx';
import { useIsFirstScreen } from '../../examples/opening.ts';
import { lookInside } from '../../inside/open.ts';
import css from './bar.module.css';

const LAYOUTS: readonly Tab<Layout>[] = [
  { value: 'explore', children: 'Explore', title: 'The map, timeline, terminal and etcd log' },
  { value: 'work', children: 'Work', title: 'A large terminal, with the editor beside it' },
  { value: 'present', children: 'Present', title: 'Only the map and the status line', 'aria-keyshortcuts': 'M' },
];

export function LayoutSwitch(): ReactNode {
  return <TabList label="layout" className={css.switch} tabs={LAYOUTS} chosen={useLayout()} choose={chooseLayout} />;
}

const MODES: readonly Tab<Mode | 'inside'>[] = [
  {
    value: 'machines',
    children: 'Machines',
    title: 'The machines, their processes and the network',
    'aria-keyshortcuts': 'G',
  },
  {
    value: 'apps',
    children: 'Apps',
    title: 'The applications, their Pods and their visitors',
    'aria-keyshortcuts': 'G',
  },
  { value: 'calls', children: 'Calls', title: 'Who calls whom, and which calls fail', 'aria-keyshortcuts': 'G' },
  { value: 'inside', children: 'Inside', title: 'Open a component and watch it work', 'aria-keyshortcuts': 'I' },
];

export function ModeSwitch(): ReactNode {
  const shown = useView((view) => (view.inside ? 'inside' : view.mode));
  const run = useRun();
  const choose = (mode: Mode | 'inside'): void =>
    mode === 'inside' ? lookInside(run) : run.view.getState().set({ mode });
  return <TabList label="picture" className={css.switch} tabs={MODES} chosen={shown} choose={choose} />;
}

export function BeliefSwitch(): ReactNode {
  const run = useRun();
  const belief = useView((view) => view.belief);
  const believer = useView((view) => view.believer);
  const set = useView((view) => view.set);
  const isInside = useView((view) => view.inside !== undefined);
  // On the first screen nothing has failed yet, so both would look the same.
  const isFirstScreen = useIsFirstScreen() && !belief;
  if (isInside || isFirstScreen) return null;
  const whose =
    belief && believer !== undefined ? `: ${believer.program.replace(/^kube-/, '')} on ${believer.host}` : '';
  return (
    <TabList
      label="view"
      className={`${css.switch} ${css.belief}`}
      tabs={[
        {
          value: 'reality',
          children: 'Reality',
          title: 'What is actually running on the machines',
          'aria-keyshortcuts': 'B',
        },
        {
          value: 'belief',
          children: whose === '' ? 'Belief' : <small>Belief{whose}</small>,
          title: "The selected component's view of the cluster, which may be stale",
          'aria-keyshortcuts': 'B',
        },
      ]}
      chosen={belief ? 'belief' : 'reality'}
      choose={(tab) => (tab === 'belief' ? showBelief(run) : set({ belief: false }))}
    />
  );
}
