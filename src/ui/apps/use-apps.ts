import { useMemo } from 'react';
import { NEW_FOR } from './app-pods.ts';
import { appsOf, type Apps } from './apps.ts';
import { heldLeases } from './leases.ts';
import { DEFINITIONS, definitionsIn, prefixOf } from '../../observe/selectors/custom-resources.ts';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { useTick, useWorld } from '../session/use-world.ts';

/** Leases and events change all the time, and the view shows only the holder of a Lease. */
const SHOWN = Object.values(PREFIX).filter((prefix) => prefix !== PREFIX.leases && prefix !== PREFIX.events);

/** The applications at the displayed moment. The object stays the same while the cluster rests. */
export function useApps(): Apps {
  const world = useWorld('objects', 'pods', 'machines', 'traffic');
  const history = useTrace((state) => state.model.history);
  const machines = useRunState((state) => state.machines);
  const namespaces = useView((view) => view.namespaces);
  const believer = useView((view) => (view.belief ? view.believer : undefined));
  const faults = useTick('faults', ...(believer === undefined ? [] : (['beliefs'] as const)));
  const prefixes = [...SHOWN, DEFINITIONS, ...definitionsIn(world).map(prefixOf)];
  const changed = Math.max(...prefixes.map((prefix) => world.changed.get(prefix) ?? 0));
  const power = [...world.machines.values()].reduce((last, { since }) => Math.max(last, since), 0);
  const pods = podsOf(world);
  const young = pods.length - pods.findLastIndex(({ createdAt }) => world.now - createdAt >= NEW_FOR);
  const holders = JSON.stringify(heldLeases(world));
  return useMemo(
    () => appsOf(world, history, machines, { namespaces, believer }),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the other values tell that it changed
    [
      world,
      machines,
      namespaces,
      believer,
      faults,
      changed,
      power,
      pods,
      young,
      holders,
      world.visitors,
      world.visits.size,
    ],
  );
}
