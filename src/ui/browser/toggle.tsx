import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import type { Command } from '../commands/registry.ts';
import { useView } from '../session/use-run.ts';
import { closeBrowser, showBrowser } from '../widgets/panes/browser-pane.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';
import css from './toggle.module.css';

export const TOGGLE_BROWSER: Command = {
  name: 'Show or hide the browser',
  label: 'Browser',
  key: 'J',
  act({ run }) {
    const { browser = false, set } = run.view.getState();
    const { tab } = useScreen.getState();
    if (browser && !isPhoneNow()) closeBrowser(run);
    else showBrowser(run);
    return () => {
      set({ browser });
      useScreen.setState({ tab });
    };
  },
};

export function BrowserToggle(): ReactNode {
  const isOpen = useView((view) => view.browser === true);
  return (
    <CommandButton command={TOGGLE_BROWSER} className={css.toggle} aria-pressed={isOpen} data-browser-toggle>
      <Icon name="internet" />
      <span>Browser</span>
    </CommandButton>
  );
}
