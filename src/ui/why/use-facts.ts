import { useEffect, useMemo, useState } from 'react';
import { placeOf } from '../../explain/questions/place.ts';
import type { Facts } from '../../explain/questions/index.ts';
import type { Step } from '../../explain/why.ts';
import { useRun, useTrace } from '../session/use-run.ts';

/** The shown moment. It is a new object after every so many ticks, of which there are about ten per second. */
export function useFacts(ticksApart: number): Facts {
  const { trace, options } = useRun();
  const tick = useTrace(({ ticks, status }) =>
    status.running ? Math.floor(ticks.any / ticksApart) : `${ticks.any} ${status.now}`,
  );
  const epoch = options.recording?.epoch ?? options.epoch;
  return useMemo(() => {
    void tick;
    const { world, history } = trace.getState().model;
    return { world, history, epoch };
  }, [trace, tick, epoch]);
}

export interface Held<T> {
  readonly shown: T;
  /** The key of the step at the playhead. */
  readonly current: string | undefined;
  /** Moves the playhead to a step, and lights its place and its entry of etcd's log. */
  show(step: Step): void;
  release(): void;
}

/** The answer at an earlier moment is another one. So the answer stays as it was while the playhead stands at one of its steps. */
export function useHeld<T>(present: T): Held<T> {
  const { trace, view, playhead } = useRun();
  const [held, setHeld] = useState<{ readonly value: T; readonly at: number; readonly key: string }>();
  const isThere = useTrace(({ status }) => status.now === held?.at);
  if (held !== undefined && !isThere) setHeld(undefined);
  useEffect(() => (isThere ? () => view.getState().set({ lit: undefined }) : undefined), [view, isThere]);
  const shown = held?.value ?? present;
  return {
    shown,
    current: held?.key,
    show(step) {
      const { lit, index } = placeOf(trace.getState().live.model, step);
      playhead.lookAt(lit.at);
      setHeld({ value: shown, at: trace.getState().status.now, key: step.key });
      view.getState().set({
        lit,
        entry: index,
        mode: 'machines',
        ...(index === undefined ? {} : { right: 'etcd', isRawLog: true }),
      });
    },
    release() {
      if (held !== undefined) playhead.backToNow();
      setHeld(undefined);
    },
  };
}
