import { create } from 'zustand';
import { recall, remember } from './remembered.ts';
import { followWindowSize } from './text-size.ts';

export type Theme = 'light' | 'dark';

/** All runs of a page have the same theme. */
export const useTheme = create<Theme>()(() => 'light');

/** The page keeps the user's choice. */
export function chooseTheme(theme: Theme): void {
  remember('theme', theme);
  show(theme);
}

/** Shows the user's earlier choice. Without one it follows the system, as it must when the system forces its own background. */
export function startTheme(): void {
  const system = matchMedia('(prefers-color-scheme: dark)');
  const forced = matchMedia('(forced-colors: active)');
  const update = (): void => {
    const kept = forced.matches ? undefined : recall('theme');
    show(kept === 'light' || kept === 'dark' ? kept : system.matches ? 'dark' : 'light');
  };
  for (const query of [system, forced]) query.addEventListener('change', update);
  update();
  followWindowSize();
}

function show(theme: Theme): void {
  document.documentElement.dataset['theme'] = theme;
  useTheme.setState(theme, true);
}
