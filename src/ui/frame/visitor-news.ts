import { useEffect } from 'react';
import type { World } from '../../observe/model/world.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { announce } from '../base/announce.ts';
import { useRun } from '../session/use-run.ts';

/** Milliseconds of real time, so that a fast run doesn't talk more. */
const POLL_INTERVAL = 2_000;
/** Percentage points by which the share has to fall before it is announced again. */
const FURTHER_DROP = 25;

function servedPercent(world: World): number | undefined {
  const counts = [...world.visits.keys()].map((url) => recentCounts(world, url));
  const total = counts.reduce((sum, { served, slow, failed }) => sum + served + slow + failed, 0);
  return total === 0 ? undefined : Math.floor((100 * counts.reduce((sum, { served }) => sum + served, 0)) / total);
}

/** Announces when the share of served requests drops, and when it has recovered. */
export function useVisitorNews(): void {
  const { trace, view } = useRun();
  useEffect(() => {
    let announced = 100;
    const timer = setInterval(() => {
      const percent = servedPercent(trace.getState().live.model.world) ?? announced;
      // The tour has its own narration, and jumps through time.
      if (percent === announced || view.getState().isTouring) return;
      if (percent === 100) announce('Visitors: all requests are being served again.');
      else if (announced === 100 || percent <= announced - FURTHER_DROP)
        announce(`Visitors: down to ${percent}% of requests served on time.`);
      else return;
      announced = percent;
    }, POLL_INTERVAL);
    return () => clearInterval(timer);
  }, [trace, view]);
}
