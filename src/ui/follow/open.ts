import type { Run } from '../session/run.ts';
import type { Followed } from '../stores/view-store.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';

export const JOURNEYS = { command: 'Follow my command', request: 'Follow a request' } as const;

export function startFollowing({ view }: Run, follow: Followed): void {
  view.getState().set({ follow, mode: 'machines', belief: false, large: false, selected: undefined });
  useScreen.setState({ tab: 'cluster' });
}

export function stopFollowing({ view, playhead }: Run): void {
  const { follow, set } = view.getState();
  set({ follow: undefined, inside: undefined });
  playhead.backToNow();
  document.querySelector<HTMLElement>(`[data-follow="${follow?.kind}"]`)?.focus();
}
