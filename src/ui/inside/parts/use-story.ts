import { useMemo } from 'react';
import { useRun, useTrace, useView } from '../../session/use-run.ts';
import type { World } from '../../../observe/model/world.ts';
import { pictureAt } from '../../stores/past.ts';
import type { Records, Step } from './story.ts';

/** About three updates per second while the cluster runs. */
const TICKS_PER_UPDATE = 3;

/** Builds a view's model for the chosen subject, at the moment that the page shows. */
export function useStory<T>(build: (records: Records, subject: string | undefined) => T): T {
  const { trace, options } = useRun();
  const epoch = options.recording?.epoch ?? options.epoch;
  const subject = useView((view) => view.inside?.subject);
  const tick = useTrace(({ ticks, status }) =>
    status.running ? Math.floor(ticks.any / TICKS_PER_UPDATE) : `${ticks.any} ${status.now}`,
  );
  return useMemo(() => {
    void tick;
    const { model, live } = trace.getState();
    return build({ world: model.world, history: model.history, journal: live.model.journal, epoch }, subject);
  }, [trace, epoch, tick, build, subject]);
}

/** The cluster as it was at a step. The timeline stays where it is. */
export function useWorldAt({ at }: Step): World {
  const { trace } = useRun();
  const shown = useTrace(({ model }) => model.world);
  return useMemo(
    () => (at === undefined ? shown : pictureAt(trace.getState().live.model, at, 1).world),
    [trace, shown, at],
  );
}
