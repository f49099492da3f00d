import type { Run } from '../session/run.ts';
import type { Followed, Mode } from '../stores/view-store.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';

export const JOURNEYS = { command: 'Follow my command', request: 'Follow a request' } as const;

/** Calls can show a request too. Every other journey crosses the machines. */
export const viewFor = (kind: Followed['kind'], mode: Mode): Mode =>
  kind === 'request' && mode === 'calls' ? mode : 'machines';

export function startFollowing({ view }: Run, follow: Followed): void {
  const { mode, set } = view.getState();
  set({ follow, mode: viewFor(follow.kind, mode), belief: false, large: false, selected: undefined });
  useScreen.setState({ tab: 'cluster' });
}

export function stopFollowing({ view, playhead }: Run): void {
  const { follow, set } = view.getState();
  set({ follow: undefined, inside: undefined });
  playhead.backToNow();
  document.querySelector<HTMLElement>(`[data-follow="${follow?.kind}"]`)?.focus();
}
