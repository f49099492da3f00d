import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import type { Apps } from './apps.ts';
import { podsOfRow } from './model.ts';
import { along, landing, linkBetween, pathText, type Point } from './paths.ts';
import { marksOnObject } from '../selectors/fault-marks.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useTrace, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import type { Target } from '../../observe/model/target.ts';
import css from './links.module.css';
import { createRuler, type Ruler } from './measure.ts';
import { FaultChips } from './fault-chips.tsx';
import { boxesOfLine } from './free-space.ts';
import { Requests } from './requests.tsx';
import { streamsOf } from './streams.ts';

interface Props {
  readonly apps: Apps;
  /** Changes when the columns move. */
  readonly shape: string;
  /** Lines would cross the texts of stacked rows, so only neighbours get an arrow. */
  readonly isStacked: boolean;
}

/** The lines, requests and chips, drawn around the cards and rows where the browser has placed them. */
export function Links({ apps, shape, isStacked }: Props): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [ruler, setRuler] = useState<Ruler>();
  const selected = useView((view) => view.selected);
  const belief = useView((view) => view.belief);
  const marks = useFaultMarks();
  useLayoutEffect(() => {
    const grid = svg.current?.parentElement;
    if (grid === null || grid === undefined) return undefined;
    // An observer reports once at its start, after the browser's own layout and before the paint.
    // A later render would leave the lines in their old places for a frame.
    const observer = new ResizeObserver(() => flushSync(() => setRuler(createRuler(grid))));
    // A card or a machine's head that gets another line moves the rows, but the grid keeps its size.
    for (const part of [grid, ...grid.querySelectorAll('[data-anchor], [data-look] > *')]) observer.observe(part);
    return () => observer.disconnect();
  }, [apps, shape]);
  const links = apps.cards
    .flatMap(({ id, next }) => next.map((to) => ({ from: id, to, points: ruler ? linkOf(ruler, id, to) : [] })))
    .filter(({ points }) => !isStacked || points.length === 2);
  return (
    <>
      <svg ref={svg} className={css.links} aria-hidden="true">
        {ruler !== undefined && (
          <>
            {links.map(({ from, to, points }) => (
              <Arrow
                key={`${from} ${to}`}
                points={points}
                size={ruler.em}
                isFaulty={marksOnObject(marks, from).length + marksOnObject(marks, to).length > 0}
              />
            ))}
            {!belief && <Streams apps={apps} ruler={ruler} isStacked={isStacked} />}
            {!isStacked &&
              endpointLines(apps, ruler, selected).map((points, i) => (
                <path key={i} className={css.chosen} d={pathText(points)} />
              ))}
          </>
        )}
      </svg>
      {ruler !== undefined && !belief && (
        <FaultChips apps={apps} ruler={ruler} lines={links.flatMap(({ points }) => boxesOfLine(points))} />
      )}
      {ruler !== undefined && !belief && !isStacked && <Requests apps={apps} ruler={ruler} />}
    </>
  );
}

function linkOf(ruler: Ruler, from: string, to: string): Point[] {
  const [a, b] = [ruler.anchor(from), ruler.anchor(to)];
  return a === undefined || b === undefined ? [] : linkBetween(a, b, ruler.em * 0.8);
}

/** A rush is a band whose width shows its rate. Its stripes move with the virtual clock. */
function Streams({ apps, ruler, isStacked }: Pick<Props, 'apps' | 'isStacked'> & { readonly ruler: Ruler }): ReactNode {
  const world = useWorld('traffic', 'machines');
  const history = useTrace((state) => state.model.history);
  return streamsOf(world, history, apps).map(({ from, to, rate, outcome }) => {
    const points = linkOf(ruler, from, to);
    if (isStacked && points.length !== 2) return null;
    return (
      <g
        key={`${from} ${to}`}
        className={css.stream}
        data-stream={outcome}
        strokeWidth={ruler.em * (0.25 + Math.sqrt(rate) / 20)}
      >
        <path d={pathText(points)} />
        <path d={pathText(points)} strokeDasharray="2 8" strokeDashoffset={-(world.now / 50_000) % 10} />
      </g>
    );
  });
}

interface ArrowProps {
  readonly points: readonly Point[];
  readonly size: number;
  readonly isFaulty: boolean;
}

function Arrow({ points, size, isFaulty }: ArrowProps): ReactNode {
  const [before, end] = points.slice(-2);
  if (before === undefined || end === undefined) return null;
  const [dx, dy] = [Math.sign(end[0] - before[0]), Math.sign(end[1] - before[1])];
  const [x, y, wing] = [end[0] - dx, end[1] - dy, size * 0.3];
  const head: Point[] = [
    [x - (dx + dy) * wing, y - (dy + dx) * wing],
    [x, y],
    [x - (dx - dy) * wing, y - (dy - dx) * wing],
  ];
  if (!isFaulty) return <path d={pathText(points) + pathText(head)} />;
  return (
    <g className={css.faulty} data-failing>
      <path d={pathText(points)} />
      <path d={pathText(head)} />
    </g>
  );
}

const MAX_ENDPOINT_LINES = 30;

/** The lines from the selected Service to its endpoints, or from its Services to the selected pod. */
function endpointLines({ services, rows }: Apps, ruler: Ruler, selected: Target | undefined): Point[][] {
  if (selected?.kind !== 'pod' && selected?.kind !== 'object') return [];
  return services
    .flatMap(({ id, next, endpoints }) =>
      rows
        .filter((row) => next.includes(row.id))
        .flatMap((row) => podsOfRow(row).map(({ uid }) => ({ id, row: row.id, uid })))
        .filter(
          ({ uid }) => endpoints.has(uid) && (selected.kind === 'pod' ? selected.uid === uid : selected.key === id),
        ),
    )
    .slice(0, MAX_ENDPOINT_LINES)
    .map(({ id, row, uid }) => {
      const [link, box, pod] = [linkOf(ruler, id, row), ruler.anchor(row), ruler.pod(uid)];
      return box === undefined || pod === undefined
        ? []
        : [...link, ...landing(along(link, 1), box, pod, ruler.em * 0.8)];
    });
}
