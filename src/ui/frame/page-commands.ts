import { TOGGLE_BROWSER } from '../browser/toggle.tsx';
import { isIn } from '../commands/keyboard.ts';
import { NEXT_PANE, usePaneKeys } from '../commands/pane-keys.ts';
import { useCommands, type Command } from '../commands/registry.ts';
import { TOGGLE_CHARACTER_KEYS, useShortcuts } from '../commands/shortcuts.ts';
import { leaveCutaway, lookInside } from '../inside/open.ts';
import { moveCamera } from '../machines/camera.ts';
import { showBelief, showNextBelief } from '../machines/show-belief.ts';
import { PALETTE_COMMANDS } from '../palette/palette-commands.ts';
import { isPast } from '../stores/trace-store.ts';
import { toggleCharts } from '../timeline/toggle-charts.ts';
import { ask } from '../widgets/panes/ask.ts';
import { closeInspector } from '../widgets/panes/close-inspector.tsx';
import { chooseLayout, togglePresent } from '../widgets/panes/frame-store.ts';
import { BAR_COMMANDS, MENU_COMMANDS, THEME } from './bar/bar-commands.ts';
import { SET_SPEED, STEP_BACK, STEP_FORWARD } from './bar/transport.tsx';
import { DOCK_COMMANDS } from './dock/dock-commands.ts';

export const TIME_COMMANDS: readonly Command[] = [
  {
    name: 'Pause or continue',
    key: 'Space',
    applies: (_, event) => event === undefined || !isIn(event, 'button, summary, input'),
    act: ({ run }) => run.playhead.toggle(),
  },
  STEP_FORWARD,
  STEP_BACK,
  {
    name: 'Back to now',
    applies: ({ run }) => isPast(run.trace.getState()),
    act: ({ run }) => run.playhead.backToNow(),
  },
  ...SET_SPEED,
];

export const LAYOUT_COMMANDS: readonly Command[] = [
  { name: 'Layout: Explore', act: () => chooseLayout('explore') },
  { name: 'Layout: Work', act: () => chooseLayout('work') },
  {
    name: 'Layout: toggle Present',
    key: 'M',
    act() {
      togglePresent();
      return togglePresent;
    },
  },
];

const NEXT_MODE = { machines: 'apps', apps: 'calls', calls: 'machines' } as const;

const VIEW: readonly Command[] = [
  {
    name: 'Switch between Machines, Apps and Calls',
    key: 'G',
    act({ run }) {
      const { mode, inside, set } = run.view.getState();
      set({ mode: NEXT_MODE[mode] });
      return () => set({ mode, inside });
    },
  },
  {
    name: 'Look inside a component',
    key: 'I',
    act({ run }) {
      const { inside, selected, set } = run.view.getState();
      lookInside(run);
      return () => set({ inside, selected });
    },
  },
  {
    name: 'Switch between Reality and Belief',
    key: 'B',
    act({ run }) {
      const { belief, believer, selected, tab, set } = run.view.getState();
      if (belief) set({ belief: false });
      else showBelief(run);
      return () => set({ belief, believer, selected, tab });
    },
  },
  { name: "Show the previous component's belief", key: '[', act: ({ run }) => showNextBelief(run, -1) },
  { name: "Show the next component's belief", key: ']', act: ({ run }) => showNextBelief(run, 1) },
  {
    name: 'Show or hide the details: labels, taints and requests',
    act({ run }) {
      const { details, set } = run.view.getState();
      set({ mode: 'apps', details: details !== true });
    },
  },
  { name: 'Show or hide the metrics', act: ({ run }) => toggleCharts(run) },
  TOGGLE_BROWSER,
  ...LAYOUT_COMMANDS,
  { name: 'Zoom in', key: '+', act: () => moveCamera('in') },
  { name: 'Zoom out', key: '-', act: () => moveCamera('out') },
  { name: 'Fit the map', key: '0', act: () => moveCamera('fit') },
  THEME,
  ...DOCK_COMMANDS,
  NEXT_PANE,
  TOGGLE_CHARACTER_KEYS,
  {
    name: 'Ask Why? about the selection, or open Help',
    key: '?',
    act({ run }) {
      const { selected, set } = run.view.getState();
      if (selected === undefined) set({ dialog: 'help' });
      else ask(run, selected);
    },
  },
  {
    name: 'Leave a large pane, the past, the selection or a cutaway',
    key: 'Escape',
    act({ run }) {
      const { large, largeLeft, inside, selected, set } = run.view.getState();
      if (large || largeLeft) set({ large: false, largeLeft: false });
      else if (isPast(run.trace.getState())) run.playhead.backToNow();
      else if (inside !== undefined && selected === undefined) leaveCutaway(run);
      else closeInspector(run);
    },
  },
];

export const PAGE_COMMANDS: readonly Command[] = [
  ...TIME_COMMANDS,
  ...PALETTE_COMMANDS,
  ...VIEW,
  ...BAR_COMMANDS,
  { name: 'CKAD practice exam', act: () => location.assign('#exam=ckad') },
  { name: 'CKA practice exam', act: () => location.assign('#exam=cka') },
  ...MENU_COMMANDS.flat(),
];

/** Every drag and every button of the bar has a key. */
export function usePageCommands(): void {
  useCommands(PAGE_COMMANDS);
  useShortcuts();
  usePaneKeys();
}
