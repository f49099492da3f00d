import { useStoreApi } from '@xyflow/react';
import { useEffect, useRef, type ReactNode } from 'react';
import { lifted, type Box, type Layout } from '../stores/map-layout.ts';
import { drawScene, readInk, settle, stillOf, type Ink } from './draw.ts';
import { passTime } from '../stores/flights.ts';
import { targetBox } from '../base/target-box.ts';
import { useTheme } from '../base/theme.ts';
import { useRun } from '../session/use-run.ts';
import type { Pull } from '../stores/view-store.ts';
import css from './map.module.css';

/**
 * The canvas with all moving parts: packets, bursts at cuts, queues, link colours and election timers. Background traffic moves with each
 * batch of records. Packets that a person caused move in every frame. A paused run or an idle cluster draws nothing.
 */
export function PacketCanvas(): ReactNode {
  const run = useRun();
  const canvas = useRef<HTMLCanvasElement>(null);
  const flow = useStoreApi();
  useEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d');
    if (element === null || context === null || context === undefined) return undefined;
    let ink: Ink | undefined;
    let inkOf = '';
    let frame: number | undefined;
    let size = { width: 0, height: 0 };
    let drawn: readonly unknown[] = [];
    const reduced = matchMedia('(prefers-reduced-motion: reduce)');
    const draw = (wall: number): void => {
      frame = undefined;
      const { model, status } = run.trace.getState();
      const { belief, pull, allTraffic: all = false } = run.view.getState();
      const theme = useTheme.getState();
      const layout = shownLayout(run.state.getState().layout, pull);
      const { transform } = flow.getState();
      const { flights } = model;
      passTime(flights, wall, status.running);
      settle(flights);
      const look = [stillOf({ model, all }) ?? wall, flights, layout, transform, size, theme, belief];
      if (look.every((part, i) => part === drawn[i])) return;
      drawn = look;
      if (inkOf !== theme) {
        ink = readInk(element);
        inkOf = theme;
      }
      fit(element, size);
      const [x, y, zoom] = transform;
      const ratio = devicePixelRatio;
      context.setTransform(1, 0, 0, 1, 0, 0);
      context.clearRect(0, 0, element.width, element.height);
      context.setTransform(zoom * ratio, 0, 0, zoom * ratio, x * ratio, y * ratio);
      if (ink === undefined) return;
      const podBox = (uid: string): Box | undefined => {
        const corner = element.getBoundingClientRect();
        return targetBox(element, `pod:${uid}`, { x: corner.x + x, y: corner.y + y }, zoom);
      };
      drawScene(context, { podBox, layout, model, ink, all, faded: belief, reduced: reduced.matches });
      if (status.running && !status.behind && !reduced.matches && flights.shown < flights.vivid) request();
    };
    const request = (): void => void (frame ??= requestAnimationFrame(draw));
    const watcher = new ResizeObserver(() => {
      size = { width: element.clientWidth, height: element.clientHeight };
      request();
    });
    watcher.observe(element);
    const stops = [run.trace, run.view, run.state, useTheme, flow].map((store) => store.subscribe(request));
    return () => {
      for (const stop of stops) stop();
      watcher.disconnect();
      if (frame !== undefined) cancelAnimationFrame(frame);
    };
  }, [run, flow]);
  return <canvas ref={canvas} className={css.canvas} aria-hidden="true" />;
}

let last: { readonly layout: Layout; readonly pull: Pull; readonly shown: Layout } | undefined;

/** Packets follow a dragged machine. The routes' cache needs the same object for the same position. */
function shownLayout(layout: Layout, pull: Pull | undefined): Layout {
  if (pull === undefined) return layout;
  if (last?.layout !== layout || last.pull !== pull) last = { layout, pull, shown: lifted(layout, pull) };
  return last.shown;
}

function fit(element: HTMLCanvasElement, size: { readonly width: number; readonly height: number }): void {
  const width = Math.round(size.width * devicePixelRatio);
  const height = Math.round(size.height * devicePixelRatio);
  if (element.width !== width) element.width = width;
  if (element.height !== height) element.height = height;
}
