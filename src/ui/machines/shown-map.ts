import { useMemo, useState } from 'react';
import { cutsIn, type CutLink } from '../../observe/selectors/links.ts';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useOutageNow, useTick, useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import type { Target } from '../../observe/model/target.ts';
import { targetId } from '../stores/view-store.ts';
import type { World } from '../../observe/model/world.ts';
import { createBeliefViewer, type BelievedMap } from './believed-map.ts';
import { createMapViewer, type MapView, type ShownMap } from './map-view.ts';

/** The machines as they are, as the chosen component knows them, and the cut links between them. */
export function useShownMap(): {
  readonly shown: ShownMap;
  readonly believed: BelievedMap | undefined;
  readonly cuts: readonly CutLink[];
} {
  const machines = useRunState((state) => state.machines);
  const world = useWorld('machines', 'raft', 'objects', 'pods', 'faults');
  const tick = useTick('machines', 'raft', 'objects', 'pods');
  const now = useOutageNow();
  const marksFaults = useVeil() !== 'exercise';
  const viewOf = useMemo(() => createMapViewer(marksFaults), [marksFaults]);
  const shown = useMemo(
    () => viewOf(world, machines, now),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    [viewOf, world, machines, tick, now],
  );
  const outages = outagesOf(world);
  const cuts = useMemo(
    () =>
      cutsIn(
        world,
        machines.map((machine) => machine.name),
      ),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- as above
    [world, machines, outages],
  );
  return { shown, believed: useBelieved(world, shown.view), cuts };
}

/** The parts of a machine that are selected or that a fault aims at, and whether the map shows its belief. */
export function useMarksOf(host: string): {
  readonly selected: string;
  readonly aimed: string;
  readonly believer: boolean;
} {
  const idOf = (target: Target | undefined): string =>
    target && 'host' in target && target.host === host ? targetId(target) : '';
  return {
    selected: useView((view) => idOf(view.selected)),
    aimed: useView((view) => idOf(view.drag?.over)),
    believer: useView((view) => view.belief && view.believer?.host === host),
  };
}

/** Changes when a link may have been cut or healed. */
function outagesOf({ machines, faults }: World): string {
  const off = [...machines.values()].filter(({ state }) => state === 'off').map(({ name }) => name);
  return [...faults.keys(), ...off].join(' ');
}

/** In the view of belief: the map as the chosen component knows it. */
function useBelieved(world: World, real: MapView): BelievedMap | undefined {
  const believer = useView((view) => (view.belief ? view.believer : undefined));
  const machines = useRunState((state) => state.machines);
  const history = useTrace((state) => state.model.history);
  const tick = useTick('beliefs', 'objects');
  const isVeiled = useVeil() === 'exercise';
  const [beliefOf] = useState(createBeliefViewer);
  return useMemo(
    () => (believer === undefined ? undefined : beliefOf(world, history, machines, real, believer, isVeiled)),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    [beliefOf, believer, world, history, machines, real, tick, isVeiled],
  );
}
