import type { IMarker, Terminal } from '@xterm/xterm';
import type { Micros } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';
import { isPast } from '../stores/trace-store.ts';
import type { Write } from './screen-writer.ts';
import { isGuided } from '../stores/view-store.ts';
import css from './terminal.module.css';

interface Mark {
  readonly at: Micros;
  readonly marker: IMarker;
}

/** A moment needs no mark of its own if the last one is this near. */
const NEAR: Micros = 50_000;
const MOST_MARKS = 1_000;

export interface PastVeil {
  /** Everything on the screen had been printed at this moment. */
  mark(at: Micros): void;
  /** The user types, and must see the line. */
  lift(): void;
  dispose(): void;
}

/** While the page shows the past, covers what the terminal printed later. */
export function createPastVeil(run: Run, terminal: Terminal, place: HTMLElement, write: Write): PastVeil {
  const marks: Mark[] = [];
  let shownAt: Micros | undefined;
  let isLifted = false;
  const veil = document.createElement('p');
  veil.className = css.veil ?? '';

  const cover = (): void => {
    const screen = terminal.element?.querySelector('.xterm-screen');
    if (shownAt === undefined || isLifted || screen === null || screen === undefined) return veil.remove();
    const row = screen.clientHeight / terminal.rows;
    const first = lineAt(shownAt) - terminal.buffer.active.viewportY;
    veil.style.top = `${Math.max(0, first) * row}px`;
    const canBranch = !isGuided(run.view.getState()) && run.peers === undefined;
    veil.textContent = `The output below was printed later.${canBranch ? ' Typing a command starts a branch here.' : ''}`;
    place.append(veil);
  };
  /** The line on which the terminal went on after a moment. */
  const lineAt = (at: Micros): number =>
    marks.findLast((one) => one.at <= at && !one.marker.isDisposed)?.marker.line ?? 0;

  const stop = run.trace.subscribe((state) => {
    const at = isPast(state) ? state.status.now : undefined;
    if (at === shownAt) return;
    shownAt = at;
    isLifted &&= at !== undefined && state.status.running;
    if (isLifted) return;
    if (at === undefined) terminal.scrollToBottom();
    else terminal.scrollToLine(Math.max(0, lineAt(at) - terminal.rows + 1));
    cover();
  });
  const scrolling = terminal.onScroll(cover);

  return {
    mark: (at) =>
      write('', () => {
        const last = marks.at(-1);
        const near = last !== undefined && at - last.at < NEAR;
        if (near) marks.pop()?.marker.dispose();
        marks.push({ at: near ? last.at : at, marker: terminal.registerMarker(0) });
        if (marks.length > MOST_MARKS) for (const old of marks.splice(0, MOST_MARKS / 4)) old.marker.dispose();
      }),
    lift() {
      if (isGuided(run.view.getState()) || run.peers !== undefined) run.playhead.backToNow();
      if (shownAt === undefined) return;
      isLifted = true;
      veil.remove();
      terminal.scrollToBottom();
    },
    dispose() {
      stop();
      scrolling.dispose();
    },
  };
}
