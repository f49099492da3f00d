// The entries that the Apps and Calls views add to the toolbar's View menu.
import type { ReactNode } from 'react';
import { compareStrings } from '../../lib/order.ts';
import { podsOf } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { counted } from '../../observe/selectors/words.ts';
import { nameIn } from '../../observe/store/stored.ts';
import type { MenuSection } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import type { ViewState } from '../stores/view-store.ts';
import { showsNamespace } from './apps.ts';
import { showOnMachines, useControlPlane } from './control-trouble.tsx';
import { useDetails } from './details.tsx';

/** It is a component so that the toolbar can load it late. */
export function AppOptions({ children }: { readonly children: (sections: MenuSection[]) => ReactNode }): ReactNode {
  const world = useWorld('objects', 'pods');
  const chosen = useView((view) => view.namespaces);
  const isApps = useView((view) => view.mode === 'apps');
  const isVeiled = useVeil() === 'exercise';
  const hasDetails = useDetails();
  const parts = useControlPlane();
  const details: Command = {
    name: 'Details',
    description: 'Labels, selectors, taints, tolerations and requests',
    applies: () => isApps && !isVeiled,
    isChecked: () => hasDetails,
    act: ({ run }) => run.view.getState().set({ details: !hasDetails }),
  };
  const controlPlane: Command = {
    name: 'Control plane',
    description: parts.map(({ name, text }) => `${name} ${text}`).join(' · '),
    hint: 'Show it in the Machines view',
    act: ({ run }) => showOnMachines(run, parts),
  };
  return children([
    { commands: [details] },
    { heading: 'Namespaces', commands: namespaceCommands(world, chosen) },
    { commands: [controlPlane] },
  ]);
}

/** Leaves out the cluster's own namespaces that have no Pods, such as kube-public. */
function namespaceCommands(world: World, chosen: ViewState['namespaces']): Command[] {
  const pods = podsOf(world).map(({ namespace }) => namespace);
  const own = storedUnder(world, '/registry/namespaces/')
    .map(({ key }) => nameIn(key))
    .filter((name) => !isSystem(name));
  const all = [...new Set(['default', ...own, ...pods, ...Object.keys(chosen)])].sort(compareStrings);
  return all.map((name) => ({
    name,
    label: `${name} (${counted(pods.filter((namespace) => namespace === name).length, 'Pod')})`,
    isChecked: () => showsNamespace(chosen, name),
    act: ({ run }) => run.view.getState().set({ namespaces: { ...chosen, [name]: !showsNamespace(chosen, name) } }),
  }));
}
