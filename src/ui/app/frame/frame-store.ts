import { useMemo, useSyncExternalStore } from 'react';
import { create } from 'zustand';
import { useView } from '../../session/use-run.ts';
import { recall, remember } from '../remembered.ts';
import { frameOf, parseChoice, withOpen, type Choice, type Frame, type Panel } from './frame.ts';

const KEY = 'panels';

export const useChoice = create<Choice>()(() => parseChoice(recall(KEY)));

function choose(choice: Choice): void {
  useChoice.setState(choice);
  remember(KEY, JSON.stringify(choice));
}

export function resizePanel(panel: Panel, size: number): void {
  const choice = withOpen(useChoice.getState(), panel, true);
  choose({ ...choice, sizes: { ...choice.sizes, [panel]: size } });
}

export function openPanel(panel: Panel, open: boolean): void {
  choose(withOpen(useChoice.getState(), panel, open));
}

/** Shows the map alone, or the panels as they were before. */
export function toggleAlone(): void {
  const choice = useChoice.getState();
  choose({ ...choice, alone: choice.alone === undefined ? {} : undefined });
}

/** Pixels of a rem: tokens.css makes it larger on large screens. */
export function remNow(): number {
  return parseFloat(getComputedStyle(document.documentElement).fontSize);
}

function watchWindow(changed: () => void): () => void {
  addEventListener('resize', changed);
  return () => removeEventListener('resize', changed);
}

export function useFrame(): Frame {
  const width = useSyncExternalStore(watchWindow, () => innerWidth / remNow());
  const height = useSyncExternalStore(watchWindow, () => innerHeight / remNow());
  const choice = useChoice();
  const selected = useView((view) => view.selected !== undefined);
  const working = useView((view) => view.left.kind === 'editor' || view.right === 'dashboard');
  return useMemo(
    () => frameOf({ width, height }, choice, selected, working),
    [width, height, choice, selected, working],
  );
}
