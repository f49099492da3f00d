import { useMemo, useSyncExternalStore } from 'react';
import { create } from 'zustand';
import type { Run } from '../../session/run.ts';
import { useView } from '../../session/use-run.ts';
import { useGuide, useHidesCluster } from '../../stores/guide.ts';
import type { RightTab } from '../../stores/view-store.ts';
import { recall, remember } from '../../base/remembered.ts';
import {
  frameOf,
  hasMapPreview,
  parseChoice,
  phoneFrameOf,
  withOpen,
  withSize,
  type Choice,
  type Frame,
  type Panel,
  type PhoneTab,
  type Scene,
} from './frame.ts';
import { isPhoneNow, useIsPhone } from './phone.ts';

const KEY = 'panels';
const LAYOUT_KEY = 'layout';

export type Layout = 'explore' | 'work' | 'present';

const useChoice = create<Choice>()(() => parseChoice(recall(KEY)));

/** Lessons and examples change these too, so they are not part of the stored choice. */
export const useScreen = create<{ readonly isWork: boolean; readonly tab: PhoneTab }>()(() => ({
  isWork: recall(LAYOUT_KEY) === 'work',
  tab: 'cluster',
}));

/** On a phone, the inspector shows only a name and its faults until the user asks for more. */
export const useSheet = create<{ readonly isExpanded: boolean }>()(() => ({ isExpanded: false }));

function choose(choice: Choice): void {
  useChoice.setState(choice);
  remember(KEY, JSON.stringify(choice));
}

export function resizePanel(panel: Panel, size: number): void {
  choose(withSize(useChoice.getState(), useScreen.getState().isWork, panel, size));
}

/** On a phone, it also shows the tab of an opened panel. */
export function openPanel(panel: Panel, open: boolean): void {
  const choice = useChoice.getState();
  // A student who zooms in during a lesson stays in it.
  if (panel === 'lesson' && open) useScreen.setState({ tab: 'lesson' });
  if (!isPhoneNow()) return choose(withOpen(choice, useScreen.getState().isWork, panel, open));
  if (panel === 'timeline') choose(withOpen({ ...choice, alone: undefined }, true, panel, open));
  if (panel === 'inspector') useSheet.setState({ isExpanded: open });
  const isInCluster = panel === 'inspector' || panel === 'timeline';
  if (open) useScreen.setState({ tab: isInCluster ? 'cluster' : panel === 'lesson' ? 'lesson' : 'terminal' });
}

export function showRecords({ view }: Run, right: RightTab): void {
  openPanel('records', true);
  openPanel('dock', true);
  view.getState().set({ right, largeLeft: false });
}

export function useLayout(): Layout {
  const isPresent = useChoice((choice) => choice.alone !== undefined);
  const isWork = useScreen((screen) => screen.isWork);
  return isPresent ? 'present' : isWork ? 'work' : 'explore';
}

export function showLayout(layout: Layout): void {
  if (layout !== 'present') useScreen.setState({ isWork: layout === 'work' });
  choose({ ...useChoice.getState(), alone: layout === 'present' ? {} : undefined });
}

/** The page opens in the layout that the user chose last. A lesson is no such choice. */
export function chooseLayout(layout: Layout): void {
  showLayout(layout);
  if (layout !== 'present' && !useGuide.getState().isOpen) remember(LAYOUT_KEY, layout);
}

/** Shows Present, or the layout before it. */
export function togglePresent(): void {
  const choice = useChoice.getState();
  choose({ ...choice, alone: choice.alone === undefined ? {} : undefined });
}

/** Shows Present without storing that choice. Returns the function that goes back. */
export function presentTemporarily(): () => void {
  const { alone } = useChoice.getState();
  useChoice.setState({ alone: {} });
  useScreen.setState({ tab: 'cluster' });
  return () => useChoice.setState({ alone });
}

let measured: { readonly window: string; readonly rem: number } | undefined;

/** Pixels of a rem: tokens.css makes it larger on large screens. Asking for a style costs a layout, so each size of the window asks once. */
export function remNow(): number {
  // The window has its new size before the resize event enlarges the text.
  const window = `${innerWidth}x${innerHeight} ${document.documentElement.hasAttribute('data-large-window')}`;
  if (measured?.window !== window)
    measured = { window, rem: parseFloat(getComputedStyle(document.documentElement).fontSize) };
  return measured.rem;
}

/** The window without the bar and the poll of a class, in rem. */
let room: { readonly width: number; readonly height: number } | undefined;

const roomNow = () => (room ??= { width: innerWidth / remNow(), height: innerHeight / remNow() });

function watchRoom(changed: () => void): () => void {
  const root = document.getElementById('root') ?? document.body;
  const observer = new ResizeObserver(() => {
    const [width, height] = [root.clientWidth / remNow(), root.clientHeight / remNow()];
    if (width !== room?.width || height !== room.height) room = { width, height };
    changed();
  });
  observer.observe(root);
  return () => observer.disconnect();
}

/** A lesson selects things to mark them. The inspector opens only when the learner wants it. */
export function useHasInspector(): boolean {
  const isWanted = useGuide((guide) => !guide.hidesCluster && (!guide.isOpen || guide.inspects));
  return useView((view) => view.selected !== undefined) && isWanted;
}

export function useFrame(): Frame {
  const size = useSyncExternalStore(watchRoom, roomNow);
  const choice = useChoice();
  const tab = useScreen((screen) => screen.tab);
  const isPhone = useIsPhone();
  const scene = useScene();
  return useMemo(
    () => (isPhone ? phoneFrameOf(size, choice, scene, tab) : frameOf(size, choice, scene)),
    [size, choice, isPhone, tab, scene],
  );
}

export function useHasMapPreview(): boolean {
  const size = useSyncExternalStore(watchRoom, roomNow);
  const tab = useScreen((screen) => screen.tab);
  const scene = useScene();
  return useIsPhone() && hasMapPreview(size, scene, tab);
}

function useScene(): Scene {
  const isWork = useScreen((screen) => screen.isWork);
  const hasLesson = useGuide((guide) => guide.isOpen);
  const hasInspector = useHasInspector();
  const hasBrowser = useView((view) => view.browser === true);
  const side = useView((view): Scene['side'] =>
    isWork && view.edited ? 'editor' : !isWork || view.isSplit ? 'records' : undefined,
  );
  const needsHeight = useView((view) => view.left.kind === 'editor' || view.right === 'dashboard');
  const hasTray = useGuide((guide) => guide.tray !== undefined);
  const hasTallPicture = useView((view) => view.inside !== undefined) || hasTray;
  const hidesCluster = useHidesCluster();
  const charts = useView((view) => view.charts);
  return useMemo(
    () => ({ isWork, hasLesson, hasInspector, hasBrowser, side, needsHeight, hasTallPicture, hidesCluster, charts }),
    [isWork, hasLesson, hasInspector, hasBrowser, side, needsHeight, hasTallPicture, hidesCluster, charts],
  );
}
