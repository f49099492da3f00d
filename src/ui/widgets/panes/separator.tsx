import { useMove } from '@react-aria/interactions';
import { useRef, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { useRun } from '../../session/use-run.ts';
import { closeBrowser } from './browser-pane.ts';
import { STRIP, type Panel, type PanelFrame } from './frame.ts';
import { openPanel, remNow, resizePanel } from './frame-store.ts';
import css from './frame.module.css';

/** `edge`: the side of the panel that moves. */
const SIDES: Readonly<Record<Panel, { readonly name: string; readonly edge: 'left' | 'right' | 'top' }>> = {
  lesson: { name: 'Lesson', edge: 'right' },
  inspector: { name: 'Inspector', edge: 'left' },
  browser: { name: 'Browser', edge: 'left' },
  records: { name: 'Records', edge: 'left' },
  editor: { name: 'Editor', edge: 'left' },
  dock: { name: 'Terminal', edge: 'top' },
  timeline: { name: 'Timeline', edge: 'top' },
};

interface SeparatorProps {
  readonly panel: Panel;
  readonly frame: PanelFrame;
  /** The text on the strip of a collapsed panel. */
  readonly label?: string | undefined;
}

/** Pixels that a pointer moves before it drags. */
const DRAGS_AFTER = 3;

/** The edge of a panel: dragged or moved by arrow keys it resizes, its handle and Enter collapse. */
export function Separator({ panel, frame, label }: SeparatorProps): ReactNode {
  const { name, edge } = SIDES[panel];
  const { open, size, least, most } = frame;
  const drag = useRef({ from: 0, pixels: 0, isClick: false });
  const resize = (to: number): void => resizePanel(panel, Math.min(most, Math.max(least, to)));
  const run = useRun();
  const setOpen = (to: boolean): void => {
    if (panel === 'browser') return closeBrowser(run);
    if (panel === 'timeline') run.view.getState().set({ charts: undefined });
    openPanel(panel, to);
  };
  const { moveProps } = useMove({
    onMove({ deltaX, deltaY, pointerType }) {
      const growth = { right: deltaX, left: -deltaX, top: -deltaY }[edge];
      if (pointerType === 'keyboard') return growth === 0 ? undefined : resize(size + growth);
      const pixels = (drag.current.pixels += growth);
      if (drag.current.isClick && Math.abs(pixels) < DRAGS_AFTER) return;
      drag.current.isClick = false;
      const to = drag.current.from + pixels / remNow();
      if (to < least / 2) setOpen(false);
      else resize(to);
    },
  });
  const press = ({ target, currentTarget }: PointerEvent): void => {
    drag.current = { from: open ? size : STRIP, pixels: 0, isClick: target !== currentTarget || !open };
  };
  const key = (event: KeyboardEvent): void => {
    const to = { Home: least, End: most }[event.key];
    if (to !== undefined) resize(to);
    else if (event.key === 'Enter') setOpen(!open);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      {...moveProps}
      className={`${css.separator} ${edge === 'top' ? css.horizontal : css.vertical} ${open ? '' : css.strip}`}
      style={{ gridArea: panel }}
      role="separator"
      tabIndex={0}
      aria-label={name}
      aria-orientation={edge === 'top' ? 'horizontal' : 'vertical'}
      aria-valuemin={0}
      aria-valuemax={Math.round(most)}
      aria-valuenow={open ? Math.round(size) : 0}
      aria-valuetext={open ? `${Math.round(size)} rem` : 'collapsed'}
      data-panel={panel}
      title={open ? `${name}: drag to resize, click the handle to collapse` : `Show: ${name}`}
      onPointerDownCapture={press}
      onClick={() => drag.current.isClick && setOpen(!open)}
      onKeyDownCapture={key}
    >
      <span>{open ? '' : (label ?? name)}</span>
    </div>
  );
}
