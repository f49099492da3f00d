import { must } from '../../../lib/assert.ts';
import { branchesOf } from '../../session/branches/branches.ts';
import type { Page } from '../../session/page.ts';
import { useGuide } from '../../stores/guide.ts';
import type { ViewState } from '../../stores/view-store.ts';
import { useScreen } from './frame-store.ts';

/** These dialogs are about the shown run. All others lead back to the user's. */
const OWN_DIALOGS: readonly ViewState['dialog'][] = ['commands', 'help', 'share', 'files', 'branches', 'threads'];

/**
 * Shows another page's run in front of the user's, and returns the function that ends it. `onExit` is called when the
 * user does something that needs their own page, and must call that function.
 */
export function showGuest(home: Page, page: Page, onExit: () => void): () => void {
  const { view } = must(page.state.getState().run);
  // A new cluster belongs to the user, so it must be saved.
  const guest: Page = { ...page, isGuest: true, open: (...all) => home.open(...all) };
  const [guide, screen] = [useGuide.getState(), useScreen.getState()];
  useGuide.setState({ isOpen: false, inspects: true }, true);
  useScreen.setState({ isWork: false, tab: 'cluster' });
  branchesOf(guest);
  home.state.setState({ guest });
  const stops = [
    home.state.subscribe((now, before) => now.opened !== before.opened && onExit()),
    view.subscribe(({ dialog }) => {
      if (dialog === undefined || OWN_DIALOGS.includes(dialog)) return;
      onExit();
      home.state.getState().run?.view.getState().set({ dialog });
    }),
  ];
  const { opened } = home.state.getState();
  return () => {
    for (const stop of stops) stop();
    if (home.state.getState().opened === opened) {
      useGuide.setState(guide, true);
      useScreen.setState(screen);
    }
    home.state.setState({ guest: undefined });
    // The branches end their runs when their page has none.
    guest.state.setState({ opened: 0, switched: 0 }, true);
  };
}
