import { useMemo } from 'react';
import { membersOf } from '../../observe/selectors/members.ts';
import { useSlowTick, useWorld } from '../session/use-world.ts';
import { useView } from '../session/use-run.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';

/** Uids of the selected pod, or of all pods of the selected workload or Service. The set stays the same while its content does. */
export function useChosenPods(): ReadonlySet<string> {
  const selected = useView((view) => view.selected);
  const world = useWorld();
  const tick = useSlowTick(2);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
  const uids = useMemo(() => uidsOf(world, selected).join(' '), [selected, world, tick]);
  return useMemo(() => new Set(uids === '' ? [] : uids.split(' ')), [uids]);
}

function uidsOf(world: World, selected: Target | undefined): readonly string[] {
  if (selected?.kind === 'pod') return [selected.uid];
  return selected?.kind === 'object' ? membersOf(world, selected.key).map(({ uid }) => uid) : [];
}
