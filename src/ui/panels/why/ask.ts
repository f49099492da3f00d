import { openPanel } from '../../app/frame/frame-store.ts';
import type { Run } from '../../session/run.ts';
import { targetId, type Target } from '../../stores/view-store.ts';

/** Opens the Why tab of a target. Without a name, it answers the most likely question. */
export function ask({ view }: Run, target: Target, name = ''): void {
  view.getState().set({ selected: target, tab: 'why', asked: { about: targetId(target), name }, large: false });
  openPanel('inspector', true);
}
