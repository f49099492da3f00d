import { useCallback, useMemo, useState, type KeyboardEvent, type ReactNode, type RefCallback } from 'react';
import { remNow } from '../widgets/panes/frame-store.ts';
import { downloadFile } from '../files/user-files.ts';
import { relationsOf } from './cone.ts';
import type { Episode } from './episode.ts';
import { episodeOf } from './index.ts';
import { layoutOf, type Size } from './layout.ts';
import { stepAfter } from './walk.ts';
import { offsetText } from './time-axis.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import css from './diagram.module.css';
import { Drawing } from './drawing.tsx';
import { svgOf } from './svg-file.tsx';

interface Props {
  readonly of: DiagramOf;
  /** More controls for its bar. */
  readonly children?: ReactNode;
  /** It takes the keyboard when it appears. */
  readonly takesFocus?: boolean;
}

/** An episode can go on for this many seconds of the run after the diagram has opened. */
const GROWS_FOR = 20;

/** The diagram of one write, one election or one visit. It fills its parent. */
export function SpaceTimeDiagram({ of, children, takesFocus = false }: Props): ReactNode {
  const { trace } = useRun();
  const [opened] = useState(() => trace.getState().live.status.now);
  const second = useTrace(({ live }) => Math.min(GROWS_FOR, Math.ceil((live.status.now - opened) / 1_000_000)));
  const episode = useMemo(() => {
    void second;
    return episodeOf(trace.getState().live.model, of);
  }, [trace, of, second]);
  if ('reason' in episode)
    return (
      <div className={css.diagram}>
        <div className={css.bar}>{children}</div>
        <p className={css.empty}>{episode.reason}</p>
      </div>
    );
  return (
    <EpisodeView episode={episode} name={of.kind} takesFocus={takesFocus}>
      {children}
    </EpisodeView>
  );
}

function EpisodeView({
  episode,
  name,
  takesFocus,
  children,
}: Omit<Props, 'of'> & { readonly episode: Episode; readonly name: string }): ReactNode {
  const [chosen, setChosen] = useState<number>();
  const [paper, { zoom, ...size }] = usePaper(takesFocus === true);
  const layout = useMemo(
    () => layoutOf(episode, { width: size.width, height: size.height }),
    [episode, size.width, size.height],
  );
  const relations = useMemo(() => relationsOf(episode, chosen), [episode, chosen]);
  const { items } = episode;
  const step = chosen === undefined ? undefined : items[chosen];
  const walk = (event: KeyboardEvent): void => {
    const next = stepAfter(items, chosen, event.key);
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setChosen(next === 'none' ? undefined : next);
    event.currentTarget.querySelector(`[data-step="${next}"]`)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  };
  return (
    <div className={css.diagram}>
      <div className={css.bar}>
        {children}
        <p role="status" title={step?.says}>
          {step === undefined || chosen === undefined
            ? 'Click a step, or use the arrow keys.'
            : `${chosen + 1} of ${items.length}, at ${offsetText(step.at - (items[0]?.at ?? 0))}: ${step.says}`}
        </p>
        <button
          type="button"
          className={css.button}
          onClick={() => downloadFile(`kubarium-${name}.svg`, svgOf(episode, chosen))}
        >
          Save as SVG
        </button>
      </div>
      <div
        ref={paper}
        className={css.paper}
        tabIndex={0}
        role="application"
        aria-label="space-time diagram"
        aria-keyshortcuts="ArrowRight ArrowLeft ArrowUp ArrowDown Home End"
        onKeyDown={walk}
      >
        <Drawing
          layout={layout}
          relations={relations}
          chosen={chosen}
          zoom={zoom}
          choose={(i) => setChosen(i === chosen ? undefined : i)}
        />
      </div>
    </div>
  );
}

/** The room of the drawing. Its unit grows with the page's font. */
function usePaper(takesFocus: boolean): readonly [RefCallback<HTMLElement>, Size & { readonly zoom: number }] {
  const [size, setSize] = useState({ width: 0, height: 0, zoom: 1 });
  const paper = useCallback(
    (element: HTMLElement | null) => {
      if (element === null) return undefined;
      if (takesFocus) element.focus();
      const observer = new ResizeObserver(() => {
        const zoom = remNow() / 16;
        setSize({
          width: Math.floor(element.clientWidth / zoom),
          height: Math.floor(element.clientHeight / zoom) - 1,
          zoom,
        });
      });
      observer.observe(element);
      return () => observer.disconnect();
    },
    [takesFocus],
  );
  return [paper, size];
}
