import type { World } from '../../observe/model/world.ts';
import { faultMarksOf, type FaultMark } from '../selectors/fault-marks.ts';
import { useVeil } from '../stores/guide.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { useTrace, useView } from './use-run.ts';

const NONE: readonly FaultMark[] = [];

/** Every Pod on the map asks for the marks, so they are computed once, and stay the same list until they differ. */
const cache = new WeakMap<World, { readonly tick: number; readonly marks: readonly FaultMark[] }>();

function readMarks({ model: { world }, ticks }: TraceState): readonly FaultMark[] {
  if (world.faults.size === 0) return NONE;
  const tick = ticks.faults + ticks.pods + ticks.objects;
  const last = cache.get(world);
  if (last?.tick === tick) return last.marks;
  const fresh = faultMarksOf(world);
  const marks = last !== undefined && JSON.stringify(last.marks) === JSON.stringify(fresh) ? last.marks : fresh;
  cache.set(world, { tick, marks });
  return marks;
}

/** The active faults on Pods. An exercise hides them, and no component's belief includes them. */
export function useFaultMarks(): readonly FaultMark[] {
  const isVeiled = useVeil() === 'exercise';
  const isBelief = useView((view) => view.belief);
  return useTrace((state) => (isVeiled || isBelief ? NONE : readMarks(state)));
}
