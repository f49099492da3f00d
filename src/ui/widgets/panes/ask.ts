import { openPanel } from './frame-store.ts';
import type { Run } from '../../session/run.ts';
import { useGuide } from '../../stores/guide.ts';
import type { Target } from '../../../observe/model/target.ts';
import { sameTarget, targetId } from '../../stores/view-store.ts';

/** Opens the Why tab of a target. Without a name, it answers the most likely question. */
export function ask({ view }: Run, target: Target, name = ''): void {
  const { selected, asked, set } = view.getState();
  const about = targetId(target);
  const isDirect = !sameTarget(selected, target) || (asked?.about === about && asked.isDirect);
  set({ selected: target, tab: 'why', asked: { about, name, isDirect }, large: false });
  useGuide.setState({ inspects: true });
  openPanel('inspector', true);
}
