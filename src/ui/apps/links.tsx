import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import type { Apps } from './apps.ts';
import type { Call } from './calls.ts';
import { podsOfRow } from './model.ts';
import { along, landing, linkBetween, pathText, type Point } from './paths.ts';
import { marksOnCall, marksOnObject } from '../selectors/fault-marks.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useDropTarget } from './choose.ts';
import { FaultBadges } from './fault-badges.tsx';
import { useTrace, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import type { Target } from '../../observe/model/target.ts';
import css from './links.module.css';
import { callWay, createRuler, type Ruler } from './measure.ts';
import { Requests } from './requests.tsx';
import { streamsOf } from './streams.ts';

interface Props {
  readonly apps: Apps;
  readonly calls: readonly Call[];
  /** Changes when the columns move. */
  readonly shape: string;
  /** Lines would cross the texts of stacked rows, so only neighbours get an arrow. */
  readonly isStacked: boolean;
  readonly isLarge: boolean;
}

/** With more calls, only barred ones and those of the selected row have a line. */
const MAX_CALL_LINES = 4;

/** The lines between the cards and rows, drawn where the browser has placed them. */
export function Links({ apps, calls, shape, isStacked, isLarge }: Props): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [ruler, setRuler] = useState<Ruler>();
  const selected = useView((view) => view.selected);
  const belief = useView((view) => view.belief);
  const marks = useFaultMarks();
  const hasLine = (call: Call): boolean =>
    calls.length <= MAX_CALL_LINES ||
    isOfRow(selected, call) ||
    call.dial.result === 'barred' ||
    marksOnCall(marks, call).length > 0;
  const callShape = calls.map(({ id, dial }) => id + dial.result).join();
  useLayoutEffect(() => {
    const grid = svg.current?.parentElement;
    if (grid === null || grid === undefined) return undefined;
    // An observer reports once at its start, after the browser's own layout and before the paint.
    // A later render would leave the lines in their old places for a frame.
    const observer = new ResizeObserver(() => flushSync(() => setRuler(createRuler(grid, isLarge))));
    // A card or a machine's head that gets another line moves the rows, but the grid keeps its size.
    for (const part of [grid, ...grid.querySelectorAll('[data-anchor], [data-look] > *')]) observer.observe(part);
    return () => observer.disconnect();
  }, [apps, shape, callShape, isLarge]);
  return (
    <>
      <svg ref={svg} className={css.links} aria-hidden="true">
        {ruler !== undefined && (
          <>
            {apps.cards.flatMap(({ id, next }) =>
              next.map((to) => {
                const points = linkOf(ruler, id, to);
                const isFaulty = marksOnObject(marks, to).length + marksOnObject(marks, id).length > 0;
                return (
                  (!isStacked || points.length === 2) && (
                    <Arrow key={`${id} ${to}`} points={points} size={ruler.em} isFaulty={isFaulty} />
                  )
                );
              }),
            )}
            {!belief && <Streams apps={apps} ruler={ruler} isStacked={isStacked} />}
            {!isStacked &&
              endpointLines(apps, ruler, selected).map((points, i) => (
                <path key={i} className={css.chosen} d={pathText(points)} />
              ))}
          </>
        )}
      </svg>
      {ruler !== undefined &&
        calls
          .map((call, i) => ({ call, lane: i % MAX_CALL_LINES }))
          .filter(({ call }) => hasLine(call))
          .map(({ call, lane }, i, all) => (
            <CallLink
              key={call.id}
              call={call}
              ruler={ruler}
              lane={lane}
              rank={all.slice(0, i).filter((other) => other.call.to === call.to).length}
            />
          ))}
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

function isOfRow(selected: Target | undefined, { from }: Call): boolean {
  if (selected?.kind === 'pod') return podsOfRow(from).some(({ uid }) => uid === selected.uid);
  return selected?.kind === 'object' && selected.key === from.key;
}

interface CallProps {
  readonly call: Call;
  readonly ruler: Ruler;
  readonly lane: number;
  /** How many other arrows already end at the same place. Their labels are stacked. */
  readonly rank: number;
}

function CallLink({ call, ruler, lane, rank }: CallProps): ReactNode {
  const { open, barred } = callWay(ruler, call, lane);
  const [x = 0, y = 0] = barred.at(-1) ?? [];
  const isBarred = useVeil() !== 'exercise' && barred.length > 0;
  const arm = ruler.em * 0.5;
  const faults = useFaultMarks();
  const marks = marksOnCall(faults, call);
  const isFaulty = marks.length > 0 || call.dial.result === 'lost' || call.dial.result === 'refused';
  const isAtEnd = !ruler.hasDirectCalls;
  const [left, top] = isAtEnd ? [open.at(-2)?.[0] ?? 0, ruler.anchor(call.to)?.top ?? 0] : along(open, 0.5);
  // The Service's card is right beside the label, and already shows its own faults.
  const badges = marks.filter(({ id }) => !isAtEnd || !marksOnObject(faults, call.to).some((own) => own.id === id));
  const drop = useDropTarget(call.target);
  return (
    <>
      <svg className={css.links} aria-hidden="true">
        <g className={css.call} data-call-arrow={call.name}>
          <path className={css.hit} d={pathText(open)} {...drop} />
          <Arrow points={open} size={ruler.em * 1.4} isFaulty={isFaulty} />
          {isBarred && (
            <>
              <path d={pathText(barred)} />
              <path
                className={css.barrier}
                data-barrier
                d={`M${x - arm * 2.4} ${y - arm}l${arm * 2} ${arm * 2}m0 ${-arm * 2}l${-arm * 2} ${arm * 2}`}
              />
            </>
          )}
        </g>
      </svg>
      {open.length > 0 && (
        <span
          className={css.label}
          style={{ left, top: top - (isAtEnd ? rank * 1.4 * ruler.em : 0), ...{ '--room': `${left}px` } }}
          data-at-end={isAtEnd || undefined}
          data-straight={open.length === 2 || undefined}
          data-call-label={call.name}
          aria-hidden="true"
          {...drop}
        >
          <FaultBadges marks={badges} />
          {badges.length === 0 && (
            <i className={css.handle} translate="no">
              {call.from.name} → {call.name}
            </i>
          )}
        </span>
      )}
    </>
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
